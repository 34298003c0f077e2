# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The witnesses and cold standbys that earlier releases gave to peerings between sites stay usable."""

from __future__ import annotations

from contextlib import ExitStack
from pathlib import Path

import pytest

from ..features.interconnect.conftest import column
from ..features.interconnect.test_failover import group, move, roles
from .conftest import WITH_NAMES, Release
from .test_features import start_sites

pytestmark = [pytest.mark.once, pytest.mark.parametrize("release", WITH_NAMES, indirect=True)]


def test_the_witness_and_the_cold_standby_are_kept_and_can_be_pruned(release: Release, short_path: Path) -> None:
    with ExitStack() as stack:
        east, west = sites = start_sites(release, short_path, stack, "-reserves")
        for site in sites:
            for number in (1, 2, 3):
                site.add_gateway(number)
            gateways = release.facts["format_11"]["peering_options"][site.name]["gateways"]
            result = site.run("interconnect", site=site.name, peers=[site.entry], origin="inventory", gateways=gateways)
            # Only the stored paths of the database sockets differ from the recording.
            assert [each["after_header"].split()[0] for each in result["diff"]] == ["NB_Global"]
        assert (set(roles(east)[0]), group(east)["last"], group(east)["witness"]) == ({"east1", "east2"}, ["east1"], "east3")
        assert roles(west) == (["west1"], ["west2"], None)
        move(west, "west1", "evacuated")
        assert roles(west)[0] == ["west2"]
        east.run("interconnect", site="east", origin="inventory", prune=True)
        assert set(column(east.nb, "HA_Chassis", "chassis_name")) == {"uplink-gateway"}
