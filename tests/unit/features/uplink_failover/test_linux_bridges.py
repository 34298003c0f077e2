# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The monitor watches the cables of a Linux bridge, whatever its other ports do."""

from __future__ import annotations

import json
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import daemon, monitor, task
from ansible_collections.overlay.ovn.plugins.module_utils.host.links import cables
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import MARK
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.demotion import failed_uplinks
from ansible_collections.overlay.ovn.plugins.module_utils.services.program import build_program

from ...cluster.conftest import params
from ...host.conftest import Host, Namespaces, host, ip, namespaces  # noqa: F401, pylint: disable=unused-import
from .test_services import until

pytestmark = pytest.mark.once
# A namespace has no physical interface. A macvlan stands in for one, and has a carrier while its lower interface has one.
CABLE_KINDS = (*cables.CABLE_KINDS, "macvlan")
PRELUDE = f"from {{package}}.host.links import cables; cables.CABLE_KINDS = {CABLE_KINDS}\n"
DETECTION_TIME = 0.5
PRELUDE += f"from {{package}}.features.uplink_failover import peers; peers.BFD_DEFAULTS['mult'] = {DETECTION_TIME}\n"
# The seconds after which the monitor has noticed and reported a change.
SETTLED = daemon.TICK + DETECTION_TIME + 0.5


@pytest.fixture
def gateway(host: Host, namespaces: Namespaces, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Host]:  # noqa: F811
    """A host with the bridge br0, a running guest on it, and the monitor."""
    monkeypatch.setattr(cables, "CABLE_KINDS", CABLE_KINDS)
    ip("link", "add", "br0", "up", "type", "bridge")
    host.card("guest")
    ip("link", "set", "guest", "master", "br0")
    host.card("socket")
    ip("link", "add", "eth1", "link", "socket", "up", "type", "macvlan")
    program, settings = tmp_path / "monitor.pyz", tmp_path / "monitor.json"
    program.write_bytes(build_program(monitor.serve, PRELUDE + task.MAIN))
    settings.write_text(json.dumps({"ovs_connection": [host.server.endpoint], "hold_time": 0.1, "timeout": 30}))
    # This also mounts the namespace's sysfs.
    with subprocess.Popen(["ip", "netns", "exec", namespaces.names[0], sys.executable, program, settings, "serve"]) as process:
        yield host
        process.kill()


def watched(machine: Host) -> dict[str, list[str]]:
    arguments = params(task.ARGUMENTS, {"gateway": True, "optional": True, "ovs_connection": [machine.server.endpoint]})
    return dict(task.run_uplink_failover(arguments, True)["uplinks"])


def reports(machine: Host, *uplinks: str) -> Callable[[], bool]:
    return lambda: failed_uplinks(machine.external_ids) == set(uplinks)


def test_a_pulled_cable_is_reported(gateway: Host) -> None:
    # Not every kernel has VLAN interfaces, but sysfs shows a macvlan on a bridge in the same way.
    ip("link", "add", "br0.100", "link", "br0", "up", "type", "macvlan")
    gateway.run("uplink", name="UPLINK", parent="br0", datapath_type="netdev")
    gateway.run("uplink", name="VLAN", parent="br0.100", datapath_type="netdev")
    assert watched(gateway)["UPLINK"] == []
    ip("link", "set", "eth1", "master", "br0")
    ip("tuntap", "add", "stopped", "mode", "tap")
    ip("link", "set", "stopped", "up", "master", "br0")
    assert watched(gateway)["UPLINK"] == ["eth1"]

    ip("link", "set", "socket-wire", "down")
    until(reports(gateway, "UPLINK", "VLAN"))
    # NetworkManager does this to a port without carrier.
    ip("link", "set", "eth1", "nomaster")
    time.sleep(SETTLED)
    assert reports(gateway, "UPLINK", "VLAN")()

    ip("link", "set", "guest-wire", "down")
    ip("link", "set", "socket-wire", "up")
    ip("link", "set", "eth1", "master", "br0")
    until(reports(gateway))

    # The alias of a managed bridge.
    ip("link", "set", "br0", "alias", f"{MARK} bridge UPLINK")
    assert watched(gateway)["UPLINK"] == []


def device(kind: str, **attributes: str) -> dict[str, Any]:
    return {"linkinfo": {"info_kind": kind} if kind else {}, **attributes}


@pytest.mark.parametrize(
    ("ports", "expected"),
    [
        ("eth0 eth1 tap0 veth0 dummy0", ["eth0", "eth1"]),
        ("bond0 tap0", ["bond0"]),
        ("bond0.100 eth0.5.6", ["bond0.100", "eth0.5.6"]),
        ("br1.100", ["eth2"]),
        ("tap0 veth0", []),
        ("eth0 vxlan0", None),
        ("eth0 veth0.100", None),
        ("eth0 br-ex.100", None),
        ("eth0 moved.100", None),
    ],
)
def test_which_ports_are_cables(ports: str, expected: list[str] | None) -> None:
    kinds = {"eth0": "", "eth1": "", "tap0": "tun", "br0": "bridge", "br1": "bridge", "br-ex": "openvswitch"}
    kinds |= {f"{kind}0": kind for kind in ("bond", "dummy", "veth", "vxlan")}
    devices = {name: device(kind) for name, kind in kinds.items()}
    for name in ("bond0.100", "eth0.5", "eth0.5.6", "br1.100", "veth0.100", "br-ex.100"):
        devices[name] = device("vlan", link=name.rpartition(".")[0])
    devices |= {"eth2": device("", master="br1"), "moved.100": device("vlan")}
    for name in ports.split():
        devices[name]["master"] = "br0"
    assert cables.find_cables(devices, "br0") == expected
