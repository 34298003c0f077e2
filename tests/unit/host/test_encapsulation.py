# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The warning about a chassis without Geneve, from the module, a dry run on a bare host, and the validate playbook."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.encapsulation import ACL_LIMIT
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.offline import validate
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import chassis
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ...support.planning import Inventory, trusted
from ...support.servers import Server
from .conftest import Host

pytestmark = pytest.mark.once
OVERRIDE = "ovn-encap-type-h2"
# The variables of the host h2, and whether they cause the warning.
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
def test_a_dry_run_warns_before_open_vswitch_is_installed(variables: dict[str, Any], expected: bool) -> None:
    chassis.predict_installation(Context(inventory(variables).site("h2"), None))
    assert [name for name, text in journal.read().warnings if ACL_LIMIT in text] == ["h2"] * expected


@pytest.mark.parametrize(("variables", "expected"), VARIABLES)
def test_a_strict_validation_fails_unless_the_warning_is_accepted(variables: dict[str, Any], expected: bool) -> None:
    project = inventory(variables)
    if expected:
        with pytest.raises(PlanError) as error:
            validate.run(Context(project.site(), None))
        assert [text.partition(":")[0] for text in error.value.result["problems"]] == ["h2"]
        project.play["ovn_validate_accepted_warnings"] = [ACL_LIMIT]
    validate.run(Context(project.site(), None))
    assert [text.partition(":")[0] for text in journal.read().notices if ACL_LIMIT in text] == ["h2"] * expected
