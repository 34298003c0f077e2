# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The first run of the site playbook rejects what the second would, although it has no database to compare with."""

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import networks, survey
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.planning import ManagedSite

pytestmark = pytest.mark.once
NO_DATABASE = {"type": "cluster_info", "converged": True, "result": {"databases": [{"model": "absent", "running": False}], "ready": False}}
ANSWERS = {"survey": {"checks": [NO_DATABASE]}, "networks": {"failed": True, "msg": "The database is unreachable."}}


def validate_new_site(source, **variables):
    inventory = ManagedSite()
    inventory.variables["ovn_network_acls"] = [{"name": "web", "ingress": [{"action": "allow", "source": source}]}]
    inventory.variables.update(variables, ovn_prune_max_deletes=20)
    run_state.start_playbook()
    run_state.save(inventory.site("h0").db.detection_key, {"reachable": True, "host": "", "tls": True})
    try:
        for step in (survey.read, networks.validate):
            step(Context(inventory.site("h0"), lambda name, _arguments: ANSWERS[name]))
    finally:
        run_state.discard(journal.UNREPORTED)


def test_a_new_site_rejects_misleading_input():
    validate_new_site("10.0.0.0/24")
    with pytest.raises(PlanError, match=r"ovn_network_acls\[0\].*10\.0\.0\.5/24"):
        validate_new_site("10.0.0.5/24")


def test_a_rebuild_can_postpone_that():
    validate_new_site("10.0.0.5/24", ovn_accept_format="later")
    assert not networks.Validation.load().plan
