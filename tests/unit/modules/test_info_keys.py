# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Info modules return all documented keys even when there is nothing to report."""

from __future__ import annotations

import importlib

import pytest
import yaml

from ...support.servers import Server
from ...support.tasks import MODULES


def promised(name: str) -> set[str]:
    documented = yaml.safe_load(importlib.import_module(f"{MODULES}.{name}").RETURN)
    keys = {key for key, its in documented.items() if its["returned"] in ("always", "success", "unless O(document_only=true)")}
    assert keys
    return keys


@pytest.mark.parametrize("name, options", [("topology_info", {}), ("networks_info", {}), ("drift_info", {"document": {"networks": []}})])
def test_keys_for_an_empty_northbound_database(northbound, run_both, name, options):
    result = run_both(name, nb_connection=[northbound.endpoint], **options)
    assert not promised(name) - set(result), result


@pytest.mark.parametrize("name", ["networks_info", "chassis_membership_info"])
def test_keys_for_two_empty_databases(northbound, short_path, schema_root, run_both, name):
    southbound = Server(short_path, schema_root, "OVN_Southbound")
    result = run_both(name, nb_connection=[northbound.endpoint], sb_connection=[southbound.endpoint])
    southbound.stop()
    assert not promised(name) - set(result), result


def test_keys_for_a_host_that_is_not_a_chassis(short_path, schema_root, run_module):
    server = Server(short_path, schema_root, "Open_vSwitch")
    server.session().commit([{"op": "insert", "table": "Open_vSwitch", "row": {}}])
    result = run_module("chassis_info", ovs_connection=[server.endpoint])
    server.stop()
    assert not promised("chassis_info") - set(result), result


@pytest.mark.parametrize(
    "name, places",
    [
        ("pki_info", ("folder", "authorities_folder")),
        ("cluster_info", ("database_folder", "run_folder", "options_file", "northd_options_file", "certificate_folder")),
    ],
)
def test_keys_for_a_host_without_files(short_path, run_module, name, places):
    result = run_module(name, **{place: str(short_path / place) for place in places})
    assert not promised(name) - set(result), result
