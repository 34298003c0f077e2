# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What others do to networks is told, and with it whose the rows are."""

from __future__ import annotations

import uuid

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.drift import drift

from .conftest import WHOLE

MARKS = {
    "": {}, "OpenStack (external_ids:neutron:port_name)": {"neutron:port_name": "p"}, "LXD (external_ids:lxd_switch)": {"lxd_switch": "x"},
    "Incus (external_ids:incus_switch)": {"incus_switch": "x"}, "OVN-Kubernetes (external_ids:k8s.ovn.org/id)": {"k8s.ovn.org/id": "x"},
    "Kube-OVN (external_ids:vendor)": {"vendor": "kube-ovn"}, "Kubernetes (external_ids:namespace)": {"namespace": "a", "pod": "b"},
}


def hang(site, table: str, column: str, at: tuple[str, str], row: dict) -> None:
    """What ovn-nbctl does: a row, and its place."""
    new = str(uuid.uuid4())
    place = site.row(*at)["_uuid"]
    site.write([op.insert(table, new, row), op.mutate(at[0], [op.by_uuid(place)], [[column, "insert", ["uuid", new]]])])


@pytest.mark.parametrize("whose", MARKS)
def test_a_port_of_others_in_a_network_is_named_with_its_maker(site, whose):
    site.apply(WHOLE)
    assert site.info(strangers=True)["strangers"] == [], "all that we make bears our mark"
    switch = "Logical_Switch", "overlay-net1-ls-int"
    hang(site, "Logical_Switch_Port", "ports", switch, {"name": "probe", "external_ids": ["map", list(map(list, MARKS[whose].items()))]})
    info = site.info(strangers=True)
    assert info["strangers"] == [{"row": "Logical_Switch_Port probe", "at": " ".join(switch), "whose": whose}]
    assert info["drift"] == [] and "strangers" not in site.info()


def test_a_rule_that_lets_everybody_in_is_named(site):
    site.apply(WHOLE)
    group = next(row["name"] for row in site.rows("Port_Group")["Port_Group"].values())
    hang(site, "ACL", "acls", ("Port_Group", group), {"direction": "to-lport", "priority": 32767, "match": "ip", "action": "allow"})
    assert site.info(strangers=True)["strangers"] == [{"row": "ACL ip", "at": f"Port_Group {group}", "whose": ""}]


def test_a_row_that_somebody_changed_is_told_with_its_owner_and_entry(site):
    site.apply(WHOLE)
    port = site.row("Logical_Router_Port", "overlay-net1-lr-lrp-int")
    site.write([op.update("Logical_Router_Port", [op.by_uuid(port["_uuid"])], {"mac": "00:00:00:00:00:99"}),
                op.mutate("Logical_Router_Port", [op.by_uuid(port["_uuid"])], [["external_ids", "insert", ["map", [["neutron:x", "y"]]]]])])
    (row,) = site.info()["drift"]
    assert row["whose"] == "network overlay-net1, owner ansible, OpenStack (external_ids:neutron:x)"


def test_a_row_that_somebody_removed_is_told_with_its_entry(site):
    site.apply(WHOLE)
    site.write([op.update("Logical_Router", [["name", "==", "overlay-net1-lr"]], {"nat": ["set", []]})])
    drift = site.info()["drift"]
    assert drift and all(row["before"] == {} and "network overlay-net1" in row["whose"] for row in drift), drift


def test_what_the_hosts_say_of_networks_is_no_difference_where_they_are_not_asked(site):
    """One dead host is enough for that."""
    told = {"encap_mtu": 1600, "encap_ip": "198.18.0.1", "chassis": ["h0"]}
    site.apply({**WHOLE, "networks": [{**each, **told} for each in WHOLE["networks"]]})
    inventory = {**WHOLE, "networks": [{**WHOLE["networks"][0], "ipv4_nat": False, "chassis": []}, {**WHOLE["networks"][1], "chassis": []}]}
    compared = site.apply(inventory, check=True, purge=True, force=True)
    compared["diff"] = [*compared["entries"], *compared["diff"]]
    assert drift(site.info(strangers=True), compared, {}, {})["differences"] == [
        "network net1: ipv4_nat is true in the database, false in the inventory."]
