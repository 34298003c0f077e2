# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the default port security with the source guard of release 2.0.0, in a SLAAC network of 1,000 NICs whose ACL names a sender."""

from __future__ import annotations

import json
import os
import statistics
import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.fabric import DummyChassis, wait_for_chassis
from ..support.northd import Northd
from ..support.recompute import settle
from ..support.servers import Server, schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

NICS, LOCAL_NICS, ROUNDS, TARGET = 1000, 10, 7, 1.5
BASELINE = "5b051955"
NETWORK = {**cloud.network(0, ()), "ipv4_address": "10.200.0.1/21", "ipv6_dhcp_stateful": False}
ACL = {"name": "db", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "5432", "source": ["10.200.0.3"]}]}


def run() -> None:
    """Report the median CPU milliseconds of one more NIC, and the OpenFlow rules of a chassis."""
    kit.print_head(f"{NICS} NICs, of which {LOCAL_NICS} are on the chassis", "task", "ovn-northd", "together", "OpenFlow")
    tree = subprocess.check_output([Path(__file__).with_name("previous-release"), "--export", BASELINE], text=True).strip()
    results = []
    for title, path in (("2.0.0", f"{Path(tree).parents[2]}:{os.environ['PYTHONPATH']}"), ("checkout", os.environ["PYTHONPATH"])):
        task, northd, rules = json.loads(subprocess.check_output([sys.executable, "-m", __name__], env={**os.environ, "PYTHONPATH": path}))
        kit.print_row(title, task, northd, task + northd, rules)
        results.append((task + northd, rules))
    kit.print_row(f"ratio (targets {TARGET} and below 1)", "", "", *(new / old for old, new in zip(*results)))


def _measure() -> list[int]:
    """Return the figures of the collection that this process has imported."""
    nics = [{"network": "n0", "instance": f"h{number}", "other_nics": "none"} for number in range(NICS)]
    nics[0]["security_acls"] = ["db"]
    with cloud.server() as northbound, TemporaryDirectory(prefix="b") as folder, ExitStack() as stack:
        northd = Northd(northbound, Path(folder), schema_roots()[0])
        stack.callback(northd.stop)
        cloud.apply(northbound, {"uplinks": [cloud.UPLINK], "networks": [NETWORK], "network_acls": [ACL], "network_nics": nics})
        settle(northbound)
        samples = [_add_nic(northbound, northd, f"new{number}") for number in range(ROUNDS)]
        chassis = DummyChassis(0, Path(folder), schema_roots()[0], northd.southbound, stack)
        ports = {f"h{number}": f"overlay-n0-instance-h{number}-eth0" for number in range(LOCAL_NICS)}
        chassis.plug(ports)
        chassis.wait_installed(ports)
        wait_for_chassis(northbound)
        # The listing includes the hidden rules of Open vSwitch, which are few.
        rules = chassis.appctl("bridge/dump-flows", "br-int").splitlines()
        return [*(round(1000 * statistics.median(each)) for each in zip(*samples)), len(rules)]


def _add_nic(northbound: Server, northd: Northd, instance: str) -> tuple[float, float]:
    """Create a NIC, and return the CPU seconds of the task and of ovn-northd."""
    started, before = time.process_time(), kit.cpu_seconds(northd.process.pid)
    cloud.apply(northbound, {"network_nics": [{"network": "n0", "instance": instance, "other_nics": "none"}]})
    task = time.process_time() - started
    settle(northbound)
    return task, kit.cpu_seconds(northd.process.pid) - before


if __name__ == "__main__":
    print(json.dumps(_measure()))
