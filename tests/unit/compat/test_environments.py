# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The environments of earlier releases, and what their site playbook stored for other tasks, stay usable."""

from __future__ import annotations

from ipaddress import ip_address, ip_network
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.servers import Server
from ..document.conftest import Site
from .conftest import WITH_ENVIRONMENTS, Release
from .test_networks import Run

pytestmark = pytest.mark.parametrize("release", WITH_ENVIRONMENTS, indirect=True)


@pytest.fixture
def site(release: Release, northbound: Server) -> Site:
    release.open_site(northbound, "environment.db")
    return Site(northbound, "environment/pr2")


def gateway(run: Run, network: str) -> dict[str, Any]:
    return next(each for each in run("chassis_membership_info")["gateways"] if each["group"] == f"overlay-{network}")


def test_an_environment_keeps_its_resources_until_it_is_deleted(release: Release, site: Site, run: Run) -> None:
    environment = release.facts["format_12"]["environment"]
    assert not site.apply(environment)["changed"]
    assert gateway(run, "pr1")["follows"]["origin"] == "inventory"
    other = {"networks": [{"name": "pr2"}], "network_nics": [{"network": "pr2", "instance": "preview", "other_nics": "none"}]}
    for document in (other, {"networks": [{"name": "pr1-db"}]}):
        with pytest.raises(InvalidInput, match="pr1"):
            site.apply(document)
    site.apply({}, origin=environment["origin"], prune={"delete": True}, allow_empty=True)
    assert site.info()["document"] == release.facts["format_10"]["networks_info"]["document"]


def test_new_resources_get_the_recorded_defaults_of_the_site(site: Site) -> None:
    network = {"name": "pr2", "network": "EDGE", "ipv4_nat": True, "ipv6_address": "none"}
    result = site.apply({"networks": [network], "network_nics": [{"network": "guests", "instance": "new"}]})
    assert result["network_nics"][0]["ipv4_address"] == "10.24.0.17", "the addresses up to .15 belong to a pool"
    (created,) = site.info(names=["pr2"])["networks"]
    assert [each["name"] for each in created["chassis"]] == ["host1", "host3"]
    marks = site.row("HA_Chassis_Group", "overlay-pr2")["external_ids"]
    assert (marks["overlay_last"], marks["overlay_witnesses"]) == ('["host3"]', '["host4"]')
    assert created["uplink_ipv4_address"] == "198.18.7.103", "two routers and host1 have the earlier addresses"


def test_address_sets_keep_the_recorded_addresses_of_the_hosts(site: Site) -> None:
    def is_internet(address: str) -> bool:
        return any(ip_address(address) in ip_network(each) for each in site.row("Address_Set", "overlay_internet4")["addresses"])

    uplink = {"name": "PUBLIC", "ipv4_gateway": "203.0.113.1/27"}
    site.apply({"uplinks": [uplink], "networks": [{"name": "lan2", "provider": "PUBLIC"}]}, origin="inventory")
    assert is_internet("203.0.113.33") and not any(map(is_internet, ("203.0.113.1", "203.0.113.65", "198.51.100.1")))
    assert set(site.row("Address_Set", "tunnel_guard_overlay_lan2_addresses4")["addresses"]) == {"198.18.0.11"}


def test_a_held_gateway_regains_its_rank_only_on_its_return(release: Release, site: Site, run: Run) -> None:
    def held() -> list[str]:
        return [row["chassis_name"] for row in site.rows("HA_Chassis")["HA_Chassis"].values() if "overlay_held" in row["external_ids"]]

    site.apply({"networks": release.facts["format_12"]["document"]["networks"]}, origin="inventory")
    assert held() == [each["name"] for each in gateway(run, "guests")["chassis"] if each.get("lowered")] == ["host1"]
    run("chassis_membership", name="host1", state="present")
    assert held() == []
