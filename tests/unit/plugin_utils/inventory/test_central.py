# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Any reachable central host with the databases can run tasks, and clients get the endpoints of all central hosts."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import (
    central_arguments,
    central_databases,
    central_faults,
    central_listeners,
    northbound_hosts,
    tls_faults,
)

HOSTS = ["h1", "h2", "h3"]
DEAD: dict = {"ansible_facts": {}}
WORKS = {"ansible_facts": {"default_ipv4": {}, "ovn_installed_packages": ["ovn-central"]}}
NEW = {"ansible_facts": {"default_ipv4": {}, "ovn_installed_packages": []}}
# Packages are inspected only on a host that the run excludes.
LEFT_OUT = {"ansible_facts": {"ovn_installed_packages": ["ovn-central"]}}
FRESH_FILE = {**WORKS, "__common_database": {"stat": {"exists": False}}}


@pytest.mark.parametrize(
    ("seen", "host", "missing"),
    [
        ((WORKS, WORKS, WORKS), "h1", False),
        ((DEAD, WORKS, WORKS), "h2", False),
        ((DEAD, NEW, LEFT_OUT), "h3", False),
        ((FRESH_FILE, WORKS, DEAD), "h2", False),
        ((NEW, DEAD, NEW), "h1", True),
        ((DEAD, FRESH_FILE, DEAD), "h2", True),
        ((DEAD, DEAD, DEAD), "h1", False),
    ],
)
def test_the_first_host_is_not_the_only_candidate(seen, host, missing):
    found = northbound_hosts(dict(zip(HOSTS, seen)), HOSTS)
    assert (found["hosts"][0], found["missing"]) == (host, missing) and sorted(found["hosts"]) == HOSTS


def test_cached_facts_do_not_make_a_host_reachable():
    hosts = dict(zip(HOSTS, (WORKS, WORKS, WORKS)))
    assert northbound_hosts(hosts, HOSTS, ["h1"]) == {"hosts": ["h2", "h3", "h1"], "missing": False, "found": True}


def test_endpoints_are_those_of_all_hosts_or_none():
    hosts = {"h1": {"ansible_host": "fd42::1"}, "h2": {"ovn_central_address": "198.18.0.2", "ansible_host": "198.18.9.9"}, "h3": DEAD}
    known = central_databases(hosts, ["h1", "h2"], True)
    assert known["northbound"] == ["ssl:[fd42::1]:6641", "ssl:198.18.0.2:6641"] and known["addresses"]["h1"] == "fd42::1"
    lost = central_databases(hosts, HOSTS, False)
    assert lost["southbound"] == [] and lost["addresses"]["h3"] == ""


def test_a_new_host_can_only_join_the_existing_ones():
    assert not [each for each in central_arguments("a", [], "", False) if "cluster" in each]
    assert {"--db-nb-cluster-remote-addr=b", "--db-sb-cluster-remote-addr=b"} <= set(central_arguments("a", ["b", "c"], "", False))


def test_tls_closes_plain_listeners_and_keeps_chassis_out_of_the_northbound_database():
    arguments = central_arguments("a", [], "/pki/", True)
    assert central_listeners(arguments) == []
    assert {"--ovn-nb-db-ssl-ca-cert=/pki/authority.pem", "--ovn-sb-db-ssl-ca-cert=/pki/ca.pem"} <= set(arguments)


def test_options_cannot_bootstrap_a_second_cluster_or_bypass_tls():
    assert "ovn_central" in central_faults(["--db-nb-cluster-remote-addr="], "a")[0]
    assert "ovn_tls" in central_faults(["--db-nb-create-insecure-remote"], "a", True)[0]
    assert not central_faults(["--db-nb-create-insecure-remote=yes"], "a", False)


def test_clients_that_could_not_connect_with_tls_are_reported():
    faults = tls_faults({"ovn_northbound_connection": "ssl:a:6641", "ovn_southbound_connection": ["tcp:a:6642"], "uncertified": "jump"})
    assert [fault.path for fault in faults] == ["ovn_southbound_connection", "ovn_northbound_host"]
