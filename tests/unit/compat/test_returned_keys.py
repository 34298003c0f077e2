# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Modules still return every key that they returned in the previous release."""

import json

import pytest

from ...support.cloud import PLACE
from ...support.effects import inputs
from ...support.effects.comparison import SUITE
from ...support.effects.returned_keys import RECORDING, describe, losses, returned_keys
from ..model.test_declarations import MODULES as TABLE_MODULES
from .conftest import LATER

RECORDED = json.loads(RECORDING.read_text())
# The modules that calls.yml omits, by what they need. The modules of single tables share the code of logical_switch.
NOT_CALLED = {
    "systemd or packages": "backup_timer bgp_speaker cluster_member host_integration metrics_timer survey upgrade_info upgrade_step",
    "nftables and a managed bridge": "published_ports",
    "ovn-controller": "network_backend tunnel_info udp_flush",
    "a container runtime or LXD": "container_driver container_info lxd_connection lxd_info",
    "strongSwan": "ipsec_host ipsec_info",
    "ovn-ic": "interconnect interconnect_daemon interconnect_database interconnect_database_info interconnect_info transit_switch",
}


@pytest.mark.root
@pytest.mark.each_release
def test_no_module_lost_a_key(schema_root):
    if schema_root.name != SUITE:
        pytest.skip(f"recorded with the OVN of {SUITE}")
    lines = inputs.unaccepted(RECORDED["version"], losses(RECORDED["calls"], returned_keys(PLACE, schema_root)))
    assert not lines, "\n".join(["Return these keys again, or name the corrected result in effects/accepted.yml:", *lines])


def test_the_recording_is_current():
    assert RECORDED["commit"] == LATER[-1], "Run compare-effects --record."


def test_every_public_module_is_called():
    public = {file.stem for file in PLACE.glob("plugins/modules/[!_]*.py")}
    called = {call.split()[0] for call in inputs.load("calls")}
    assert public - called - set(TABLE_MODULES) == set(" ".join(NOT_CALLED.values()).split())


@pytest.mark.parametrize(
    "result, expected",
    [
        ({"nics": [{"mtu": 1, "address": "a", "new": 1}]}, []),
        ({"nics": [{"mtu": 1}]}, ["module m lost nics[].address"]),
        ({"nics": [{"mtu": None, "address": None}]}, ["module m changed nics[].mtu from int to NoneType"]),
    ],
)
def test_only_lost_keys_and_changed_types_differ(result, expected):
    assert list(losses({"m": describe({"nics": [{"mtu": 1442, "address": None}]})}, {"m": describe(result)})) == expected
