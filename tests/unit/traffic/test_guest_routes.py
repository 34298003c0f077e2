# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An instance gets working routes and DNS settings, and reachability agrees with its packets."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.host.links.ip_config import METRIC
from ansible_collections.overlay.ovn.plugins.module_utils.host.nic.guest_spec import read_guest_config
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import instance_nics

from ...support.guest import Guest
from ...support.long import rounds
from ...support.tenants import WAN, network, nic, uplinked
from ..acl.comparison import snapshot
from ..document.test_way_out import forget_nat_options
from .dhcp_clients import DhcpClient, wait_until
from .model import REMOTE, Request
from .world import Machine

SERVER = "198.18.200.53"
UPLINK = {**WAN, "dns_nameservers": [SERVER]}
SEARCH = ["ovn", "corp.example"]
EXTRA_ROUTE = {"ipv4_dhcp_routes": ["10.20.0.0/16,10.0.1.9"]}
SLAAC = {"ipv6_dhcp_stateful": False}
# a1 has the exit, a2 is isolated, and a3 is the peer of a2.
NETWORKS = [network("a1", **uplinked(nat=True), **EXTRA_ROUTE, **SLAAC, dns_search=SEARCH), network("a2", **SLAAC), network("a3")]
PEERING = {"network": "a2", "target_network": "a3"}
PEER = {4: "10.0.3.10", 6: "fd42:10:3::10"}
CLIENTS = ["dhclient", "dhcpcd", "networkd"]
ORDERS = [("a2", "a1"), ("a1", "a2")][: rounds(1, 2)]


def add_instance(world, networks, *, derives=True, **options):
    """Create the instance app with a NIC in each network, as the roles do. Return its machine and the facts of its NICs."""
    nics = [{"network": name, "name": f"eth{index}", **options} for index, name in enumerate(networks)]
    entries = instance_nics([{"name": "app", "host": "hv0", "nics": nics}], NETWORKS, {}, None, {})
    listed = [{**each["options"], **({} if derives else {"other_nics": None})} for each in entries]
    facts = world.site.document(uplinks=[], network_nics=listed)["network_nics"]
    chassis, ports = world.gateway, {f"app{index}": each["lsp"] for index, each in enumerate(facts)}
    chassis.plug(ports)
    chassis.wait_installed(ports)
    world.fabric.place(ports, chassis)
    machine = world.machines["app"] = Machine(world.fabric, "app0", facts[0]["hwaddr"], world.stack)
    world.fabric.place(["app"], chassis)
    for index, each in list(enumerate(facts))[1:]:
        Guest(chassis, f"app{index}", each["hwaddr"], world.stack).run(
            f"ip link set eth0 down; ip link set eth0 name eth{index} netns {machine.pid}"
        )
        machine.run(f"ip link set eth{index} up")
    world.settle()
    return machine, facts


def configure(machine, facts):
    """Apply guest_config as the nic module does, where the first NIC has the lowest metric."""
    for index, each in enumerate(facts):
        config = read_guest_config(each["guest_config"])
        commands = [
            f"echo 0 > /proc/sys/net/ipv6/conf/eth{index}/accept_ra; ip -6 route flush dev eth{index} proto ra",
            f"ip -6 address flush dev eth{index} scope global",
            *(f"ip address replace {address} dev eth{index}{' nodad' * (':' in address)}" for address in config.addresses),
            *(f"ip route replace {to} {f'via {via}' if via else ''} dev eth{index} metric {METRIC + index}" for to, via in config.routes),
        ]
        machine.run("; ".join(commands))


def outcome(world, source, address, *, passes=True):
    """Return whether a connection from app works, and whether the expectation for one of its addresses is met."""
    request = Request("app", "tcp", address, 80)
    (finding,) = snapshot(world.fabric).evaluate([{"from": [source], "to": [address], "protocol": "tcp", "port": 80}])
    return bool(world.send([request], {request} if passes else set())[request]), finding.is_met


def start(world):
    world.apply(uplinks=[UPLINK], networks=NETWORKS, network_nics=[nic("a3", 10)], network_peers=[PEERING])


@pytest.mark.parametrize("order", ORDERS, ids="-".join)
@pytest.mark.parametrize("client", CLIENTS)
def test_a_dhcp_guest_with_several_nics(world, tmp_path, client, order):
    start(world)
    machine, facts = add_instance(world, order)
    front, back = (facts[order.index(name)] for name in ("a1", "a2"))
    dhcp = DhcpClient(machine, client, ["eth0", "eth1"], tmp_path / "guest", world.stack)
    wait_until(lambda: "corp.example" in dhcp.dns("search") and machine.run("ip -6 route show default").count("fe80::") == 2)
    wait_until(lambda: not machine.run("ip -6 address show tentative"))
    assert outcome(world, front["ipv4_address"], REMOTE[4]) == (True, True)
    # Only the kernel, which handles router advertisements beside dhclient, is certain to honor their preference.
    passes, is_met = outcome(world, front["ipv6_address"], REMOTE[6], passes=client == "dhclient")
    assert not is_met and (passes or client != "dhclient")
    assert outcome(world, back["ipv4_address"], PEER[4]) == (True, True)
    assert [each for each in dhcp.dns("nameserver") if ":" not in each] == [SERVER]
    assert "via 10.0.1.9" in machine.run("ip route get 10.20.0.1")
    if client == "networkd":  # the others may ignore the routes in router advertisements
        assert outcome(world, back["ipv6_address"], PEER[6]) == (True, False)


@pytest.mark.long
@pytest.mark.parametrize("client", CLIENTS)
def test_the_only_ipv6_router_is_the_default(world, tmp_path, client):
    world.apply(uplinks=[UPLINK], networks=[NETWORKS[0], network("a2", ipv6_address="none", **SLAAC)])
    machine, _facts = add_instance(world, ["a2", "a1"])
    DhcpClient(machine, client, ["eth0", "eth1"], tmp_path / "guest", world.stack)
    wait_until(lambda: machine.run("ip -6 route show default") and not machine.run("ip -6 address show tentative"))
    assert outcome(world, "app", REMOTE[6]) == (True, True)


@pytest.mark.parametrize("order", ORDERS, ids="-".join)
def test_a_namespace_with_several_nics(world, order):
    start(world)
    machine, facts = add_instance(world, order, configure_netns=True)
    front, back = (facts[order.index(name)] for name in ("a1", "a2"))
    configure(machine, facts)
    for version in (4, 6):
        assert outcome(world, front[f"ipv{version}_address"], REMOTE[version]) == (True, True)
        assert outcome(world, back[f"ipv{version}_address"], PEER[version]) == (True, True)
    assert [server for each in facts for server in each["guest_config"]["nameservers"]] == [SERVER]


@pytest.mark.each_release
def test_an_instance_in_two_peers_replies_through_either_nic(world):
    start(world)
    machine, facts = add_instance(world, ["a2", "a3"], configure_netns=True)
    configure(machine, facts)
    requests = [Request("a3h10", "tcp", facts[0][f"ipv{version}_address"], 80) for version in (4, 6)]
    assert all(world.send(requests, set(requests)).values())

    def permitted():
        (port,) = [row for row in world.site.rows("Logical_Switch_Port") if row["name"] == facts[1]["lsp"]]
        return " ".join(port["port_security"]).split()

    moved = {"network": "a2", "instance": "app", "other_nics": "isolated", "ipv4_address": "10.0.2.77"}
    world.site.document(uplinks=[], network_nics=[moved])
    assert "10.0.2.77" in permitted() and facts[0]["ipv4_address"] not in permitted()
    world.site.document(uplinks=[], network_peers=[{**PEERING, "state": "absent"}])
    assert "10.0.2.77" not in permitted()


def test_competing_default_routes_meet_no_expectation(world):
    start(world)
    machine, facts = add_instance(world, ["a2", "a1"], derives=False, configure_netns=True)
    configure(machine, facts)
    for version in (4, 6):
        assert outcome(world, facts[1][f"ipv{version}_address"], REMOTE[version], passes=False) == (False, False)
    (forbidden,) = snapshot(world.fabric).evaluate([{"from": ["app"], "to": ["outside"], "reachable": False}])
    assert not forbidden.is_met


def test_the_only_nic_reaches_a_new_peer_at_once(world, tmp_path):
    world.apply(uplinks=[UPLINK], networks=NETWORKS, network_nics=[nic("a3", 10)])
    machine, _facts = add_instance(world, ["a2"])
    DhcpClient(machine, "dhclient", ["eth0"], tmp_path / "guest", world.stack)
    world.site.document(uplinks=[], network_peers=[PEERING])
    world.settle()
    assert outcome(world, "app", PEER[4]) == (True, True)


@pytest.mark.parametrize("client", CLIENTS[: rounds(1, 3)])
@pytest.mark.parametrize(
    ("options", "passes"),
    [({"ipv4_l3only": True, "ipv4_dhcp_routes": ["10.20.0.0/16,10.0.1.1"]}, True), ({"ipv4_dhcp_gateway": "none"}, False)],
)
def test_extra_routes_follow_the_gateway(world, tmp_path, client, options, passes):
    world.apply(uplinks=[UPLINK], networks=[{**NETWORKS[0], **options}])
    machine, _facts = add_instance(world, ["a1"])
    DhcpClient(machine, client, ["eth0"], tmp_path / "guest", world.stack)
    wait_until(lambda: machine.run("ip route show 10.20.0.0/16"))
    assert outcome(world, "app", REMOTE[4], passes=passes) == (passes, passes)


@pytest.mark.each_release
@pytest.mark.parametrize(("gateway", "hop", "passes"), [("10.0.1.1", "10.0.1.9", True), ("none", "10.0.1.1", False)])
@pytest.mark.parametrize("is_static", [False, True][: rounds(1, 2)])
def test_the_gateway_of_a_nic_overrides_a_listed_default_route(world, tmp_path, gateway, hop, passes, is_static):
    world.apply(uplinks=[UPLINK], networks=[{**NETWORKS[0], "ipv4_dhcp_routes": [f"0.0.0.0/0,{hop}", "10.20.0.0/16,10.0.1.9"]}])
    machine, facts = add_instance(world, ["a1"], ipv4_gateway=gateway, configure_netns=is_static)
    if is_static:
        configure(machine, facts)
    else:
        DhcpClient(machine, "dhclient", ["eth0"], tmp_path / "guest", world.stack)
    wait_until(lambda: machine.run("ip route show 10.20.0.0/16"))
    assert outcome(world, "app", REMOTE[4], passes=passes) == (passes, passes)


def test_a_subnet_that_nobody_routes_meets_no_expectation(world, database):
    uplink = {key: value for key, value in UPLINK.items() if not key.endswith("_routes")}
    world.apply(uplinks=[uplink], networks=[network("a1", **uplinked(nat=False))])
    machine, facts = add_instance(world, ["a1"], configure_netns=True)
    configure(machine, facts)
    forget_nat_options(database, "overlay-a1-ls-int")
    for version in (4, 6):
        assert outcome(world, "app", REMOTE[version], passes=False) == (False, False)
