# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The drift playbook reports a host's missing interfaces, and those without a port."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.drift import drift

from .conftest import ip
from .test_nics import container, entry

PORTS = {name: f"overlay-net1-instance-{name}-eth0" for name in ("c1", "c2", "c3", "c9")}
SAME = {"plan": {"text": "No changes."}, "diff": []}


def told(host, wanted: list[dict], *ports: str) -> list[str]:
    """Return the differences of a host whose databases match the inventory and have these ports."""
    said = host.run("nics", check=True, partial=True, nics=wanted)
    info = {
        **dict.fromkeys(("strangers", "wrong_mac_bindings", "drift", "findings", "evacuated"), []),
        "chassis": [{"name": "h1"}],
        "networks": [{"base_name": "overlay-net1"}],
        "nics": [{"lsp": port} for port in ports],
    }
    return drift(info, SAME, {"h1": {"__instance_nic_compared": said}}, {"h1": "h1"})["differences"]


def test_interfaces_without_a_port_and_ports_without_an_interface_are_reported(host, namespaces):
    host.run("bridge", name="br-int", datapath_type="netdev")
    space = namespaces.add()
    nics = {name: container(port, space, number) for number, (name, port) in enumerate(PORTS.items())}
    host.run("nics", nics=[nics["c1"], nics["c3"], nics["c9"]])
    host.run("port", bridge="br-int", name="tap0", type="internal", external_ids={"iface-id": "6f1f0d86-0b1a-4a34-9b8e-2f2f0e8b3c11"})
    host.server.session().commit(
        [op.mutate("Interface", [["name", "!=", "x"]], [["external_ids", "insert", ["map", [["ovn-installed", "true"]]]]])]
    )
    wanted = [nics["c1"], nics["c2"], entry("overlay-net1-instance-c4-eth0", netns="t-nowhere")]
    assert told(host, wanted, PORTS["c1"], PORTS["c2"], PORTS["c3"]) == [
        f"h1 should have an interface for port {PORTS['c2']}, but it is not attached or is down.",
        f"h1 has an interface for port {PORTS['c3']}, but the inventory does not assign that port to this host.",
        f"h1 has an interface for NIC {PORTS['c9']}, which has no port in the database.",
    ], "that of another system is no drift, nor a NIC that the database does not know yet"
    assert told(host, [nics["c1"], nics["c3"], nics["c9"]], PORTS["c1"], PORTS["c3"], PORTS["c9"]) == []
    ip("link", "set", host.run("nics", check=True, nics=[nics["c1"]])["nics"][0]["name"], "mtu", "1300")
    assert (
        "h1 has interfaces that differ from the inventory. Plan: 0 to add, 1 to change"
        in told(host, [nics["c1"], nics["c3"], nics["c9"]], *PORTS.values())[0]
    )


def test_a_missing_namespace_is_drift_only_if_its_nic_was_never_attached(host, namespaces):
    host.run("bridge", name="br-int", datapath_type="netdev")
    host.run("nics", nics=[container(PORTS["c1"], namespaces.add(), 0)])
    (difference,) = told(host, [entry(PORTS[name], netns=f"t-gone-{name}") for name in ("c1", "c2")], *PORTS.values())
    assert PORTS["c2"] in difference
