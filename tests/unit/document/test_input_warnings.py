# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Host addresses are not allocated, and input that takes one causes a warning or an error."""

from __future__ import annotations

from ipaddress import ip_interface

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from .conftest import UPLINK, WHOLE, network, nic

ONE = {"uplinks": [UPLINK], "networks": [network()]}
FIRST, SECOND = ["198.18.1.100", "fd42:18:1::100"], ["198.18.1.101", "fd42:18:1::101"]


def apply(site, document, addresses, **options):
    result = site.apply(document, host_addresses={"host2": addresses}, **options)
    return result, [each for each in result.get("warnings", ()) if "host2" in each]


def router(result):
    return [result["networks"][0][f"uplink_ipv{version}_address"] for version in (4, 6)]


@pytest.mark.parametrize("restored", [{}, {"net1": FIRST}])
def test_a_new_router_skips_hosts(site, restored):
    for changed in (True, False):
        result, warnings = apply(site, ONE, FIRST, uplink_addresses=restored)
        assert router(result) == SECOND and result["changed"] == changed
        assert len(warnings) == 2 and "ipv4_ovn_ranges" in warnings[0] and "ipv6_ovn_ranges" in warnings[1]


def test_an_existing_router_moves_only_with_the_remedy(site):
    site.apply(ONE)
    result, warnings = apply(site, ONE, FIRST[:1])
    assert not result["changed"] and any("net1" in each for each in warnings)
    result, warnings = apply(site, {**ONE, "uplinks": [{**UPLINK, "ipv4_ovn_ranges": ["198.18.1.101-198.18.1.199"]}]}, FIRST[:1])
    assert router(result)[0] == SECOND[0] and not warnings


def test_a_range_of_hosts_is_exhausted(site):
    with pytest.raises(InvalidInput, match="ipv4_ovn_ranges"):
        apply(site, {**ONE, "uplinks": [{**UPLINK, "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.100"]}]}, FIRST)


def test_automatic_subnets_avoid_hosts(site):
    document = {"networks": [{"name": "auto", "network": "none"}]}
    usual = site.apply(document, check=True)["networks"][0]
    result, warnings = apply(site, document, [str(ip_interface(usual[option]).ip + 7) for option in ("ipv4_address", "ipv6_address")])
    assert not warnings and all(result["networks"][0][option] != usual[option] for option in ("ipv4_address", "ipv6_address"))


def test_automatic_nic_and_listen_addresses_skip_hosts(site):
    forwards = [
        {"network": "net1", "listen_address": listen, "target_address": target}
        for listen, target in (("0.0.0.0", "10.10.1.9"), ("::", "fd42:10:1::9"))
    ]
    document = {**ONE, "network_forwards": forwards, "network_nics": [{"network": "net1", "instance": "c1", "port_security": False}]}
    assert apply(site, document, ["198.18.2.1", "fd42::1", "10.10.1.2"])[0]["network_nics"][0]["ipv4_address"] == "10.10.1.3"
    assert {vip.strip("[]") for row in site.rows("Load_Balancer")["Load_Balancer"].values() for vip in row["vips"]} == {
        "198.18.2.2",
        "fd42::2",
    }


@pytest.mark.parametrize(
    ("document", "address", "option"),
    [
        (WHOLE, "10.10.2.77", "ipv4_address"),
        (WHOLE, "fd42:10:2::77", "ipv6_address"),
        (WHOLE, "198.18.2.10", "listen_address"),
        (WHOLE, "198.18.2.20", "listen_address"),
        (WHOLE, "198.18.1.199", "ipv4_ovn_ranges"),
        ({"networks": [network(volatile_network_ipv4_address="198.18.1.150")]}, "198.18.1.150", "volatile_network_ipv4_address"),
        (
            {"uplinks": [{**UPLINK, "ovn_ingress_mode": "routed"}], "networks": [network(ipv4_nat_address="198.18.2.5")]},
            "198.18.2.5",
            "ipv4_nat_address",
        ),
        ({"network_nics": [nic("c1", 11, ipv4_routes_external=["198.18.2.64/30"])]}, "198.18.2.66", "ipv4_routes_external"),
    ],
)
def test_explicit_values_are_applied_and_reported(site, document, address, option):
    for changed in (True, False):
        result, warnings = apply(site, {**ONE, **document}, [address])
        assert result["changed"] == changed and any(option in each and address in each for each in warnings), warnings


def forward(address, **options):
    return {"network": "net1", "listen_address": address, "target_address": "10.10.1.9", **options}


ROUTED = {"uplinks": [{**UPLINK, "ovn_ingress_mode": "routed"}]}
WITHOUT_NAT = {"networks": [network(ipv4_nat=False)]}


@pytest.mark.parametrize(
    ("before", "after", "address", "option"),
    [
        ({}, {"network_forwards": [forward("198.18.2.10")]}, "198.18.2.10", "listen_address"),
        ({}, {"network_forwards": [forward("0.0.0.0", volatile_listen_address="198.18.2.10")]}, "198.18.2.10", "volatile_listen_address"),
        ({}, {"network_load_balancers": [{"network": "net1", "listen_address": "fd42:2::1"}]}, "fd42:2::1", "listen_address"),
        ({}, {"networks": [network(volatile_network_ipv4_address="198.18.1.150")]}, "198.18.1.150", "volatile_network_ipv4_address"),
        (ROUTED, {"networks": [network(ipv4_nat_address="198.18.2.5")]}, "198.18.2.5", "ipv4_nat_address"),
        ({}, WITHOUT_NAT, "10.10.1.77", "ipv4_address"),
        (WITHOUT_NAT, {"network_nics": [nic("c1", 11)]}, "10.10.1.11", "ipv4_address"),
        ({}, {"network_nics": [nic("c1", 11, ipv4_routes_external=["198.18.2.64/30"])]}, "198.18.2.66", "ipv4_routes_external"),
    ],
)
def test_a_protected_address_is_rejected_unless_it_is_deployed(site, before, after, address, option):
    protected, document = {"protected_addresses": {"host2": [address]}}, {**ONE, **before, **after}
    site.apply({**ONE, **before})
    with pytest.raises(InvalidInput, match=f"{address} of host2") as error:
        site.apply(document, **protected)
    assert [each.path for each in error.value.faults] == [f"{next(iter(after))}[0].{option}"]
    assert site.apply(document)["changed"]
    assert not site.apply(document, **protected)["changed"]


def test_a_deployed_conflict_can_be_changed_and_restored(site, tmp_path):
    protected = {"protected_addresses": {"host2": ["198.18.2.10", FIRST[0]]}}
    site.apply({**ONE, "network_forwards": [forward("198.18.2.10")]})
    balancer = {"network": "net1", "listen_address": "198.18.2.10"}
    changed = {
        "networks": [network(volatile_network_ipv4_address=FIRST[0])],
        "network_forwards": [forward("198.18.2.10", state="absent")],
        "network_load_balancers": [balancer],
    }
    assert any("host2" in each for each in site.apply(changed, **protected)["warnings"])
    history = {"backup_dir": str(tmp_path / "undo"), **protected}
    deleted = site.apply({"network_load_balancers": [{**balancer, "state": "absent"}]}, backup=True, **history)
    assert site.apply({}, rollback=deleted["backup_file"], **history)["changed"]


def test_addresses_that_stay_inside_a_network_are_not_rejected(site):
    document = {**ONE, "network_nics": [nic("c1", 11, shared_addresses=["10.10.1.9"])], "network_forwards": [forward("10.10.1.200")]}
    assert site.apply(document, protected_addresses={"host2": ["10.10.1.11", "10.10.1.200"]})["changed"]


def test_a_host_may_be_the_gateway_a_neighbor_or_a_nic(site):
    uplinks, addresses = (
        [{**UPLINK, "ipv4_ovn_ranges": ["198.18.1.1-198.18.1.9"]}],
        ["198.18.1.1", "198.18.1.10", "198.18.2.99", "10.10.1.11"],
    )
    assert not apply(site, {**WHOLE, "uplinks": uplinks}, addresses)[1]
    assert not apply(site, {"networks": WHOLE["networks"]}, addresses)[1]


def test_invalid_host_addresses_are_rejected(site):
    with pytest.raises(InvalidInput, match=r"host_addresses\.host2"):
        apply(site, ONE, ["name"])
