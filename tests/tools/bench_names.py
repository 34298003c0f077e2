# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure the CPU time of adding one NIC to a site with a hub of 500 NICs and 50 peers of 10 NICs each, whose names cross the peerings."""

from __future__ import annotations

import statistics
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.northd import Northd
from ..support.servers import Server, schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

PEERS, ROUNDS = 50, 7
HUB = {**cloud.network(0, ()), "ipv4_address": "10.200.0.1/22"}
CASES = {
    "hub, allocated address": lambda number: {"network": "n0", "instance": f"a{number}"},
    "hub, static address": lambda number: {"network": "n0", "instance": f"s{number}", "ipv4_address": f"10.200.3.{number + 1}"},
    "peer, allocated address": lambda number: {"network": "n1", "instance": f"a{number}"},
    "peer, static address": lambda number: cloud.nic(1, 100 + number),
}


def run() -> None:
    """Report the median for each case."""
    kit.print_head("CPU milliseconds per new NIC", "task", "NB server", "ovn-northd", "SB server", "total")
    peers = range(1, PEERS + 1)
    site = {
        "uplinks": [cloud.UPLINK],
        "networks": [HUB, *(cloud.network(number, ()) for number in peers)],
        "network_peers": [{"network": "n0", "target_network": f"n{number}"} for number in peers],
        "network_nics": [
            *({"network": "n0", "instance": f"h{number}"} for number in range(500)),
            *(cloud.nic(number, place) for number in peers for place in range(10)),
        ],
    }
    with cloud.server() as northbound, TemporaryDirectory(prefix="b") as folder, ExitStack() as stack:
        northd = Northd(northbound, Path(folder), schema_roots()[0])
        stack.callback(northd.stop)
        cloud.apply(northbound, site)
        _settle(northbound)
        for title, nic in CASES.items():
            samples = [_add_nic(northbound, northd, nic(number)) for number in range(ROUNDS)]
            medians = [round(1000 * statistics.median(each)) for each in zip(*samples)]
            kit.print_row(title, *medians, sum(medians))


def _add_nic(northbound: Server, northd: Northd, nic: dict[str, str]) -> list[float]:
    """Create a NIC, and return the CPU seconds of the task and the daemons."""
    pids = [northbound.pid, northd.process.pid, northd.southbound.pid]
    before = [time.process_time(), *map(kit.cpu_seconds, pids)]
    cloud.apply(northbound, {"network_nics": [nic]})
    task = time.process_time()
    _settle(northbound)
    return [end - start for start, end in zip(before, [task, *map(kit.cpu_seconds, pids)])]


def _settle(northbound: Server) -> None:
    """Wait until ovn-northd has processed the last change, and then its own writes."""
    for _round in range(2):
        subprocess.check_output(["ovn-nbctl", f"--db={northbound.endpoint}", "--timeout=120", "--wait=sb", "sync"])
