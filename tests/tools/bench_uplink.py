# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure what many networks on a shared switch cost one gateway and ovn-northd. Each figure is from one run."""

from __future__ import annotations

import re
import subprocess
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.chassis import Controller
from ..support.fabric import OUTSIDE, DummyChassis, Fabric, wait_for_chassis
from ..support.servers import schema_roots
from ..unit.traffic.crowded_uplink import FIRST_ADDRESSES, CrowdedUplink
from . import bench_kit as kit

NETWORKS = (250, 500, 1000)


def run() -> None:
    kit.print_head("One gateway (once)", "rules", "controller MB", "recompute s", "start s")
    for count in NETWORKS:
        with ExitStack() as stack:
            folder = Path(stack.enter_context(TemporaryDirectory(prefix="b")))
            fabric = Fabric(stack.enter_context(kit.server()), folder, schema_roots()[0], stack)
            gateway = fabric.chassis_of(OUTSIDE)
            CrowdedUplink(fabric, stack, gateways=1).deploy(count, listen=FIRST_ADDRESSES[:1], shared_switch=True)
            recompute = _recompute_seconds(fabric, folder)
            controller = _restart_controller(fabric, gateway, stack)
            pid = controller.process.pid
            kit.print_row(f"{count:,} networks", _rules(gateway), kit.peak_megabytes(pid), recompute, kit.cpu_seconds(pid))


def _rules(gateway: DummyChassis) -> int:
    return int(re.findall(r"rules:(\d+)", gateway.appctl("memory/show"))[0])


def _recompute_seconds(fabric: Fabric, folder: Path) -> float:
    """Return the CPU time of one full recompute of ovn-northd."""
    pid = fabric.northd.process.pid
    before = kit.cpu_seconds(pid)
    subprocess.run(["ovs-appctl", f"--target={folder}/northd.ctl", "inc-engine/recompute"], check=True)
    wait_for_chassis(fabric.northbound)
    return kit.cpu_seconds(pid) - before


def _restart_controller(fabric: Fabric, gateway: DummyChassis, stack: ExitStack) -> Controller:
    """Empty the integration bridge, and return a new ovn-controller once it has filled it."""
    gateway.controller.stop()
    # Changing the fail mode clears the flow tables (ovs-vswitchd.conf.db(5)).
    for mode in ("standalone", "secure"):
        gateway.vsctl(f"set-fail-mode br-int {mode}")
    controller = Controller(gateway.server.endpoint, gateway.folder)
    stack.callback(controller.stop)
    wait_for_chassis(fabric.northbound)
    return controller
