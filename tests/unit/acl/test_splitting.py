# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules with long lists of NICs have several rows. test_isolation.py compares such rows with the model."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.acl import splitting

from ...support.frames import ACK, SYN
from ...support.probes import misdelivered, probe
from ...support.tenants import network, nic, syn
from ..document.conftest import Site
from .comparison import snapshot
from .conftest import ALLOW

FROM_WEB, TO_WEB = {"ingress": [{**ALLOW, "source": ["web"]}]}, {"egress": [{**ALLOW, "destination": ["web"]}]}


def member(host, routed=False):
    return nic("a1", host, "web", ipv4_routes=[f"10.77.{host}.0/24"] if routed else [])


def config(rules, routed=False):
    return {
        "networks": [network("a1")],
        "network_acls": [{"name": "web", **rules}],
        "network_nics": [member(host, routed) for host in range(10, 70)],
    }


def rule_matches(site):
    return {row["match"] for row in site.rows("ACL") if row["priority"] in (130, 300)}


@pytest.mark.parametrize("rules, routed", [(FROM_WEB, False), (TO_WEB, False), (FROM_WEB, True)])
def test_a_new_nic_changes_one_bucket_of_each_list(site, rules, routed):
    site.document(**config(rules, routed))
    before, added = rule_matches(site), [member(99, routed)]
    site.document(network_nics=added)
    changed = before ^ rule_matches(site)
    assert len(changed) == (4 if routed else 2) and all("$" not in match and match.count(",") < splitting.BUCKET_SIZE for match in changed)
    site.document(network_nics=added, state="absent")
    assert rule_matches(site) == before


def test_a_new_nic_changes_no_egress_rule_that_names_no_acl(site):
    site.document(**config({"egress": [ALLOW, {"action": "drop", "destination": ["@internal"], "protocol": "udp"}]}))
    before = {row["_uuid"] for row in site.rows("ACL")}
    site.document(network_nics=[member(99)])
    assert before < {row["_uuid"] for row in site.rows("ACL")}


def test_buckets_are_limited_and_do_not_repeat_address_sets():
    values = tuple(map(str, range(1000)))
    ports = splitting.Condition("", (splitting.Term("inport", values),), len(values))
    assert [len(list(splitting.split_matches([ports], "rule", rules))) for rules in (1, 100, 1000)] == [93, 4, 1]
    assert len(list(splitting.split_matches([ports, splitting.fixed("ip4.dst == $blocked", is_unbounded=True)], "rule", 1))) == 1


def test_a_named_acl_whose_instances_are_stopped_does_not_disable_the_rule(site, fabric):
    given = config({"ingress": [ALLOW], "egress": [ALLOW, {"action": "drop", "destination": ["stopped", "10.0.1.11"]}]})
    sender, blocked, _local, allowed = given["network_nics"][:4]
    given["network_acls"].append({"name": "stopped"})
    given["network_nics"].append(nic("a1", 99, "stopped", enabled=False))
    site.document(**given)
    fabric.attach([sender, blocked, allowed])
    assert misdelivered(fabric, [probe(sender, blocked, False), probe(sender, allowed, True)]) == []


@pytest.mark.parametrize("rules", [FROM_WEB, TO_WEB])
def test_splitting_existing_rows_keeps_connections(site, fabric, database, monkeypatch, rules):
    given = config({direction: [{**rule, "protocol": "tcp", "destination_port": "80"}] for direction, (rule,) in rules.items()})
    client, server = given["network_nics"][:2]
    if "egress" in rules:
        server["security_acls_default_ingress_action"] = "allow"
    else:
        client["security_acls_default_egress_action"] = "allow"
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(splitting, "LONGEST_LIST", 1000)
        site.document(**given)
    fabric.attach([client, server])
    number = fabric.connect(client["instance"], syn(client, server, 4, 80))
    assert fabric.wait(lambda: fabric.seen(number, SYN))

    assert site.document(**given)["changed"] and not site.document(**given)["changed"]
    fabric.attach([client, server])
    fabric.send(server["instance"], fabric.seen(number, SYN)[0][1].accepted())
    assert fabric.wait(lambda: fabric.seen(number, SYN | ACK)), "only connection tracking allows the reply"
    expected = [{"from": [client["instance"]], "to": [server["instance"]], "port": 80}]
    assert snapshot(fabric).evaluate(expected)[0].is_met

    listed = server["hwaddr"] if "egress" in rules else client["instance"]
    bucket = next(row for row in site.rows("ACL") if row["priority"] in (130, 300) and listed in row["match"])
    database.nbctl("--wait=sb", "remove", "Port_Group", "overlay_acl_web__overlay_a1", "acls", bucket["_uuid"])
    info = Site(site.server).info()
    assert len(info["drift"]) == 1 and not info["format_updates"]
    assert not snapshot(fabric).evaluate(expected)[0].is_met
