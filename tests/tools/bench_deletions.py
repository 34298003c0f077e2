# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure what a loop of deletions costs ovn-northd, with this checkout and with release 0.5.0, which had no protection for recreations."""

from __future__ import annotations

import json
import os
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.northd import Northd
from ..support.recompute import settle
from ..support.servers import schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

NETWORKS, DELETIONS, TARGET = 200, 20, 1.5
BASELINE = "bb214ff1"


def run() -> None:
    """Report the CPU seconds of ovn-northd and the seconds of the play."""
    kit.print_head(f"A loop that deletes {DELETIONS} forwards on {NETWORKS} networks", "ovn-northd", "play")
    tree = subprocess.check_output([Path(__file__).with_name("previous-release"), "--export", BASELINE], text=True).strip()
    costs = []
    for title, collections in (("0.5.0", str(Path(tree).parents[2])), ("checkout", os.environ["ANSIBLE_COLLECTIONS_PATH"])):
        cpu, seconds = _measure(collections)
        kit.print_row(title, cpu, seconds)
        costs.append(cpu)
    kit.print_row(f"ratio (target {TARGET})", costs[1] / costs[0])


def _measure(collections: str) -> tuple[float, float]:
    forwards = [{"network": f"n{number}", "listen_address": f"198.19.0.{number + 1}"} for number in range(NETWORKS)]
    site = {
        "uplinks": [{**cloud.UPLINK, "shared_switch": True}],
        "networks": [cloud.network(number, acls=()) for number in range(NETWORKS)],
        "network_forwards": [{**each, "target_address": f"10.0.{number}.2"} for number, each in enumerate(forwards)],
    }
    deletion = {"network": "{{ item.network }}", "listen_address": "{{ item.listen_address }}", "state": "absent"}
    with cloud.server() as northbound, TemporaryDirectory(prefix="b") as folder, ExitStack() as stack:
        northd = Northd(northbound, Path(folder), schema_roots()[0])
        stack.callback(northd.stop)
        environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": collections, "PYTHONPATH": "", "OVN_NB_DB": northbound.endpoint}
        _play({"overlay.ovn.networks": site}, Path(folder), environment)
        settle(northbound)
        before, started = kit.cpu_seconds(northd.process.pid), time.monotonic()
        _play({"overlay.ovn.network_forward": deletion, "loop": forwards[:DELETIONS]}, Path(folder), environment)
        seconds = time.monotonic() - started
        settle(northbound)
        return kit.cpu_seconds(northd.process.pid) - before, seconds


def _play(task: dict[str, object], folder: Path, environment: dict[str, str]) -> None:
    (folder / "play.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": [task]}]))
    done = subprocess.run(["ansible-playbook", folder / "play.yml"], env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0 and "changed=1" in done.stdout, done.stdout[-2000:] + done.stderr[-2000:]
