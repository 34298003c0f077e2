# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exceptions to ACLs for DNS and DHCP are no wider than their purpose."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.dns_bypass import GROUP_PREFIX, is_dns_bypass_row
from ansible_collections.overlay.ovn.plugins.module_utils.reach.packet import Service

from ...support.fabric import OUTSIDE, Fabric
from ...support.frames import SYN
from ...support.probes import BROADCAST, misdelivered, probe
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, uplinked
from ..acl.comparison import snapshot
from ..acl.conftest import ALLOW, Site
from ..acl.test_default_port_security import remedy
from ..document.conftest import Site as Tasks
from ..document.test_format_update import make_older
from . import world as world_module
from .model import REMOTE
from .test_resolvers import assert_traffic, queries
from .test_workloads import site as uplinked_site

CLOSED = {"name": "closed"}


@pytest.mark.each_release
def test_udp_from_port_53_passes_no_acl(northbound, fabric: Fabric) -> None:
    site, closed, by_default = Site(northbound), nic("a1", 10, "closed"), nic("a1", 12, security_acls_default_ingress_action="drop")
    near, far, peer = nic("a1", 14), nic("a1", 11), nic("a2", 11)
    nics = [closed, by_default, near, far, peer]
    result = site.document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=False)), network("a2")],
        network_peers=[{"network": "a1", "target_network": "a2"}],
        network_acls=[CLOSED],
        network_nics=nics,
    )
    assert "CVE" not in str(result.get("warnings"))
    fabric.attach(nics)
    inbound = [probe(sender, receiver, False) for sender in (near, far, peer, OUTSIDE_HOST) for receiver in (closed, by_default)]
    outbound = [probe(closed, receiver, False) for receiver in (near, far, peer, OUTSIDE_HOST)]
    blocked = [*inbound, *outbound, probe(near, closed, False, **BROADCAST), probe(closed, near, False, **BROADCAST)]
    for first in (100, 200, 300):
        for number, each in enumerate([*blocked, probe(far, near, True)], first):
            fabric.send(each.sender, each.segment._replace(source_port=53, port=5000 + number, sequence=number))
        assert fabric.wait(lambda first=first: fabric.seen(first + len(blocked), SYN))
    fabric.wait(lambda: False, 0.3)
    # A meter passes 125 bytes once, so the first round does not count for the inbound packets.
    leaks = [each for first in (200, 300) for number, each in enumerate(blocked, first) if each.receiver in dict(fabric.seen(number, SYN))]
    assert leaks == []
    forbidden = {"protocol": "udp", "port": 5000, "reachable": False}
    expectations = [{"from": ["a1h11", "a2h11"], "to": ["a1h10", "a1h12"]}, {"from": ["a1h10"], "to": ["a1h11", "198.18.1.1"]}]
    assert [each.is_met for each in snapshot(fabric).evaluate([{**each, **forbidden} for each in expectations])] == [True, True]
    for sender, receiver in ((far, closed), (closed, far)):
        advice = remedy(fabric, sender["instance"], receiver["instance"], Service("udp", 5000, 53), sender["ipv4_address"])
        assert ("source port" in advice) == any(is_dns_bypass_row(row["match"]) for row in site.rows("QoS"))


@pytest.mark.each_release
def test_names_and_dns_servers_keep_working(world, monkeypatch) -> None:
    monkeypatch.setattr(world_module, "PORTS", (53,))
    servers = ["10.0.1.10", "fd42:10:1::10", *REMOTE.values()]
    stateless = {"action": "allow-stateless", "protocol": "udp", "destination_port": "53", "destination": ["@external"]}
    world.apply(
        **uplinked_site(dns_nameservers=servers, dns_domain="ovn"),
        network_acls=[CLOSED, {"name": "stateless", "egress": [stateless]}],
        network_nics=[nic("a1", 10, "closed"), nic("a1", 11, "closed"), nic("a1", 13, "stateless")],
    )
    for name in 3 * ["a1h11", "a1h13"]:  # more answers than a meter would pass
        assert "10.0.1.10" in world.machines[name].resolve("a1h10.ovn", {"nameservers": [REMOTE[4]], "search": ["ovn"]})
    assert_traffic(world, queries("a1h11", servers))


def test_the_rows_follow_the_release_of_ovn(database) -> None:
    def run_with(release: str) -> None:
        database.nbctl("set", "NB_Global", ".", f"options:northd_internal_version={release}-20.33.0-72.6")

    def members() -> list[int]:
        database.nbctl("remove", "NB_Global", ".", "options", "max_tunid")  # ovn-northd would confirm a deletion with this key
        groups = [len(row["ports"]) for row in database.rows("Port_Group") if row["name"].startswith(GROUP_PREFIX)]
        assert sum(is_dns_bypass_row(row["match"]) for row in database.rows("QoS")) == len(groups) and tasks.info()["drift"] == []
        return groups

    tasks = Tasks(database.server)
    tasks.apply({"networks": [network("a1")], "network_acls": [CLOSED], "network_nics": [nic("a1", 10)]})
    run_with("24.03.4")
    for each, expected in [(nic("a1", 11, "closed"), [1]), (nic("a1", 10, "closed"), [2]), (nic("a1", 11), [1]), (nic("a1", 10), [])]:
        tasks.apply({"network_nics": [each]})
        assert members() == expected
    tasks.apply({"networks": [network("a1", security_acls=["closed"], dns_mode="none")]})
    assert members() == []
    tasks.apply({"networks": [network("a1", security_acls=["closed"])]})
    run_with("24.03.5")
    assert members() == [2]
    for release, expected in (("24.03.5", []), ("24.09.1", [2])):
        run_with(release)
        assert Site(database.server).document(refresh=True)["changed"]
        assert members() == expected


@pytest.mark.each_release
def test_a_closed_nic_sends_dhcp_requests_only_on_its_link(northbound, fabric: Fabric) -> None:
    closed, allowed, on_lan = (
        nic("a1", 10, "closed"),
        nic("a1", 12, "relay", port_security=False),
        nic("b1", 14, "closed", ipv4_address=None, ipv6_address=None),
    )
    Site(northbound).document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=False)), {"name": "b1", "provider": WAN["name"]}],
        network_acls=[CLOSED, {"name": "relay", "egress": [{**ALLOW, "protocol": "udp", "destination_port": "67,547"}]}],
        network_nics=[closed, allowed, on_lan],
    )
    fabric.attach([closed, allowed, on_lan])
    remote = [{"port": 67, "destination": REMOTE[4]}, {"port": 547, "destination": REMOTE[6], "source": "fd42:10:1::10"}]
    assert (
        misdelivered(fabric, [probe(each, OUTSIDE_HOST, each is allowed, **fields) for each in (closed, allowed) for fields in remote])
        == []
    )

    request = probe(closed, OUTSIDE_HOST, True, port=67, source="198.18.1.14", source_mac=on_lan["hwaddr"]).segment
    destinations = {REMOTE[4]: False, OUTSIDE_HOST["ipv4_address"]: True, "255.255.255.255": True}
    for number, address in enumerate(destinations, 1):
        fabric.send("b1h14", request._replace(source_port=68, destination=address, destination_mac=OUTSIDE_HOST["hwaddr"], sequence=number))
    assert fabric.wait(lambda: fabric.seen(len(destinations), SYN))
    assert [OUTSIDE in dict(fabric.seen(number, SYN)) for number in (1, 2, 3)] == list(destinations.values())


@pytest.mark.parametrize(
    ("options", "release", "listed"),
    [
        ({}, "23.03.1", []),
        ({"security_acls": ["closed"]}, "23.03.1", ["ports 67 and 547", "source port 53"]),
        ({"security_acls": ["closed"]}, "25.03.0", ["ports 67 and 547"]),
        ({"security_acls": ["closed"], "security_acls_default_egress_action": "allow", "dns_mode": "none"}, "23.03.1", []),
    ],
)
def test_the_format_update_lists_what_closes(database, options: dict, release: str, listed: list[str]) -> None:
    config = {"networks": [network("a1", **options)], "network_acls": [CLOSED], "network_nics": [nic("a1", 10)]}
    tasks = Tasks(database.server)
    tasks.apply(config)
    database.nbctl("set", "NB_Global", ".", f"options:northd_internal_version={release}-20.33.0-72.6")
    make_older(database)
    lines = " ".join(tasks.apply(config, check=True).get("format_changes", ()))
    assert [each for each in ("ports 67 and 547", "source port 53") if each in lines] == listed


@pytest.mark.each_release
@pytest.mark.parametrize("dns_mode", ["managed", "none"])
def test_the_names_of_a_peer_do_not_open_source_port_53(northbound, fabric: Fabric, dns_mode: str) -> None:
    closed, witness, peer = nic("a1", 10, "closed"), nic("a1", 12), nic("a2", 11, dns_names=["pg"])
    site = Site(northbound)
    site.document(networks=[network("a1", dns_mode=dns_mode), network("a2")], network_acls=[CLOSED], network_nics=[closed, witness, peer])
    site.document(uplinks=[], network_peers=[{"network": "a1", "target_network": "a2"}])
    fabric.attach([closed, witness, peer])
    rounds = range(100, 900, 100)
    for first in rounds:
        for number, each in enumerate([probe(peer, closed, False), probe(peer, witness, True)], first):
            fabric.send(each.sender, each.segment._replace(source_port=53, port=5000 + number, sequence=number))
        assert fabric.wait(lambda first=first: fabric.seen(first + 1, SYN))
    fabric.wait(lambda: False, 0.3)
    # A meter passes 125 bytes once, which are up to three of these datagrams.
    assert [first for first in rounds[3:] if fabric.seen(first, SYN)] == []
