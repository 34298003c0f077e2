# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reading ACLs: what is understood, and what is refused with its path, value, rule and remedy."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.acl import check_acl, check_acls, read_acl
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.subjects import read_subject
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.reading import Reading
from ansible_collections.overlay.ovn.plugins.module_utils.network.state.acl import Subject

from .worlds import make_world

ALLOW = {"action": "allow"}


def read(**options):
    """The ACL, and its faults as text."""
    reading = Reading({"name": "web", **options}, "acl")
    acl = read_acl(reading)
    return acl, [str(fault) for fault in reading.faults]


def is_one_fault(faults: list[str], path: str, *values: str) -> bool:
    return len(faults) == 1 and faults[0].startswith(f"{path}: ") and all(value in faults[0] for value in values)


@pytest.mark.parametrize(("text", "subject"), [
    ("10.0.0.1", Subject("address", ("10.0.0.1",), 4)),
    ("10.0.0.0/8", Subject("address", ("10.0.0.0/8",), 4)),
    ("FD42::1", Subject("address", ("fd42::1",), 6)),
    ("fd42::/64", Subject("address", ("fd42::/64",), 6)),
    ("10.0.0.1-10.0.0.9", Subject("range", ("10.0.0.1", "10.0.0.9"), 4)),
    ("fd42::1-fd42::9", Subject("range", ("fd42::1", "fd42::9"), 6)),
    ("web-1", Subject("acl", ("web-1",))),
    ("2nd-ping", Subject("acl", ("2nd-ping",))),
    ("fd42", Subject("acl", ("fd42",))),
    ("$office", Subject("set", ("office",))),
    ("@internal", Subject("internal")),
    ("#internal", Subject("internal")),
    ("@external", Subject("external")),
    ("#external", Subject("external")),
    ("@net1/net2", Subject("peer", ("net1", "net2"))),
])
def test_a_subject_is_told_by_its_form(text, subject):
    assert read_subject(text) == subject


@pytest.mark.parametrize("source", [["10.0.0.1", "db", "fd42::/64"], ["10.0.0.1, db ,fd42::/64"], ["10.0.0.1,db", "fd42::/64"]])
def test_a_list_may_be_a_list_or_a_text_with_commas(source):
    acl, faults = read(ingress=[{**ALLOW, "source": source}])
    assert not faults
    assert [subject.words for subject in acl.rules[0].source] == [("10.0.0.1",), ("db",), ("fd42::/64",)]


@pytest.mark.parametrize("nothing", [None, [], [""]])
def test_nothing_given_is_no_condition(nothing):
    acl, faults = read(egress=[{**ALLOW, "protocol": "tcp", "destination": nothing, "destination_port": nothing}])
    assert not faults
    assert acl.rules[0].destination == acl.rules[0].destination_ports == ()


BAD_NAMES = ["", "-a", "a-", "a_b", "a.b", "@internal", "a" * 64]


@pytest.mark.parametrize("name", BAD_NAMES)
def test_a_name_that_could_be_an_address_or_stands_in_no_rule_is_refused(name):
    _acl, faults = read(name=name)
    assert is_one_fault(faults, "acl.name", repr(name))


def test_a_base_name_must_stand_in_a_match():
    _acl, faults = read(base_name="lxd-acl1")
    assert faults == ["acl.base_name: 'lxd-acl1' cannot be referenced in a match expression. Use only letters, digits, underscores and dots, "
                      "and do not begin with a digit."]


TCP = {**ALLOW, "protocol": "tcp"}
BROKEN = {
    "neither address nor name": (
        {**ALLOW, "source": ["10.0.0"]}, "source", ["'10.0.0'"]),
    "empty word": ({**ALLOW, "source": ["10.0.0.1,,10.0.0.2"]}, "source", ["''"]),
    "range backwards": ({**ALLOW, "source": ["10.0.0.9-10.0.0.1"]}, "source", ["'10.0.0.9-10.0.0.1'"]),
    "range of two families": ({**ALLOW, "source": ["10.0.0.1-fd42::1"]}, "source", ["'10.0.0.1-fd42::1'"]),
    "peer without its target": ({**ALLOW, "source": ["@net1"]}, "source", ["'@net1'", "@NETWORK/TARGET"]),
    "set without a name": ({**ALLOW, "source": ["$"]}, "source", ["''", "letters, digits and dashes"]),
    "name as own side": ({**ALLOW, "destination": ["db"]}, "destination", ["db"]),
    "place as own side": ({**ALLOW, "destination": ["@internal"]}, "destination", ["@internal"]),
    "families that do not meet": (
        {**ALLOW, "source": ["10.0.0.1"], "destination": ["fd42::1"]}, "source", ["IPv4", "the other side of the rule has none"]),
    "a family only here": (
        {**ALLOW, "source": ["10.0.0.1", "fd42::1"], "destination": ["10.0.0.2"]}, "source", ["IPv6"]),
    "IPv6 for icmp4": ({**ALLOW, "protocol": "icmp4", "source": ["fd42::1"]}, "source", ["IPv4", "icmp4"]),
    "IPv4 for icmp6": ({**ALLOW, "protocol": "icmp6", "destination": ["10.0.0.1"]}, "destination", ["IPv6", "icmp6"]),
    "port without protocol": ({**ALLOW, "destination_port": ["80"]}, "destination_port", ["80", "tcp or udp"]),
    "source port without protocol": ({**ALLOW, "source_port": ["80"]}, "source_port", ["80", "tcp or udp"]),
    "port for icmp": (
        {**ALLOW, "protocol": "icmp4", "destination_port": ["80"]}, "destination_port", ["80", "tcp or udp", "has icmp4"]),
    "port that is no number": ({**TCP, "destination_port": ["http"]}, "destination_port", ["'http'"]),
    "port too high": ({**TCP, "destination_port": ["80,65536"]}, "destination_port", ["'65536'", "up to 65535"]),
    "port range backwards": ({**TCP, "source_port": ["90-80"]}, "source_port", ["'90-80'"]),
    "port range of one": ({**TCP, "source_port": ["80-80"]}, "source_port", ["'80-80'"]),
    "port range of three": ({**TCP, "source_port": ["1-2-3"]}, "source_port", ["'1-2-3'"]),
    "icmp type for tcp": ({**TCP, "icmp_type": 8}, "icmp_type", ["8", "icmp4 or icmp6", "has tcp"]),
    "icmp code for tcp": ({**TCP, "icmp_code": 0}, "icmp_code", ["0", "icmp4 or icmp6", "has tcp"]),
    "icmp type without protocol": ({**ALLOW, "icmp_type": 8}, "icmp_type", ["8", "icmp4 or icmp6"]),
    "icmp code without protocol": ({**ALLOW, "icmp_code": 8}, "icmp_code", ["8", "icmp4 or icmp6"]),
    "icmp type too high": ({**ALLOW, "protocol": "icmp4", "icmp_type": 256}, "icmp_type", ["256", "0 to 255"]),
    "icmp code too high": ({**ALLOW, "protocol": "icmp6", "icmp_code": 256}, "icmp_code", ["256", "0 to 255"]),
}


@pytest.mark.parametrize("rule", BROKEN)
def test_a_rule_that_could_not_do_what_it_says_is_refused(rule):
    broken, option, words = BROKEN[rule]
    _acl, faults = read(ingress=[ALLOW, broken])
    assert len(faults) == 1
    assert faults[0].startswith(f"acl.ingress[1].{option}: ")
    assert all(word in faults[0] for word in words), faults[0]


def test_names_are_the_destination_of_egress_rules():
    assert not read(egress=[{**ALLOW, "destination": ["db", "@external", "$office", "@net1/net2"]}])[1]
    _acl, faults = read(egress=[{**ALLOW, "source": ["db"]}])
    assert is_one_fault(faults, "acl.egress[0].source", "db")


def test_address_sets_are_accepted_on_the_instance_side():
    assert not read(ingress=[{**ALLOW, "destination": ["$office"]}], egress=[{**ALLOW, "source": ["$office"]}])[1]


def test_families_meet_where_one_side_has_a_name():
    assert not read(ingress=[{**ALLOW, "source": ["10.0.0.1", "db"], "destination": ["10.0.0.2"]}])[1]
    assert not read(ingress=[{**ALLOW, "source": ["10.0.0.1", "fd42::1"], "destination": ["fd42::2", "10.0.0.2"]}])[1]


def test_all_faults_are_found_at_once():
    _acl, faults = read(name="-", ingress=[{**ALLOW, "source": ["x_y"], "icmp_type": 8}], egress=[{**TCP, "destination_port": ["x"]}])
    assert [fault.partition(": ")[0] for fault in faults] == [
        "acl.name", "acl.ingress[0].source", "acl.ingress[0].icmp_type", "acl.egress[0].destination_port"]


@pytest.mark.parametrize("other", [{}, {"action": "allow-stateless"}])
def test_two_rules_that_would_be_one_row_are_refused(other):
    _acl, faults = read(ingress=[TCP, ALLOW, {**TCP, **other}])
    assert is_one_fault(faults, "acl.ingress[2]", "ingress[0]")


@pytest.mark.parametrize("other", [{"state": "disabled"}, {"action": "drop"}, {"protocol": "udp"}])
def test_rules_that_differ_stand_beside_each_other(other):
    assert not read(ingress=[TCP, {**TCP, **other}], egress=[TCP])[1]


def checked(world, name: str) -> list[str]:
    reading = Reading({}, "acl")
    check_acl(world.acls[name], world, reading)
    return [str(fault) for fault in reading.faults]


MISSING = {
    "db": "there is no ACL named 'db'",
    "$office": "there is no address set named 'office'",
    "@net1/net9": "there is no peer of network net1 named 'net9'",
}


@pytest.mark.parametrize("subject", MISSING)
def test_whom_a_rule_names_must_exist(subject):
    world = make_world(acls=[{"name": "web", "ingress": [{**ALLOW, "source": ["10.0.0.1", subject]}]}], networks=["net1"])
    assert is_one_fault(checked(world, "web"), "acl.ingress[0].source", MISSING[subject])


def test_an_acl_may_name_itself_and_what_exists():
    rules = [{**ALLOW, "source": ["web", "$office", "@net1/net2", "@net2/net1"]}]
    world = make_world(acls=[{"name": "web", "ingress": rules}], sets=["office"], networks=["net1", "net2"], peers=[("net2", "net1")])
    assert checked(world, "web") == []


def test_a_peer_means_nobody_in_another_network():
    acls = [{"name": "web", "ingress": [{**ALLOW, "source": ["@net1/net2"]}]}]
    world = make_world(acls=acls, networks={"net1": ["web"], "net2": ["web"]}, peers=[("net1", "net2")])
    assert is_one_fault(checked(world, "web"), "acl.ingress[0].source", "@net1/net2", "network net2")
    reading = Reading({}, "net")
    check_acls(["web"], "security_acls", "net2", world, reading)
    assert is_one_fault([str(fault) for fault in reading.faults], "net.security_acls[0]", "ACL web, ingress[0].source", "@net1/net2")


def test_a_network_or_nic_names_acls_that_exist():
    reading = Reading({}, "net")
    check_acls(["web", "wbe"], "security_acls", "net1", make_world(acls=[{"name": "web"}], networks=["net1"]), reading)
    assert is_one_fault([str(fault) for fault in reading.faults], "net.security_acls[1]", "'wbe'")


def test_groups_of_two_acls_are_not_one():
    world = make_world(acls=[{"name": "web", "base_name": "lxd_acl1"}, {"name": "db", "base_name": "lxd_acl1"}])
    assert is_one_fault(checked(world, "web"), "acl.base_name", "lxd_acl1", "ACL db")


def test_a_group_for_a_network_is_none_of_those_for_a_direction():
    world = make_world(acls=[{"name": "web", "flavor": "incus"}], networks={"all": ["web"]})
    assert is_one_fault(checked(world, "web"), "acl.name", "overlay_acl_web_all", "network all")
