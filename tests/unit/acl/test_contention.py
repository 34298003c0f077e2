# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules of an ACL that change while networks and NICs take it into use, each by a task of its own."""

from __future__ import annotations

import pytest

from ...support.crowd import crowd
from .conftest import ALLOW, PLACES, internal, network, nic

NETWORKS = [network(f"net{number}", number) for number in range(1, 9)]
NICS = [nic("c1", 11, f"net{number}") for number in range(5, 9)]
PORTS = {**PLACES, "protocol": "tcp"}


@pytest.mark.parametrize("dummy", range(3))
def test_every_network_ends_with_the_new_rules(site, dummy):
    site.document(networks=NETWORKS, network_acls=[{"name": "web", "ingress": [PLACES]}], network_nics=NICS)
    jobs = [lambda entry=entry: site.document(networks=[{**entry, "security_acls": ["web"]}]) for entry in NETWORKS[:4]]
    jobs += [lambda entry=entry: site.document(network_nics=[{**entry, "security_acls": ["web"]}]) for entry in NICS]
    results = crowd([*jobs, lambda: site.document(network_acls=[{"name": "web", "ingress": [PORTS, ALLOW]}])])
    assert [result["changed"] for result in results] == [True] * 9
    for number in range(1, 9):
        inside = internal(*(["c1"] if number >= 5 else []), of=f"net{number}")
        assert site.group(f"overlay_acl_web_net{number}")["rules"] == {f"(outport == @overlay_acl_web) && ({inside}) && (tcp)"}
    ports = {f"overlay-net{number}-instance-c1-eth0" for number in range(5, 9)}
    assert site.group("overlay_acl_web")["ports"] == ports


def test_rules_list_all_nics_that_are_created_concurrently(site):
    site.document(networks=[network(security_acls=["web"], port_security=True)], network_acls=[{"name": "web", "ingress": [PLACES]}])
    nics = [nic(f"c{number}", number) for number in range(2, 8)]
    jobs = [lambda entry=entry: site.document(network_nics=[entry]) for entry in nics]
    crowd([*jobs, lambda: site.document(network_acls=[{"name": "web", "ingress": [PORTS]}])])
    assert site.group("overlay_acl_web_net1")["rules"] == {f"(outport == @overlay_acl_web) && ({internal(*(each['instance'] for each in nics))}) && (tcp)"}
    assert len(site.group("port_security_overlay_net1")["ports"]) == len(nics)
