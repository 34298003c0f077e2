# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Variables become plain data, and a template that fails is never mistaken for an empty list."""

from __future__ import annotations

import pytest
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import require_resolved

from ....support.planning import Inventory, trusted

pytestmark = pytest.mark.once


def site(**variables):
    return Inventory({"h1": {"number": 1}, "h2": {"number": 2}}, **variables).site()


def test_templates_are_evaluated_for_each_host_and_omitted_values_are_dropped():
    found = site(value=[{"mtu": trusted("{{ number }}"), "vlan": trusted("{{ omit }}")}])
    assert (found.variables["value"], found.hostvars["h2"]["value"]) == ([{"mtu": 1}], [{"mtu": 2}])


def test_text_from_hosts_is_not_evaluated():
    assert site(value="{{ 6 * 7 }}").variables["value"] == "{{ 6 * 7 }}"


def test_a_value_that_needs_missing_facts_fails_only_where_it_is_used():
    (uplink,) = site(ovn_uplinks=[{"name": "UP", "parent": trusted("{{ ansible_default_ipv4.interface }}")}]).resources.uplinks
    assert uplink["name"] == "UP"
    with pytest.raises(UndefinedError, match=r"ovn_uplinks.*ansible_default_ipv4"):
        require_resolved([uplink])


def test_a_resource_list_that_names_an_undefined_variable_is_an_error():
    with pytest.raises(UndefinedError, match=r"ovn_networks.*netwroks"):
        site(ovn_networks=trusted("{{ netwroks }}")).resources.validate()


def test_an_invalid_template_does_not_select_the_default():
    with pytest.raises(UndefinedError, match="ovn_tls"):
        site(ovn_tls=trusted("{{ 1 / 0 }}")).variables.flag("ovn_tls")
