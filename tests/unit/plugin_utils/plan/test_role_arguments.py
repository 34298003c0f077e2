# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The site playbook rejects a variable of the wrong type exactly when a role would."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ....support.planning import SurveyedSite, trusted


def rejected(site):
    with pytest.raises(InvalidInput) as caught:
        site.plan()
    assert len(str(caught.value)) < 200
    return [fault.path for fault in caught.value.faults]


@pytest.mark.parametrize("value", ["one", trusted("{{ 'one' }}")])
def test_the_network_role_always_runs(value):
    site = SurveyedSite()
    site.variables["ovn_max_gateways"] = value
    assert rejected(site) == ["ovn_max_gateways"]


def test_another_role_must_have_work_on_the_host():
    site = SurveyedSite()
    site.inventory.get_host("h2").vars["ovn_ovs_bridges"] = [{"name": "br-a", "stp_enable": "maybe"}]
    site.differing = {"h1": "chassis"}
    assert site.plan().work["chassis"] == ["h1"]
    site.differing = {"h2": "chassis"}
    assert rejected(site) == ["ovn_ovs_bridges[0].stp_enable"]
