# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check mode with objects on bridges that the same run creates. The modules run against a real Open vSwitch."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.run import failure
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import chassis, uplinks
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.survey import without_nulls
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.chassis import CERTIFICATES
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.planning import Inventory
from ...host import conftest

host, namespaces = conftest.host, conftest.namespaces

BOND = {"name": "bond0", "bridge": "br-new", "interfaces": ["eth2", "eth3"]}
PATCH = {"name": "a", "bridge": "br-old", "peer": "b", "peer_bridge": "br-new"}


def actions():
    return [action for change in journal.read().changes for action in change.actions]


@pytest.fixture
def dry_run(host):
    """Return a function that previews the bridges br-old, which exists, and br-new, and returns the context for the next step."""

    def try_module(name, arguments):
        try:
            return host.run(name.removeprefix("ovs_"), check=True, **without_nulls(arguments))
        except OvnError as exc:
            return {"failed": True, **failure(exc)}

    def start(**variables):
        inventory = Inventory({"h1": {}}, ovn_manage_packages=False, **variables)
        inventory.play["ansible_check_mode"] = True
        site = inventory.site()
        site.host.missing = False
        bridges = [
            {"item": item, **try_module("ovs_bridge", item)} for item in ({"name": "br-old", "stp_enable": True}, {"name": "br-new"})
        ]
        return Context(site, try_module, {"bridges": bridges})

    host.run("bridge", name="br-old", datapath_type="netdev")
    for name in BOND["interfaces"]:
        host.card(name)
    return start


def test_ports_on_a_new_bridge_are_reported_instead_of_applied(dry_run):
    assert chassis.prepare_ports(dry_run(ovn_ovs_bonds=[BOND], ovn_ovs_patches=[PATCH])) == {
        "changed": True,
        "ovs_bond": [],
        "ovs_patch": [],
    }
    assert actions() == ["add bond bond0 to bridge br-new", "add patch ports a and b between bridges br-old and br-new"]


@pytest.mark.parametrize(
    ("bond", "patch"),
    [
        ({"interfaces": ["eth2", "eht3"]}, {"bridge": "br-typo"}),
        ({"bridge": "br-old"}, {"peer_bridge": "br-typo"}),
        ({"state": "absent"}, {"state": "absent"}),
    ],
)
def test_other_ports_and_mistakes_reach_the_modules(dry_run, bond, patch):
    bonds, patches = [{**BOND, **bond}], [{**PATCH, **patch}]
    assert chassis.prepare_ports(dry_run(ovn_ovs_bonds=bonds, ovn_ovs_patches=patches)) == {
        "changed": False,
        "ovs_bond": bonds,
        "ovs_patch": patches,
    }
    assert not actions()


def test_an_uplink_on_a_new_bridge_makes_the_host_its_gateway(dry_run):
    context = dry_run(ovn_uplinks=[{"name": "NEW", "parent": "br-new"}, {"name": "TYPO", "parent": "br-typo"}])
    chassis.prepare_ports(context)
    assert [each["name"] for each in uplinks.prepare(context)["uplinks"]] == ["TYPO"]
    assert actions() == ["attach uplink NEW to br-new"]
    assert Networks(context.site).attached_gateways == {"NEW": ["h1"]}


def test_a_bare_host_lists_its_open_vswitch_objects():
    site = Inventory({"h1": {}}, ovn_ovs_bridges=[{"name": "br-new"}, {"name": "br-gone", "state": "absent"}], ovn_ovs_bonds=[BOND]).site()
    assert chassis.predict_installation(Context(site, None))["changed"]
    assert actions() == ["add bridge br-int and register chassis h1", "add bridge br-new", "add bond bond0 to bridge br-new"]


def test_a_new_certificate_changes_only_tls_settings_that_differ(host):
    def try_module(_name, arguments):
        return {"checks": [{"result": host.run("ssl", check=True, **each["args"])} for each in arguments["checks"]]}

    context = Context(Inventory({"h1": {}}, ovn_ovs_ssl=CERTIFICATES).site(), try_module)
    assert chassis.predict_tls(context)["changed"]
    host.run("ssl", **CERTIFICATES)
    assert not chassis.predict_tls(context)["changed"]
    assert actions() == ["configure TLS in Open vSwitch"]
