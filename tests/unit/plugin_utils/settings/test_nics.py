# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which task waits for the NICs of a host."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.nics import Nics

from ....support.planning import SurveyedSite


@pytest.mark.parametrize(
    ("host", "nic", "wait", "waits"),
    [
        ("h0", {}, "sb", True),
        ("h0", {}, "none", False),
        ("h1", {}, "sb", False),
        ("h0", {"type": "tap"}, "sb", False),
        ("h0", {"network": "net1"}, "sb", True),
        ("h1", {"network": "net1"}, "sb", False),
    ],
)
def test_the_attaching_task_waits_unless_a_nic_can_move(host, nic, wait, waits):
    site = SurveyedSite(count=2)
    site.plan()
    instance = site.variables["ovn_instances"][0]
    site.variables.update(ovn_wait=wait, ovn_instances=[{**instance, "host": host, "nics": [{**instance["nics"][0], **nic}]}])
    assert {share["waits"] for share in Nics(site.site()).distribute().values()} == {waits}
