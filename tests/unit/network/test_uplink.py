# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of an uplink: every one that can be wrong is refused with its path, its value and the rule."""

from __future__ import annotations

import pytest

from .networks import compiled, faults, rows

BRIDGE = {"type": "bridge", "ipv4_gateway": None, "ipv6_gateway": None, "ipv4_address": "198.18.1.1/24", "ipv6_address": "none",
          "ipv6_ovn_ranges": None}


@pytest.mark.parametrize(("options", "path", "words"), [
    ({"ipv4_gateway": None, "ipv6_gateway": None}, "", "uplink UPLINK has neither ipv4_gateway nor ipv6_gateway"),
    ({**BRIDGE, "ipv4_address": "none"}, "", "uplink UPLINK has neither ipv4_address nor ipv6_address"),
    ({"ipv4_gateway": "198.18.1.1"}, "ipv4_gateway", "has no prefix length"),
    ({"ipv4_gateway": "fd42::1/64"}, "ipv4_gateway", "'fd42::1/64' is not an IPv4 address"),
    ({"ipv6_gateway": "fd42::/64"}, "ipv6_gateway", "is the network address"),
    ({"ipv4_address": "198.18.1.1/24"}, "ipv4_address", "physical does not support this option. Set its gateway with ipv4_gateway"),
    ({**BRIDGE, "ipv4_gateway": "198.18.1.1/24"}, "ipv4_gateway", "bridge does not support this option. Set its gateway with ipv4_address"),
    ({"ipv4_gateway_hwaddr": "00:16:3e"}, "ipv4_gateway_hwaddr", "'00:16:3e' is not a MAC address"),
    ({"ipv4_gateway_hwaddr": "ff:ff:ff:ff:ff:ff"}, "ipv4_gateway_hwaddr", "unicast"),
    ({"ipv6_gateway": None, "ipv6_ovn_ranges": None, "ipv6_gateway_hwaddr": "00:16:3e:00:00:01"}, "ipv6_gateway_hwaddr", "Set ipv6_gateway"),
    ({"ipv6_gateway": None}, "ipv6_ovn_ranges", "requires ipv6_gateway"),
    ({"ipv4_ovn_ranges": None}, "ipv4_ovn_ranges", "is required with ipv4_gateway"),
    ({**BRIDGE, "ipv4_ovn_ranges": None}, "ipv4_ovn_ranges", "is required with ipv4_address"),
    ({"ipv4_ovn_ranges": ["198.18.1.9"]}, "ipv4_ovn_ranges[0]", "'198.18.1.9' is not an IP address range"),
    ({"ipv6_ovn_ranges": ["198.18.1.5-198.18.1.9"]}, "ipv6_ovn_ranges[0]", "is not a range of IPv6 addresses"),
    ({"ipv4_ovn_ranges": ["198.18.2.5-198.18.2.9"]}, "ipv4_ovn_ranges[0]", "is outside the uplink's subnet 198.18.1.0/24"),
    ({"ipv4_dhcp_ranges": ["198.18.1.50-198.18.1.100"]}, "ipv4_ovn_ranges[0]", "overlaps 198.18.1.50-198.18.1.100 of ipv4_dhcp_ranges"),
    ({"ipv4_dhcp_ranges": ["198.18.2.5-198.18.2.9"]}, "ipv4_dhcp_ranges[0]", "is outside the uplink's subnet 198.18.1.0/24"),
    ({"ipv4_routes": ["203.0.113.1/24"]}, "ipv4_routes[0]", "203.0.113.1/24"),
    ({"ipv6_routes": ["203.0.113.0/24"]}, "ipv6_routes[0]", "'203.0.113.0/24' is not an IPv6 address"),
    ({"dns_nameservers": ["dns1"]}, "dns_nameservers[0]", "'dns1' is not an IP address"),
    ({"mtu": 20}, "mtu", "20 is out of range (576 to 65535 bytes"),
    ({"vlan": 4095}, "vlan", "4095 is out of range (1 to 4094"),
    ({"ipv4_gateway": "198.18.1.255/24"}, "ipv4_gateway", "198.18.1.255/24 is the broadcast address of 198.18.1.0/24. Use the router's address"),
    ({"ipv4_gateway": "198.18.1.1/0"}, "ipv4_gateway", "198.18.1.1/0 overlaps 0.0.0.0/8"),
    ({"ipv6_gateway": "ff02::1/64", "ipv6_ovn_ranges": None}, "ipv6_gateway", "ff02::1/64 overlaps ff00::/8"),
])
def test_what_is_wrong_is_named(options, path, words):
    found = faults(uplink=options)
    assert words in found.get(f"uplinks[0].{path}".rstrip("."), ""), found


@pytest.mark.parametrize(("options", "value"), [
    ({"ipv6_gateway": "fd42:18:1::1/120", "ipv6_ovn_ranges": None}, "fd42:18:1::/120"),
    ({"ipv4_ovn_ranges": ["198.18.1.255-198.18.1.255"]}, "198.18.1.255"),
])
def test_a_router_without_an_uplink_address_is_an_error(options, value):
    assert value in faults(uplink=options)["networks[0].network"]


def test_an_invalid_gateway_is_one_error():
    assert list(faults(uplink={"ipv4_gateway": "198.18.1.1", "ipv6_gateway": None, "ipv6_ovn_ranges": None})) == ["uplinks[0].ipv4_gateway"]


def test_an_unusable_range_beside_a_usable_one_is_a_warning():
    want = compiled(uplink={"ipv4_ovn_ranges": ["198.18.1.5-198.18.1.9", "198.18.1.0-198.18.1.1"]}).want
    assert [each.path for each in want.warnings] == ["uplinks[0].ipv4_ovn_ranges[1]"]


@pytest.mark.parametrize("name", ["", "a:b,c", "two words", "none"])
def test_an_uplink_has_a_name_that_hosts_can_map(name):
    found = faults({"network": name}, uplink={"name": name})
    assert repr(name) in found["uplinks[0].name"]


def test_a_bridge_says_its_gateway_as_its_address():
    assert list(rows("Logical_Router_Static_Route", uplink=BRIDGE)) == [("0.0.0.0/0", "198.18.1.1", None, None)]


def test_an_uplink_of_one_family_leaves_the_other_alone():
    """LXD takes ipv6.nat then, and does nothing with it."""
    given = {"ipv4_nat": True, "ipv6_nat": True}
    only = {"ipv6_gateway": None, "ipv6_ovn_ranges": None}
    assert [key[0:2] for key in rows("NAT", given, uplink=only)] == [("snat", "198.18.1.100")]


def test_name_servers_are_the_networks_else_the_uplinks_else_the_gateways():
    def servers(network=None, **uplink):
        return [str(each) for each in compiled(network or {}, uplink=uplink).document.networks["net1"].settings.resolvers()]

    assert servers() == ["198.18.1.1", "fd42:18:1::1"]
    assert servers(dns_nameservers=["198.18.1.53"]) == ["198.18.1.53"]
    assert servers({"flavor": "incus"}, dns_nameservers=["198.18.1.53"]) == ["198.18.1.53", "fd42:10:1::1"]
    assert servers({"dns_nameservers": ["10.10.1.53"]}, dns_nameservers=["198.18.1.53"]) == ["10.10.1.53"]
    assert servers({"network": "none"}) == ["10.10.1.1", "fd42:10:1::1"]


def test_a_gateways_ethernet_address_is_told_to_the_router():
    found = rows("Static_MAC_Binding", uplink={"ipv4_gateway_hwaddr": "00:16:3e:00:00:01"})
    assert found == {("overlay-net1-lr-lrp-ext", "198.18.1.1"): {"mac": "00:16:3e:00:00:01", "override_dynamic_mac": True}}
