# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Without port security, an allow rule that names a NIC admits only that NIC."""

from __future__ import annotations

from ipaddress import ip_address

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.source_guard import PRIORITIES
from ansible_collections.overlay.ovn.plugins.module_utils.reach.endpoints import Spot
from ansible_collections.overlay.ovn.plugins.module_utils.reach.packet import Service
from ansible_collections.overlay.ovn.plugins.module_utils.reach.paths import Path
from ansible_collections.overlay.ovn.plugins.module_utils.reach.verdicts import Pair

from ...support.fabric import Fabric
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


def guard_rows(site: Site) -> list[dict]:
    sets = [row for row in site.rows("Address_Set") if row["name"].startswith("assigned_")]
    return [*sets, *(row for row in site.rows("ACL") if row["priority"] in PRIORITIES)]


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
    probes = [
        *(probe(sender, database, sender is exempt, **fields) for sender in (guest, exempt) for fields in forgeries),
        probe(peer_guest, database, False, source=peer_web["ipv4_address"]),
        *(probe(sender, database, True) for sender in (web, named, peer_web)),
        *(probe(web, database, True, **routed, source=address) for address in (VIP, "10.77.0.5")),
        probe(OUTSIDE_HOST, database, True, source=OFFICE),
        # Undeclared, privacy and link-local addresses, an undeclared route, and a DHCP client and server.
        probe(guest, neighbor, True, source="10.0.1.99"),
        probe(guest, neighbor, True, source="10.0.1.99", **routed),
        probe(guest, neighbor, True, source="fd42:10:1::abcd", destination=neighbor["ipv6_address"]),
        probe(guest, neighbor, True, source="fe80::abcd", destination=link_local(neighbor)),
        probe(guest, neighbor, True, source="10.88.0.5", source_mac="02:00:00:00:00:99"),
        probe(guest, neighbor, True, **BROADCAST, source="0.0.0.0", port=67),
        probe(guest, neighbor, True, **BROADCAST, port=68),
        # A guest as the gateway of its neighbor.
        probe(guest, OUTSIDE_HOST, True, source=neighbor["ipv4_address"]),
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
    assert "port_security: false" in remedy(fabric, "a1h12", "a1h11", Service("tcp", 22), OFFICE)


@pytest.mark.each_release
def test_the_mac_address_of_health_checks_opens_no_port(site: Site, fabric: Fabric) -> None:
    nics = server, neighbor, *guests = [nic("a1", 10, "closed"), nic("a1", 11), nic("a1", 12), nic("a1", 13, security_promiscuous=True)]
    site.document(networks=[network("a1")], network_acls=[{"name": "closed"}], network_nics=nics)
    fabric.attach(nics)
    mac = site.rows("NB_Global")[0]["options"]["svc_monitor_mac"]
    for guest in guests:
        forged = probe(guest, server, False, source_mac=mac)
        request = forged.segment.accepted()._replace(source_mac=guest["hwaddr"], destination_mac=neighbor["hwaddr"])
        fabric.send(guest["instance"], request._replace(port=fabric.connect(guest["instance"], forged.segment) + 1))
        assert misdelivered(fabric, [forged, forged, probe(guest, neighbor, True, source_mac="02:00:00:00:00:99")]) == []


@pytest.mark.parametrize(
    "acl",
    [
        {"name": "db", "ingress": [ALLOW]},
        admitting("@internal", "0.0.0.0/0", "::/0"),
        {"name": "db", "ingress": [{"action": "drop", "source": ["10.0.1.12"]}, {**ALLOW, "source": ["db"], "state": "disabled"}]},
        {"name": "db", "egress": [{**ALLOW, "destination": ["10.0.1.12"]}]},
    ],
)
def test_rules_that_trust_no_address_need_no_rows(site: Site, acl: dict) -> None:
    site.document(networks=[network("a1")], network_acls=[acl], network_nics=[nic("a1", 10, "db"), nic("a1", 12)])
    assert guard_rows(site) == []


@pytest.mark.parametrize("options", [{}, {"ipv4_nat_routes": True}])
def test_single_tasks_write_the_same_rows_as_the_whole_site(site: Site, options: dict) -> None:
    config = {
        "uplinks": [WAN],
        "networks": [network("a1", **uplinked(nat=True), **options), network("a2")],
        "network_peers": [PEERING],
        "network_address_sets": [{"name": "office", "addresses": [OFFICE]}],
        "network_acls": [admitting("$office")],
        "network_nics": [nic("a1", 12), nic("a2", 12)],
        "network_forwards": [],
    }
    route, forward = {"ipv4_routes": ["10.77.0.0/24"]}, {"network": "a1", "listen_address": "0.0.0.0"}
    steps = [
        ("network_nics", nic("a1", 10, "db"), True),
        ("network_nics", nic("a2", 13, ipv4_address=None, ipv6_address=None), True),
        ("network_nics", nic("a2", 13, ipv4_address="10.0.2.77", **route), True),
        ("network_nics", nic("a2", 13, port_security=False), True),
        ("network_nics", nic("a2", 13, state="absent"), True),
        ("network_forwards", forward, True),
        ("network_address_sets", {"name": "office", "addresses": [OFFICE], "base_name": "renamed"}, True),
        ("network_forwards", {**forward, "state": "absent"}, True),
        ("network_peers", {**PEERING, "state": "absent"}, True),
        ("network_peers", PEERING, True),
        ("network_acls", admitting("@external"), False),
        ("network_acls", admitting("db"), True),
        ("network_nics", nic("a1", 10, state="absent"), False),
        ("networks", network("a2", security_acls=["db"]), True),
        ("networks", network("a2"), False),
    ]
    site.document(**config)
    for kind, resource, is_guarded in steps:
        key = next(each for each in ("name", "instance", "network") if each in resource)
        config[kind] = [*(each for each in config[kind] if each[key] != resource[key]), resource]
        assert site.document(**{"uplinks": [], kind: [resource]})["changed"]
        assert site.document(check=True, **config)["diff"] == [], resource
        assert bool(guard_rows(site)) == is_guarded, resource


@pytest.mark.parametrize(("options", "is_listed"), [({}, True), ({"port_security": False}, False), ({"port_security": True}, False)])
def test_the_format_update_lists_the_nics_of_peers(database, options: dict, is_listed: bool) -> None:
    config = {
        "networks": [network("a1", port_security=True), network("a2"), network("a3")],
        "network_peers": [PEERING],
        "network_acls": [admitting("db")],
        "network_nics": [nic("a1", 10, "db"), nic("a2", 10, **options), nic("a3", 10)],
    }
    site = Site(database.server)
    site.document(**config)
    make_older(database)
    for priority in ("7", "8"):
        database.nbctl("acl-add", "overlay-a2-ls-int", "from-lport", priority, f"tcp.dst == {priority}", "drop")
    lines = site.document(check=True, **config)["format_changes"]
    assert ["a2h10" in each for each in lines if "port_security: false" in each] == [True] * is_listed
    assert ["tcp.dst == 8" in each for each in lines if "tcp.dst == 7" in each] == [False]
