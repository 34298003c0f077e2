# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""ACLs are rejected over VXLAN, and the chassis module warns about it."""

from __future__ import annotations

import subprocess
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.encapsulation import ACL_LIMIT
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.offline import validate
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import validation

from ...support.planning import Inventory, SurveyedSite, trusted
from ...support.servers import Server
from ..document.conftest import Site
from .conftest import Host

pytestmark = pytest.mark.once
ACL = {"name": "web"}
NETWORK = {"name": "lan", "network": "none", "ipv4_address": "10.1.0.1/24", "ipv6_address": "none", "security_acls": ["web"]}
OVERRIDE = "ovn-encap-type-h2"
# The variables of the host h2, and whether they select VXLAN.
VARIABLES = [
    ({}, False),
    ({"ovn_encap_type": ["vxlan", "geneve"]}, False),
    ({"ovn_encap_type": trusted("{{ ansible_facts.ansible_local.tunnel }}")}, False),
    ({"ovn_encap_type": "vxlan", "ovn_chassis_settings": {"external_ids": {OVERRIDE: "geneve"}}}, False),
    ({"ovn_encap_type": "vxlan"}, True),
    ({"ovn_encap_type": ["vxlan"]}, True),
    ({"ovn_encap_type": ["stt", "vxlan"]}, True),
    ({"ovn_encap_type": trusted("{{ ['vxlan'] }}")}, True),
    ({"ovn_chassis_settings": {"external_ids": {OVERRIDE: "vxlan"}}}, True),
]


def inventory(variables: dict[str, Any]) -> Inventory:
    project = Inventory({"h1": {"ansible_host": "198.18.0.1"}, "h2": {"ansible_host": "198.18.0.2", **variables}})
    project.play |= {"ansible_skip_tags": [], "common_offline": True, "ovn_validate_strict": True}
    project.variables |= {"ovn_networks": [NETWORK], "ovn_network_acls": [ACL]}
    return project


def test_the_module_warns_about_the_settings_that_it_leaves_on_the_host(host: Host, southbound: Server) -> None:
    def warns(check: bool = False, **options: Any) -> bool:
        return any(ACL_LIMIT in text for text in host.run("chassis", check, **options)["warnings"])

    assert not warns(system_id="h2", remote=[southbound.endpoint], encap_ip=["198.18.0.21"], datapath_type="netdev")
    assert warns(check=True, encap_type=["vxlan"])
    assert not warns(encap_type=["vxlan"], append=True)
    assert warns(encap_type=["vxlan"])
    assert warns()
    assert not warns(encap_type=["vxlan", "geneve"])
    assert warns(external_ids={OVERRIDE: "vxlan"})
    assert warns(encap_type=["geneve"])
    assert not warns(external_ids={OVERRIDE: None})


@pytest.mark.parametrize(("variables", "expected"), VARIABLES)
def test_validate_rejects_vxlan_only_with_acls(variables: dict[str, Any], expected: bool) -> None:
    project = inventory(variables)
    if expected:
        with pytest.raises(PlanError) as error:
            validate.run(Context(project.site(), None))
        assert [line.split(":")[1].strip() for line in error.value.result["report"] if line.startswith("Error")] == ["ovn_encap_type"]
        project.variables["ovn_networks"] = [{**NETWORK, "security_acls": []}]
    validate.run(Context(project.site(), None))


def test_site_rejects_the_acl_of_a_nic_unless_it_has_one_chassis() -> None:
    single, several = SurveyedSite(chassis=1), SurveyedSite()
    for site in (single, several):
        site.variables["ovn_encap_type"] = "vxlan"
        site.variables["ovn_networks"][0].pop("security_acls", None)
        site.variables["ovn_instances"][0]["nics"][0]["security_acls"] = [site.variables["ovn_network_acls"][0]["name"]]
    single.plan()
    with pytest.raises(InvalidInput) as error:
        several.plan()
    assert [fault.path for fault in error.value.faults] == ["ovn_encap_type"]


def test_the_role_rejects_vxlan_but_not_when_a_host_returns_to_service() -> None:
    site = inventory({"ovn_encap_type": "vxlan"}).site()
    validation.chassis(Context(site, None))
    with pytest.raises(PlanError, match="ovn_encap_type"):
        validation.chassis(Context(site, None, user_play="play"))


def test_a_task_cannot_assign_a_first_acl_over_vxlan(northbound: Server, southbound: Server, tmp_path: Path) -> None:
    site, history = Site(northbound), {"sb_connection": [southbound.endpoint], "backup_dir": str(tmp_path)}
    site.apply({"networks": [NETWORK], "network_acls": [ACL]})
    commands = "chassis-add h1 geneve,vxlan 198.18.0.1 -- chassis-add h2 vxlan 198.18.0.2"
    subprocess.run(["ovn-sbctl", f"--db={southbound.endpoint}", *commands.split()], check=True)
    assert site.apply({"networks": [{**NETWORK, "description": "filtered"}]}, **history)["changed"]
    saved = site.apply({"networks": [{**NETWORK, "security_acls": []}]}, backup=True, **history)
    before = site.rows()
    with pytest.raises(InvalidInput, match="h2") as error:
        site.apply({"networks": [NETWORK]}, **history)
    assert [fault.path for fault in error.value.faults] == ["networks[0]"] and site.rows() == before
    assert site.apply({}, rollback=saved["backup_file"], **history)["changed"]
