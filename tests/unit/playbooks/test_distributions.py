# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts that are not Debian get their own names of things, and one that the roles do not know is refused before anything is written."""

from __future__ import annotations

import importlib.util

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.distributions import distribution_faults, lacks_central
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.chassis import Chassis

from ...support.cloud import Cloud
from ...support.planning import Inventory

pytestmark = [pytest.mark.once, pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="templates are Ansible's")]


@pytest.mark.parametrize(
    ("facts", "told", "package", "services"),
    [
        ({"distribution": "Ubuntu", "os_family": "Debian"}, {}, "ovn-host", ["openvswitch-switch", "ovn-host", "ovn-controller"]),
        ({"distribution": "Rocky", "os_family": "RedHat"}, {}, "ovn26.03-host", ["openvswitch", "ovn-controller", "ovn-controller"]),
        (
            {"os_family": "RedHat", "ovn_installed_packages": ["ovn25.03-host"]},
            {},
            "ovn25.03-host",
            ["openvswitch", "ovn-controller", "ovn-controller"],
        ),
        ({"distribution": "Fedora", "os_family": "RedHat"}, {}, "ovn-host", ["openvswitch", "ovn-controller", "ovn-controller"]),
        ({"distribution": "openSUSE Leap", "os_family": "Suse"}, {}, "ovn-host", ["openvswitch", "ovn-controller", "ovn-controller"]),
        (
            {"distribution": "Other", "os_family": "Other"},
            {"ovn_distribution": "Suse", "ovn_chassis_packages": ["own"], "ovn_ovs_service": "ovs", "ovn_controller_service": "ovn"},
            "own",
            ["ovs", "ovn", "ovn"],
        ),
    ],
)
def test_names_follow_the_distribution_or_the_inventory(facts, told, package, services):
    inventory = Inventory({"h1": told})
    inventory.manager.set_host_facts("h1", facts)
    site = inventory.site()
    assert (site.host.chassis_packages[0], [each["name"] for each in Chassis(site).services]) == (package, services)


@pytest.mark.parametrize(
    ("packages", "told", "lacks"),
    [
        (["ovn24.09-central"], {}, False),
        (["ovn24.09"], {}, True),
        ([], {"ovn_manage_packages": "false"}, False),
        (["own"], {"ovn_central_packages": ["own"]}, False),
    ],
)
def test_a_central_host_is_known_under_any_name(packages, told, lacks):
    assert lacks_central({"ansible_facts": {"ovn_installed_packages": packages}, **told}) == lacks


def test_external_databases_get_no_managed_certificates():
    others = {"ovn_manage_packages": False, "ovn_manage_services": False, "ansible_facts": {"os_family": "Alpine"}}
    for told, paths in (({}, ["ovn_tls"]), ({"ovn_tls": False}, [])):
        assert [fault.path for fault in distribution_faults({"h1": {**others, **told}}, ["h1"], ["h1"], ["Debian"])] == paths


@pytest.mark.integration
def test_a_distribution_that_is_not_known_is_refused_first(tmp_path_factory, schema_root):
    cloud = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=0, networks=1)
    run = cloud.play("site.yml", "-e", "ovn_distribution=Alpine")
    cloud.stop()
    assert run.status != 0 and "OS family Alpine" in run.text and "PLAY [Configure" not in run.text, run.text
