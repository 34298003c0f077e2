# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases used arp_proxy by default for the flavor incus."""

from __future__ import annotations

import json

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import CONFIG_MARK, FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import ACCEPT_FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.network.update import changes
from ansible_collections.overlay.ovn.plugins.module_utils.network.update.proxy_method import replaced_arp_proxy

from ...support.cloud import UPLINK
from .test_format_update import make_older

ROUTED = {**UPLINK, "ipv4_routes": ["198.19.0.0/16"]}
NETWORK = {"name": "net1", "network": "UPLINK", "flavor": "incus", "ipv4_address": "198.19.0.1/26", "ipv6_address": "none"}
NIC = {"network": "net1", "instance": "c1", "ipv4_address": "198.19.0.10"}
FORWARD = {"network": "net1", "listen_address": "198.19.1.1"}
EXTERNAL = {"ipv4_address_external": "198.19.1.1"}


def resources(nat=False, nic=None, **options):
    return {
        "uplinks": [ROUTED],
        "networks": [{**NETWORK, "ipv4_nat": nat, **options}],
        "network_nics": [{**NIC, **(nic or {})}],
        "network_forwards": [FORWARD],
    }


def store_as_earlier_default(database):
    """Turn the networks with l2proxy: arp_proxy into those of an earlier release that omit the option."""
    for row in database.rows("Logical_Switch"):
        options = json.loads(row["external_ids"].get(CONFIG_MARK, "{}"))
        if options.pop("l2proxy", None):
            text = json.dumps(options, sort_keys=True, separators=(",", ":"))
            database.nbctl("set", "Logical_Switch", row["_uuid"], f"external_ids:{CONFIG_MARK}={json.dumps(text)}")
    make_older(database, 7)


def published(database):
    """Return the addresses of both methods."""
    listed = [word for row in database.rows("Logical_Switch_Port") for word in row["options"].get("arp_proxy", "").split()]
    return listed, sorted(row["external_ip"] for row in database.rows("NAT") if row["type"] == "dnat_and_snat")


@pytest.mark.each_release
def test_the_default_is_the_same_on_every_release_and_is_not_stored(site, database):
    site.apply(resources())
    assert published(database) == ([], ["198.19.0.10"])
    assert "l2proxy" not in site.info()["document"]["networks"][0]


@pytest.mark.parametrize(
    ("task", "expected"),
    [
        (resources(), ["198.19.0.10"]),
        ({"networks": resources()["networks"]}, ["198.19.0.10"]),
        (resources(flavor="lxd"), ["198.19.0.10"]),
        (resources(nic={"ipv4_address": "198.19.0.11"}), ["198.19.0.11"]),
        (resources(nic={"state": "absent"}), []),
        (resources(nat=True), []),
    ],
)
def test_the_update_removes_only_the_nics_from_arp_proxy(site, database, monkeypatch, task, expected):
    site.apply(resources(l2proxy="arp_proxy"))
    store_as_earlier_default(database)
    database.nbctl("set", "Logical_Switch_Port", "overlay-net1-ls-ext-lsp-router", 'options:arp_proxy="198.19.0.10/32 198.19.9.9"')
    monkeypatch.setenv(ACCEPT_FORMAT, FORMAT[1])
    site.apply(task)
    assert published(database) == (["198.19.9.9"], expected)
    assert not site.apply(task)["changed"] and site.info()["drift"] == []


@pytest.mark.parametrize(
    ("northd", "options", "named"),
    [
        ("25.03.0", {}, None),
        ("25.03.0", {"nic": EXTERNAL}, "c1 eth0"),
        ("25.03.0", {"nic": EXTERNAL, "nat": True}, None),
        ("23.03.1", {}, "net1"),
        ("23.03.1", {"nat": True}, None),
        ("23.03.1", {"nat": True, "nic": {"ipv4_routes_external": ["198.19.2.0/30"]}}, "net1"),
    ],
)
def test_the_update_lists_only_changed_traffic(site, database, monkeypatch, northd, options, named):
    def listed(**method):
        return site.apply({"networks": resources(**options, **method)["networks"]}, check=True).get("format_changes", [])

    monkeypatch.setattr(changes, "CHANGED_DEFAULTS", {8: (replaced_arp_proxy,)})
    site.apply(resources(**options, l2proxy="arp_proxy"))
    store_as_earlier_default(database)
    database.nbctl("init", "--", "set", "NB_Global", ".", f"options:northd_internal_version={northd}-20.27.0-70.6")
    assert [named in line for line in listed()] == [True] * bool(named)
    assert listed(l2proxy="arp_proxy") == []


def test_no_site_can_have_a_route_that_only_arp_proxy_could_publish(site):
    large = resources(nic={"ipv4_routes_external": ["198.19.2.0/24"]}, l2proxy="arp_proxy")
    with pytest.raises(InvalidInput, match="198.19.2.0/24"):
        site.apply(large)
    site.apply({**large, "uplinks": [{**ROUTED, "ovn_ingress_mode": "routed"}]})
    for task in (large, {"uplinks": [ROUTED]}):
        with pytest.raises(InvalidInput, match="198.19.2.0/24"):
            site.apply(task)
