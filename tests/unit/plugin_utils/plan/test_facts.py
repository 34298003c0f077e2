# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which facts a run gathers, and which value a setting has on other hosts. See also molecule/inventories."""

from __future__ import annotations

import pytest
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory import inventory_sources
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import facts, validation
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings import play_variables
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import WITHOUT_FACTS
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.planning import Inventory, trusted

pytestmark = pytest.mark.once
HOSTNAME = trusted("{{ ansible_facts.hostname }}")


def inventory(second=None, **variables):
    return Inventory({"h1": {"ansible_host": "198.18.0.1"}, "h2": {"ansible_host": "198.18.0.2", **(second or {})}}, **variables)


@pytest.mark.parametrize(
    ("template", "hosts", "subsets"),
    [
        ("{{ inventory_hostname }}-{{ ansible_host }}", "", ""),
        ("{{ hostvars['h1'].ansible_host }}", "", ""),
        ("{{ ansible_hostname | default('x') }}", "h2", ""),
        ("{{ indirect }}", "h2", ""),
        ("{{ hostvars[inventory_hostname]['ansible_' ~ 'eth0'].macaddress }}", "h2", ""),
        ("{{ ansible_facts['product_uuid'] }}", "h2", "hardware"),
        ("{{ hostvars[groups.ovn_central[0]].ansible_virtualization_type }}", "h1 h2", "virtual"),
    ],
)
def test_only_templates_that_use_facts_gather_them(template, hosts, subsets):
    site = inventory({"ovn_system_id": trusted(template)}, indirect=HOSTNAME, ovn_not_ours=HOSTNAME).site()
    assert facts.Facts(site).needed == {host: {"min", "network", *subsets.split()} for host in hosts.split()}


def test_a_limit_contacts_a_central_host_for_its_address_but_no_chassis_for_its_tunnel():
    found = Inventory({"h1": {}, "h2": {}, "h3": {}}, ovn_encap_ip=trusted("{{ ansible_default_ipv4.address }}"))
    found.hosts = found.active = ["h2"]
    assert list(facts.Facts(found.site()).needed) == ["h1", "h2"]


@pytest.mark.parametrize(
    "name", [*validation.CHASSIS_SETTINGS, "ovn_uplink_parents", "ovn_central_address", "ovn_tls", "ovn_southbound_connection"]
)
def test_a_misspelt_reference_is_not_an_unset_variable(name):
    found = inventory(**{name: trusted("{{ typo }}")})
    found.manager.set_host_facts("h1", {"default_ipv4": {"address": "198.18.0.1"}})
    with pytest.raises(UndefinedError, match=f"{name}.*typo"):
        validation.inventory(Context(found.site(), None))


def test_a_misspelt_reference_in_a_playbook_option_is_not_its_default():
    with pytest.raises(UndefinedError, match="ovn_evacuate_nics"):
        facts.Facts(inventory(common_playbook="evacuate", ovn_evacuate_nics=trusted("{{ typo }}")).site()).require_evaluated()


def test_a_dedicated_central_host_need_not_evaluate_chassis_settings():
    found = inventory(
        {"name_here": "two", "ovn_networks": [{"name": "net1"}]}, ovn_system_id=trusted("{{ name_here }}"), ovn_chassis_group="east"
    )
    found.add_group("east", ["h2"])
    site = found.site("h1")
    assert (site.host.system_id, site.hosts.system_ids, site.resources.networks) == ("h1", {"h2": "two"}, [{"name": "net1"}])


@pytest.mark.parametrize(
    ("info", "expected"),
    [
        ({"chassis": [{"name": "two", "hostname": "x", "tunnels": ["geneve 198.18.0.2"]}]}, {"h2": "two"}),
        ({"membership": {"chassis": [{"name": "h2"}]}}, {"h2": "h2"}),
        (
            {
                "chassis": [
                    {"name": "h1", "hostname": "h2", "tunnels": []},
                    {"name": "other", "hostname": "x", "tunnels": ["geneve 198.18.0.22"]},
                ]
            },
            {},
        ),
    ],
)
def test_an_unreachable_host_keeps_its_deployed_name(info, expected):
    site = inventory({"ovn_system_id": HOSTNAME}).site()
    run_state.append(WITHOUT_FACTS, "h2")
    assert facts.identify(Context(site, lambda *_: info))["system_ids"] == expected


@pytest.mark.parametrize(("imported", "expected"), [(True, True), (False, False)])
def test_an_import_overrides_the_inventory_and_a_role_default_does_not(imported, expected):
    found = inventory({"ovn_metrics": False})
    found.play["ovn_metrics"] = True
    play_variables.record({"ovn_metrics": True} if imported else {})
    assert found.site().hostvars["h2"]["ovn_metrics"] is expected


@pytest.mark.parametrize(("value", "expected"), [("{{ prefix }}{{ inventory_hostname }}", "x-h2"), ("only-for-h1", "h2")])
def test_a_system_id_in_the_play_applies_to_other_hosts_only_as_a_template(value, expected):
    found = inventory()
    found.play.update(ovn_system_id=trusted(value), prefix="x-")
    assert found.site().hosts.system_ids["h2"] == expected


def test_the_endpoints_keep_their_deployed_order():
    found = Inventory({f"h{number}": {"ansible_host": f"198.18.0.{number}"} for number in (1, 2, 3)}, ovn_tls=False)
    found.add_group("ovn_central", found.hosts)
    databases = found.site().db
    databases.detected = {"members": ["198.18.0.3", "198.18.0.9", "198.18.0.2"]}
    assert databases.southbound == [f"tcp:198.18.0.{number}:6642" for number in (3, 2, 1)]


def test_the_guard_against_unparsed_files_warns_if_it_cannot_work():
    assert not inventory_sources.inventory_problem(inventory().site().hostvars) and not journal.read().notices
    assert not inventory_sources.inventory_problem({})
    (warning,) = journal.read().notices
    assert inventory_sources.UNVERIFIED in warning
