# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The NIC options mtu, ipv4_gateway, ipv6_gateway, connected and attached. molecule/external tests them with packets."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from .conftest import UPLINK, network, nic

pytestmark = pytest.mark.once
SITE = {"uplinks": [UPLINK], "networks": [network()], "network_nics": [nic("c1", 11), nic("c2", 12, port_security=False)]}


def offer(site, instance: str) -> tuple:
    port = site.row("Logical_Switch_Port", f"overlay-net1-instance-{instance}-eth0")
    options = site.rows("DHCP_Options")["DHCP_Options"][port["dhcpv4_options"]]["options"]
    return options["mtu"], options.get("router"), options["dns_server"]


def test_own_dhcp_options_follow_the_uplink_and_are_deleted(site, four_steps):
    site.apply(SITE)
    before = site.rows()
    options = {"mtu": 1300, "ipv4_gateway": "10.10.1.9", "ipv6_gateway": "none", "configure_netns": True}
    (facts,) = four_steps(site.apply, document={"network_nics": [nic("c1", 11, **options)]})["network_nics"]
    assert (facts["mtu"], facts["guest_config"]["routes"]) == (1300, [{"to": "0.0.0.0/0", "via": "10.10.1.9"}])
    site.apply({"uplinks": [{**UPLINK, "dns_nameservers": ["198.18.1.53"]}]})
    assert [offer(site, "c1"), offer(site, "c2")] == [("1300", "10.10.1.9", "{198.18.1.53}"), ("1442", "10.10.1.1", "{198.18.1.53}")]
    assert not site.info()["drift"]
    site.apply(SITE)
    assert site.rows() == before
    site.apply({"network_nics": [nic("c1", 11, ipv4_gateway="none")]})
    other = {**UPLINK, "name": "OTHER", "dns_nameservers": ["198.18.1.54"]}
    site.apply({"networks": [network(network="OTHER")], "uplinks": [other, {**UPLINK, "state": "absent"}]})
    assert offer(site, "c1") == ("1442", None, "{198.18.1.54}")
    site.apply({"networks": [network(state="absent")], "uplinks": [{**other, "state": "absent"}]}, force=True)
    assert not any(site.rows().values())


def test_only_a_disconnected_nic_keeps_its_dns_record(site):
    site.apply({**SITE, "network_nics": [nic("c1", 11, connected=False), nic("c2", 12, attached=False)]})
    assert [site.row("Logical_Switch_Port", f"overlay-net1-instance-{name}-eth0")["enabled"] for name in ("c1", "c2")] == [False, False]
    assert [name for row in site.rows("DNS")["DNS"].values() for name in sorted(row["records"]) if name.endswith(".ovn")] == [
        "c1.net1.ovn",
        "c1.ovn",
    ]


def test_invalid_overrides_are_rejected(site):
    for option, value in (
        ("mtu", 0),
        ("mtu", 1279),
        ("mtu", 1443),
        ("ipv4_gateway", "10.10.2.1"),
        ("ipv4_gateway", "10.10.1.255"),
        ("ipv4_gateway", "10.10.1.11"),
        ("ipv4_gateway", "fd42::1"),
        ("ipv6_gateway", "fd42:10:1::9"),
    ):
        with pytest.raises(InvalidInput) as error:
            site.apply({**SITE, "network_nics": [nic("c1", 11, **{option: value})]})
        (fault,) = error.value.faults
        assert fault.path == f"network_nics[0].{option}" and str(value) in fault.message
