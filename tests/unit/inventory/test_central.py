# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Of several central hosts any will do that answers and has the databases; who is told of them is told of all."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.central import (
    central_arguments,
    central_databases,
    central_listeners,
    northbound_hosts,
)

HOSTS = ["h1", "h2", "h3"]
DEAD: dict = {"ansible_facts": {}}
WORKS = {"ansible_facts": {"default_ipv4": {}, "packages": {"ovn-central": []}}}
NEW = {"ansible_facts": {"default_ipv4": {}, "packages": {}}}
# Only the packages of a host are looked at that the run leaves out.
LEFT_OUT = {"ansible_facts": {"packages": {"ovn-central": []}}}
FRESH_FILE = {**WORKS, "__common_database": {"stat": {"exists": False}}}


@pytest.mark.parametrize(("seen", "host", "missing"), [
    ((WORKS, WORKS, WORKS), "h1", False),
    ((DEAD, WORKS, WORKS), "h2", False),
    ((DEAD, NEW, LEFT_OUT), "h3", False),
    ((FRESH_FILE, WORKS, DEAD), "h2", False),
    ((NEW, DEAD, NEW), "h1", True),
    ((DEAD, FRESH_FILE, DEAD), "h2", True),
    ((DEAD, DEAD, DEAD), "h1", False),
])
def test_the_first_host_does_not_stand_for_all(seen, host, missing):
    found = northbound_hosts(dict(zip(HOSTS, seen)), HOSTS, False)
    assert (found["hosts"][0], found["missing"]) == (host, missing) and sorted(found["hosts"]) == HOSTS


def test_facts_in_a_cache_do_not_answer():
    hosts = dict(zip(HOSTS, (WORKS, WORKS, WORKS)))
    assert northbound_hosts(hosts, HOSTS, False, ["h1"]) == {"hosts": ["h2", "h3", "h1"], "missing": False}


@pytest.mark.parametrize(("tls", "begun", "missing"), [(False, False, True), (False, True, False), (True, True, True)])
def test_options_that_a_check_run_only_foresees(tls, begun, missing):
    """A database that does not listen yet cannot be asked. One that is a host's alone, or a cluster, listens already, unless TLS is new."""
    variables = {**WORKS, "__central_options": {"changed": True}, "__central_plan": {"begun": begun}}
    assert northbound_hosts({"h1": variables}, ["h1"], tls)["missing"] is missing


def test_endpoints_are_those_of_all_hosts_or_none():
    hosts = {"h1": {"ansible_host": "fd42::1"}, "h2": {"ovn_central_address": "198.18.0.2", "ansible_host": "198.18.9.9"}, "h3": DEAD}
    known = central_databases(hosts, ["h1", "h2"], True)
    assert known["northbound"] == ["ssl:[fd42::1]:6641", "ssl:198.18.0.2:6641"] and known["addresses"]["h1"] == "fd42::1"
    lost = central_databases(hosts, HOSTS, False)
    assert lost["southbound"] == [] and lost["addresses"]["h3"] == ""


def test_a_host_beside_others_can_only_join_them():
    assert not [each for each in central_arguments("a", [], "") if "cluster" in each]
    assert {"--db-nb-cluster-remote-addr=b", "--db-sb-cluster-remote-addr=b"} <= set(central_arguments("a", ["b", "c"], ""))


def test_with_tls_nothing_listens_without_and_no_chassis_is_let_into_the_northbound_database():
    arguments = central_arguments("a", [], "/pki/")
    assert central_listeners(arguments) == []
    assert {"--ovn-nb-db-ssl-ca-cert=/pki/authority.pem", "--ovn-sb-db-ssl-ca-cert=/pki/ca.pem"} <= set(arguments)
