# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure one metrics collection on a host that is both central host and chassis, in a deployment with 5,000 NICs."""

from __future__ import annotations

import re
import statistics
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.deployment import Deployment, metrics_command
from ..support.fabric import wait_for_chassis
from ..support.pki import Pki
from ..support.servers import schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

NETWORKS = 250
# The chassis has five NICs in every fifth network.
LOCAL = [(network, nic) for network in range(0, NETWORKS, 5) for nic in range(5)]
# A child inherits the peak memory of its parent, so a small process starts the collector.
MEASURE = (
    "import os, sys; _, status, used = os.wait4(os.spawnvp(os.P_NOWAIT, sys.argv[1], sys.argv[1:]), 0); "
    "print(used.ru_utime + used.ru_stime, used.ru_maxrss * 1024 / 1e6); sys.exit(bool(status))"
)


def cpu_seconds(pids: list[int]) -> float:
    """Return the CPU time that the processes have used."""
    return sum(int(ticks) for pid in pids for ticks in Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]) / 100


def measure(command: list[str], daemons: list[int]) -> tuple[float, float, float]:
    """Return the CPU seconds of the collector and its children, those of the daemons during the collection, and the peak memory in MB."""
    before = cpu_seconds(daemons)
    cpu, memory = map(float, subprocess.check_output([sys.executable, "-I", "-S", "-c", MEASURE, *command]).split())
    return cpu, cpu_seconds(daemons) - before, memory


def run(report: kit.Report) -> None:
    """Report the cost of a collection."""
    report.head(f"Metrics, {NETWORKS * cloud.EACH} NICs, {len(LOCAL)} of them local", "collector CPU", "daemon CPU", "MB")
    with cloud.server() as northbound, TemporaryDirectory(prefix="b") as name, ExitStack() as stack:
        folder, root = Path(name), schema_roots()[0]
        cloud.apply(northbound, cloud.document(NETWORKS))
        site = Deployment(northbound, folder, root, stack, chassis=1)
        chassis = site.chassis[0]
        ports = {f"p{network}-{nic}": f"overlay-n{network}-instance-c{network}-{nic}-eth0" for network, nic in LOCAL}
        chassis.plug(ports)
        chassis.wait_installed(ports)
        for _round in range(2):
            wait_for_chassis(northbound)
        for identity in ("central", "chassis"):
            Pki(folder).served(folder=str(folder / identity))
        controller = next(chassis.folder.glob("ovn-controller.*.ctl"))
        (folder / controller.name).symlink_to(controller)
        daemons = [
            northbound.pid,
            site.southbound.pid,
            site.northd.process.pid,
            chassis.server.pid,
            int(controller.name.split(".")[1]),
            int((chassis.folder / "vswitchd.pid").read_text()),
        ]
        command = metrics_command(folder, root, central=True, chassis=True, ovs_run_folder=chassis.folder)
        own, others, memory = map(statistics.median, zip(*(measure(command, daemons) for _run in range(kit.RUNS))))
        text = (folder / "ovn.prom").read_text()
    assert not re.search(r"^ovn_(metrics_collector_success|db_up).* 0$", text, re.MULTILINE), text
    flows = re.findall(r"openflow_total (\d+)", text)[0]
    report.line(f"one collection, {flows} OpenFlow rules", own, others, memory)
    report.target("metrics: CPU of the collector and the daemons", own + others, 1, "s")
    report.target("metrics: peak memory", memory, 60, "MB")
