# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure the cost of a site in ovn-northd, the databases, and one chassis with NICs in many networks. Each figure is from one run."""

from __future__ import annotations

import json
import os
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

from pyroute2 import netns

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ..support.chassis import Controller, Vswitchd
from ..support.northd import Northd
from ..support.servers import Server, schema_roots
from . import bench_cloud as cloud
from . import bench_kit as kit

# Networks added per task. Adding all at once would multiply the southbound database's memory use.
STEP = 250
NETWORKS = (250, 1000)
# The number of networks that share an ACL.
TENANT = 10
# The number of networks in which the chassis has a NIC.
LOCAL = 50
PATIENCE = 900
PAUSE = 0.02


def run() -> None:
    with _central() as central:
        for first in range(0, NETWORKS[-1], STEP):
            central.write(_networks(first))
            if first + STEP in NETWORKS:
                kit.print_head(f"{first + STEP:,} networks of {cloud.EACH} NICs, an ACL for every {TENANT} (once)", "seconds", "peak MB")
                _servers(central)
            if not first:
                _chassis(central, monitor_all=False)
                _chassis(central, monitor_all=True)


def _networks(first: int) -> dict:
    numbers = range(first, first + STEP)
    return {
        "uplinks": [cloud.UPLINK],
        "network_acls": [{**cloud.WEB, "name": f"web{number // TENANT}"} for number in numbers[::TENANT]],
        "networks": [cloud.network(number, (f"web{number // TENANT}",)) for number in numbers],
        "network_nics": [cloud.nic(number, place) for number in numbers for place in range(cloud.EACH)],
    }


class Central:
    """Both databases and ovn-northd."""

    def __init__(self, northbound: Server, northd: Northd):
        self.northbound = northbound
        self.northd = northd
        self._places = count(cloud.EACH)

    def write(self, entries: dict) -> float:
        """Return the seconds from the end of a task until the southbound database has the change."""
        kit.in_fork(partial(cloud.apply, self.northbound, entries))
        return _caught_up(self.northbound)

    def add_nic(self) -> float:
        return self.write({"network_nics": [cloud.nic(0, next(self._places))]})


@contextmanager
def _central() -> Iterator[Central]:
    with kit.server() as northbound, TemporaryDirectory(prefix="b") as folder:
        northd = Northd(northbound, Path(folder), schema_roots()[0])
        try:
            yield Central(northbound, northd)
        finally:
            northd.stop()


def _servers(central: Central) -> None:
    kit.print_row("one NIC more, until sb_cfg", central.add_nic())
    for name, pid in (
        ("ovn-northd", central.northd.process.pid),
        ("northbound database", central.northbound.pid),
        ("southbound database", central.northd.southbound.pid),
    ):
        kit.print_row(name, "", kit.peak_megabytes(pid))


def _chassis(central: Central, monitor_all: bool) -> None:
    with _host(central.northd.southbound, monitor_all) as (server, folder):
        controller = Controller(server.endpoint, folder)
        try:
            _until(partial(_is_installed, server), "the chassis")
            kit.print_row(
                f"ovn-controller, {LOCAL} NICs{', monitor_all' if monitor_all else ''}", "", kit.peak_megabytes(controller.process.pid)
            )
        finally:
            controller.stop()


@contextmanager
def _host(southbound: Server, monitor_all: bool) -> Iterator[tuple[Server, Path]]:
    """Open vSwitch in a namespace, with the ports of its NICs and without ovn-controller."""
    root, space = schema_roots()[0], f"b-{os.getpid()}"
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="b")))
        netns.pushns(space)
        stack.callback(netns.remove, space)
        stack.callback(netns.popns)
        server = Server(folder, root, "Open_vSwitch")
        stack.callback(server.stop)
        settings = {
            "system-id": "h1",
            "ovn-remote": southbound.endpoint,
            "ovn-encap-type": "geneve",
            "ovn-encap-ip": "198.18.0.2",
            "ovn-bridge-datapath-type": "netdev",
            "ovn-monitor-all": str(monitor_all).lower(),
        }
        words = ["init", "--", "set", "Open_vSwitch", ".", *(f"external_ids:{key}={json.dumps(value)}" for key, value in settings.items())]
        words += ["--", "add-br", "br-int", "--", "set", "Bridge", "br-int", "datapath_type=netdev", "fail_mode=secure"]
        for number in range(LOCAL):
            words += [
                "--",
                "add-port",
                "br-int",
                f"p{number}",
                "--",
                "set",
                "Interface",
                f"p{number}",
                "type=internal",
                f"external_ids:iface-id=overlay-n{number}-instance-c{number}-0-eth0",
            ]
        subprocess.run(["ovs-vsctl", f"--db={server.endpoint}", "--no-wait", *words], check=True)
        stack.callback(Vswitchd(folder, root, server).stop)
        yield server, folder


def _is_installed(server: Server) -> bool:
    """Return whether ovn-controller has installed the flows of every port (ovn-controller(8), ovn-installed)."""
    with server.session(PATIENCE) as session:
        return (
            len(session.read([op.select("Interface", [["external_ids", "includes", ["map", [["ovn-installed", "true"]]]]], ["_uuid"])])[0])
            == LOCAL
        )


def _caught_up(northbound: Server) -> float:
    """Return the seconds until sb_cfg confirms all earlier changes."""
    with northbound.session(PATIENCE) as session:

        def is_done() -> bool:
            (row,) = session.read([op.select("NB_Global", [], ["nb_cfg", "sb_cfg"])])[0]
            return row["sb_cfg"] >= row["nb_cfg"]

        started = time.perf_counter()
        session.commit([op.mutate("NB_Global", [], [["nb_cfg", "+=", 1]])])
        _until(is_done, "ovn-northd")
        return time.perf_counter() - started


def _until(is_done: Callable[[], bool], what: str) -> None:
    started = time.monotonic()
    while not is_done():
        waited = time.monotonic() - started
        if waited > PATIENCE:
            raise TimeoutError(f"{what} is not done after {PATIENCE} s")
        time.sleep(PAUSE * max(1.0, waited))
