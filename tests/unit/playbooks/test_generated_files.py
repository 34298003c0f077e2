# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values that cannot be escaped in a generated file are rejected. molecule/default passes accepted values to each format's checker."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.host.links.actions import SetLink
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.boot import unit_text
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.spec import Uplink
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.reading import Reading
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.zone import read_zone
from ansible_collections.overlay.ovn.plugins.module_utils.pki.openssl import name_faults
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.template_values import template_value_errors

pytestmark = pytest.mark.once


@pytest.mark.parametrize(
    ("name", "value", "path"),
    [
        ("ovn_service_user", "ovs\nNice=1", ""),
        ("ovn_central_options_variable", "A; true", ""),
        ("ovn_central_options_file", "/etc/%n", ""),
        ("ovn_central_options_file", "/etc/ovn\\", ""),
        ("ovn_central_admitted", "198.18.0.1", ""),
        ("ovn_central_admitted", ["198.18.0.0/24", "198.18.0.1 drop #"], "[1]"),
        ("ovn_dns_addresses", ["198.18.0.1 port: 54"], "[0]"),
        ("ovn_dns_zones", [{"peers": [{"name": "a", "address": "198.18.0.1 NOKEY #"}]}], "[0].peers[0].address"),
        ("ovn_dns_zones", [{"peers": [{"name": 'a"', "key": "c2VjcmV0"}]}], "[0].peers[0].name"),
        ("ovn_dns_zones", [{"peers": [{"name": "a", "key": 'c2VjcmV0"'}]}], "[0].peers[0].key"),
    ],
)
def test_role_variables(name, value, path):
    (error,) = template_value_errors({name: value})
    assert error.path == name + path
    assert "c2VjcmV0" not in error.message


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        ("TXT", '"open'),
        ("TXT", '"a" ('),
        ("TXT", f'"{"a" * 256}"'),
        ("CAA", "0 issue ca.example; account=1"),
        ("SSHFP", "1 1 ab\\"),
    ],
)
def test_zone_records(kind, value):
    reading = Reading(
        {"name": "lab.example", "dns_nameservers": ["ns.example"], "records": [{"name": "a", "entries": [{"type": kind, "value": value}]}]}
    )
    read_zone(reading)
    assert [fault.path for fault in reading.faults] == ["records[0].entries[0].value"]


def test_an_ipv6_scope_cannot_add_openssl_settings():
    assert [fault.path for fault in name_faults("", "host1", ["fd42::1", "fe80::1%a\nsubjectAltName=DNS:b"])] == ["names"]


def test_units_for_ordinary_values_keep_their_version():
    """The version is a checksum of the commands. If it changes, an update of the collection rewrites every unit."""
    assert unit_text(Uplink("UPLINK").at_boot((SetLink("eth1", up=True, alias="overlay.ovn uplink UPLINK"),), "eth1")).startswith(
        "# Version 582b15eabfb6."
    )
