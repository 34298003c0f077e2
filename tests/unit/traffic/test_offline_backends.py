# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Expectations on a pool whose services do not run yet. Only the configuration can fail the site playbook."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.fabric import wait_for_chassis
from ...support.tenants import nic
from ..reach.conftest import Site
from ..reach.test_paths import nbctl
from .test_pools import ADDRESSES, CLIENT, MEMBERS, balancer, start
from .world import World

pytestmark = pytest.mark.each_release
WANTED = {"from": f"outside,{CLIENT}", "to": ADDRESSES[4], "port": 80}
ACL = {"name": "web", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "80"}]}
CLOSED = {"network_acls": [{"name": "web"}]}
# The options with which the site playbook verifies expectations.
AS_SITE = {"ignore_down": False, "fail_on_advisory": False}


@pytest.fixture
def site(world: World) -> Site:
    world.model.stopped = {(each, 80) for each in MEMBERS}
    start(world)
    members = [nic("a1", each, security_acls=["web"]) for each in (11, 12)]
    world.apply(network_acls=[ACL], network_nics=members, network_load_balancers=[balancer(members=MEMBERS[:2])])
    return Site(world.fabric.northbound, world.fabric.southbound)


def test_only_a_blocked_backend_fails_the_site(site: Site) -> None:
    assert site.expect(WANTED, ignore_down=False)["failed"]
    result = site.expect(WANTED, **AS_SITE)
    assert not result.get("failed") and result["expectations"][0]["advisory"] and "10.0.1.11" in result["warnings"][0]

    simulated = {"expectations": [{**WANTED, "from": ["outside", CLIENT], "to": [ADDRESSES[4]]}], "unmet": "fail_if_new"}
    with pytest.raises(InvalidInput) as caught:
        site.networks(**CLOSED, **simulated)
    assert [fault.path for fault in caught.value.faults] == ["expectations[0]"]

    site.networks(**CLOSED, wait="sb")
    result = site.expect(WANTED, **AS_SITE)
    assert result["failed"] and all(each["blocked_by_policy"] for each in result["expectations"][0]["connections"])


def test_a_health_check_that_cannot_succeed_fails_the_site(site: Site, world: World) -> None:
    """ACLs apply only to probes from the router's address."""
    is_filtered = world.southbound("Service_Monitor", "src_ip")[0]["src_ip"] == "10.0.1.1"
    nbctl(site, "acl-add overlay-a1-ls-int to-lport 2000 'ip4.src == {10.0.1.1, 10.0.1.254}' drop")
    assert bool(site.expect(WANTED, **AS_SITE).get("failed")) == is_filtered

    nbctl(site, f"clear Load_Balancer overlay-a1-lb-{ADDRESSES[4]}-tcp ip_port_mappings")
    wait_for_chassis(site.northbound)
    assert site.expect(WANTED, **AS_SITE)["failed"]
