# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The list of allocated addresses, and the free space that it reports."""

from __future__ import annotations

import re

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import status

from .conftest import UPLINK, WHOLE, network

pytestmark = pytest.mark.once


def usage(info: dict) -> dict[str, tuple[int, int, int]]:
    return {each["range"]: (each["size"], each["used"], each["free"]) for each in info["address_ranges"]}


def test_every_address_is_listed_with_its_user(site):
    site.apply({**WHOLE, "networks": [*WHOLE["networks"], network("net3", 3, ipv4_nat=False)]})
    info = site.info(names=["net1"])
    assert [
        (each["address"], each["type"], each["used_by"], each["uplink"], each["nat"])
        for each in info["allocations"]
        if "." in each["address"]
    ] == [
        ("10.10.1.0/24", "subnet", "net1", None, True),
        ("10.10.1.1", "router", "net1", None, True),
        ("10.10.1.11", "nic", "c1 eth0", None, True),
        ("10.10.1.12", "nic", "c2 eth0", None, True),
        ("10.20.0.0/24", "route", "c2 eth0", None, False),
        ("198.18.1.1", "gateway", "UPLINK", "UPLINK", False),
        ("198.18.1.100", "router", "net1", "UPLINK", False),
        ("198.18.2.10", "forward", "net1", "UPLINK", False),
    ]
    assert (
        usage(info).items()
        >= {
            "10.10.1.2-10.10.1.254": (253, 2, 251),
            "198.18.1.100-198.18.1.199": (100, 3, 97),
            "198.18.2.0/24": (254, 2, 252),
            "10.0.0.0/8": (2**24 - 2, 256, 2**24 - 258),
            "fd42:18:1::100-fd42:18:1::199": (154, 3, 151),
        }.items()
    )


def test_status_shows_allocations_and_ranges(site):
    site.apply(WHOLE)
    info = site.info()
    rows = [re.split("  +", line.strip()) for line in status({**info, "chassis": []}, [], [])["lines"]]
    first, second, end = (rows.index([title]) for title in ("Allocated addresses:", "Address ranges:", "Pings: none"))
    allocations, ranges = rows[first + 2 : second], rows[second + 2 : end]
    assert (len(allocations), len(ranges)) == (len(info["allocations"]), len(info["address_ranges"]))
    assert ["10.10.1.11", "nic", "c1 eth0", "net1", "yes"] in allocations
    assert ["198.18.1.1", "gateway", "UPLINK", "UPLINK", "no"] in allocations
    assert ["uplink UPLINK", "ipv4_ovn_ranges", "198.18.1.100-198.18.1.199", "2", "98"] in ranges


def test_the_free_space_is_exactly_what_can_be_allocated(site, database):
    uplink = {**UPLINK, "ipv4_ovn_ranges": ["198.18.1.0-198.18.1.5"], "ipv4_routes": ["198.18.2.0/30"]}
    site.apply({"uplinks": [uplink], "networks": [network(ipv4_address="10.10.1.3/29", flavor="incus")]})
    database.nbctl(
        "lsp-add",
        "overlay-net1-ls-int",
        "probe",
        "--",
        "lsp-set-addresses",
        "probe",
        "02:00:00:00:00:01 10.10.1.4",
        "--",
        "lr-add",
        "other",
        "--",
        "lrp-add",
        "other",
        "other-ext",
        "02:00:00:00:00:02",
        "198.18.1.4/24",
    )
    info = site.info()
    assert [each["used_by"] for each in info["allocations"] if each["type"] == "unmanaged"] == ["probe", "other-ext"]
    for span, kind, resource in (
        ("10.10.1.2-10.10.1.6", "network_nics", lambda number: {"network": "net1", "instance": f"c{number}"}),
        ("198.18.1.0-198.18.1.5", "networks", lambda number: network(f"net{number + 1}", number + 1)),
        ("198.18.2.0/30", "network_forwards", lambda number: {"network": f"net{number}", "listen_address": "0.0.0.0"}),
    ):
        assert usage(info)[span][2] == 2
        site.apply({kind: [resource(1), resource(2)]})
        assert usage(site.info())[span][2] == 0
        with pytest.raises(InvalidInput):
            site.apply({kind: [resource(3)]})
