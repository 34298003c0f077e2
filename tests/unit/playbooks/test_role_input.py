# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Role variables are normalized like module options, and misspelt variable names produce a warning."""

from __future__ import annotations

import json
import re

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import LISTS
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import (
    corrected_settings,
    resource_list,
    similar_name,
    variable_warnings,
)

from ...support.cloud import PLACE, Cloud
from ..modules.test_instances import ports
from ..modules.test_role_values import play

pytestmark = pytest.mark.once

AS_TYPED = {
    "ovn_networks": [{"name": 7, "ipv4.address": "10.1.0.1/24", "ipv6.address": "None", "state": None}],
    "ovn_instances": [
        {"name": 102, "host": "h0 ", "nics": [{"network": 7, "netns": 102, "type": "VETH", "nested": None, "enabled": "yes"}]}
    ],
    "ovn_uplinks": None,
    "ovn_network_acls": None,
    "ovn_expectations": None,
}


@pytest.mark.parametrize(
    ("name", "similar"),
    [
        ("ovn_network_acl", "ovn_network_acls"),
        ("ovn_forwards", "ovn_network_forwards"),
        ("ovn_network_peer", "ovn_network_peers"),
        ("ovn_tsl", "ovn_tls"),
        ("OVN_TLS", "ovn_tls"),
        ("ovn_seriall", "ovn_serial"),
        ("ovn_encap_ips", "ovn_encap_ip"),
        ("ovn_rbak", "ovn_rbac"),
        ("ovn_prun", "ovn_prune"),
        ("ovn_user", None),
        ("ovn_serial", None),
        ("ovn_hostname", None),
        ("ovn_installed_packages", None),
        ("ovn_version", None),
        ("ovn_datacenter", None),
    ],
)
def test_similar_variable_names(name, similar):
    assert similar_name(name) == similar


def test_no_warning_for_a_variable_that_a_known_one_refers_to():
    assert not list(variable_warnings({"ovn_networks_a": [], "ovn_networks": "{{ ovn_networks_a }}"}))
    assert len(list(variable_warnings({"ovn_networks_a": [], "ovn_system_id": None}))) == 2


def test_only_unusable_literal_settings_are_corrected():
    given = {
        "ovn_wait": "HV ",
        "ovn_dns_zones": None,
        "ovn_pki_host": 101,
        "ovn_undo_history": "yes",
        "ovn_simulate": "{{ mode }}",
        "ovn_state": None,
    }
    assert corrected_settings(given) == {"ovn_wait": "hv", "ovn_dns_zones": [], "ovn_pki_host": "101"}


def test_an_empty_nic_list_names_the_instance():
    (fault,) = resource_list([{"name": 102, "host": "h0", "nics": None}], "ovn_instances")[1]
    assert (fault.path, fault.about) == ("ovn_instances[0].nics", "102")


def test_roles_read_resource_lists_only_in_normalized_form():
    raw = re.compile(r"\bovn_(instances|networks|uplinks)\s*(\||}})")
    files = [file for pattern in ("roles/*/tasks/*.yml", "roles/*/vars/**/*.yml", "playbooks/*.yml") for file in PLACE.glob(pattern)]
    found = {str(file.relative_to(PLACE)) for file in files if raw.search(file.read_text())}
    assert not found, "use Site.resources"
    for file in PLACE.glob("roles/*/meta/argument_specs.yml"):
        for entry in yaml.safe_load(file.read_text())["argument_specs"].values():
            assert all(option["type"] == "raw" for name, option in entry.get("options", {}).items() if name in LISTS), file


@pytest.mark.long
def test_preflight_role_with_extra_variables(tmp_path):
    role = {"ansible.builtin.import_role": {"name": "overlay.ovn.preflight"}}
    tasks = [
        {**role, "vars": {"ovn_tsl": False}},
        {"ansible.builtin.debug": {"msg": "accepted"}},
        {**role, "vars": {"ovn_network_peers": [{"network": 7, "target": 8}]}},
    ]
    output = play(tmp_path, {"h0": {"ansible_host": "198.18.0.1"}}, tasks, arguments=("-e", json.dumps(AS_TYPED)))
    assert all(part in output for part in ('"msg": "accepted"', "ovn_tls?", "ovn_network_peers[0].target:")), output


@pytest.mark.long
def test_an_instance_with_a_numeric_name_gets_its_nic(tmp_path_factory, schema_root):
    cloud = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=1, instances=0, networks=0)
    try:
        cloud.variables.update(AS_TYPED, ovn_wait="None", ovn_wait_timeout=None, ovn_forwards=[])
        for run in (cloud.play("site.yml", "--tags", "networks,nics"), cloud.play("instances.yml", "-e", '{"ovn_only": 102}')):
            assert run.status == 0 and "h0" in run.on("nics") and "ovn_network_forwards?" in run.text, run.text
        assert len(ports(cloud)) == 1 and "102" in str(ports(cloud))
    finally:
        cloud.stop()
