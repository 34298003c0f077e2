# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The summary names a gateway that becomes a cold standby exactly once."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.update.layout import cold_standby_effect
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.networks import _report_new_standbys
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import VALIDATION
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.planning import Inventory

EFFECT = cold_standby_effect("h1", ["web"])


@pytest.mark.parametrize(
    ("check_mode", "format_changes", "notices"), [(True, [EFFECT], []), (True, [], [EFFECT]), (False, [EFFECT], [EFFECT])]
)
def test_a_dry_run_does_not_repeat_the_format_update(check_mode: bool, format_changes: list[str], notices: list[str]) -> None:
    inventory = Inventory({"h0": {}, "h1": {}}, ovn_northbound_connection="unix:nb.sock")
    inventory.play["ansible_check_mode"] = check_mode
    site = inventory.site()
    group = {"network": "web", "chassis": [{"name": "h0", "priority": 2}, {"name": "h1", "priority": 1}]}
    site.stored.save_membership({"chassis": [], "gateways": [group]})
    run_state.save(VALIDATION, {"format_changes": format_changes})

    _report_new_standbys(site, [{"name": "web", "chassis_standby": ["h1"]}])

    assert journal.read().notices == notices
