# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Editing rules that have no name. If the old rule stayed in force, port 22 would stay open."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model import northbound as nb

OPEN = "outport == @web && tcp.dst == {22, 80, 443}"
CLOSED = "outport == @web && tcp.dst == {80, 443}"
ACL = {"port_group": "web", "direction": "to-lport", "priority": 100, "match": OPEN, "action": "allow-related"}
ROUTE = {"router": "r0", "ip_prefix": "10.9.0.0/16", "nexthop": "10.0.0.2"}
# A row of each kind, and how it is edited.
KINDS = {
    "ACL": (nb.ACL, ACL, {"match": CLOSED}),
    "QoS": (
        nb.QOS,
        {"switch": "sw0", "direction": "to-lport", "priority": 1, "match": "tcp.dst == {1, 2}", "action": {"dscp": 1}},
        {"match": "tcp.dst == 1"},
    ),
    "Logical_Router_Policy": (
        nb.ROUTER_POLICY,
        {"router": "r0", "priority": 1, "match": "ip4.src == 10.0.0.0/8", "action": "drop"},
        {"priority": 2},
    ),
    "Logical_Router_Static_Route": (nb.STATIC_ROUTE, ROUTE, {"nexthop": "10.0.0.3"}),
    "NAT": (
        nb.NAT,
        {"router": "r0", "type": "dnat_and_snat", "external_ip": "198.18.0.1", "logical_ip": "10.0.0.9"},
        {"external_ip": "198.18.0.2"},
    ),
}


@pytest.fixture
def site(database):
    port = {"name": "p0", "mac": "00:16:3e:00:00:01", "networks": ["10.0.0.1/24"]}
    database.topology({"port_groups": [{"name": "web"}], "switches": [{"name": "sw0"}], "routers": [{"name": "r0", "ports": [port]}]})
    return database


@pytest.mark.parametrize("kind", KINDS)
def test_an_edited_row_with_an_id_is_the_same_row(site, four_steps, kind):
    table, row, edit = KINDS[kind]
    four_steps(lambda **rest: site.task(table, **rest), id="mine", **row)
    made = site.row(kind)
    result = four_steps(lambda **rest: site.task(table, **rest), id="mine", **{**row, **edit})
    edited = site.row(kind)
    assert edited["_uuid"] == made["_uuid"] and edited.items() >= edit.items()
    assert "warnings" not in result and result["plan"]["change"] == 1
    four_steps(lambda **rest: site.task(table, state="absent", **rest), id="mine", **row)
    assert site.count(kind) == 0


@pytest.mark.parametrize("kind", KINDS)
def test_without_an_id_the_old_row_is_kept_and_reported(site, kind):
    table, row, edit = KINDS[kind]
    assert "warnings" not in site.task(table, **row)
    result = site.task(table, **{**row, **edit})
    assert site.count(kind) == 2
    assert "looks like an edited version" in " ".join(result["warnings"])
    assert "warnings" not in site.task(table, **{**row, **edit}), "what stays as it is was told once"


@pytest.mark.parametrize(
    "other",
    [
        {"match": "outport == @web && tcp.dst == 8080"},
        {"match": "outport == @web && icmp4"},
        {"match": "outport == @web && tcp.dst == {80, 443}", "priority": 99},
        {"match": "outport == @web && tcp.dst == {80, 443}", "direction": "from-lport", "action": "drop"},
    ],
)
def test_distinct_rules_produce_no_warning(site, other):
    site.task(nb.ACL, **ACL)
    result = site.task(nb.ACL, **{**ACL, **other})
    assert not [each for each in result.get("warnings", ()) if "edited" in each]


def test_foreign_rows_and_rows_in_the_task_are_not_leftovers(site):
    site.task(nb.STATIC_ROUTE, **ROUTE, owner="somebody")
    hops = [{**ROUTE, "nexthop": f"10.0.0.{number}"} for number in (3, 4)]
    routes = [{key: value for key, value in each.items() if key != "router"} for each in hops]
    assert "warnings" not in site.topology({"routers": [{"name": "r0", "static_routes": routes}]})


def test_a_row_created_without_an_id_gets_one(site, four_steps):
    site.task(nb.ACL, **ACL)
    made = site.row("ACL")
    four_steps(lambda **rest: site.task(nb.ACL, **rest), **ACL, id="web")
    four_steps(lambda **rest: site.task(nb.ACL, **rest), **{**ACL, "match": CLOSED}, id="web")
    assert site.row("ACL")["_uuid"] == made["_uuid"]
    assert not site.task(nb.ACL, **{**ACL, "match": CLOSED})["changed"], "who knows no id finds it by what it holds"
    with pytest.raises(InvalidInput, match="^id: .*ACL .* id 'web'"):
        site.task(nb.ACL, **ACL)


def test_one_row_cannot_have_two_ids(site):
    site.task(nb.ACL, **ACL, id="one")
    with pytest.raises(InvalidInput, match="^id: ACL .* id 'one'"):
        site.task(nb.ACL, **ACL, id="two")
    site.task(nb.ACL, **{**ACL, "match": CLOSED}, id="two")
    with pytest.raises(InvalidInput, match="^id: ACL .* id 'one'"):
        site.task(nb.ACL, **ACL, id="two")


def test_two_rules_exchange_their_matches_in_one_task(site):
    def rules(first: str, second: str) -> dict:
        rule = {"direction": "to-lport", "priority": 100, "action": "allow"}
        return {"port_groups": [{"name": "web", "acls": [{**rule, "id": "a", "match": first}, {**rule, "id": "b", "match": second}]}]}

    site.topology(rules(OPEN, CLOSED))
    made = {row["external_ids"]["overlay_id"]: row["_uuid"] for row in site.rows("ACL")}
    site.topology(rules(CLOSED, OPEN))
    assert {(row["_uuid"], row["match"]) for row in site.rows("ACL")} == {(made["a"], CLOSED), (made["b"], OPEN)}


@pytest.mark.parametrize("state", ["merged", "replaced", "overridden"])
def test_a_topology_keeps_ids_and_so_does_its_export(site, four_steps, state):
    group = {"name": "web", "acls": [{key: value for key, value in {**ACL, "id": "web"}.items() if key != "port_group"}]}
    four_steps(lambda **rest: site.topology({"port_groups": [group]}, state=state, **rest))
    exported = site.export(objects={"port_groups": "web"})
    assert exported == {"port_groups": [group]}
    assert not site.topology(exported, state=state)["changed"]
    edited = {"port_groups": [{**group, "acls": [{**group["acls"][0], "match": CLOSED}]}]}
    plan = four_steps(lambda **rest: site.topology(edited, state=state, **rest))["plan"]
    assert [plan[verb] for verb in ("add", "change", "destroy")] == [0, 1, 0]


def test_rows_with_one_id_are_exported_by_their_uuids(site):
    for port in (1, 2):
        site.task(nb.QOS, **KINDS["QoS"][1] | {"match": f"tcp.dst == {port}", "external_ids": {"overlay_id": "twin"}})
    exported = site.export()
    assert all("uuid" in rule for rule in exported["switches"][0]["qos_rules"])
    assert not site.topology(exported)["changed"]
