# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The instance_nic role in an application's play: moves between calls, predicted ACLs and a missing central host."""

import pytest

pytest.importorskip("ansible.cli")

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import instance_moves, networks, nics
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import predicted_acls, run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.nics import Nics
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.planning import Inventory

pytestmark = pytest.mark.once
ON_H0, ON_H1 = {"host": "h0"}, {"host": "h1"}


@pytest.mark.parametrize(
    ("calls", "is_move"),
    [
        ([ON_H0, ON_H1], True),
        ([ON_H0, {**ON_H1, "state": "absent"}, ON_H1], True),
        ([ON_H0, ON_H0, {**ON_H1, "name": "other"}], False),
        ([ON_H0, {**ON_H0, "state": "absent"}, ON_H1], False),
        ([{**ON_H0, "migrate_to": "h1"}, ON_H1], False),
        ([ON_H0, {**ON_H1, "play": "later"}], False),
    ],
)
def test_a_move_between_calls_names_both_hosts(calls, is_move):
    inventory = Inventory({"h0": {}, "h1": {}})
    for call in map(dict, calls):
        play = call.pop("play", "first")
        inventory.play["ovn_instances"] = [{"name": "shop", "nics": [{"network": "net0", "type": "tap", "host_name": "tap0"}], **call}]
        instance_moves.warn_of_moves(play, Nics(inventory.site()).entries)
    assert ["shop from h0 to h1" in each for each in journal.read().notices] == [True] * is_move


def test_a_dry_run_adds_the_acls_of_module_tasks_only_if_a_nic_needs_one():
    def predicted(*acls):
        site = inventory.site()
        site.stored.save_networks({"document": {"networks": [{"name": "net0"}], "network_acls": [{"name": "old"}]}})
        return networks.predicted_dependencies(site, [{"network": "net0", "security_acls": list(acls)}]).get("network_acls")

    inventory = Inventory({"h0": {}})
    inventory.play["ansible_check_mode"] = True
    run_state.save(networks.PREDICTED_RESOURCES.of(inventory.site().hosts.site_id), {"network_acls": [{"name": "listed"}]})
    for arguments in ({"name": "own", "egress": [], "timeout": 5}, {"name": "gone"}, {"name": "gone", "state": "absent"}):
        predicted_acls.record("network_acl", {**arguments, "_ansible_check_mode": True})
    assert predicted("old") is None and predicted("listed") == [{"name": "listed"}]
    assert predicted("own") == [{"name": "listed"}, {"name": "own", "egress": []}]


@pytest.mark.parametrize("step", [nics.prepare, networks.prepare])
def test_an_empty_central_group_is_one_error(step):
    site = Inventory({"h0": {}}, ovn_central_group="dbservers").site()
    with pytest.raises(InvalidInput, match="dbservers") as raised:
        step(Context(site, None, user_play="play"))
    assert [each.path for each in raised.value.faults] == ["ovn_central_group"]
