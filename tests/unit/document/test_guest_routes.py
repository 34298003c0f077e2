# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The routes of an instance with several NICs follow every change of its networks, and appear in the list of the format update."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import instance_nics
from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.dhcp import MAX_ROUTES
from ansible_collections.overlay.ovn.plugins.module_utils.network.update import changes
from ansible_collections.overlay.ovn.plugins.module_utils.network.update.guest_routes import changed_guest_routes

from .conftest import UPLINK, network
from .test_format_update import make_older

BACK = {"name": "back", "ipv4_address": "10.10.2.1/24", "ipv6_address": "fd42:10:2::1/64", "port_security": False}
PEER = {"name": "peer", "ipv4_address": "10.10.3.1/24", "ipv6_address": "fd42:10:3::1/64"}
PEERING = {"network": "back", "target_network": "peer"}
APP = {"network": "back", "instance": "app", "other_nics": "external"}
VPN = {"network": "peer", "instance": "vpn", "ipv4_routes": ["10.8.0.0/24"]}


def lease(database):
    port = next(row for row in database.rows("Logical_Switch_Port") if row["name"] == "overlay-back-instance-app-eth0")
    return next(row["options"] for row in database.rows("DHCP_Options") if row["_uuid"] == port["dhcpv4_options"])


def test_single_changes_update_the_routes(site, database):
    def routes(**resources):
        site.apply(resources)
        assert site.info()["drift"] == []
        port = next(row for row in database.rows("Logical_Router_Port") if row["name"] == "overlay-back-lr-lrp-int")
        return lease(database).get("classless_static_route", "").strip("{}").split(",")[::2], port["ipv6_ra_configs"].get("route_info")

    advertised = "LOW-fd42:10:3::/64"
    assert routes(networks=[BACK, PEER], network_nics=[APP]) == ([""], None)
    assert not {"router", "dns_server", "domain_name"} & lease(database).keys()
    assert routes(network_peers=[PEERING]) == (["10.10.3.0/24"], advertised)
    assert routes(network_nics=[VPN]) == (["10.8.0.0/24", "10.10.3.0/24"], advertised)
    assert routes(network_nics=[{**VPN, "state": "absent"}]) == (["10.10.3.0/24"], advertised)
    assert routes(networks=[{**PEER, "ipv4_address": "10.10.4.1/24"}]) == (["10.10.4.0/24"], advertised)
    direct = {**APP, "network": "peer", "name": "eth1"}
    assert routes(network_nics=[direct]) == ([""], advertised)
    assert routes(network_nics=[{**direct, "state": "absent"}]) == (["10.10.4.0/24"], advertised)
    assert routes(network_nics=[{**APP, "other_nics": "isolated"}]) == (["10.10.4.0/24", "0.0.0.0/0"], advertised)
    assert routes(network_nics=[{**APP, "other_nics": None}]) == ([""], None)
    assert lease(database)["router"] == "10.10.2.1" and len(database.rows("DHCP_Options")) == 2
    assert routes(network_nics=[APP]) == (["10.10.4.0/24"], advertised)
    assert routes(network_peers=[{**PEERING, "state": "absent"}]) == ([""], None)


def test_chosen_gateways_and_servers_stay(site, database):
    site.apply({"networks": [{**BACK, "ipv4_dhcp_gateway": "10.10.2.9", "dns_nameservers": ["10.10.2.9"]}], "network_nics": [APP]})
    assert (lease(database)["router"], lease(database)["dns_server"]) == ("10.10.2.9", "{10.10.2.9}")


@pytest.mark.parametrize("firewall", [{"ipv4_dhcp_gateway": "10.10.2.9"}, {"ipv4_dhcp_routes": ["10.10.0.0/16,10.10.2.9"]}])
def test_no_route_bypasses_a_chosen_gateway(site, database, firewall):
    site.apply({"networks": [{**BACK, **firewall}, PEER], "network_peers": [PEERING], "network_nics": [APP]})
    assert "10.10.3.0/24" not in lease(database).get("classless_static_route", "")


def test_the_routes_fit_into_the_option(site, database):
    router = {**VPN, "network": "back", "ipv4_routes": [f"10.8.{2 * number}.0/25" for number in range(40)]}
    assert any("10.8.52.0/25" in each for each in site.apply({"networks": [BACK], "network_nics": [APP, router]})["warnings"])
    assert lease(database)["classless_static_route"].count("/") == MAX_ROUTES
    covered = site.apply({"networks": [{**BACK, "ipv4_dhcp_routes": ["10.8.0.0/16,10.10.2.1"]}]})
    assert not covered.get("warnings") and lease(database)["classless_static_route"] == "{10.8.0.0/16,10.10.2.1}"


@pytest.mark.parametrize(
    ("nics", "expected"),
    [
        ([{"network": "back"}], [None]),
        ([{"network": "back"}, {"network": "net1", "state": "absent"}], [None, "isolated"]),
        ([{"network": "back"}, {"network": "net1"}], ["external", "isolated"]),
        ([{"network": "back"}, {"network": "peer"}], ["isolated", "isolated"]),
        ([{"network": "back", "other_nics": "none"}, {"network": "net1"}], ["none", "isolated"]),
        ([{"network": "back"}, {"network": "net1", "ipv4_gateway": "none", "ipv6_gateway": "none"}], ["isolated", "isolated"]),
        ([{"network": "back", "netns": "a"}, {"network": "net1", "netns": "b"}], ["none", "none"]),
        ([{"network": name, "type": "docker"} for name in ("back", "net1", "unlisted")], ["isolated", "external", "external"]),
    ],
)
def test_the_roles_derive_other_nics(nics, expected):
    named = [{**nic, "name": f"eth{index}"} for index, nic in enumerate(nics)]
    entries = instance_nics([{"name": "app", "host": "h1", "nics": named}], [BACK, PEER, network()], {}, None, {})
    assert [each["options"].get("other_nics") for each in entries] == expected


@pytest.mark.parametrize(
    ("options", "second_nic", "remedy"),
    [
        ({}, True, {"other_nics": "none"}),
        ({"ipv4_dhcp_routes": ["10.20.0.0/16,10.10.2.9"]}, False, {"ipv4_dhcp_gateway": "none"}),
        ({"dns_search": ["corp.example"]}, False, {"dns_search": ["ovn", "corp.example"]}),
    ],
)
def test_the_update_lists_changed_routes(site, database, monkeypatch, options, second_nic, remedy):
    def listed(**changed):
        of_nic = {"other_nics": changed.pop("other_nics", None)}
        nics = [{**APP, **of_nic}, {**APP, "network": "net1", "name": "eth1", **of_nic}][: 1 + second_nic]
        return {"uplinks": [UPLINK], "networks": [network(), {**BACK, **options, **changed}], "network_nics": nics}

    monkeypatch.setattr(changes, "CHANGED_DEFAULTS", {8: (changed_guest_routes,)})
    site.apply(listed())
    make_older(database)
    lines = site.apply(listed(), check=True)["format_changes"]
    assert any("network back" in line and next(iter(remedy)) in line for line in lines)
    assert not site.apply(listed(**remedy), check=True).get("format_changes")


HALVES = ["0.0.0.0/1,10.10.2.8", "128.0.0.0/1,10.10.2.8"]


@pytest.mark.parametrize(
    ("listed", "options", "expected", "is_changed"),
    [
        (["0.0.0.0/0,10.10.2.1"], {"ipv4_gateway": "10.10.2.9"}, {"0.0.0.0/0": "10.10.2.9"}, True),
        (["0.0.0.0/0,10.10.2.9"], {"ipv4_gateway": "10.10.2.9"}, {"0.0.0.0/0": "10.10.2.9"}, False),
        (["0.0.0.0/0,10.10.2.1"], {"ipv4_gateway": "none"}, {}, True),
        (HALVES, {"ipv4_gateway": "10.10.2.9"}, {"0.0.0.0/0": "10.10.2.9"}, True),
        (HALVES[:1], {"ipv4_gateway": "none"}, {"0.0.0.0/1": "10.10.2.8"}, False),
        (["0.0.0.0/0,10.10.2.8"], {"mtu": 1400}, {"0.0.0.0/0": "10.10.2.8"}, False),
        (["0.0.0.0/0,10.10.2.1"], {"other_nics": "external"}, {"10.10.3.0/24": "10.10.2.1"}, True),
        (["0.0.0.0/0,10.10.2.8"], {"other_nics": "external"}, {"0.0.0.0/0": "10.10.2.8"}, False),
        (["0.0.0.0/0,10.10.2.8"], {"other_nics": "external", "ipv4_gateway": "none"}, {"10.10.3.0/24": "10.10.2.1"}, True),
    ],
)
def test_the_options_of_a_nic_override_a_listed_default_route(site, database, listed, options, expected, is_changed):
    resources = {
        "networks": [{**BACK, "ipv6_address": "none", "ipv4_dhcp_routes": [*listed, "10.20.0.0/16,10.10.2.7"]}, PEER],
        "network_peers": [PEERING],
        "network_nics": [{"network": "back", "instance": "app", "configure_netns": True, **options}],
    }
    (facts,) = site.apply(resources)["network_nics"]
    words = lease(database)["classless_static_route"].strip("{}").split(",")
    static = {each["to"]: each["via"] for each in facts["guest_config"]["routes"]}
    assert dict(zip(words[::2], words[1::2])) == static == {**expected, "10.20.0.0/16": "10.10.2.7"}
    make_older(database, 8)
    assert any("app eth0" in line for line in site.apply(resources, check=True).get("format_changes", ())) is is_changed
