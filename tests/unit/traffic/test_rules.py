# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions behind working traffic that need no packets."""

from __future__ import annotations

from ipaddress import ip_address

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.network.document import compiler
from ansible_collections.overlay.ovn.plugins.module_utils.reach.survey import Survey
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.document.recollection import OPTIONAL_KEYS
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.udp_flush import run_udp_flush

from ...support.tenants import network, nic, uplinked
from ..acl.conftest import Site
from ..listeners.conftest import compiled, faults
from .random_sites import UPLINK

SITE = {"uplinks": [UPLINK], "networks": [network("a1", **uplinked(nat=True))]}


def balancer(*hosts: int) -> dict:
    return {
        "network_load_balancers": [
            {
                "network": "a1",
                "listen_address": "198.18.1.200",
                "healthcheck": True,
                "backends": [{"name": str(host), "target_address": f"10.0.1.{host}"} for host in hosts],
                "ports": [{"protocol": "udp", "listen_port": "80", "target_backend": list(map(str, hosts))}],
            }
        ]
    }


@pytest.mark.parametrize(
    ("hosts", "l3only", "northd", "is_checked", "warned"),
    [
        ((10,), False, "25.03.0", True, None),
        ((10,), True, "25.03.0", False, 10),
        ((10,), True, "26.03.1", True, None),
        ((11,), False, "25.03.0", False, 11),
        ((10, 11), False, "25.03.0", True, 11),
        ((50,), False, "25.03.0", False, 50),
        ((10, 99), False, "25.03.0", True, 99),
    ],
)
def test_backends_that_cannot_be_checked(hosts, l3only, northd, is_checked, warned):
    site = {
        **SITE,
        "networks": [network("a1", **uplinked(nat=True), ipv4_l3only=l3only, port_security=False)],
        "network_nics": [nic("a1", 10, shared_addresses=[] if l3only else ["10.0.1.50"]), nic("a1", 11, migrate_to="hv0")],
    }
    result = compiled(site, balancer(*hosts), northd=northd)
    assert any(row.ref.table.name == "Load_Balancer_Health_Check" for row in result.want.rows) == is_checked
    assert [f"10.0.1.{warned}" in each for each in result.document.notices if "198.18.1.200" in each] == [True] * bool(warned)


@pytest.mark.parametrize("unsupported", [(), OPTIONAL_KEYS])
def test_only_supported_options_are_written(unsupported):
    site = {**SITE, "networks": [network("a1", network="UPLINK", ipv4_nat=False, ipv6_address="none", ipv6_dhcp_stateful=False)]}
    rows = compiled(site, {"network_nics": [nic("a1", 10, ipv6_address=None)]}, balancer(10), unsupported=frozenset(unsupported)).want.rows
    missing = {key for key in OPTIONAL_KEYS if key not in str([row.columns.get("options") for row in rows])}
    of_other_features = {"northd-backoff-interval-ms", "fdb_age_threshold", "disable_garp_rarp", "lsp_learn_fdb"}
    assert missing == {*unsupported, *of_other_features}


def test_shared_rows_are_deleted_with_the_last_forward(database):
    site = Site(database.server)
    site.document(**SITE)
    before = site.dump()
    for address in ("fd42:18:7::1", "10.0.1.200"):
        for state in ("present", "absent"):
            site.document(network_forwards=[{"network": "a1", "listen_address": address, "state": state}])
            assert (site.dump() == before) == (state == "absent") and not site.document(check=True, **SITE)["changed"]


@pytest.mark.parametrize(
    "stream", [{}, {"port": 53}, {"destination": "::"}, {"source": "10.0.0.1", "target": "fd42::1"}, {"source": "10.0.0.1", "port": 0}]
)
def test_a_filter_cannot_select_every_stream(stream):
    with pytest.raises(InvalidInput, match=r"streams\[0\]"):
        run_udp_flush({"streams": [stream]}, True)


def test_ranges_may_overlap_unless_dhcp_assigns_from_them():
    bridge = {
        "name": "br0",
        "type": "bridge",
        "managed": True,
        "ipv4_nat": False,
        "ipv6_nat": False,
        "ipv6_address": "fd42:32::1/64",
        "ipv6_ovn_ranges": ["fd42:32::100-fd42:32::200"],
        "ipv6_dhcp_ranges": ["fd42:32::2-fd42:32::ffff"],
        "ipv4_address": "10.32.0.1/24",
        "ipv4_ovn_ranges": ["10.32.0.100-10.32.0.200"],
        "ipv4_dhcp_ranges": ["10.32.0.2-10.32.0.254"],
    }
    accepted = compiled({"uplinks": [{**bridge, "ipv4_dhcp": False}], "networks": [{"name": "net1", "network": "br0"}]})
    assert [str(each.ip) for each in accepted.document.networks["net1"].outer.values()] == ["10.32.0.100", "fd42:32::100"]
    assert faults({"uplinks": [{**bridge, "ipv6_dhcp_stateful": True}]}).keys() == {
        f"uplinks[0].ipv{version}_ovn_ranges[0]" for version in (4, 6)
    }


def test_a_stored_external_address_without_nat_hides_nothing(northbound, monkeypatch):
    monkeypatch.setattr(compiler, "check_misleading_input", lambda *_arguments, **_options: None)
    Site(northbound).document(
        uplinks=[UPLINK],
        networks=[network("a1", **uplinked(nat=False))],
        **balancer(10),
        network_nics=[nic("a1", 10, ipv4_address_external="198.18.1.200")],
    )
    assert Survey.of(Connection(nb=(northbound.endpoint,), timeout=60)).topology.doors_to(ip_address("10.0.1.10"))
