# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tracing one connection for each pair of port classes gives the same result as tracing all connections."""

from __future__ import annotations

import subprocess
from random import Random

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.acl import splitting
from ansible_collections.overlay.ovn.plugins.module_utils.reach import evaluation, survey
from ansible_collections.overlay.ovn.plugins.module_utils.reach.signatures import Signatures

from ...support.long import rounds, seeds
from ...support.northd import Northd
from ...support.tenants import WAN, network, nic, uplinked
from ..acl.random_sites import RandomSite
from .conftest import Site

HOSTS = range(10, 15)
ISOLATED = {"from": "a1", "to": "a2", "port": 22, "reachable": False}
WEB = {
    "name": "web",
    "ingress": [{"action": "allow", "source": ["web"], "protocol": "tcp", "destination_port": "443"}],
    "egress": [
        {"action": "allow", "destination": ["@external"]},
        {"action": "allow", "destination": ["web"], "protocol": "tcp", "destination_port": "443"},
    ],
}
SSH = {"name": "ssh", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "22"}]}
SENDER, RECEIVER = "overlay-a1-instance-a1h12-eth0", "overlay-a2-instance-a2h13-eth0"


def allow(match, switch="a2", priority="900"):
    return ["acl-add", f"overlay-{switch}-ls-int", "to-lport", priority, match, "allow-related"]


# Each opens some connections that are neither the first nor the last: with a task, or with unmanaged rows.
EXCEPTIONS = {
    "own ACL": {"network_nics": [nic("a2", 13, "ssh")]},
    "own default": {"network_nics": [nic("a2", 13, security_acls_default_ingress_action="allow")]},
    "one pair": allow(f'ip4.src == 10.0.1.12 && outport == "{RECEIVER}"'),
    "range": allow("10.0.1.11 < ip4.src < 10.0.1.14"),
    "address set": ["create", "Address_Set", "name=some", "addresses=10.0.1.12/31", "--", *allow("ip4.src == $some")],
    "port group": ["pg-add", "some", RECEIVER, "--", *allow("outport == @some")],
    "NAT": ["lr-nat-add", "overlay-a2-lr", "dnat_and_snat", "198.18.1.77", "10.0.2.13", "--", *allow("ip4.src == 198.18.1.0/24")],
    "route": [
        "lr-route-add",
        "overlay-a1-lr",
        "10.0.1.128/25",
        "10.0.1.12",
        "--",
        "lsp-set-port-security",
        SENDER,
        "--",
        *allow("ip4.src == 10.0.1.128/25"),
    ],
}


@pytest.fixture
def site(northbound, schema_root, short_path):
    northd = Northd(northbound, short_path, schema_root)
    yield Site(northbound, northd.southbound)
    northd.stop()


@pytest.fixture
def both_ways(monkeypatch):
    """Return a function that requires equal results with and without classes. Examples cannot correct the classes."""
    monkeypatch.setattr(evaluation, "MAX_REPORTED", 3)
    monkeypatch.setattr(evaluation.Evaluation, "misclassified", lambda self: set())
    findings, finding = [], evaluation.Evaluation.finding
    monkeypatch.setattr(evaluation.Evaluation, "finding", lambda self: findings.append(finding(self)) or findings[-1])

    def run(task, limit):
        monkeypatch.setattr(survey, "MAX_EXHAUSTIVE", limit)
        findings.clear()
        result = task()
        verdicts = [
            {
                (source, target): each.by_groups.get((one, two))
                for source, one in each.sources.items()
                for target, two in each.targets.items()
                if source != target
            }
            for each in (found.outcomes for found in findings)
        ]
        return result["expectations"], result.get("warnings"), verdicts

    def compare(task):
        exhaustive = run(task, 10**9)
        assert run(task, 0) == exhaustive
        return findings[-1]

    return compare


def build(site, hosts=HOSTS, nat=True, shared_switch=False, **options):
    site.networks(
        wait="sb",
        uplinks=[{**WAN, "shared_switch": shared_switch}],
        network_acls=[WEB, SSH],
        network_peers=[{"network": "a1", "target_network": "a2"}],
        networks=[
            network("b1"),
            *(network(name, **uplinked(nat), security_acls=["web"], port_security=True, **options) for name in ("a1", "a2")),
        ],
        network_nics=[nic(name, host) for name in ("a1", "a2", "b1") for host in hosts],
    )


@pytest.mark.each_release
@pytest.mark.parametrize(
    "options",
    [
        {"security_acls_default_ingress_logged": True},
        {"nat": False, "shared_switch": True},
        {"ipv4_l3only": True, "ipv6_l3only": True, "flavor": "incus"},
    ],
)
def test_similar_nics_need_one_connection_for_each_address_family(site, monkeypatch, options):
    build(site, range(10, 30), **options)
    connection = survey.Connection(nb=(site.northbound.endpoint,), sb=(site.southbound.endpoint,))
    monkeypatch.setattr(evaluation, "MAX_REPORTED", 1)
    (found,) = survey.Survey.of(connection).evaluate([{**ISOLATED, "from": ["a1"], "to": ["a2"]}])
    assert (found.is_met, found.checked_count, len(found.outcomes.by_groups)) == (True, 800, 2)


@pytest.mark.once
@pytest.mark.parametrize("exception", EXCEPTIONS.values(), ids=EXCEPTIONS)
@pytest.mark.integration
def test_exceptions_are_found(site, database, both_ways, exception):
    build(site)
    if isinstance(exception, dict):
        site.networks(wait="sb", **exception)
    else:
        database.nbctl("--wait=sb", *exception)
    found = both_ways(lambda: site.expect(ISOLATED))
    assert 0 < found.broken_count < found.checked_count and len(found.outcomes.by_groups) < found.checked_count


@pytest.mark.parametrize("shared_switch", [False, True])
def test_an_exception_in_a_network_beyond_the_uplink_is_found(site, both_ways, shared_switch):
    build(site, nat=False, shared_switch=shared_switch)
    site.networks(
        wait="sb",
        networks=[network("a3", **uplinked(nat=True))],
        network_nics=[nic("a3", 10, "one")],
        network_acls=[{"name": "one", "ingress": [{"action": "allow", "source": ["10.0.1.12"]}]}],
        network_forwards=[{"network": "a3", "listen_address": "198.18.1.200", "target_address": "10.0.3.10"}],
    )
    assert both_ways(lambda: site.expect({**ISOLATED, "to": "198.18.1.200"})).broken_count == 1


def test_acls_that_tie_are_traced_for_each_nic(site, database, both_ways):
    build(site)
    database.nbctl("--wait=sb", *allow("tcp", priority="150"))
    assert len(both_ways(lambda: site.expect({**ISOLATED, "direct": True})).outcomes.by_groups) == 50


def test_a_rule_that_depends_on_the_chassis_is_traced_for_each_nic(site, database, both_ways):
    build(site, security_acls_default_egress_action="allow")
    database.nbctl("--wait=sb", *allow("inport == @overlay_a1", "a1"))
    assert both_ways(lambda: site.expect({"from": "a1", "to": "a1", "port": 22})).broken_count == 24


def test_a_flow_that_only_the_southbound_database_has_is_found(site, database, both_ways, short_path):
    build(site)
    database.nbctl("--wait=sb", *EXCEPTIONS["one pair"])
    subprocess.run(["ovs-appctl", "-t", f"{short_path}/northd.ctl", "pause"], check=True)
    database.nbctl("acl-del", *EXCEPTIONS["one pair"][1:-1])
    assert both_ways(lambda: site.expect({**ISOLATED, "direct": True})).broken_count == 1


def test_a_simulation_reports_changes_of_a_nic_that_joins_a_class(site, both_ways):
    build(site)
    site.networks(wait="sb", **EXCEPTIONS["own ACL"])
    expected = [{**ISOLATED, "from": ["a1"], "to": ["a2"], "direct": True}]
    found = both_ways(lambda: site.networks(check=True, network_nics=[nic("a2", 13), nic("a2", 15)], expectations=expected))
    assert (found.checked_count, found.changed_count) == (60, 10)


@pytest.mark.long
@pytest.mark.parametrize("seed", seeds(rounds(4, 12)))
def test_random_sites(site, database, both_ways, monkeypatch, seed):
    monkeypatch.setattr(splitting, "LONGEST_LIST", 4 if seed % 2 else splitting.LONGEST_LIST)
    monkeypatch.setattr(splitting, "BUCKET_SIZE", 4)
    config, choice = RandomSite(seed, ("lxd", "incus")).config, Random(seed).choice
    for name in ("a1", "a2"):
        acl = choice(("web", "db"))
        config["network_nics"] += [nic(name, host, acl) for host in range(13, 17)]
    site.networks(wait="sb", **config)
    database.nbctl("--wait=sb", *choice([each for each in EXCEPTIONS.values() if isinstance(each, list) and "lr-nat-add" not in each]))
    service = choice([{}, {"port": 80}, {"protocol": "udp", "port": 81}])
    expected = [
        {"from": "a1", "to": "a2,outside"},
        {"from": "a2h10", "to": "a2h14,a2h15", "only": True},
        {"from": "a1,outside", "to": "a2", "reachable": False},
    ]
    found = both_ways(lambda: site.expect(*({**each, **service} for each in expected)))
    assert len(found.outcomes.by_groups) < found.checked_count


@pytest.mark.parametrize(
    "matches, classes",
    [
        (["ip4.src == 10.0.0.0/24 && tcp.dst >= 80"], "abcd"),
        (['inport == "a" && ip4.src == 10.0.0.4', 'inport == "b" && ip4.src == 10.0.0.5/32'], "ab cd"),
        (['inport == "a" && ip4.src == 10.0.0.5', 'inport == "b" && ip4.src == 10.0.0.4'], "a b cd"),
        (['inport == {"a", "b"} /* rule */', 'inport == {"c", "d"} /* rule */'], "abcd"),
        (['!(inport == {"a", "b"})', '!(inport == {"c", "d"})'], "ab cd"),
        (['inport == {"a", "b"} && outport == {"a", "b"}', 'inport == {"c", "d"} && outport == {"c", "d"}'], "ab cd"),
        (['/* " */ inport == "\\u0062"'], "acd b"),
        (["ip4.src >= 10.0.0.5", "ip4.src >= 10.0.0.6"], "a b c d"),
        (["ip4.src == 0.0.0.1/0.0.0.1"], "ac bd"),
        (["ip4.src == 0x2/0x2"], "ab cd"),
        (["ip4.src[0]"], "ac bd"),
        (["eth.src[1..7] == 2"], "ab cd"),
        (["ip4.src == 167772165"], "acd b"),
        (["ip6.src == FD42:0::0005"], "acd b"),
        (["eth.dst==0A:00:00:00:00:05"], "acd b"),
    ],
)
def test_signatures(matches, classes):
    signatures = Signatures({port: [f"0a:00:00:00:00:0{host}", f"10.0.0.{host}", f"fd42::{host}"] for host, port in enumerate("abcd", 4)})
    for match in matches:
        signatures.add_flow("table", match, "drop;")
    found = signatures.result()
    assert {"".join(port for port in found if found[port] == each) for each in found.values()} == set(classes.split())
