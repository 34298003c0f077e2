# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The format update lists the paths that the hosts of a managed bridge close."""

from __future__ import annotations

import re

import pytest

from .test_format_update import BRIDGE, SITE, make_older


@pytest.mark.parametrize(
    ("version", "options", "remedies"),
    [
        (6, {"ipv4_nat": False}, ["host_metadata", "host_routing"]),
        (6, {"ipv4_nat": False, "host_metadata": True}, ["host_routing"]),
        (6, {"ipv4_nat": True, "host_routing": True}, ["host_metadata"]),
        (6, {"ipv4_nat": True, "ipv4_routing": False}, []),
        (6, {"managed": False, "ipv4_nat": None}, []),
        (8, {"ipv4_nat": True}, ["host_routing"]),
        (8, {"ipv4_nat": False}, []),
    ],
)
def test_each_closed_path_is_listed_once_with_its_remedy(site, database, version, options, remedies):
    site.apply({**SITE, "uplinks": [BRIDGE if options.get("managed", True) else {**BRIDGE, **options}]})
    make_older(database, version)
    changes = site.apply({**SITE, "uplinks": [{**BRIDGE, **options}]}, check=True).get("format_changes", [])
    assert re.findall(r"bridge br0 .* set (host_\w+): true", "\n".join(changes)) == remedies
