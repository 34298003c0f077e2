# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a cloud costs OVN itself: ovn-northd, the databases, and one chassis that has NICs in many networks. Each figure is of one run."""

from __future__ import annotations

import json
import os
import re
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from pyroute2 import netns

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ..support.chassis import Controller, Vswitchd
from ..support.northd import Northd
from ..support.servers import Server, schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

NETWORKS = (250, 2500)
# The chassis has one NIC in each of so many networks.
LOCAL = 100
PATIENCE = 900
PAUSE = 0.02


def run(report: kit.Report) -> None:
    for networks in NETWORKS:
        with cloud.built(cloud.document(networks)) as file:
            measure(report, file, networks)


def measure(report: kit.Report, file: Path, networks: int) -> None:
    report.head(f"OVN with {networks:,} networks of {cloud.EACH} NICs: until all is done, and the most memory (once)", "seconds", "MB")
    with kit.server(file) as northbound, TemporaryDirectory(prefix="b") as folder:
        northd = Northd(northbound, Path(folder), schema_roots()[0])
        try:
            report.line("ovn-northd from nothing", _caught_up(northbound, "sb_cfg"), _megabytes(northd.process.pid))
            report.line("northbound database", "", _megabytes(northbound.pid))
            report.line("southbound database", "", _megabytes(northd.southbound.pid))
            _changes(report, northbound, networks, "sb_cfg")
            for monitor_all in ("false", "true"):
                _chassis(report, northbound, northd.southbound, monitor_all)
        finally:
            northd.stop()


def _changes(report: kit.Report, northbound: Server, networks: int, column: str) -> None:
    """From the end of the task."""
    for what, entries in (("one NIC more", {"network_nics": [cloud.nic(0, cloud.EACH + 1)]}), ("one network more", {"networks": [cloud.network(networks)]})):
        cloud.apply(northbound, entries)
        report.line(f"{what}, until {column}", _caught_up(northbound, column))


def _chassis(report: kit.Report, northbound: Server, southbound: Server, monitor_all: str) -> None:
    with _host(southbound, monitor_all) as (server, folder):
        controller = Controller(server.endpoint, folder)
        try:
            seconds = kit.clock(partial(_until, partial(_is_installed, server), "the chassis"))
            report.line(f"ovn-controller, {LOCAL} NICs, monitor_all {monitor_all}", seconds, _megabytes(controller.process.pid))
            report.line("  its ovs-vswitchd", "", _megabytes(int((folder / "vswitchd.pid").read_text())))
            cloud.apply(northbound, {"network_nics": [cloud.nic(1, cloud.EACH + 1 + (monitor_all == "true"))]})
            report.line("  one NIC more, until hv_cfg", _caught_up(northbound, "hv_cfg"))
        finally:
            controller.stop()


@contextmanager
def _host(southbound: Server, monitor_all: str) -> Iterator[tuple[Server, Path]]:
    """Open vSwitch in a namespace, with the ports of its NICs and without ovn-controller."""
    root, space = schema_roots()[0], f"b-{os.getpid()}"
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="b")))
        netns.pushns(space)
        stack.callback(netns.remove, space)
        stack.callback(netns.popns)
        server = Server(folder, root, "Open_vSwitch")
        stack.callback(server.stop)
        settings = {"system-id": "h1", "ovn-remote": southbound.endpoint, "ovn-encap-type": "geneve", "ovn-encap-ip": "198.18.0.2",
                    "ovn-bridge-datapath-type": "netdev", "ovn-monitor-all": monitor_all}
        words = ["init", "--", "set", "Open_vSwitch", ".", *(f"external_ids:{key}={json.dumps(value)}" for key, value in settings.items())]
        words += ["--", "add-br", "br-int", "--", "set", "Bridge", "br-int", "datapath_type=netdev", "fail_mode=secure"]
        for number in range(LOCAL):
            words += ["--", "add-port", "br-int", f"p{number}", "--", "set", "Interface", f"p{number}", "type=internal",
                      f"external_ids:iface-id=overlay-n{number}-instance-c{number}-0-eth0"]
        subprocess.run(["ovs-vsctl", f"--db={server.endpoint}", "--no-wait", *words], check=True)
        stack.callback(Vswitchd(folder, root, server).stop)
        yield server, folder


def _is_installed(server: Server) -> bool:
    """Whether ovn-controller says of each port that its flows are there (ovn-controller(8), ovn-installed)."""
    with server.session(PATIENCE) as session:
        return len(session.read([op.select("Interface", [["external_ids", "includes", ["map", [["ovn-installed", "true"]]]]], ["_uuid"])])[0]) == LOCAL


def _caught_up(northbound: Server, column: str) -> float:
    """Seconds until a column of NB_Global says that all is done which was written so far."""
    with northbound.session(PATIENCE) as session:
        def is_done() -> bool:
            (row,) = session.read([op.select("NB_Global", [], ["nb_cfg", column])])[0]
            return row[column] >= row["nb_cfg"]

        started = time.perf_counter()
        session.commit([op.mutate("NB_Global", [], [["nb_cfg", "+=", 1]])])
        _until(is_done, column)
        return time.perf_counter() - started


def _until(is_done: Callable[[], bool], what: str) -> None:
    started = time.monotonic()
    while not is_done():
        waited = time.monotonic() - started
        if waited > PATIENCE:
            raise TimeoutError(f"{what} is not done after {PATIENCE} s")
        time.sleep(PAUSE * max(1.0, waited))


def _megabytes(pid: int) -> int:
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) // 1024
