# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""NICs of type docker and podman in ovn_instances."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.faults import inventory_faults
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.containers import Containers
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import status_pings
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables

pytestmark = pytest.mark.once
NIC = {"network": "net1", "type": "docker"}


@pytest.mark.parametrize(("nics", "errors"), [([NIC], 0), ([{**NIC, "netns": "web"}], 1), ([NIC, {**NIC, "name": "eth1"}], 1)])
def test_validation(nics: list[dict[str, Any]], errors: int) -> None:
    lists = {"ovn_networks": [{"name": "net1"}], "ovn_instances": [{"name": "web", "host": "a", "nics": nics}]}
    assert [fault.path for fault in inventory_faults(lists, ["a"], [], [], True)] == ["ovn_instances"] * errors


def test_status_does_not_ping_containers_that_may_be_stopped() -> None:
    nics = {"a": {"network": "net1", "netns": "a"}, "b": NIC, "c": {**NIC, "type": "tap"}}
    info = {
        "nics": [
            {"network": "net1", "instance": name, "name": "eth0", "addresses": [f"10.0.0.{number}"]} for number, name in enumerate(nics, 2)
        ]
    }
    pings = status_pings(info, [{"name": name, "host": "h", "nics": [nic]} for name, nic in nics.items()])
    assert [each["to"] for each in pings["h"]] == ["c"]


def test_only_hosts_with_container_nics_use_the_feature() -> None:
    feature = Containers(
        Site(
            Variables(
                {
                    "inventory_hostname": "a",
                    "ovn_instances": [
                        {"name": "web", "host": "a", "nics": [NIC, {**NIC, "name": "eth1", "network": "net2", "state": "absent"}]},
                        {"name": "old", "host": "b", "state": "absent", "nics": [NIC]},
                        {"name": "vm", "host": "c", "nics": [{**NIC, "type": "tap"}]},
                    ],
                }
            )
        )
    )
    assert feature.hosts(["a", "b", "c"]) == ["a"]
    assert feature.arguments == {"docker_networks": ["net1"], "podman_networks": [], "pools": []}
