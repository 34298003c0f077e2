# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""DNS names, gateway rankings, source guards, health check sources and the underlay of earlier releases stay usable."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.servers import Server
from ..document.conftest import Site
from .conftest import WITH_ENVIRONMENTS, WITH_NAMES, Release

pytestmark = pytest.mark.parametrize("release", WITH_NAMES, indirect=True)
Run = Callable[..., dict[str, Any]]


@pytest.fixture
def site(release: Release, northbound: Server) -> Site:
    return release.open_site(northbound, "northbound.db")


@pytest.fixture
def _format_8(release: Release) -> None:
    if release.name in WITH_ENVIRONMENTS:
        pytest.skip("requires networks of format 8")


def recorded_network(release: Release, name: str) -> dict[str, Any]:
    return next(each for each in release.facts["document"]["networks"] if each["name"] == name)


def ported(release: Release) -> dict[str, Any]:
    """Return the recorded input with port_security: false on its promiscuous NICs, as the porting guide of 3.0.0 requires."""
    document = release.facts["document"]
    nics = [{**each, "port_security": False} if each.get("security_promiscuous") else each for each in document["network_nics"]]
    return {**document, "network_nics": nics}


def names_in(site: Site, network: str) -> dict[str, str]:
    """Return the first address of each name that resolves in a network."""
    rows = site.rows("DNS")["DNS"]
    own = site.row("Logical_Switch", f"overlay-{network}-ls-int")["dns_records"]
    return {name: answer.split()[0] for uuid in own for name, answer in rows[uuid]["records"].items()}


@pytest.mark.usefixtures("_format_8")
def test_the_same_input_lists_only_the_changes_since_its_release(release: Release, site: Site) -> None:
    assert site.info()["older_networks"]
    options = {"origin": "inventory", "underlay": release.facts["format_11"]["underlay"]}
    lines = site.apply(ported(release), check=True, **options)["format_changes"]
    remedies = [
        "port_security: false",
        "add to the egress rules",
        "priority above",
        "log_rate_limit",
        "host_routing: true",
        "port_security: false",
        "ipv6_dhcp: true",
        "dns_mode: none",
        "it to the router's",
    ]
    assert len(lines) == len(remedies) and all(remedy in line for remedy, line in zip(remedies, lines)), lines
    site.apply(ported(release), **options)
    assert site.info()["older_networks"] == []


def test_a_peer_keeps_the_recorded_names_and_learns_a_new_one(site: Site) -> None:
    site.apply({"network_nics": [{"network": "shop", "instance": "new", "ipv4_address": "10.15.0.12"}]})
    expected = {"front.shop.ovn": "10.15.0.11", "www.shop.ovn": "10.15.0.200", "new.shop.ovn": "10.15.0.12", "pg.stock.ovn": "10.16.0.11"}
    assert expected.items() <= names_in(site, "stock").items()
    assert site.info()["drift"] == []


def test_an_irregular_name_of_a_peer_stays_taken(site: Site) -> None:
    """The instance db1.db of the network "dotted" has the name db1.db.dotted.ovn."""
    nic = {"network": "stock", "instance": "db1", "ipv4_address": "10.16.0.12"}
    with pytest.raises(InvalidInput, match=r"db1\.db\.dotted\.ovn"):
        site.apply({"network_nics": [{**nic, "dns_domain": "db.dotted.ovn"}]})
    assert site.apply({"network_nics": [nic]})["changed"]


@pytest.mark.usefixtures("_format_8")
def test_port_security_replaces_the_recorded_source_guard(release: Release, site: Site) -> None:
    def guard_rows() -> list[dict]:
        sets = [row for row in site.rows("Address_Set")["Address_Set"].values() if row["name"].startswith("assigned_")]
        switches = [row for row in site.rows("Logical_Switch")["Logical_Switch"].values() if "overlay_source_guard" in row["external_ids"]]
        rules = [row for row in site.rows("ACL")["ACL"].values() if 2 <= row["priority"] <= 7 and row["direction"] == "from-lport"]
        return [*sets, *switches, *rules]

    assert guard_rows()
    site.apply(ported(release))
    assert guard_rows() == []
    assert "10.15.0.11" in min(site.row("Logical_Switch_Port", "overlay-shop-instance-web-eth0")["port_security"])


def test_the_last_choice_of_gateway_survives_a_task_that_omits_it(release: Release, site: Site, run: Run) -> None:
    shop = {key: value for key, value in recorded_network(release, "shop").items() if key != "chassis_last"}
    site.apply({"networks": [{**shop, "chassis": [*shop["chassis"], "host4", "host5"]}]})
    run("chassis_membership", name="host2", state="present")
    (network,) = (each for each in site.info()["networks"] if each["name"] == "shop")
    assert len(network["chassis"]) == 5 and min(network["chassis"], key=lambda each: each["priority"])["name"] == "host1"


def test_health_checks_keep_the_source_addresses_of_the_smaller_subnets(release: Release, site: Site) -> None:
    site.apply(ported(release))
    balancers = [row for row in site.rows("Load_Balancer")["Load_Balancer"].values() if row["name"].startswith("overlay-grown-")]
    sources = {mapping.partition(":")[2] for row in balancers for mapping in row["ip_port_mappings"].values()}
    assert sources == {"10.18.0.126", "[fd42:19::fe]"}


def test_a_new_network_gets_its_mtu_from_the_recorded_underlay(release: Release, site: Site) -> None:
    site.apply({"networks": [{"name": "stored"}, {"name": "given", **release.facts["format_11"]["underlay"]}]})
    mtus = {each["name"]: each["mtu"] for each in site.info()["networks"]}
    assert mtus["stored"] == mtus["given"] != 1442


def test_an_undo_restores_the_names_and_the_last_choice_of_gateway(release: Release, site: Site, run: Run) -> None:
    def state() -> tuple[str, dict[str, str]]:
        return site.row("HA_Chassis_Group", "overlay-shop")["external_ids"]["overlay_last"], names_in(site, "stock")

    before = state()
    release.load(site.server, "changed.db")
    assert all(now != then for now, then in zip(state(), before))
    run("networks", rollback="last", backup_dir=str(release.folder / "undo"))
    assert state() == before


def test_an_undo_does_not_restore_the_former_default_of_dhcpv6(release: Release, site: Site, run: Run) -> None:
    release.load(site.server, "changed.db")
    run("networks", rollback="last", backup_dir=str(release.folder / "undo"))
    stored = json.loads(site.row("Logical_Switch", "overlay-shop-ls-int")["external_ids"]["overlay_config"])
    assert "ipv6_dhcp" not in stored
