# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A machine on the uplink cannot route into a NAT subnet or a peer, unless the network allows it. Every other path stays open."""

from __future__ import annotations

from ipaddress import ip_address

import pytest

from ...support.fabric import OUTSIDE, wait_for_chassis
from ...support.frames import SYN, Segment
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, uplinked
from ..acl.comparison import snapshot
from ..acl.conftest import Site
from .model import REMOTE, Request
from .random_sites import ADDRESSES, UPLINK

NEIGHBOR = {4: "198.18.1.2", 6: "fd42:18:1::2"}
GATEWAY = {4: "198.18.1.1", 6: "fd42:18:1::1"}
ROUTER_MAC = network("a1")["bridge_hwaddr"]
VPN = {"ipv4_routes": ["10.8.0.0/24"], "ipv6_routes": ["fd42:8::/64"]}
SUBNET, ROUTED, PEER = ("10.0.1.10", "fd42:10:1::10"), ("10.8.0.2", "fd42:8::2"), ("10.0.2.10", "fd42:10:2::10")
BRIDGE = {
    "name": WAN["name"],
    "type": "bridge",
    "ipv4_address": WAN["ipv4_gateway"],
    "ipv4_ovn_ranges": WAN["ipv4_ovn_ranges"],
    "ipv4_routes": WAN["ipv4_routes"],
}
LAYOUTS = pytest.mark.parametrize("shared", [False, True], ids=["separate", "shared"])


@pytest.fixture(name="site")
def _site(fabric):
    return Site(fabric.northbound)


def apply(site, fabric, **config):
    site.document(**config)
    fabric.attach(config.get("network_nics", []))


def delivered(fabric, destinations, expected, sources=None, mac=ROUTER_MAC):
    """Send datagrams from the uplink to the router of a1, and return the destinations for which an instance received one."""
    sent, sources = [], sources or NEIGHBOR

    def arrived():
        return {address for address, number in sent if fabric.seen(number, SYN)}

    for seconds in (1, 5, 20):
        for address in destinations:
            request = Segment(OUTSIDE_HOST["hwaddr"], mac, sources[ip_address(address).version], address, 0, 80, protocol="udp")
            sent.append((address, fabric.connect(OUTSIDE, request)))
        if fabric.wait(lambda: arrived() >= set(expected), seconds):
            break
    fabric.wait(lambda: False, 0.5)  # a packet that should have been dropped may still be under way
    return arrived()


def assert_only(fabric, expected, closed, **options):
    assert delivered(fabric, [*closed, *expected], expected, **options) == set(expected)


def findings(fabric, targets, reachable):
    return snapshot(fabric).evaluate(
        [
            {"from": [NEIGHBOR[ip_address(each).version]], "to": [each], "protocol": "udp", "port": 80, "reachable": reachable}
            for each in targets
        ]
    )


@pytest.mark.each_release
@LAYOUTS
def test_private_addresses_are_closed_until_their_network_allows_direct_routing(site, fabric, shared):
    def networks(first=None, second=None):
        translating = network("a1", **uplinked(nat=True), ipv4_nat_routes=True, ipv6_nat_routes=True, allow_direct_routing=first)
        return {"uplinks": [{**WAN, "shared_switch": shared}], "networks": [translating, network("a2", allow_direct_routing=second)]}

    forwards = ("198.18.1.200", "fd42:18:1::200")
    apply(
        site,
        fabric,
        **networks(),
        network_peers=[{"network": "a1", "target_network": "a2"}],
        network_nics=[nic("a1", 10), nic("a1", 11, **VPN), nic("a2", 10)],
        network_forwards=[{"network": "a1", "listen_address": each, "target_instance": "a1h11"} for each in forwards],
    )
    assert_only(fabric, forwards, [*SUBNET, *ROUTED, *PEER])
    assert not delivered(fabric, [*SUBNET, *PEER], (), mac="01:00:5e:00:00:01")
    assert all(each.is_met for each in findings(fabric, [*SUBNET, *PEER], reachable=False))
    for finding, name in zip(findings(fabric, [*SUBNET, *PEER], reachable=True), ("a1", "a1", "a2", "a2")):
        obstacle = finding.broken[0].obstacle
        assert obstacle.is_policy and f"network {name} " in obstacle.reason and "allow_direct_routing" in obstacle.remedy

    apply(site, fabric, **networks(first=True))
    assert_only(fabric, [*forwards, *SUBNET, *ROUTED], PEER)
    assert not any(each.is_met for each in findings(fabric, SUBNET, reachable=False))

    apply(site, fabric, **networks(second=True))
    assert_only(fabric, [*forwards, *PEER], [*SUBNET, *ROUTED])
    assert not any(each.is_met for each in findings(fabric, PEER, reachable=False))


@pytest.mark.each_release
def test_a_managed_bridge_exempts_its_host_and_closes_a_family_that_it_lacks(site, fabric):
    networks = [network("a1", **{**uplinked(nat=True), "ipv6_nat": False})]
    apply(site, fabric, uplinks=[BRIDGE], networks=networks, network_nics=[nic("a1", 10), nic("a1", 11, ipv6_routes=VPN["ipv6_routes"])])
    assert not delivered(fabric, SUBNET, (), sources=GATEWAY)
    apply(site, fabric, uplinks=[{**BRIDGE, "managed": True, "ipv4_nat": False}])
    assert_only(fabric, SUBNET[:1], [SUBNET[1], ROUTED[1]], sources=GATEWAY)
    assert not delivered(fabric, SUBNET, ())
    apply(site, fabric, uplinks=[], networks=[{**networks[0], "allow_direct_routing": True}])
    assert_only(fabric, [*SUBNET, ROUTED[1]], ())


@pytest.mark.once
def test_public_addresses_within_a_translated_route_stay_open(site, fabric):
    apply(
        site,
        fabric,
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=True), ipv4_nat_routes=True)],
        network_nics=[nic("a1", 10, ipv4_routes=["10.8.0.0/24"])],
    )
    apply(site, fabric, network_forwards=[{"network": "a1", "listen_address": "10.8.0.9", "target_instance": "a1h10"}])
    assert_only(fabric, ["10.8.0.9"], ["10.8.0.2", "10.8.0.17"])
    apply(site, fabric, network_nics=[nic("a1", 11, ipv4_routes_external=["10.8.0.16/30"])])
    assert_only(fabric, ["10.8.0.9", "10.8.0.17"], ["10.8.0.2"])
    site.document(network_forwards=[{"network": "a1", "listen_address": "10.8.0.9", "state": "absent"}])
    site.document(network_nics=[nic("a1", 11, state="absent")])
    wait_for_chassis(fabric.northbound)
    assert not delivered(fabric, ["10.8.0.9", "10.8.0.17"], ())


@pytest.mark.once
def test_the_routes_of_a_nested_nic_are_closed_too(site, fabric):
    parent = nic("a1", 10)
    nested = nic("a1", 12, instance=parent["instance"], name="eth1", nested="eth0", vlan=5, ipv4_routes=VPN["ipv4_routes"])
    translating = network("a1", **uplinked(nat=True), ipv4_nat_routes=True)
    site.document(uplinks=[WAN], networks=[{**translating, "allow_direct_routing": True}], network_nics=[parent, nested])
    fabric.attach([parent])
    assert not findings(fabric, ROUTED[:1], reachable=False)[0].is_met
    site.document(networks=[translating])
    wait_for_chassis(fabric.northbound)
    (finding,) = findings(fabric, ROUTED[:1], reachable=True)
    assert "allow_direct_routing" in finding.broken[0].obstacle.remedy


@pytest.mark.each_release
@LAYOUTS
def test_other_paths_stay_open(world, shared):
    """Network a1 has NAT, a2 has NAT only for IPv4, and a3 is a peer without an uplink."""
    listen = [each for family in ADDRESSES.values() for each in family[:3]]
    world.apply(
        uplinks=[{**UPLINK, "shared_switch": shared}],
        networks=[network("a1", **uplinked(nat=True)), network("a2", **{**uplinked(nat=True), "ipv6_nat": False}), network("a3")],
        network_peers=[{"network": "a1", "target_network": "a3"}],
        network_nics=[nic("a1", 10, ipv4_address_external=listen[0]), nic("a1", 11), nic("a2", 10), nic("a3", 11)],
        network_forwards=[{"network": "a1", "listen_address": each, "target_instance": "a1h11"} for each in listen if each != listen[1]],
        network_load_balancers=[
            {
                "network": "a1",
                "listen_address": listen[1],
                "backends": [{"name": "one", "target_address": "10.0.1.11"}],
                "ports": [{"protocol": "tcp", "listen_port": "80", "target_backend": ["one"]}],
            }
        ],
    )
    requests = [Request(sender, "tcp", each, 80) for sender in (OUTSIDE, "a1h10", "a1h11", "a2h10") for each in listen]
    requests += [Request(sender, "udp", each, 80) for sender in ("a1h10", "a1h11", "a2h10") for each in REMOTE.values()]
    requests += [Request("a3h11", "tcp", each, 80) for each in SUBNET] + [Request(OUTSIDE, "tcp", "fd42:10:2::10", 80)]
    assert not [request for request, answer in world.send(requests).items() if answer not in world.model.answers(request)]
    for target in REMOTE.values():  # the request and the reply are fragmented
        world.machines["a1h10"].run(f"ping -c 1 -w 30 -s 3000 {target}")


def test_listen_addresses_are_not_allocated_in_nat_subnets(northbound):
    site = Site(northbound)
    site.document(
        uplinks=[{**WAN, "ipv4_routes": ["10.0.0.0/22"], "ipv6_routes": ["fd42:10::/32"]}],
        networks=[network("a0", **uplinked(nat=True)), network("a1", **uplinked(nat=True))],
        network_forwards=[{"network": "a1", "listen_address": each} for each in ("0.0.0.0", "::")],
    )
    names = {row["name"] for row in site.rows("Load_Balancer")}
    assert names == {"overlay-a1-lb-10.0.2.0-tcp", "overlay-a1-lb-fd42:10:0:1::-tcp"}
