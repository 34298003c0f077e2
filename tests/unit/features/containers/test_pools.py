# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The validation and expansion of ovn_container_pools, and how reports show a pool."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.status import bypasses_ovn
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import instance_nics
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.container_pools import former_instances, read_pools
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.inventory_graph import inventory_graph
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.resources import Resources
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables

from ....support.planning import Inventory

pytestmark = pytest.mark.once
NETWORK = {"name": "net1", "ipv4_address": "10.1.0.1/24"}
POOL = {"name": "apps", "host": "a", "network": "net1", "ipv4_range": "10.1.0.64/28", "size": 3}


def nics(*pools: dict[str, Any], **network: Any) -> list[dict[str, Any]]:
    resources = Resources(Variables({"ovn_networks": [{**NETWORK, **network}, {"name": "auto"}], "ovn_container_pools": list(pools)}))
    return instance_nics(resources.instances, resources.networks, {}, None, {})


def fixed(address: str, **options: Any) -> dict[str, Any]:
    return {"fixed_addresses": [{"name": "db", "ipv4_address": address, **options}]}


@pytest.mark.parametrize(
    ("options", "path", "value"),
    [
        ({"name": "My apps"}, "name", "My apps"),
        ({"host": "a"}, "name", "apps"),
        ({"network": "typo"}, "network", "typo"),
        ({"network": "auto"}, "network", "auto"),
        ({"size": 15}, "size", "14"),
        ({"size": -1}, "size", "-1"),
        *(
            ({"ipv4_range": text}, "ipv4_range", text)
            for text in ("10.1.0.5-10.1.0.9", "10.2.0.0/28", "10.1.0.0/28", "10.1.0.64/26", "fd42::/120")
        ),
        *((fixed(text), "fixed_addresses[0].ipv4_address", text) for text in ("10.1.0.70", "10.1.0.1", "10.2.0.9", "db")),
    ],
)
def test_rejected(options: dict[str, Any], path: str, value: str) -> None:
    with pytest.raises(InvalidInput) as error:
        nics(POOL, {**POOL, "host": "b", "ipv4_range": "10.1.0.240/28", **options})
    assert [(each.path, value in each.message) for each in error.value.faults] == [(f"ovn_container_pools[1].{path}", True)]


def test_any_acl_forbids_published_ports_by_default() -> None:
    def allowed(pool: dict[str, Any], **network: Any) -> list[bool]:
        return [each["container"]["allow_published_ports"] for each in nics({**POOL, "size": "1", **pool}, **network)]

    assert allowed(fixed("10.1.0.9", security_acls=["db"])) == [False, True]
    assert allowed({"security_acls": "web"}) == allowed({}, security_acls=["web"]) == [False]
    assert allowed({"security_acls": ["web"], "allow_published_ports": "yes"}) == [True]


def test_shrinking_deletes_only_the_addresses_of_that_host() -> None:
    stored = [
        {**each["options"], "requested_chassis": each["host"]} for each in nics(POOL, {**POOL, "host": "b", "ipv4_range": "10.1.0.240/28"})
    ]
    assert [each["name"] for each in former_instances(read_pools([{**POOL, "size": 2}], [NETWORK]), stored, {})] == ["apps-10-1-0-67"]


def test_graph_has_one_item() -> None:
    graph = inventory_graph({"ovn_networks": [NETWORK], "ovn_container_pools": [POOL]}, form="mermaid")
    assert graph.count("apps") == 1


@pytest.mark.parametrize(
    ("comment", "version", "expected"),
    [
        ("ExtServers: [198.18.0.1]", "26.1.5", False),
        ("ExtServers: [host(127.0.0.53)]", "26.1.5", True),
        ("Overrides: []", "28.5.2", True),
        ("Overrides: [nameservers search]", "28.5.2", False),
    ],
)
def test_missing_resolver(comment: str, version: str, expected: bool) -> None:
    assert bypasses_ovn(f"nameserver 127.0.0.11\n# {comment}\n", version) == expected


@pytest.mark.parametrize(("options", "secured"), [({}, True), ({"port_security": None}, True), ({"port_security": False}, False)])
def test_port_security_is_on_by_default(options: dict[str, Any], secured: bool) -> None:
    resources = Resources(Variables({"ovn_networks": [NETWORK], "ovn_container_pools": [{**POOL, **fixed("10.1.0.9"), **options}]}))
    assert [each["nics"][0]["port_security"] for each in resources.instances] == [secured] * 4


def test_the_roles_reserve_the_ranges_of_present_pools() -> None:
    pools = [POOL, {**POOL, "name": "old", "ipv4_range": "10.1.0.128/28", "state": "absent"}]
    site = Inventory({"a": {"ansible_host": "198.18.0.11"}}, ovn_networks=[NETWORK], ovn_container_pools=pools).site()
    assert Networks(site).arguments({})["reserved_ranges"] == {"net1": ["10.1.0.64/28"]}
