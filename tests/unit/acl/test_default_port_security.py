# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""By default, a NIC speaks only as itself, and a configuration that this would cut off is rejected."""

from __future__ import annotations

import struct
from ipaddress import ip_address

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import SOURCE_GUARD_MARK
from ansible_collections.overlay.ovn.plugins.module_utils.network.state.random_addresses import MOST_BLOCKS
from ansible_collections.overlay.ovn.plugins.module_utils.reach.endpoints import Spot
from ansible_collections.overlay.ovn.plugins.module_utils.reach.packet import Service
from ansible_collections.overlay.ovn.plugins.module_utils.reach.paths import Path
from ansible_collections.overlay.ovn.plugins.module_utils.reach.verdicts import Pair

from ...support.fabric import Fabric
from ...support.frames import _checksum
from ...support.probes import BROADCAST, as_reply, link_local, misdelivered, probe
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, uplinked
from ..document.test_format_update import make_older
from .comparison import snapshot
from .conftest import ALLOW, Site

ROUTER = network("a1")["bridge_hwaddr"]
VIP, OFFICE, LISTEN = "10.0.1.50", "198.18.9.5", "198.18.1.200"
PEERING = {"network": "a1", "target_network": "a2"}


def admitting(*sources: str) -> dict:
    return {"name": "db", "ingress": [{**ALLOW, "source": list(sources)}]}


def slaac_network(name: str = "a1", **options: object) -> dict:
    return network(name, ipv6_dhcp_stateful=False, **options)


def slaac_nic(host: int, **options: object) -> dict:
    return nic("a1", host, ipv6_address=None, **options)


def slaac(device: dict) -> str:
    return str(ip_address("fd42:10:1::") + int(ip_address(link_local(device))) % 2**64)


def claim(sender: dict, address: str) -> bytes:
    """Return the ARP reply or neighbor advertisement with which a NIC announces an address to all others."""
    mac, target = bytes.fromhex(sender["hwaddr"].replace(":", "")), ip_address(address).packed
    if len(target) == 4:
        return b"\xff" * 6 + mac + bytes.fromhex("08060001080006040002") + mac + target + b"\xff" * 6 + target
    addresses = ip_address(link_local(sender)).packed + ip_address("ff02::1").packed
    body = struct.pack("!I", 1 << 29) + target + b"\x02\x01" + mac
    checksum = _checksum(addresses + struct.pack("!HHBB", 58, 32, 136, 0) + body)
    header = bytes.fromhex("333300000001") + mac + b"\x86\xdd" + struct.pack("!IHBB", 6 << 28, 32, 58, 255)
    return header + addresses + b"\x88\x00" + checksum + body


def rejected(site: Site, **resources: object) -> list[str]:
    """Return the paths of a task's errors, each of which must name the option."""
    with pytest.raises(InvalidInput) as error:
        site.document(**resources)
    assert all("port_security: " in fault.message for fault in error.value.faults)
    return [fault.path for fault in error.value.faults]


def entries(site: Site) -> dict[str, list[str]]:
    """Return the words in the port_security column of each instance."""
    ports = [row for row in site.rows("Logical_Switch_Port") if "-instance-" in row["name"]]
    return {row["name"].split("-")[3]: " ".join(row["port_security"]).split() for row in ports}


def remedy(fabric: Fabric, sender: str, receiver: str, service: Service, source: str) -> str:
    """Return what explain advises for a blocked packet from a source address."""
    survey = snapshot(fabric)
    ends = {port.instance: Spot(port.addresses[0], port) for port in survey.topology.ports.values() if port.instance and port.addresses}
    pair = Pair(ends[sender], ends[receiver], service, Path("probe", ends[receiver].address, service, source=ip_address(source)))
    return survey.verdicts([pair])[pair].obstacle.remedy


@pytest.mark.each_release
def test_only_the_named_nic_is_admitted(site: Site, fabric: Fabric) -> None:
    web = nic("a1", 10, "web", shared_addresses=[VIP], ipv4_routes=["10.77.0.0/24"])
    database, guest, exempt = nic("a1", 11, "db"), nic("a1", 12), nic("a1", 14, port_security=False)
    neighbor, named, stopped = nic("a1", 13), nic("a1", 16), nic("a1", 18, enabled=False)
    peer_web, peer_guest = nic("a2", 10, "web"), nic("a2", 12)
    nics = [web, database, guest, exempt, neighbor, named, peer_web, peer_guest]
    site.document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=False)), network("a2")],
        network_peers=[PEERING],
        network_address_sets=[{"name": "office", "addresses": ["198.18.9.0/24"]}],
        network_acls=[{"name": "web", "egress": [ALLOW]}, admitting("web", "10.0.1.16-10.0.1.18", "fd42:10:1::16", "$office")],
        network_forwards=[{"network": "a1", "listen_address": LISTEN, "target_address": database["ipv4_address"]}],
        network_nics=[each for each in (*nics, stopped) if each is not named],
    )
    site.document(network_nics=[named])
    fabric.attach(nics)
    routed, ipv6 = {"destination_mac": ROUTER}, {"destination": database["ipv6_address"]}
    forgeries = [
        *({"source": address} for address in (named["ipv4_address"], stopped["ipv4_address"], OFFICE)),
        *({**routed, "source": address} for address in (web["ipv4_address"], VIP, "10.77.0.5")),
        {**routed, "source": named["ipv4_address"], "destination": LISTEN},
        {**ipv6, "source": named["ipv6_address"]},
        {**ipv6, **routed, "source": web["ipv6_address"]},
        {**BROADCAST, "source": named["ipv4_address"]},
    ]
    undeclared = [
        {"source": "10.0.1.99"},
        {"source": "10.0.1.99", **routed},
        {"source": "fd42:10:1:0:abcd:1:2:3", "destination": neighbor["ipv6_address"]},  # the network has no SLAAC
        {"source_mac": "02:00:00:00:00:99"},
        {**BROADCAST, "port": 68},
    ]
    probes = [
        *(probe(sender, database, sender is exempt, **fields) for sender in (guest, exempt) for fields in forgeries),
        probe(peer_guest, database, False, source=peer_web["ipv4_address"]),
        *(probe(sender, database, True) for sender in (web, named, peer_web)),
        *(probe(web, database, True, **routed, source=address) for address in (VIP, "10.77.0.5")),
        probe(OUTSIDE_HOST, database, True, source=OFFICE),
        *(probe(sender, neighbor, sender is exempt, **fields) for sender in (guest, exempt) for fields in undeclared),
        probe(guest, neighbor, True, source="fe80::abcd:1:2:3", destination=link_local(neighbor)),
        probe(guest, neighbor, True, **{**BROADCAST, "destination": "10.0.1.255"}),
        # A guest as the gateway of its neighbor.
        *(probe(neighbor, gateway, gateway is exempt, destination=OFFICE) for gateway in (guest, exempt)),
        *(probe(gateway, OUTSIDE_HOST, gateway is exempt, source=neighbor["ipv4_address"]) for gateway in (guest, exempt)),
    ]
    assert misdelivered(fabric, probes) == []

    replies = [
        (probe(guest, database, False, source=named["ipv4_address"]), named["hwaddr"]),
        (probe(guest, database, False, source=named["ipv4_address"]), ROUTER),
        (probe(guest, database, False, source=OFFICE), ROUTER),
        (probe(guest, database, False, source=OFFICE, destination="255.255.255.255"), ROUTER),
        (probe(guest, database, False, source=named["ipv6_address"], destination=link_local(database)), ROUTER),
        (probe(guest, database, False, **routed, source=named["ipv4_address"], destination=LISTEN), ROUTER),
        (probe(peer_guest, database, False, source=peer_web["ipv4_address"]), peer_web["hwaddr"]),
    ]
    assert [each for each in replies if misdelivered(fabric, [as_reply(fabric, *each)])] == []
    (finding,) = snapshot(fabric).evaluate([{"from": ["a1h12", "a2h12"], "to": ["a1h11"], "port": 22, "reachable": False}])
    assert finding.is_met and not finding.warning
    advice = remedy(fabric, "a1h12", "a1h11", Service("tcp", 22), OFFICE)
    assert "shared_addresses" in advice and "port_security: false" in advice
    (finding,) = snapshot(fabric).evaluate([{"from": ["a1h12"], "to": ["10.0.1.99"], "port": 22}])
    assert "shared_addresses" in finding.broken[0].obstacle.remedy


@pytest.mark.each_release
def test_the_mac_address_of_health_checks_opens_no_port(site: Site, fabric: Fabric) -> None:
    nics = server, neighbor, *guests = [nic("a1", 10, "closed"), nic("a1", 11), nic("a1", 12), nic("a1", 13, security_promiscuous=True)]
    site.document(networks=[network("a1", port_security=False)], network_acls=[{"name": "closed"}], network_nics=nics)
    fabric.attach(nics)
    mac = site.rows("NB_Global")[0]["options"]["svc_monitor_mac"]
    for guest in guests:
        forged = probe(guest, server, False, source_mac=mac)
        request = forged.segment.accepted()._replace(source_mac=guest["hwaddr"], destination_mac=neighbor["hwaddr"])
        fabric.send(guest["instance"], request._replace(port=fabric.connect(guest["instance"], forged.segment) + 1))
        assert misdelivered(fabric, [forged, forged, probe(guest, neighbor, True, source_mac="02:00:00:00:00:99")]) == []


@pytest.mark.each_release
def test_random_ipv6_addresses_work_but_those_of_others_do_not(site: Site, fabric: Fabric) -> None:
    guest, neighbor, strict = slaac_nic(10), slaac_nic(11), slaac_nic(12, port_security=True)
    vendor = slaac_nic(13, hwaddr="52:54:00:00:00:13", shared_addresses=["fd42:10:1:0:7777::1"])
    site.document(networks=[slaac_network()], network_nics=[guest, neighbor, strict])
    site.document(network_nics=[vendor])
    fabric.attach([guest, neighbor, strict, vendor])
    random = ["fd42:10:1:0:abcd:1:2:3", "fe80::abcd:1:2:3"]
    foreign = [slaac(neighbor), slaac(vendor), "fd42:10:1:0:7777::1", "fd42:10:1::1", link_local({"hwaddr": ROUTER}), "fd42:10:9::1"]
    addresses = {
        guest["instance"]: dict.fromkeys([slaac(guest), link_local(guest), *random], True) | dict.fromkeys(foreign, False),
        strict["instance"]: dict.fromkeys([slaac(strict), link_local(strict)], True) | dict.fromkeys(random, False),
    }
    cases = [(sender, *each) for sender in (guest, strict) for each in addresses[sender["instance"]].items()]
    probes = [probe(sender, neighbor, passes, source=address, destination=link_local(neighbor)) for sender, address, passes in cases]
    probes += [probe(neighbor, end, end is guest, source=slaac(neighbor), destination=random[0]) for end in (guest, strict)]
    assert misdelivered(fabric, probes) == []

    cases += [(guest, "10.0.1.1", False), (guest, neighbor["ipv4_address"], False), (guest, guest["ipv4_address"], True)]
    capture = fabric.chassis_of(neighbor["instance"]).folder / f"{neighbor['instance']}.pcap"
    for sender, address, _passes in sorted(cases, key=lambda case: case[2]):
        fabric.chassis_of(sender["instance"]).appctl("netdev-dummy/receive", sender["instance"], claim(sender, address).hex())

    def wrong() -> list[str]:
        return [address for sender, address, passes in cases if (claim(sender, address) in capture.read_bytes()) != passes]

    assert fabric.wait(lambda: not wrong()), wrong()


@pytest.mark.each_release
def test_a_family_without_a_subnet_is_not_limited(site: Site, fabric: Fabric) -> None:
    external = [{"name": "eth1", "chassis": "hv0"}]
    ipv6_only, ipv4_only = [nic("a1", host) for host in (10, 11)], [nic("a2", host) for host in (10, 11)]
    site.document(
        networks=[network("a1", ipv4_address="none"), network("a2", ipv6_address="none", bridge_external_interfaces=external)],
        network_nics=[*({**each, "ipv4_address": None} for each in ipv6_only), *({**each, "ipv6_address": None} for each in ipv4_only)],
    )
    fabric.attach([*ipv6_only, *ipv4_only])
    foreign = {"source": "fd42:99::1", "destination": "fd42:99::2"}
    probes = [probe(*nics, nics is ipv6_only, source="10.99.0.1") for nics in (ipv6_only, ipv4_only)]
    assert misdelivered(fabric, [*probes, *(probe(*nics, nics is ipv4_only, **foreign) for nics in (ipv6_only, ipv4_only))]) == []


def test_single_tasks_write_the_same_rows_as_the_whole_site(site: Site) -> None:
    config = {"networks": [slaac_network()], "network_nics": [slaac_nic(12)], "network_forwards": [], "network_load_balancers": []}
    forward = {"network": "a1", "listen_address": "fd42:10:1:0:5555::1"}
    balancer = {
        "network": "a1",
        "listen_address": "fd42:10:1::200",
        "pools": [{"name": "web", "target_port": 80, "instances": [{"name": "a1h12"}]}],
        "ports": [{"protocol": "tcp", "listen_port": "80", "target_pool": "web"}],
    }
    # Each step, and whether it changes the random addresses of the first NIC.
    steps = [
        ("network_nics", slaac_nic(10), False),
        ("network_nics", slaac_nic(13, hwaddr=None, ipv4_address=None), False),
        ("network_nics", slaac_nic(13, hwaddr="52:54:00:00:00:13", port_security=False), True),
        ("network_nics", slaac_nic(13, state="absent"), True),
        ("network_nics", slaac_nic(10, shared_addresses=["fd42:10:1:0:7777::1"]), True),
        ("network_forwards", forward, True),
        ("network_forwards", {**forward, "state": "absent"}, True),
        ("network_load_balancers", balancer, True),
        ("network_load_balancers", {**balancer, "state": "absent"}, True),
        ("networks", slaac_network(port_security=True), True),
        ("networks", slaac_network(port_security=False), True),
        ("networks", network("a1"), True),
        ("network_nics", slaac_nic(13, hwaddr="52:54:00:00:00:13"), False),
    ]
    site.document(**config)
    for kind, resource, rewrites in steps:
        key, before = next(each for each in ("name", "instance", "network") if each in resource), entries(site)["a1h12"]
        config[kind] = [*(each for each in config[kind] if each[key] != resource[key]), resource]
        assert site.document(**{kind: [resource]})["changed"]
        assert site.document(check=True, **config)["diff"] == [], resource
        assert (entries(site)["a1h12"] != before) == rewrites, resource


def test_too_many_mac_prefixes_need_a_decision(site: Site) -> None:
    nics = [slaac_nic(host, hwaddr=f"06:00:{host}:00:00:01") for host in range(10, 10 + MOST_BLOCKS)]
    site.document(networks=[slaac_network()], network_nics=nics[:2])
    assert rejected(site, network_nics=nics[2:]) == ["network_nics[0].hwaddr"]
    for options in (slaac_network(port_security=True), network("a1")):
        site.document(networks=[options], network_nics=nics)
        assert len(entries(site)["a1h10"]) < 30


@pytest.mark.parametrize(
    ("kind", "user", "option"),
    [
        ("networks", network("a1", ipv4_dhcp_gateway="10.0.1.10"), "ipv4_dhcp_gateway"),
        ("networks", network("a1", ipv4_dhcp_routes=[f"10.77.0.0/24,{VIP}"]), "ipv4_dhcp_routes"),
        ("network_nics", nic("a1", 11, ipv4_gateway="10.0.1.10"), "ipv4_gateway"),
        ("network_nics", nic("a1", 11, ipv6_gateway="fd42:10:1::10", configure_netns=True), "ipv6_gateway"),
        ("network_nics", nic("a1", 11, ipv6_gateway=link_local(nic("a1", 10)), configure_netns=True), "ipv6_gateway"),
    ],
)
def test_a_gateway_guest_needs_the_option_in_every_order(site: Site, kind: str, user: dict, option: str) -> None:
    gateway = nic("a1", 10, shared_addresses=[VIP])
    site.document(networks=[network("a1")], network_nics=[gateway])
    assert rejected(site, **{kind: [user]}) == [f"{kind}[0].{option}"]
    site.document(network_nics=[{**gateway, "port_security": False}])
    assert "port_security" not in str(site.document(**{kind: [user]}).get("warnings"))
    assert rejected(site, network_nics=[gateway]) == ["network_nics[0].port_security"]
    # A recovery passes, and the stored result blocks no neighbor.
    assert "port_security: false" in str(site.document(network_nics=[gateway], accept_deployed=True)["warnings"])
    assert site.document(network_nics=[nic("a1", 12, hwaddr="52:54:00:00:00:12", shared_addresses=["10.0.1.51"])])["changed"]


def test_a_next_hop_that_declares_the_route_keeps_port_security(site: Site) -> None:
    routes = {"ipv4_dhcp_routes": ["10.77.1.0/24,10.0.1.10", "0.0.0.0/0,10.0.1.1"]}
    site.document(networks=[network("a1", **routes)], network_nics=[nic("a1", 10, ipv4_routes=["10.77.0.0/16"])])
    assert "10.77.0.0/16" in entries(site)["a1h10"]


@pytest.mark.parametrize(
    ("of_network", "of_nic"),
    [
        ({}, {"security_promiscuous": True}),
        ({"ipv4_dhcp": False}, {}),
        ({"ipv4_dhcp": False, "flavor": "incus"}, {}),
        ({"ipv4_address": "none", "ipv6_address": "fd42:10:1::1/112", "ipv6_dhcp": False}, {}),
    ],
)
def test_a_nic_with_unknown_addresses_needs_the_option(site: Site, of_network: dict, of_nic: dict) -> None:
    guest = {"network": "a1", "instance": "guest", **of_nic}
    site.document(networks=[network("a1", **of_network)])
    assert rejected(site, network_nics=[guest]) == ["network_nics[0].port_security"]
    for task in ({"network_nics": [{**guest, "port_security": False}]}, {"network_nics": [guest], "accept_deployed": True}):
        site.document(**task)
        assert entries(site) == {"guest": []}


@pytest.mark.parametrize(
    ("kind", "resource", "path"),
    [
        ("network_forwards", {"network": "a1", "listen_address": "10.0.1.200", "target_address": VIP}, "target_address"),
        (
            "network_load_balancers",
            {"network": "a1", "listen_address": "10.0.1.200", "backends": [{"name": "one", "target_address": VIP}]},
            "backends[0].target_address",
        ),
        ("networks", network("a1", ipv4_dhcp_gateway=VIP), "ipv4_dhcp_gateway"),
    ],
)
def test_a_new_target_must_be_declared(site: Site, kind: str, resource: dict, path: str) -> None:
    site.document(networks=[network("a1")], network_nics=[nic("a1", 10)])
    assert rejected(site, **{kind: [resource]}) == [f"{kind}[0].{path}"]
    assert site.document(check=True, accept_deployed=True, **{kind: [resource]})["changed"]
    site.document(network_nics=[nic("a1", 10, port_security=False)], **{kind: [resource]})
    site.document(network_nics=[nic("a1", 10)])
    assert not site.document(**{kind: [resource]})["changed"]


def test_the_update_lists_each_closed_path(database, fabric: Fabric, monkeypatch: pytest.MonkeyPatch) -> None:
    gateway, server = nic("a1", 10), nic("a1", 11)
    config = {
        "networks": [network("a1", ipv4_dhcp_gateway="10.0.1.10"), network("a2", port_security=False), network("a3", port_security=True)],
        "network_nics": [gateway, server, nic("a2", 10), nic("a3", 10)],
        "network_forwards": [{"network": "a1", "listen_address": "10.0.1.200", "target_address": VIP}],
    }
    site = Site(database.server)
    site.document(**config, accept_deployed=True)
    make_older(database, 8)
    database.nbctl("set", "Logical_Switch", "overlay-a2-ls-int", f"external_ids:{SOURCE_GUARD_MARK}=true")
    fabric.learn([(server, "10.0.1.99"), (server, "fe80::abcd:1:2:3"), (server, "10.0.1.11")])

    def lines(**resources: object) -> list[str]:
        result = site.document(check=True, sb_connection=[fabric.southbound.endpoint], **resources)
        return [line for line in result.get("format_changes", ()) if "ort security" in line]

    everyone, routed, target, unguarded, learned = lines(**config, accept_deployed=True)
    assert "a1 (a1h10, a1h11)." in everyone and "a1h10 eth0" in routed and VIP in target and "a2h10 eth0" in unguarded
    assert ": 10.0.1.99 (a1h11 eth0)." in learned
    config["network_nics"][:2] = [{**gateway, "port_security": False}, {**server, "shared_addresses": [VIP, "10.0.1.99"]}]
    assert lines(**config) == [everyone.replace("a1h10, ", ""), unguarded]
    monkeypatch.setenv("OVN_ACCEPT_FORMAT", "9")
    site.document(**config)
    assert not any(SOURCE_GUARD_MARK in row["external_ids"] for row in site.rows("Logical_Switch"))
