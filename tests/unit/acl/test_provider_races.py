# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A task on provider networks starts again after a concurrent change that affects its result, and ignores unrelated changes."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.session import Session

from .conftest import ALLOW, UPLINK, network
from .test_provider_input import PROVIDER

NIC, OTHER = {"network": "lan", "instance": "a"}, {"network": "lan", "instance": "b"}
ACL, WITH_ACL = {"name": "web"}, {"security_acls": ["web"]}
REJECTING = {**ACL, "ingress": [{"action": "reject", "protocol": "tcp"}]}


@pytest.fixture
def attempts(site, monkeypatch):
    """Return a function that runs a task, applies a rival task just before its first commit, and counts its commits."""

    def run(task, rival):
        commit, commits = Session.commit, []

        def commit_after_the_rival(*arguments, **options):
            if not commits:
                with monkeypatch.context() as patch:
                    patch.setattr(Session, "commit", commit)
                    site.document(uplinks=[], **rival)
            commits.append(arguments)
            return commit(*arguments, **options)

        monkeypatch.setattr(Session, "commit", commit_after_the_rival)
        site.document(**{"uplinks": [], **task})
        return len(commits)

    return run


@pytest.mark.parametrize("address", [{"hwaddr": "02:00:00:00:00:07"}, {"ipv4_address": "198.18.1.20"}])
def test_addresses_stay_unique_on_the_uplink(site, attempts, address):
    site.document(networks=[PROVIDER], network_nics=[NIC])
    rival = {"networks": [{**PROVIDER, "name": "lan2"}], "network_nics": [{**OTHER, "network": "lan2", **address}]}
    with pytest.raises(InvalidInput):
        attempts({"network_nics": [{**NIC, **address}]}, rival)


@pytest.mark.parametrize(("of_network", "of_nic"), [(WITH_ACL, {}), ({}, WITH_ACL)])
def test_a_promiscuous_nic_never_gets_a_reject_rule(site, attempts, of_network, of_nic):
    site.document(networks=[{**PROVIDER, **of_network}], network_acls=[ACL])
    with pytest.raises(InvalidInput):
        attempts({"network_acls": [REJECTING]}, {"network_nics": [{**NIC, **of_nic, "security_promiscuous": True}]})


def test_a_new_promiscuous_nic_gets_new_vlans(site, attempts):
    site.document(networks=[PROVIDER])
    attempts({"uplinks": [{**UPLINK, "vlan_tagged": ["10"]}]}, {"network_nics": [{**NIC, "security_promiscuous": True}]})
    assert any(row["other_config"].get("vlan-passthru") for row in site.rows("Logical_Switch"))


def test_a_reject_rule_ignores_nics_without_the_acl(site, attempts):
    site.document(networks=[PROVIDER], network_acls=[ACL], network_nics=[{**NIC, **WITH_ACL}])
    assert attempts({"network_acls": [REJECTING]}, {"network_nics": [OTHER]}) == 1


def test_the_warning_about_vlan_1_is_no_precondition(site, attempts):
    uplink = {**UPLINK, "vlan": 5, "vlan_tagged": ["1-3"]}
    site.document(uplinks=[uplink], networks=[PROVIDER])
    assert attempts({"uplinks": [uplink], "network_acls": [ACL]}, {"network_nics": [NIC]}) == 1


def test_the_warning_about_acl_names_is_no_precondition(site, attempts):
    uplink = {**UPLINK, "ipv4_routes": ["198.19.0.0/16"]}
    site.document(uplinks=[uplink], networks=[{**PROVIDER, **WITH_ACL}], network_acls=[ACL, {"name": "db"}])
    task = {"network_acls": [{**ACL, "ingress": [{**ALLOW, "source": ["db"]}]}]}
    assert attempts(task, {"networks": [network(ipv4_nat=False, ipv4_address="198.19.1.1/24")]}) == 1
