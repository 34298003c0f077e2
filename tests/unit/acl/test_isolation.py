# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the verdicts of packets sent through two chassis with the documented ACL rules."""

from __future__ import annotations

import json
from itertools import permutations, product
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.fabric import Fabric
from ...support.frames import ACK, RST, SYN
from ...support.long import rounds
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, syn, uplinked
from .conftest import ALLOW
from .model import Connection, are_peers
from .random_sites import PORTS, RandomSite

FLAVORS = pytest.mark.parametrize("flavor", ["lxd", "incus"])
# Small enough for the queues of the dummy datapath and of ovn-controller, which sends the resets.
BATCH = 40
# "config" was applied to an empty database with the networks module of that release; "tables" holds the resulting rows.
RECORDING = json.loads(Path(__file__).with_name("written_by_1ff2070.json").read_text())


def connections(config: dict) -> list[Connection]:
    """Return a connection for every pair of ends that has a route, in both address families."""
    uplinks = [{each["name"], None} for each in config["networks"] if "network" in each]
    pairs = [(one, two) for one, two in permutations([*config["network_nics"], OUTSIDE_HOST], 2)
             if one["network"] == two["network"] or are_peers(config, one["network"], two["network"]) or {one["network"], two["network"]} in uplinks]
    return [Connection(config, *pair, version, port) for pair, version, port in product(pairs, (4, 6), PORTS)]


def mismatches(fabric: Fabric, cases: list[tuple[Connection, str]]) -> list[str]:
    """Send the SYN of each connection, and describe those whose verdict is not the expected one."""
    def observed(number: int, each: Connection) -> str:
        if any(interface == each.receiver["instance"] for interface, _segment in fabric.seen(number, SYN)):
            return "allow"
        return "reject" if fabric.seen(number, RST | ACK) else "drop"

    def accepted(each: Connection, verdict: str) -> set[str]:
        return {verdict, "drop"} if verdict == "reject" and each.may_lose_reset() else {verdict}

    def unanswered() -> list[tuple[int, Connection]]:
        return [(number, each) for number, each, verdict in sent[-BATCH:] if observed(number, each) == "drop" and "drop" not in accepted(each, verdict)]

    sent: list[tuple[int, Connection, str]] = []
    for start in range(0, len(cases), BATCH):
        sent += [(fabric.connect(each.sender["instance"], syn(each.sender, each.receiver, each.version, each.port)), each, verdict)
                 for each, verdict in cases[start:start + BATCH]]
        if fabric.wait(lambda: not unanswered(), 5):
            continue
        for number, each in unanswered():  # retransmit once, as TCP would
            fabric.send(each.sender["instance"], syn(each.sender, each.receiver, each.version, each.port)._replace(source_port=number, sequence=number))
        if not fabric.wait(lambda: not unanswered()):
            break
    fabric.wait(lambda: False, 0.2)  # a packet that should have been dropped may still be under way
    return [f"{each.sender['instance']} to {each.receiver['instance']}, IPv{each.version} port {each.port}: {observed(number, each)}, expected {verdict}"
            for number, each, verdict in sent if observed(number, each) not in accepted(each, verdict)]


def deviations_from_model(fabric: Fabric, config: dict) -> list[str]:
    fabric.attach(config["network_nics"])
    return mismatches(fabric, [(each, each.verdict()) for each in connections(config)])


@pytest.mark.parametrize("seed", range(rounds(1, 12)))
@pytest.mark.parametrize("flavors", [("lxd",), ("incus",), pytest.param(("lxd", "incus"), marks=pytest.mark.long)], ids="+".join)
def test_random_sites_follow_the_model_after_single_resource_tasks(site, fabric, flavors, seed):
    random_site = RandomSite(seed, flavors)
    config = random_site.config
    site.document(**config)
    assert deviations_from_model(fabric, config) == [], config
    for _round in range(rounds(1, 2)):
        for _step in range(6):
            task = random_site.change()
            site.document(uplinks=[], **task)
            assert not site.document(check=True, **config)["changed"], task
        assert deviations_from_model(fabric, config) == [], config


@FLAVORS
def test_acls_of_other_nics_do_not_change_a_verdict(site, fabric, flavor):
    client, lenient = nic("a1", 10, "out"), nic("a1", 11, "in", security_acls_default_egress_action="allow")
    plain, database, neighbor = nic("a1", 12), nic("a1", 13, "from-out"), nic("a1", 15, "closed")
    closed, shared, unprotected = nic("a2", 11, "closed"), nic("a2", 13, "out", "in"), nic("a2", 15)
    peer_database, peer_only = nic("a2", 17, "from-out"), nic("a2", 19, "from-a1")
    twin_of_plain = nic("b1", 12, "out")
    impostor = {**OUTSIDE_HOST, "ipv4_address": client["ipv4_address"], "ipv6_address": client["ipv6_address"]}
    rules = {"out": {"egress": [ALLOW]}, "in": {}, "closed": {}, "from-out": {"ingress": [{**ALLOW, "source": ["out"]}]},
             "from-a1": {"ingress": [{**ALLOW, "source": ["@a2/a1"]}]}}
    config = {
        "uplinks": [WAN],
        "networks": [network("a1", **uplinked(nat=False)), network("a2"), network("b1")],
        "network_peers": [{"network": "a1", "target_network": "a2"}],
        "network_acls": [{"name": name, "flavor": flavor, **each} for name, each in rules.items()],
        "network_nics": [client, lenient, plain, database, neighbor, closed, shared, unprotected, peer_database, peer_only, twin_of_plain],
    }
    expected = [
        (client, neighbor, "allow"), (client, shared, "allow"), (client, closed, "reject"), (lenient, unprotected, "allow"),
        (client, peer_database, "allow"), (plain, peer_database, "reject"), (plain, database, "reject"), (plain, neighbor, "reject"),
        (plain, peer_only, "allow"), (unprotected, peer_only, "reject"), (impostor, neighbor, "drop"), (impostor, database, "drop"),
    ]
    site.document(**config)
    fabric.attach(config["network_nics"])
    assert mismatches(fabric, [(Connection(config, one, two, version, 22), verdict) for one, two, verdict in expected for version in (4, 6)]) == []


def load_recording(site) -> dict:
    """Write the recorded rows and return their configuration."""
    tables = RECORDING["tables"]
    site.write(op.delete("NB_Global", []), *(op.insert(table, uuid, row) for table, rows in tables.items() for uuid, row in rows.items()))
    return RECORDING["config"]


def test_next_run_corrects_rows_of_the_previous_release(site, fabric):
    config = load_recording(site)
    assert "a1h10 to a2h11, IPv4 port 80: allow, expected reject" in deviations_from_model(fabric, config)
    assert site.document(**config)["changed"]
    assert deviations_from_model(fabric, config) == []
    assert not site.document(**config)["changed"]


@pytest.mark.parametrize("kind", ["network_acls", "networks", "network_nics"])
def test_single_resource_tasks_migrate_without_missing_or_incomplete_groups(site, kind):
    config, states = load_recording(site), []
    for resource in config[kind]:
        site.document(**{kind: [resource]})
        states.append(({row["name"]: row["ports"] for row in site.rows("Port_Group")}, " ".join(row["match"] for row in site.rows("ACL"))))
    rules = site.dump()["ACL"]
    site.document(**config)
    assert site.dump()["ACL"] == rules
    for (groups, matches), final in product(states, site.rows("Port_Group")):
        if f"${final['name']}_ip4" in matches:
            assert groups[final["name"]] == final["ports"]
