# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What workloads and upstream routers do by themselves: move an address, join a group, route for clients, or send to a closed port."""

from __future__ import annotations

import json
import time
from ipaddress import ip_address

import pytest

from ...support.fabric import OUTSIDE
from ...support.long import rounds
from ...support.tenants import network, nic, uplinked
from ..acl.comparison import snapshot
from ..document.conftest import Site
from ..document.test_proxy_method import store_as_earlier_default
from .model import REMOTE, Request
from .random_sites import UPLINK
from .test_cases import LONG
from .world import PATIENCE, Machine

LAYOUTS = [("lxd", False), ("incus", True), ("lxd", True), ("incus", False)]
EACH_LAYOUT = pytest.mark.parametrize(("flavor", "shared"), LAYOUTS[: rounds(1, 4)])
ROUTER = {4: "198.18.1.100", 6: "fd42:18:1::100"}
LISTEN = {4: "198.18.7.1", 6: "fd42:18:7::1"}
MOVING = {4: "10.0.1.251", 6: "fd42:10:1::251"}
# Without port security, NICs can move an address that none of them declares.
HOLDER = {"port_security": False}
CLIENT = {4: "10.8.0.2", 6: "fd42:8::2"}
SWITCH = "overlay-a1-ls-int"
# Its routes do not include those of the NICs, so NAT covers these by default.
PUBLIC_ROUTES = {**UPLINK, "ipv4_routes": ["198.18.1.192/26", "198.18.7.0/24"], "ipv6_routes": ["fd42:18::/32"]}


def site(flavor="lxd", shared=False, uplink=None, nat=True, **options):
    return {
        "uplinks": [{**(uplink or UPLINK), "shared_switch": shared}],
        "networks": [network("a1", **uplinked(nat), flavor=flavor, **options)],
    }


def forwards(targets):
    return [
        {"network": "a1", "listen_address": LISTEN[version], "ports": [{"protocol": "tcp", "listen_port": "80", "target_address": target}]}
        for version, target in targets.items()
    ]


def eventually(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.3)


def trace(world, source, target):
    return snapshot(world.fabric).evaluate([{"from": [source], "to": [target], "port": 80}])[0]


def hold(machine, addresses):
    machine.run("; ".join(f"ip address add {each} dev eth0{' nodad preferred_lft 0' * (':' in each)}" for each in addresses))


def move(world, old, new):
    """Move the addresses as keepalived does. Setting the MAC address makes Linux send gratuitous ARP and neighbor advertisements."""

    def is_followed():
        world.machines[new].run(f"ip link set eth0 address {mac}")
        return {row["mac"] for row in world.southbound("MAC_Binding", "ip", "mac") if row["ip"] in MOVING.values()} == {mac}

    mac = world.model.nics[new]["hwaddr"]
    world.machines[old].run(f"ip address del {MOVING[4]}/32 dev eth0; ip address del {MOVING[6]}/128 dev eth0")
    hold(world.machines[new], MOVING.values())
    world.machines[new].run("cd /proc/sys/net; echo 1 | tee ipv4/conf/eth0/arp_notify ipv6/conf/eth0/ndisc_notify")
    eventually(is_followed)
    world.settle()


def bounces(world, address):
    """Send a datagram to a closed port, and return whether the gateway had to forward it again. A later request flushes the path."""

    def forwarded():
        return world.machines[OUTSIDE].run("awk '/^Ip: [0-9]/ {print $7} /Ip6OutForw/ {print $2}' /proc/net/snmp /proc/net/snmp6")

    before = forwarded()
    world.machines[OUTSIDE].run(f"echo 1 > /proc/sys/net/ipv4/conf/eth0/accept_local; bash -c 'echo > /dev/udp/{address}/999'")
    assert world.answer(OUTSIDE, "tcp", LISTEN[ip_address(address).version], 80)
    return forwarded() != before


def write_format_4(database, has_arp_filter):
    """Give network a1 the rows of release 0.3.0."""
    database.nbctl(
        *f"lr-policy-del overlay-a1-lr 1 -- lr-policy-del overlay-a1-lr 2 -- set Logical_Switch {SWITCH} external_ids:overlay_format=4 "
        f"-- remove Logical_Switch {SWITCH} other_config mcast_eth_src mcast_ip4_src mcast_ip6_src".split()
    )
    (external,) = (row["name"] for row in database.rows("Logical_Switch") if row["name"] != SWITCH)
    database.nbctl("acl-del", external)
    if has_arp_filter:
        match = f'outport == "{SWITCH}-lsp-router" && arp.op == 1 && arp.tpa == $overlay_a1_routes_ip4 && arp.tpa != {{10.0.1.1}}'
        database.nbctl(
            "--id=@acl",
            "create",
            "ACL",
            "direction=to-lport",
            "priority=600",
            "action=drop",
            f"match={json.dumps(match)}",
            "external_ids={overlay_network=overlay-a1,overlay_owner=ansible}",
            "--",
            "add",
            "Logical_Switch",
            SWITCH,
            "acls",
            "@acl",
        )


@EACH_LAYOUT
def test_an_earlier_site_is_corrected_under_open_connections(world, database, flavor, shared):
    nics = [nic("a1", 10, **HOLDER), nic("a1", 11, ipv4_routes=["10.8.0.0/24"], ipv6_routes=["fd42:8::/64"], **HOLDER)]
    config = {**site(flavor, shared), "network_nics": nics, "network_forwards": forwards(MOVING)}
    world.apply(**config)
    write_format_4(database, flavor == "lxd" or shared)
    hold(world.machines["a1h10"], MOVING.values())
    world.settle()
    streams = [
        Request(sender, "tcp", address, 80, address)
        for sender, targets in ((OUTSIDE, LISTEN), ("a1h11", REMOTE))
        for address in targets.values()
    ]
    before = world.send(streams)
    if (flavor, shared) == ("lxd", False):
        assert all(bounces(world, address) for address in LISTEN.values())
    info = Site(database.server).info()
    assert info["format_updates"] and not info["drift"]
    world.tell_all("flow", 0.5)
    assert world.apply(**config)["changed"]
    assert all(before.values()) and world.send(streams) == before
    world.tell_all("close")

    world.machines[OUTSIDE].run(f"ip route add 198.18.7.99 via {ROUTER[4]}; ip route add fd42:18:7::99 via {ROUTER[6]}")
    assert not [address for address in (*LISTEN.values(), "198.18.7.99", "fd42:18:7::99") if bounces(world, address)]
    for version, neighbor in ((4, "198.18.1.222"), (6, "fd42:18:1::222")):  # in the uplink's routes
        hold(world.machines[OUTSIDE], [neighbor])
        world.machines[OUTSIDE].run(f"ping -c 1 -w 30 -I {neighbor} {ROUTER[version]}")

    move(world, "a1h10", "a1h11")
    assert [world.answer(OUTSIDE, "tcp", address, 80).split()[0] for address in LISTEN.values()] == ["a1h11"] * 2

    assert "ipv4_nat_routes" in trace(world, CLIENT[4], OUTSIDE).broken[0].obstacle.remedy
    world.apply(**site(flavor, shared, PUBLIC_ROUTES))
    hold(world.machines["a1h11"], CLIENT.values())
    for version, router in ((4, "10.0.1.1"), (6, "fd42:10:1::1")):
        world.machines["a1h11"].run(f"ip route add {REMOTE[version]} via {router} src {CLIENT[version]}")
        assert world.answer("a1h11", "tcp", REMOTE[version], 80) == f"outside 80 {ROUTER[version]}"
    assert trace(world, CLIENT[4], OUTSIDE).is_met


@LONG
def test_an_address_moves_without_nat(world):
    world.apply(**site(nat=False), network_nics=[nic("a1", 10, **HOLDER), nic("a1", 11, **HOLDER)], network_forwards=forwards(MOVING))
    hold(world.machines["a1h10"], MOVING.values())
    assert all(world.answer(OUTSIDE, "tcp", address, 80) for address in LISTEN.values())
    move(world, "a1h10", "a1h11")
    assert [world.answer(OUTSIDE, "tcp", address, 80).split()[0] for address in LISTEN.values()] == ["a1h11"] * 2


@LONG
def test_multicast_members_keep_their_groups(world, database):
    def receives(name):
        world.machines[f"{name}h10"].run("; ".join(f"bash -c 'echo > /dev/udp/{group}/1900'" for group in groups))
        time.sleep(1)
        return world.machines[f"{name}h11"].call("received") == groups

    def memberships():
        return sum(row["address"] in groups and bool(row["ports"]) for row in world.southbound("IGMP_Group", "address", "ports"))

    groups, names = ["239.255.255.250", "ff05::c"], ("a1", "a2", "a3")
    world.apply(
        networks=[
            network("a1", flavor="incus", port_security=True),
            network("a3", flavor="incus"),
            network("a2", bridge_multicast_snooping=True, bridge_external_interfaces=[{"chassis": "hv0", "name": "eth2"}]),
        ],
        network_acls=[{"name": "udp", "ingress": [{"action": "allow", "protocol": "udp"}]}],
        network_nics=[nic("a1", 10), nic("a2", 10), *(nic(name, 11, "udp") for name in names)],
    )
    for name in names:  # a3 has no querier and joins last, so its expiry shows that the others were refreshed
        database.nbctl(
            "--wait=hv",
            "set",
            "Logical_Switch",
            f"overlay-{name}-ls-int",
            "other_config:mcast_idle_timeout=15",
            *["other_config:mcast_querier=false"] * (name == "a3"),
        )
        for group in groups:
            world.machines[f"{name}h11"].call("join", group, 1900)
    eventually(lambda: memberships() == 6)
    eventually(lambda: memberships() <= 4)
    world.settle()
    eventually(lambda: receives("a1"))
    eventually(lambda: receives("a2"))
    assert memberships() == 4


@LONG
@pytest.mark.parametrize(("flavor", "shared"), LAYOUTS[:2])
def test_gateways_of_hosting_providers(world, flavor, shared):
    uplink = {
        **UPLINK,
        "ipv4_gateway": "198.18.9.254/32",
        "ipv4_subnet": "198.18.1.0/24",
        "ipv6_gateway": "fe80::1/64",
        "ipv6_subnet": "fd42:18:1::/64",
    }
    own = {4: "10.0.1.11", 6: "fd42:10:1::11"}
    for nat, sources in ((True, ROUTER), (False, own)):
        world.apply(**site(flavor, shared, uplink, nat), network_nics=[nic("a1", 11)], network_forwards=forwards(own))
        for version in (4, 6):
            assert world.answer("a1h11", "tcp", REMOTE[version], 80) == f"outside 80 {sources[version]}"
            world.machines[OUTSIDE].run("ip neighbor flush all")  # the gateway must also resolve the router by itself
            assert world.answer("a1h11", "udp", REMOTE[version], 80) and world.answer(OUTSIDE, "tcp", LISTEN[version], 80)
        assert trace(world, "a1h11", OUTSIDE).is_met
    link_local_only = {**uplink, "ipv6_subnet": None, "ipv6_ovn_ranges": None}
    world.site.document(**site(flavor, shared, link_local_only), accept_deployed=True, wait="sb")  # as earlier releases accepted it
    assert "ipv6_subnet" in trace(world, "a1h11", OUTSIDE).broken[0].obstacle.remedy


@LONG
def test_boot_options_and_advertisements(world):
    world.apply(
        networks=[
            network(
                "a1",
                ipv4_dhcp_options={"next_server": "10.0.1.5", "bootfile_name": "pxelinux.0"},
                bridge_external_interfaces=[{"chassis": "hv0", "name": "eth2"}],
            )
        ],
        network_nics=[nic("a1", 10), nic("a1", 11, mtu=1400)],
    )
    for name, own in world.model.nics.items():
        offer = bytes.fromhex(world.machines[name].call("discover", own["hwaddr"]))
        assert offer[20:24] == ip_address("10.0.1.5").packed and b"\x43\x0apxelinux.0" in offer
    world.fabric.attach_external("lan", "overlay-a1-external-hv0-eth2")
    machine = Machine(world.fabric, "lan", "02:00:00:00:fe:09", world.stack)
    eventually(lambda: machine.run("ip -6 route show default"))
    assert "pref low" in machine.run("ip -6 route show default")


@LONG
@pytest.mark.parametrize(("flavor", "shared"), LAYOUTS[:2])
def test_the_route_of_an_uplink_host_is_traced(world, flavor, shared):
    world.apply(**site(flavor, shared, allow_direct_routing=True), network_nics=[nic("a1", 11)])
    for version, host, target in ((4, "198.18.1.1", "10.0.1.11"), (6, "fd42:18:1::1", "fd42:10:1::11")):
        cold = trace(world, host, target).is_met
        world.machines[OUTSIDE].run(f"ip route add {target} via {ROUTER[version]} src {host}; ping -c 1 -w 30 {target}")
        request, finding = Request(OUTSIDE, "tcp", target, 80), trace(world, host, target)
        assert bool(world.send([request], {request} if finding.is_met else set())[request]) == finding.is_met == cold, finding.broken[:1]
        assert finding.is_met or ROUTER[version] in finding.broken[0].reason


@LONG
@pytest.mark.parametrize("l2proxy", [None, "arp_proxy"])
def test_the_default_proxy_works_and_arp_proxy_warns_if_it_does_not(world, l2proxy):
    result = world.apply(
        **site("incus", nat=False, ipv6_address="none", ipv6_dhcp_stateful=False, l2proxy=l2proxy),
        network_nics=[nic("a1", 10, ipv6_address=None)],
    )
    works, request = "l2proxy" not in str(result.get("warnings")), Request(OUTSIDE, "tcp", "10.0.1.10", 80)
    assert bool(world.send([request], {request} if works else set())[request]) == works
    assert works or l2proxy


@pytest.mark.each_release
def test_inbound_traffic_continues_when_the_update_replaces_arp_proxy(world, database):
    routed = "198.18.7.8"
    uplink = {**UPLINK, "ipv4_routes": [*UPLINK["ipv4_routes"], f"{routed}/30"]}
    resources = {
        "network_nics": [nic("a1", 10), nic("a1", 11, ipv4_routes_external=[f"{routed}/30"])],
        "network_forwards": [{"network": "a1", "listen_address": "198.18.1.200", "target_address": "10.0.1.11"}],
    }
    result = world.apply(**site("incus", uplink=uplink, nat=False, l2proxy="arp_proxy"), **resources)
    if "l2proxy" in str(result.get("warnings")):
        pytest.skip("requires OVN 23.06")
    hold(world.machines["a1h11"], [routed])
    store_as_earlier_default(database)
    inbound = [Request(OUTSIDE, "tcp", each, 80) for each in ("10.0.1.10", "fd42:10:1::10", "10.0.1.11", routed, "198.18.1.200")]
    streams = [Request(*each[:4], f"stream{number}") for number, each in enumerate(inbound)]
    before = world.send(streams)

    assert world.apply(**site("incus", uplink=uplink, nat=False), **resources)["changed"]
    assert all(before.values()) and world.send(streams) == before
    world.tell_all("close")
    world.machines[OUTSIDE].run("ip neighbor flush dev eth0")
    assert all(world.send(inbound).values())
