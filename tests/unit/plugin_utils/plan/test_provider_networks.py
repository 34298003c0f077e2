# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Provider networks in an inventory."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.validation import inventory_errors
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.inventory_view import logical

from ....support.planning import SurveyedSite
from ....support.validation import errors

UPLINK = {"name": "LAN", "parent": "eth1", "ipv4_gateway": "198.18.1.1/24", "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.109"]}
NETWORK = {"name": "lan", "provider": "LAN"}
MEDIA = {"name": "media", "host": "h1", "nics": [{"network": "lan", "type": "tap"}]}
POOL = {"name": "apps", "host": "host1", "network": "lan", "ipv4_range": "198.18.1.32/28", "size": 1}
VARIABLES = {"ovn_uplinks": [UPLINK], "ovn_networks": [NETWORK], "ovn_instances": []}


class DeployedSite(SurveyedSite):
    """The database has the instance on h1. h3 is no gateway."""

    def __init__(self, instances, parent="eth1"):
        super().__init__()
        self.variables.update(VARIABLES, ovn_instances=instances)
        self.inventory.get_host("h1").vars["ovn_uplink_parents"] = {"LAN": parent}

    def _networks_info(self, host, arguments):
        document = {"networks": [NETWORK], "network_nics": [{"network": "lan", "instance": "media", "requested_chassis": "h1"}]}
        return {**super()._networks_info(host, arguments), "document": document}


@pytest.mark.parametrize(
    ("options", "parent", "option"),
    [
        ({"host": "h3"}, "eth1", "host"),
        ({}, "none", "host"),
        ({"host": ["h1", "h2"]}, "eth1", "host"),
        ({"migrate_to": "h2"}, "eth1", "migrate_to"),
    ],
)
def test_an_instance_needs_one_host_with_the_uplink(options, parent, option):
    assert inventory_errors(DeployedSite([{**MEDIA, **options}], parent).site())[0].path == f"ovn_instances[0].{option}"


@pytest.mark.parametrize("instances", [[], [{**MEDIA, "host": "h2"}]], ids=["unlisted", "moving"])
def test_a_host_keeps_the_uplink_of_its_stored_nics(instances):
    assert DeployedSite(instances).plan()
    with pytest.raises(PlanError, match=r"LAN from h1 .* media"):
        DeployedSite(instances, "none").plan()


def test_one_run_can_delete_the_last_nic_and_the_uplink():
    assert DeployedSite([{**MEDIA, "state": "absent"}], "none").plan()


@pytest.mark.parametrize(
    ("variables", "paths"),
    [
        ({"ovn_container_pools": [POOL]}, []),
        ({"ovn_container_pools": [{**POOL, "ipv4_range": "10.0.0.0/28"}]}, ["ovn_container_pools[0].ipv4_range"]),
        ({"ovn_container_pools": [{**POOL, "ipv4_range": "198.18.1.104/29"}]}, ["ovn_container_pools[0]"]),
        ({"ovn_networks": [{**NETWORK, "ipv4_nat": True}]}, ["ovn_networks[0].ipv4_nat"]),
        ({"ovn_networks": [{**NETWORK, "provider": "TYPO"}]}, ["ovn_networks"]),
        (
            {"ovn_instances": [{**MEDIA, "host": "host1", "nics": [{"network": "lan", "type": "docker"}]}]},
            ["ovn_instances[0].nics[0].ipv4_address"],
        ),
    ],
)
def test_offline_validation(variables, paths):
    unused = {f"ovn_{name}": [] for name in ("network_acls", "network_forwards", "network_load_balancers", "network_peers", "expectations")}
    found = errors({**unused, **VARIABLES, **variables})
    assert len(found) == len(paths) and all(map(str.startswith, found, paths)), found


def test_the_graph_shows_the_network_on_its_uplink_without_a_router():
    (section,) = logical(VARIABLES).sections
    assert (section.title, [(group.head, group.boxes[0].title) for group in section.groups]) == ("LAN", [(None, "lan")])
