# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare packets sent through two chassis, and reachability verdicts, with the documented ACL rules.

The cases cover TCP, UDP, ping, replies, stateless rules, port security, and link-local, routed, shared, multicast and forged addresses.
They use the userspace datapath, and fail if a forced recomputation changes the southbound flows or groups.
"""

from __future__ import annotations

import json
from dataclasses import replace
from itertools import permutations, product
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl import splitting
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.fabric import Fabric
from ...support.frames import SYN
from ...support.long import rounds, seeds
from ...support.probes import as_reply, misdelivered, probe
from ...support.recompute import recompute_differences
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, syn, uplinked
from .comparison import PORTS, Comparison, plain, snapshot
from .conftest import ALLOW, Site
from .model import Model
from .random_sites import RandomSite

FLAVORS = pytest.mark.parametrize("flavor", ["lxd", "incus"])
# The number of random packets for each state of a site.
PROBES = 200
# "config" was applied to an empty database with the networks module of that release; "tables" holds the resulting rows.
RECORDING = json.loads(Path(__file__).with_name("written_by_1ff2070.json").read_text())


@pytest.mark.parametrize("seed", seeds(rounds(1, 6)))
@pytest.mark.parametrize("flavors", [("lxd",), ("incus",), pytest.param(("lxd", "incus"), marks=pytest.mark.long)], ids="+".join)
@pytest.mark.parametrize(
    ("bucket_size", "shared"),
    [(splitting.LONGEST_LIST, False), pytest.param(1, False, marks=pytest.mark.long), pytest.param(1, True, marks=pytest.mark.long)],
    ids=["whole", "split", "shared"],
)
def test_random_sites_follow_the_model_after_single_resource_tasks(site, fabric, monkeypatch, flavors, seed, bucket_size, shared):
    monkeypatch.setattr(splitting, "LONGEST_LIST", bucket_size)
    monkeypatch.setattr(splitting, "BUCKET_SIZE", bucket_size)
    random_site = RandomSite(seed, flavors)
    config = random_site.config
    config["uplinks"] = [{**WAN, "shared_switch": shared}]
    site.document(**config)
    for changes in (0, *[6] * rounds(1, 2)):
        for _step in range(changes):
            task = random_site.change()
            site.document(uplinks=[], **task)
            assert not site.document(check=True, **config)["changed"], task
        found = Comparison(fabric, Model(config)).disagreements([random_site.probe() for dummy in range(PROBES)])
        found += recompute_differences(fabric.northbound, fabric.southbound)
        assert not found, "\n".join([*found, json.dumps(config)])


@FLAVORS
def test_acls_of_other_nics_do_not_change_a_verdict(site, fabric, flavor):
    client, lenient = nic("a1", 10, "out"), nic("a1", 11, "in", security_acls_default_egress_action="allow")
    bare, database, neighbor = nic("a1", 12), nic("a1", 13, "from-out"), nic("a1", 15, "closed")
    closed, shared, unprotected = nic("a2", 11, "closed"), nic("a2", 13, "out", "in"), nic("a2", 15)
    peer_database, peer_only = nic("a2", 17, "from-out"), nic("a2", 19, "from-a1")
    twin_of_bare = nic("b1", 12, "out")
    rules = {
        "out": {"egress": [ALLOW]},
        "in": {},
        "closed": {},
        "from-out": {"ingress": [{**ALLOW, "source": ["out"]}]},
        "from-a1": {"ingress": [{**ALLOW, "source": ["@a2/a1"]}]},
    }
    config = {
        "uplinks": [WAN],
        "networks": [network("a1", **uplinked(nat=False)), network("a2"), network("b1")],
        "network_peers": [{"network": "a1", "target_network": "a2"}],
        "network_acls": [{"name": name, "flavor": flavor, **each} for name, each in rules.items()],
        "network_nics": [client, lenient, bare, database, neighbor, closed, shared, unprotected, peer_database, peer_only, twin_of_bare],
    }
    expected = [
        (client, neighbor, "reject"),
        (client, shared, "reject"),
        (client, database, "allow"),
        (client, bare, "allow"),
        (lenient, neighbor, "reject"),
        (client, closed, "reject"),
        (lenient, unprotected, "allow"),
        (client, peer_database, "allow"),
        (bare, peer_database, "reject"),
        (bare, database, "reject"),
        (bare, neighbor, "reject"),
        (bare, peer_only, "allow"),
        (unprotected, peer_only, "reject"),
    ]
    site.document(**config)
    model = Model(config)
    probes = [(plain(model, one, two, version), verdict) for one, two, verdict in expected for version in (4, 6)]
    probes += [
        (replace(plain(model, OUTSIDE_HOST, target, version), source=client[f"ipv{version}_address"]), "drop")
        for target in (neighbor, database)
        for version in (4, 6)
    ]
    assert [str(probe) for probe, verdict in probes if model.verdict(probe) != verdict] == []
    assert Comparison(fabric, model).disagreements([probe for probe, _verdict in probes]) == []


@FLAVORS
def test_a_forward_does_not_let_the_sender_open_its_target(site: Site, fabric: Fabric, flavor: str) -> None:
    senders = [nic("a1", 10, "out"), nic("a1", 11, "out", security_acls_default_egress_action="allow"), nic("a2", 11, "out")]
    server = nic("a1", 12, "out", "web")
    site.document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=True)), network("a2")],
        network_peers=[{"network": "a1", "target_network": "a2"}],
        network_acls=[
            {"name": "out", "flavor": flavor, "egress": [ALLOW]},
            {"name": "web", "flavor": flavor, "ingress": [{**ALLOW, "protocol": "udp", "destination_port": ["80"]}]},
        ],
        network_nics=[*senders, server],
        network_forwards=[{"network": "a1", "listen_address": "10.0.1.200", "target_address": server["ipv4_address"]}],
    )
    fabric.attach([*senders, server])
    probes = [
        probe(each, server, port == 80, port=port, destination="10.0.1.200", destination_mac=network(each["network"])["bridge_hwaddr"])
        for each, port in product(senders, PORTS)
    ]
    assert misdelivered(fabric, probes) == []


def test_explicit_default_actions_need_no_acl(site: Site, fabric: Fabric) -> None:
    closed, mute = nic("a1", 10), nic("a1", 11, security_acls_default_ingress_action="allow", security_acls_default_egress_action="drop")
    other = nic("a1", 12, security_acls_default_ingress_action="allow")
    config = {
        "uplinks": [WAN],
        "networks": [network("a1", **uplinked(nat=False), security_acls_default_ingress_action="reject")],
        "network_peers": [],
        "network_acls": [],
        "network_nics": [closed, mute, other],
    }
    site.document(**config)
    model = Model(config)
    probes = [plain(model, *ends, version) for ends in permutations([closed, mute, other, OUTSIDE_HOST], 2) for version in (4, 6)]
    for each in probes:
        assert (model.verdict(each) == "allow") == (each.sender is not mute and each.receiver is not closed)
    assert Comparison(fabric, model).disagreements(probes) == []


@pytest.mark.each_release
def test_a_stateless_client_needs_no_rule_for_tracked_replies_from_its_own_chassis(site: Site, fabric: Fabric) -> None:
    client = nic("a1", 10, "client")
    local, remote, untracked = nic("a1", 12), nic("a1", 11), nic("a1", 14, "stateless")
    strict = nic("a1", 16, "strict", security_acls_default_ingress_action="allow", security_acls_default_egress_action="allow")
    stateless = [{"action": "allow-stateless"}]
    config = {
        "networks": [network("a1")],
        "network_peers": [],
        "network_acls": [
            {"name": "client", "flavor": "lxd", "egress": stateless, "ingress": [{"action": "drop", "protocol": "udp"}]},
            {"name": "stateless", "flavor": "lxd", "ingress": stateless, "egress": stateless},
            {"name": "strict", "flavor": "incus", "egress": [{"action": "drop"}]},
        ],
        "network_nics": [client, local, remote, untracked, strict],
    }
    site.document(**config)
    model = Model(config)
    servers = [local, remote, untracked, strict]
    probes = [replace(plain(model, client, each, 4), protocol=protocol) for each in servers for protocol in ("tcp", "udp", "icmp")]
    assert [model.is_answered(each) for each in probes] == [each.receiver in (local, strict) for each in probes]
    assert Comparison(fabric, model).disagreements(probes) == []
    # The two servers differ only in their chassis.
    (finding,) = snapshot(fabric).evaluate([{"from": ["a1h10"], "to": ["a1h12", "a1h11"], "port": 80}])
    assert {verdict.pair.target.port.instance for verdict in finding.broken} == {"a1h11"}


@pytest.mark.each_release
def test_port_security_stops_forged_replies(site: Site, fabric: Fabric) -> None:
    """OVN passes a reply before any rule, also to the router and to a stateless port, which use the state of the sender's port."""
    nics = guest, stateless = [nic("a1", 10, "closed"), nic("a1", 12, "stateless")]
    site.document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=True))],
        network_acls=[{"name": "closed"}, {"name": "stateless", "egress": [{"action": "allow-stateless"}]}],
    )
    for is_secured in (False, True):
        site.document(network_nics=[{**each, "port_security": None if is_secured else False} for each in nics])
        fabric.attach(nics)
        for receiver in (stateless, OUTSIDE_HOST):
            forged = probe(guest, receiver, not is_secured)
            assert misdelivered(fabric, [probe(guest, receiver, False)]) == []
            assert misdelivered(fabric, [as_reply(fabric, forged, network("a1")["bridge_hwaddr"])]) == []


def test_the_routers_copy_of_a_broadcast_does_not_decide_for_a_nic(site, fabric):
    receiver, sender = nic("a1", 10), nic("a1", 11, "out")
    rules = [{"action": "drop", "destination": ["@internal"]}, {**ALLOW, "destination": ["@external"]}]
    config = {
        "networks": [network("a1", flavor="incus")],
        "network_peers": [],
        "network_acls": [{"name": "out", "flavor": "incus", "egress": rules}],
        "network_nics": [receiver, sender],
    }
    site.document(**config)
    model = Model(config)
    assert Comparison(fabric, model).disagreements([replace(plain(model, sender, receiver, 4), protocol="udp")]) == []


def test_reachability_agrees_with_hairpin_packets(site: Site, fabric: Fabric) -> None:
    """Each NIC connects to its own forward, so the packet returns with the listen address as its source."""
    dropped = {10: "@internal", 11: "@external", 12: "10.0.1.0/24", 13: "198.18.1.0/24", 14: "acl14"}
    nics = {host: nic("a1", host, f"acl{host}", port_security=None if host > 11 else False) for host in dropped}
    site.document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=True))],
        network_nics=list(nics.values()),
        network_acls=[
            {"name": f"acl{host}", "ingress": [ALLOW, {"action": "drop", "source": [source]}]} for host, source in dropped.items()
        ],
        network_forwards=[
            {
                "network": "a1",
                "listen_address": f"198.18.1.2{host}",
                "ports": [{"protocol": "tcp", "listen_port": "80", "target_address": f"10.0.1.{host}"}],
            }
            for host in nics
        ],
    )
    fabric.attach(list(nics.values()))
    numbers = [fabric.connect(each["instance"], syn(each, each, 4, 80, f"198.18.1.2{host}")) for host, each in nics.items()]
    traced = [
        each.is_met
        for each in snapshot(fabric).evaluate([{"from": [f"a1h{host}"], "to": [f"198.18.1.2{host}"], "port": 80} for host in nics])
    ]
    assert traced[2:4] == [True, False]
    assert fabric.wait(lambda: [bool(fabric.seen(number, SYN)) for number in numbers] == traced), traced


@pytest.fixture
def recorded(site, monkeypatch) -> dict:
    """Write the recorded rows, confirm their format update, and return their configuration."""
    monkeypatch.setenv("OVN_ACCEPT_FORMAT", FORMAT[1])
    tables = RECORDING["tables"]
    site.write(op.delete("NB_Global", []), *(op.insert(table, uuid, row) for table, rows in tables.items() for uuid, row in rows.items()))
    return RECORDING["config"]


def test_next_run_corrects_rows_of_the_previous_release(site, fabric, recorded):
    config = recorded
    model, (server, client) = Model(config), config["network_nics"][:2]
    fabric.attach(config["network_nics"])
    number = fabric.connect(client["instance"], syn(client, server, 4, 80))
    assert fabric.wait(lambda: fabric.seen(number, SYN)) and model.verdict(plain(model, client, server, 4)) == "reject"
    assert site.document(**config)["changed"]
    probes = [
        replace(plain(model, *ends, version), port=port)
        for ends, version, port in product(permutations([*model.nics("a1"), *model.nics("a2")], 2), (4, 6), PORTS)
    ]
    assert Comparison(fabric, model).disagreements(probes) == []
    assert not site.document(**config)["changed"]


@pytest.mark.parametrize("kind", ["network_acls", "networks", "network_nics"])
def test_single_resource_tasks_migrate_without_missing_or_incomplete_groups(site, recorded, kind):
    config, states = recorded, []
    for resource in config[kind]:
        site.document(**{kind: [resource]})
        states.append(({row["name"]: row["ports"] for row in site.rows("Port_Group")}, " ".join(row["match"] for row in site.rows("ACL"))))
    rules = site.dump()["ACL"]
    site.document(**config)
    assert site.dump()["ACL"] == rules
    for (groups, matches), final in product(states, site.rows("Port_Group")):
        if f"${final['name']}_ip4" in matches:
            assert groups[final["name"]] == final["ports"]
