# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which hosts read the control plane, and when a site counts as having no databases."""

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import central, control_plane

from ....support.planning import Inventory

pytestmark = pytest.mark.once
ABSENT = {"model": "absent", "running": False}


@pytest.fixture
def inventory():
    inventory = Inventory({f"h{number}": {"ansible_host": f"198.18.4.{number + 1}"} for number in range(6)}, ovn_tls=False)
    inventory.add_group("ovn_central", ["h4"])
    inventory.play["__common_play"] = "survey"
    return inventory


@pytest.mark.parametrize(
    ("second", "variables", "expected"),
    [
        (ABSENT, {}, True),
        ({**ABSENT, "model": "clustered"}, {}, False),
        ({**ABSENT, "running": True}, {}, False),
        (None, {}, False),
        (ABSENT, {"ovn_southbound_connection": "tcp:198.18.9.9:6642"}, False),
    ],
)
def test_stopped_unread_and_external_databases_may_have_data(inventory, second, variables, expected):
    inventory.variables.update(variables)
    for host, database in (("h0", ABSENT), ("h4", second))[: 2 if second else 1]:
        result = {"checks": [{"type": "cluster_info", "converged": True, "result": {"databases": [database]}}]}
        control_plane.read(Context(inventory.site(host), lambda _name, _arguments, result=result: result))
    assert control_plane.has_no_databases(inventory.site()) is expected


@pytest.mark.parametrize(("timer", "changes"), [(None, 0), ("8000", 0), (4000, 1)])
def test_only_an_explicit_election_timer_is_applied(inventory, monkeypatch, timer, changes):
    for module in (control_plane, central):
        monkeypatch.setattr(
            module, "cluster_plan", lambda *_members, **_settings: {**dict.fromkeys(control_plane.CLUSTER_WORK, ()), "steps": {}}
        )
    inventory.variables["ovn_central_election_timer"] = timer
    database = {"name": "OVN_Northbound", "role": "leader", "address": "", "election_timer": 8000}
    members = [
        {"item": host, "ready": True, "guarded": None, "databases": [{**database, "term": term}]} for host, term in (("h0", 1), ("h4", 2))
    ]
    for member in members:
        result = {"checks": [{"type": "cluster_info", "converged": True, "result": member}]}
        control_plane.read(Context(inventory.site(member["item"]), lambda _name, _arguments, result=result: result))
    compared = control_plane.compare(inventory.site())
    assert (compared.central_settled, len(compared.pending)) == (not changes, changes)
    inventory.play["__central_members"] = {"results": members}
    work = central.plan(Context(inventory.site(), None))
    assert (work["updates"], [each["host"] for each in work["timers"]]) == (["election_timer"] * changes, ["h4"] * changes)
