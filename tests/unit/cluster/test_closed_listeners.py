# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run is rejected exactly if it would disconnect chassis from the southbound database."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.closed_listeners import chassis_left, listeners_lost

HERE = ["198.18.0.1", "198.18.0.2", "fd42::1"]
PLAIN, TLS = "ptcp:6642:198.18.0.1", "pssl:6642:198.18.0.1"
# The listeners that each server has besides those for chassis.
ALWAYS = ["db:OVN_Southbound,SB_Global,connections", "punix:/var/run/ovn/ovnsb_db.sock"]


@pytest.mark.parametrize(
    ("now", "then"),
    [
        ([PLAIN], TLS),
        ([TLS], PLAIN),
        ([PLAIN], "ptcp:6642:198.18.0.2"),
        (["ptcp:6642:[fd42:0::1]"], PLAIN),
        ([TLS], ""),
        (["ptcp:6642"], PLAIN),
        (["ptcp:6642:0.0.0.0"], TLS),
        (["ptcp:6642:[::]"], "ptcp:6642"),
        (["ptcp:6642:127.0.0.1"], PLAIN),
        (["ptcp:16642:198.18.0.1"], PLAIN),
    ],
)
def test_a_closed_port_is_reported_as_lost(now, then):
    assert listeners_lost([*ALWAYS, *now], [then], HERE) == now


@pytest.mark.parametrize(
    ("now", "then"),
    [
        ([], [PLAIN]),
        ([PLAIN], [PLAIN]),
        (["ptcp:6642:[198.18.0.1]"], [PLAIN]),
        (["ptcp:6642:fd42::1"], ["ptcp:6642:[fd42::1]"]),
        (["ptcp:6642"], [PLAIN, "ptcp:6642:0.0.0.0"]),
        ([PLAIN], ["ptcp:6642"]),
        ([PLAIN, "ptcp:6642"], ["ptcp:6642:[::]"]),
        (["ptcp:6642:central.example", "tcp:198.18.0.9:6642"], [PLAIN]),
    ],
)
def test_a_run_that_closes_no_port_is_accepted(now, then):
    assert listeners_lost([*ALWAYS, *now], then, HERE) == []


def test_a_listener_on_a_former_address_is_ignored():
    """Otherwise the run that repairs a central host after an address change would be rejected."""
    old = ["ptcp:6642:198.18.0.9", "pssl:6642:[fd42::9]"]
    assert listeners_lost(old, [PLAIN], HERE) == []
    assert listeners_lost(old, [PLAIN]) == old, "nobody knows the addresses of a host without facts"


def test_replacing_a_wildcard_listener_loses_nothing_on_a_host_with_one_address():
    assert listeners_lost(["ptcp:6642:0.0.0.0", "ptcp:6642:[::]"], [PLAIN], ["198.18.0.1", "fe80::1"]) == []


def test_chassis_that_are_not_reconfigured_are_listed_with_the_reason():
    names = {
        "node0": {},
        "node1": {},
        "h2": {},
        "h3": {"evacuated": True},
        "lost": {},
        "gone": {"registered": False},
        "zone2": {"remote": True},
    }
    chassis = [{"name": name, "registered": True, "evacuated": False, "remote": False, **its} for name, its in names.items()]
    identities = [
        {"host": host, "system_id": name, "running": host != "h1"}
        for host, name in (("h0", "node0"), ("h1", "node1"), ("h2", "h2"), ("h3", "h3"))
    ]
    assert chassis_left(chassis, identities, ["h0", "h1", "h3"]) == [
        "node1 (unreachable)",
        "h2 (excluded from this run)",
        "h3 (evacuated)",
        "lost (not in this inventory)",
    ]
