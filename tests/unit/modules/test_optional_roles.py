# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Optional roles are not removed by accident."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from jinja2 import StrictUndefined

from ansible_collections.overlay.ovn.plugins.plugin_utils.optional_roles import SWITCHES, enabled_hosts, role_removals


@pytest.mark.parametrize("variable", SWITCHES)
def test_unresolved_template_is_rejected(variable: str) -> None:
    for value in ("{{ typo }}", StrictUndefined()):
        with pytest.raises(AnsibleFilterError, match=f"{variable}: .*host1"):
            enabled_hosts({"host1": {"group_names": ["ovn_central"], variable: value}}, ["host1"], ["networks"])


@pytest.mark.parametrize("value", ["", None, False, "no"])
def test_empty_or_false_value_disables_the_role(value: object) -> None:
    assert enabled_hosts({"host1": {"group_names": ["ovn_central"], "ovn_metrics": value}}, ["host1"], ["ovn_metrics"]) == {"metrics": []}


def test_lxd_can_stop_a_teardown_before_other_roles_are_removed() -> None:
    hostvars = {"host1": {"__common_recorded": {"optional_roles": ["bgp", "lxd", "metrics"]}}}
    assert [run["name"] for run in role_removals(hostvars, ["host1"], False)] == ["lxd", "metrics", "bgp"]
