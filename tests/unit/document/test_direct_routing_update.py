# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The format update names the networks that an uplink can no longer route to."""

from __future__ import annotations

import re

import pytest

from .conftest import UPLINK, network
from .test_format_update import make_older

NO_NAT = {"ipv4_nat": False, "ipv6_nat": False}
ALLOW = {"allow_direct_routing": True}


@pytest.mark.parametrize(
    ("first", "second", "listed"),
    [
        ({}, {}, [["net1"], ["net2"]]),
        ({"ipv4_nat": False}, ALLOW, [["net1"]]),
        (NO_NAT, {}, [["net2"]]),
        (ALLOW, {"security_acls": ["web"]}, []),
        (ALLOW, ALLOW, []),
        (ALLOW, {"network": "UPLINK"}, [["net2"]]),
    ],
    ids=["defaults", "IPv6 NAT", "no NAT", "peer with ACLs", "allowed", "peer with an uplink"],
)
def test_the_closed_networks_are_listed(site, database, first, second, listed):
    config = {
        "uplinks": [UPLINK],
        "networks": [network("net1", 1, **first), network("net2", 2, **{"network": "none", **NO_NAT, **second})],
        "network_acls": [{"name": "web"}],
        "network_peers": [{"network": "net1", "target_network": "net2"}],
    }
    site.apply(config)
    make_older(database)
    lines = [each for each in site.apply(config, check=True).get("format_changes", ()) if "allow_direct_routing" in each]
    assert [re.findall(r"net\d", each) for each in lines] == listed
