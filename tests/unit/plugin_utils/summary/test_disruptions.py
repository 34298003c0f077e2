# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The changes that the approver of an AWX job sees first."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.disruptions import disruptions
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.journal import NETWORKS, Change


def test_deletions_and_restarts_are_selected_and_grouped():
    assert disruptions(
        [
            Change("a", ["write /etc/needrestart/restart.conf", "restart ovn-northd", "start ovn-controller"]),
            Change("b", ["restart ovn-northd", "turn off the feature bgp"]),
            Change(NETWORKS, names={"add": ["network stop"], "destroy": ["network old"]}),
        ]
    ) == ["Networks: destroy network old.", "a, b: restart ovn-northd.", "b: turn off the feature bgp."]
