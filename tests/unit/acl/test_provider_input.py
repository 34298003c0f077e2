# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The validation and the life cycle of provider networks."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import network as network_task
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks_info
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.forwarding import required_uplinks

from .conftest import ALLOW, UPLINK, network

LAN = {**UPLINK, "ipv4_routes": ["198.18.1.192/28"], "ipv4_dhcp_ranges": ["198.18.1.50-198.18.1.59"], "mtu": 1500}
PROVIDER = {"name": "lan", "provider": "UPLINK"}
NIC = {"network": "lan", "instance": "media", "ipv4_address": "198.18.1.15", "configure_netns": True, "security_acls": ["media"]}
FORWARD = {"network": "net1", "listen_address": "198.18.1.16", "target_address": "10.10.1.5"}
OTHERS = {
    "uplinks": [LAN],
    "networks": [network(flavor="incus")],
    "network_acls": [{"name": "media", "egress": [ALLOW]}, {"name": "inside", "ingress": [{**ALLOW, "source": ["@internal"]}]}],
    "network_forwards": [FORWARD],
}
NETWORK_OPTIONS = {
    "network": "UPLINK",
    "flavor": "incus",
    "ipv4_address": "198.18.1.2/24",
    "ipv6_address": "none",
    "ipv4_nat": True,
    "ipv6_l3only": True,
    "ipv4_dhcp_ranges": ["198.18.1.20-198.18.1.29"],
    "bridge_multicast_snooping": True,
    "bridge_external_interfaces": [{"chassis": "hv0", "name": "eth5"}],
    "tunnels": [{"name": "t", "protocol": "vxlan"}],
    "chassis": ["hv0"],
    "bridge_mtu": 9000,
    "provider": "TYPO",
}
NIC_OPTIONS = [
    {"ipv4_routes": ["10.9.0.0/24"]},
    {"ipv4_routes_external": ["198.18.1.192/30"]},
    {"ipv4_address_external": "198.18.1.16"},
    {"nested": "eth1"},
    {"security_promiscuous": True},
    {"migrate_to": "hv1", "requested_chassis": "hv0"},
    {"requested_chassis": "hv0,hv1"},
    {"ipv4_address": "none", "ipv6_address": "none"},
    {"ipv4_address": None, "configure_netns": True},
    {"ipv4_address": "198.18.1.50", "configure_netns": True},
    {"ipv6_address": "fd42::5"},
    {"shared_addresses": ["198.18.1.15"]},
    {"security_acls": ["inside"]},
    {"mtu": 9000},
    *({"ipv4_address": f"198.18.{end}"} for end in ("1.0", "1.1", "1.11", "1.15", "1.16", "1.105", "1.193", "1.255", "2.5")),
]
INVALID = [
    *(("networks", {**PROVIDER, option: value}, option) for option, value in NETWORK_OPTIONS.items()),
    *(("network_nics", {"network": "lan", "instance": "new", **options}, next(iter(options))) for options in NIC_OPTIONS),
    ("networks", {**PROVIDER, "name": "second"}, "provider"),
    ("networks", {**PROVIDER, "name": "net1"}, "provider"),
    ("networks", {"name": "lan"}, "provider"),
    ("network_acls", {"name": "media", "ingress": [{"action": "allow-stateless"}]}, "ingress[0].action"),
    ("network_acls", {"name": "media", "ingress": [{"action": "drop", "source": ["media"]}]}, "ingress[0].source"),
    ("network_acls", {"name": "media", "egress": [{**ALLOW, "destination": ["@external"]}]}, "egress[0].destination"),
    ("network_peers", {"network": "net1", "target_network": "lan"}, "target_network"),
    ("network_forwards", {**FORWARD, "network": "lan", "listen_address": "0.0.0.0"}, "network"),
    ("network_forwards", {**FORWARD, "listen_address": NIC["ipv4_address"]}, "listen_address"),
    ("network_load_balancers", {"network": "lan", "listen_address": "198.18.1.193"}, "network"),
    ("uplinks", {**LAN, "state": "absent"}, "state"),
]


def create(site, **options):
    return site.document(uplinks=[], networks=[PROVIDER], network_nics=[NIC], **options)


def rejected(site, **task):
    with pytest.raises(InvalidInput) as raised:
        site.document(**{"uplinks": [], "host_addresses": {"hv0": ["198.18.1.11"]}, **task})
        pytest.fail(f"Accepted: {task}")
    return [fault.path for fault in raised.value.faults]


def test_unsupported_input_is_rejected_before_any_write(site):
    site.document(**OTHERS)
    create(site)
    before = site.dump()
    for kind, resource, option in INVALID:
        assert any(path.startswith(f"{kind}[0].{option}") for path in rejected(site, **{kind: [resource]})), resource
    widened = {**LAN, "ipv4_routes": ["198.18.1.0/28"]}
    assert rejected(site, uplinks=[widened]) == ["NIC lan media eth0 (in the database).ipv4_address"]
    managed = {**LAN, "type": "bridge", "managed": True, "ipv4_gateway": None, "ipv4_address": LAN["ipv4_gateway"], "mtu": None}
    assert rejected(site, uplinks=[managed]) == ["network lan (in the database).provider"]
    assert site.dump() == before


def test_deletion_and_undo_leave_the_other_rows_unchanged(site, tmp_path):
    site.document(**OTHERS)
    before = site.dump()
    assert create(site, check=True)["changed"] and site.dump() == before
    create(site)
    assert not create(site)["changed"] and not site.document(**OTHERS)["changed"]
    deletion = site.document(uplinks=[], networks=[PROVIDER], state="absent", force=True, backup=True, backup_dir=str(tmp_path))
    assert site.dump() == before
    site.document(restore=deletion["backup_file"], backup_dir=str(tmp_path))
    assert not create(site)["changed"]


@pytest.mark.parametrize("cleanup", [{"purge": True}, {"prune": {"delete": True}}], ids=["purge", "prune"])
def test_cleanup_keeps_the_uplink_as_long_as_the_network(site, cleanup):
    scope = {"owner": "test", "origin": "inventory", "allow_empty": True}
    site.document(uplinks=[LAN], networks=[PROVIDER], **scope)
    assert not site.document(uplinks=[], networks=[PROVIDER], **scope, **cleanup)["changed"]
    site.document(uplinks=[], networks=[], **scope, **cleanup)
    assert not any(site.dump().values()) and not site.rows("Copp")


def test_nics_follow_the_uplink_and_the_export_is_valid_input(site):
    result = network_task.run_network(site._params(network_task.ARGUMENTS, {**PROVIDER, "uplinks": [LAN], "encap_mtu": 1400}), False)
    assert (result["network"]["provider"], result["network"]["mtu"]) == ("UPLINK", 1500)
    create(site, network_acls=OTHERS["network_acls"])
    site.document(uplinks=[{**LAN, "dns_nameservers": ["198.18.1.53"]}])
    assert create(site)["network_nics"][0]["guest_config"] == {
        "addresses": ["198.18.1.15/24"],
        "routes": [{"to": "0.0.0.0/0", "via": "198.18.1.1"}],
        "nameservers": ["198.18.1.53"],
        "search": [],
    }
    site.document(network_nics=[{**NIC, "security_acls": []}])
    assert not site.rows("Logical_Switch")[0]["acls"]
    assert not any(map(site.rows, ("Logical_Router", "DHCP_Options", "DNS", "HA_Chassis_Group")))
    site.document(uplinks=[], networks=[{**PROVIDER, "name": "home", "renamed_from": "lan"}])
    info = networks_info.run_networks_info(site._params(networks_info.ARGUMENTS, {"strangers": True}), False)
    assert info["drift"] == info["format_updates"] == info["findings"] == info["strangers"] == []
    assert not site.document(**info["document"])["changed"]
    info["nics"][0]["chassis"] = "hv1"
    assert {chassis: list(uplinks) for chassis, uplinks in required_uplinks(info).items()} == {"hv1": ["UPLINK"]}
