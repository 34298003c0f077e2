# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""External interfaces and VXLAN tunnels on a host. tests/kernel/external_ports.yml covers GRE and VLANs."""

from __future__ import annotations

import json
from functools import partial

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.links import read_sysctl
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.external_ports import run_external_ports

from ...support.steps import four_steps
from .conftest import ip, reaches

INTERFACE = {"iface_id": "machine", "name": "lan"}
VXLAN = {"iface_id": "office", "protocol": "vxlan", "remote": ["198.18.0.2"]}


@pytest.fixture
def attach(host):
    """Return a function that runs the module. Without ovn-controller, the integration bridge is a learning switch."""
    host.run("bridge", name="br-int", datapath_type="netdev")
    host.card("lan", up=False)
    host.card("wan")
    ip("address", "add", "198.18.0.1/24", "dev", "wan")
    ip("address", "add", "fd42::1/64", "dev", "wan", "nodad")
    ip("route", "add", "default", "dev", "wan")
    defaults = {"ovs_connection": [host.server.endpoint], "timeout": 20, "owner": "ansible", "interfaces": [], "tunnels": []}
    return lambda check=False, **options: run_external_ports({**defaults, **options}, check)


@pytest.mark.parametrize(
    ("options", "far_end"),
    [
        ({"remote": ["198.18.0.10", "198.18.0.2"], "id": 42, "port": 4789}, "id 42 remote 198.18.0.1 dstport 4789"),
        pytest.param({"remote": None}, "id 1 group 239.0.0.1 dev wan-wire dstport 8472", marks=pytest.mark.long),
        pytest.param({"remote": ["fd42::10", "fd42::2"], "local": "fd42::1"}, "id 1 remote fd42::1 dstport 8472", marks=pytest.mark.long),
    ],
)
def test_packets_pass_from_an_interface_through_a_tunnel(host, attach, namespaces, options, far_end):
    machine, office = namespaces.add(), namespaces.add()
    for command in (
        f"link set lan-wire netns {machine} up",
        f"-n {machine} address add 10.0.0.1/24 dev lan-wire",
        f"link set wan-wire netns {office} up",
        f"-n {office} address add 198.18.0.2/24 dev wan-wire",
        f"-n {office} address add fd42::2/64 dev wan-wire nodad",
        f"-n {office} link add far up type vxlan {far_end}",
        f"-n {office} address add 10.0.0.2/24 dev far",
    ):
        ip(*command.split())
    converge = partial(four_steps, attach, tells_of_the_host=True)
    attach(tunnels=[{**VXLAN, **options, "ttl": 9}])
    wanted = {"interfaces": [INTERFACE], "tunnels": [{**VXLAN, **options}]}
    ip("link", "delete", converge(**wanted)["attached"]["office"])
    converge(**wanted)
    assert reaches(machine, "10.0.0.2")
    assert len(list((host.folder / "units").glob("*.service"))) == 2
    assert not attach(owner="other")["changed"]

    converge()
    assert host.names("Port") == {"br-int"} and not ip("link", "show", "type", "vxlan")
    assert "UP" not in json.loads(ip("-json", "link", "show", "lan"))[0]["flags"] and read_sysctl("ipv6", "lan", "disable_ipv6") == "0"
    assert not list((host.folder / "units").rglob("*.service"))


@pytest.mark.once
def test_invalid_input_is_rejected_even_before_open_vswitch_is_installed(host, attach):
    for option, items, path in (
        ("interfaces", [{**INTERFACE, "name": "missing"}], "[0].name"),
        ("interfaces", [{**INTERFACE, "name": "wan"}], "[0].name"),
        ("interfaces", [{**INTERFACE, "name": "lan5", "parent": "missing", "vlan": 5}], "[0].parent"),
        ("tunnels", [{**VXLAN, "local": "198.18.0.9"}], "[0].local"),
        ("tunnels", [{**VXLAN, "local": "fd42::1"}], "[0].remote"),
        ("tunnels", [{**VXLAN, "remote": None, "group": "198.18.0.2"}], "[0].group"),
        ("tunnels", [{**VXLAN, "protocol": "gre"}], "[0].remote"),
        ("tunnels", [VXLAN, {**VXLAN, "iface_id": "second"}], "[1].id"),
    ):
        for mode in ({}, {"check": True, "ovs_connection": [f"unix:{host.folder}/missing.sock"]}):
            with pytest.raises(InvalidInput) as error:
                attach(**{option: items}, **mode)
            assert [fault.path for fault in error.value.faults] == [option + path]
    assert not attach(tunnels=[{**VXLAN, "local": "198.18.0.9", "if_local": True}])["changed"]


@pytest.mark.once
def test_a_port_that_the_user_attached_is_left_alone(host, attach):
    host.run("port", bridge="br-int", name="lan", interface_external_ids={"iface-id": "machine"})
    assert not attach(interfaces=[INTERFACE])["changed"] and not attach()["changed"]
    with pytest.raises(InvalidInput):
        attach(interfaces=[{**INTERFACE, "iface_id": "another"}])
