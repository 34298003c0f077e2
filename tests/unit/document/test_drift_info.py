# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The drift_info module reports one line per difference and writes nothing."""

from __future__ import annotations

import uuid

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from .conftest import WHOLE, network, nic


def test_nothing_is_reported_without_drift(site):
    """The rows of another owner are not reported either."""
    site.apply(WHOLE)
    site.apply({"networks": [{"name": "theirs", "ipv4_address": "10.77.0.1/24"}]}, owner="lab")
    assert site.drift() == site.drift(document=WHOLE) == {"changed": False, "differences": [], "others": []}


def test_each_difference_is_reported_and_nothing_is_written(site):
    site.apply(WHOLE)
    probe = str(uuid.uuid4())
    site.write(
        [
            op.insert("Logical_Switch_Port", probe, {"name": "probe"}),
            op.mutate("Logical_Switch", [["name", "==", "overlay-net1-ls-int"]], [["ports", "insert", ["uuid", probe]]]),
        ]
    )
    before = site.rows()
    meant = {
        **WHOLE,
        "networks": [WHOLE["networks"][0], network("net2", 2, dns_domain="example")],
        "network_nics": [*WHOLE["network_nics"], nic("c9", 19)],
        "network_forwards": [],
    }
    assert sorted(site.drift(document=meant)["differences"]) == [
        "Logical_Switch_Port probe is attached to Logical_Switch overlay-net1-ls-int and is unmanaged.",
        "NIC net1 c9 eth0 is in the inventory but not in the database.",
        "forward net1 198.18.2.10 is in the database but not in the inventory. To delete it, list it with state: absent, or use ovn_prune.",
        "network net2: dns_domain is unset in the database, example in the inventory.",
    ]
    assert len(site.drift()["differences"]) == 1 and site.rows() == before


def test_missing_and_leftover_managed_rows_are_reported(site):
    site.apply(WHOLE)
    routes, own = site.rows()["Logical_Router_Static_Route"], site.row("Logical_Router", "overlay-net1-lr")["static_routes"]
    (route,) = (routes[each] for each in own if routes[each]["ip_prefix"] == "10.20.0.0/24")
    router, copy = [["name", "==", "overlay-net1-lr"]], str(uuid.uuid4())
    site.write([op.mutate("Logical_Router", router, [["static_routes", "delete", ["uuid", route["_uuid"]]]])])
    (missing,) = site.drift()["differences"]
    assert "10.20.0.0/24" in missing and "is missing" in missing, missing
    assert [line for line in site.drift(owner=None)["differences"] if "owner" not in line], "an unknown owner is omitted"
    site.apply(WHOLE)
    other = {"ip_prefix": "10.21.0.0/24", "nexthop": route["nexthop"], "external_ids": ["map", list(route["external_ids"].items())]}
    site.write(
        [
            op.insert("Logical_Router_Static_Route", copy, other),
            op.mutate("Logical_Router", router, [["static_routes", "insert", ["uuid", copy]]]),
        ]
    )
    (left,) = site.drift()["differences"]
    assert "10.21.0.0/24" in left and left.endswith(" is not part of any configured resource."), left


def test_an_invalid_configuration_is_rejected(site):
    with pytest.raises(InvalidInput, match=r"networks\[0\].ipv4_address"):
        site.drift(document={"networks": [{"name": "n", "ipv4_address": "10.1.1.300/24"}]})
