# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""When the site playbook plans to take a stopped member of a pool out of service."""

import pytest

pytest.importorskip("ansible.cli")

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.stored import MEMBERSHIP

from ....support.planning import SurveyedSite
from .test_recovery import BALANCERS


@pytest.mark.parametrize(("check", "verify", "planned"), [(True, True, False), (True, False, True), (False, True, True)])
def test_a_stopped_member_does_not_fail_a_verification(check, verify, planned):
    inventory = SurveyedSite()
    inventory.variables.update(ovn_network_load_balancers=BALANCERS, ovn_plan_verify=verify)
    inventory.play.update(ansible_check_mode=check, __common_play="validation")
    site = inventory.site()
    run_state.save(MEMBERSHIP.of(site.hosts.site_id), {"evacuated": []})
    context = Context(site, lambda _module, _arguments: {"changed": True})
    assert networks._has_unprobed_backends(context, Networks(site)) == planned
