# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Provider networks in an inventory."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task
from ansible_collections.overlay.ovn.plugins.module_utils.runtime.nested import perform_nested
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import nics
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.validation import inventory_errors
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.inventory_view import logical
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.survey import without_nulls
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.planning import SurveyedSite
from ....support.validation import errors

UPLINK = {"name": "LAN", "parent": "eth1", "ipv4_gateway": "198.18.1.1/24", "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.109"]}
NETWORK = {"name": "lan", "provider": "LAN"}
MEDIA = {"name": "media", "host": "h1", "nics": [{"network": "lan", "type": "tap"}]}
LISTED = {**MEDIA, "host": ["h1", "h2"], "nics": [{"network": "lan", "type": "link", "host_name": "tap0", "hwaddr": "02:00:00:00:00:21"}]}
POOL = {"name": "apps", "host": "host1", "network": "lan", "ipv4_range": "198.18.1.32/28", "size": 1}
VARIABLES = {"ovn_uplinks": [UPLINK], "ovn_networks": [NETWORK], "ovn_instances": []}


class DeployedSite(SurveyedSite):
    """The database has the instance on h1. h3 is no gateway."""

    def __init__(self, instances, parent="eth1", **place):
        super().__init__()
        self.stored = {"network": "lan", "instance": "media", "requested_chassis": "h1", **place}
        self.variables.update(VARIABLES, ovn_instances=instances)
        self.inventory.get_host("h1").vars["ovn_uplink_parents"] = {"LAN": parent}

    def _networks_info(self, host, arguments):
        document = {"networks": [NETWORK], "network_nics": [self.stored]}
        return {**super()._networks_info(host, arguments), "document": document}


@pytest.mark.parametrize(
    ("options", "parent", "option"),
    [
        ({"host": "h3"}, "eth1", "host"),
        ({}, "none", "host"),
        ({"host": ["h1", "h3"]}, "eth1", "host"),
        ({"migrate_to": "h3"}, "eth1", "migrate_to"),
    ],
)
def test_an_instance_needs_hosts_with_the_uplink(options, parent, option):
    assert inventory_errors(DeployedSite([{**MEDIA, **options}], parent).site())[0].path == f"ovn_instances[0].{option}"


@pytest.mark.parametrize("instances", [[], [{**MEDIA, "host": "h2"}]], ids=["unlisted", "moving"])
def test_a_host_keeps_the_uplink_of_its_stored_nics(instances):
    assert DeployedSite(instances).plan()
    with pytest.raises(PlanError, match=r"LAN from h1 .* media"):
        DeployedSite(instances, "none").plan()


@pytest.mark.parametrize("place", [{"requested_chassis": "h2,h1"}, {"requested_chassis": "h2", "migrate_to": "h1"}])
def test_a_host_keeps_the_uplink_of_a_nic_that_can_migrate_to_it(place):
    with pytest.raises(PlanError, match=r"LAN from h1 .* media"):
        DeployedSite([], "none", **place).plan()


@pytest.mark.parametrize(
    ("shared", "own", "promiscuous", "vlans"),
    [
        ([], {"vlan_tagged": [10, 20]}, True, ["10, 20"]),
        (["10-12"], {"vlan_tagged": None}, True, ["10, 11, 12"]),
        (["10-12"], {"vlan_tagged": "10, 11-13"}, True, ["13"]),
        (["10-12"], {"parent": "br1"}, True, []),
        (["10-12"], {"vlan_tagged": None}, False, []),
    ],
)
def test_the_host_of_a_promiscuous_nic_needs_the_vlans_of_the_uplink(shared, own, promiscuous, vlans):
    site = DeployedSite([{**MEDIA, "nics": [{**MEDIA["nics"][0], "security_promiscuous": promiscuous}]}], own)
    site.variables["ovn_uplinks"] = [{**UPLINK, "vlan_tagged": shared}]
    site.plan()
    warnings = [text for text in journal.read().notices if "promiscuous NICs" in text]
    assert [text.partition("uplink LAN: ")[2].partition(".")[0] for text in warnings] == vlans


class CompilingSite(DeployedSite):
    """The networks module validates its input, with the stored uplink and network."""

    def _networks(self, host, arguments):
        try:
            complete = {"uplinks": [UPLINK], "networks": [NETWORK], **without_nulls(arguments), "max_deletes": "10"}
            perform_nested(Task(networks.ARGUMENTS, networks.compile_networks), complete, True)
        except InvalidInput as exc:
            return {"failed": True, "msg": str(exc), "faults": [{"path": each.path} for each in exc.faults]}
        return super()._networks(host, arguments)


@pytest.mark.parametrize("moving", [{**MEDIA, "migrate_to": "h2"}, LISTED], ids=["migrate_to", "host list"])
@pytest.mark.parametrize("playbook", ["site", "instances"])
def test_an_existing_nic_gets_no_second_host_beside_another_nic(moving, playbook):
    def plan(*instances):
        deployed = CompilingSite(list(instances))
        if playbook == "site":
            return deployed.plan()
        deployed.play["__common_play"] = "instances"
        return nics.prepare(Context(deployed.site(), lambda name, arguments: getattr(deployed, f"_{name}")("h0", arguments)))

    assert plan(moving)
    with pytest.raises(PlanError, match=r"ovn_instances\[0\].nics\[0\].network.*name: lan-media, provider: LAN"):
        plan(moving, {**MEDIA, "name": "tv"})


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
        ({"ovn_instances": [{**MEDIA, "host": "host1", "migrate_to": "host2"}]}, []),
        (
            {"ovn_instances": [{**MEDIA, "host": "host1", "migrate_to": "host2"}], "ovn_container_pools": [POOL]},
            ["ovn_instances[0].nics[0].network"],
        ),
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
