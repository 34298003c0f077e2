# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which hosts read the control plane, and when a site counts as having no databases."""

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import control_plane

from ....support.planning import Inventory

pytestmark = pytest.mark.once
ABSENT = {"model": "absent", "running": False}


@pytest.fixture
def inventory():
    inventory = Inventory({f"h{number}": {"ansible_host": f"198.18.4.{number + 1}"} for number in range(6)}, ovn_tls=False)
    inventory.add_group("ovn_central", ["h4"])
    inventory.play["__common_play"] = "survey"
    return inventory


@pytest.mark.parametrize(("second", "variables", "expected"), [
    (ABSENT, {}, True), ({**ABSENT, "model": "clustered"}, {}, False), ({**ABSENT, "running": True}, {}, False), (None, {}, False),
    (ABSENT, {"ovn_southbound_connection": "tcp:198.18.9.9:6642"}, False),
])
def test_stopped_unread_and_external_databases_may_have_data(inventory, second, variables, expected):
    inventory.variables.update(variables)
    for host, database in (("h0", ABSENT), ("h4", second))[:2 if second else 1]:
        result = {"checks": [{"type": "cluster_info", "converged": True, "result": {"databases": [database]}}]}
        control_plane.read(Context(inventory.site(host), lambda _name, _arguments, result=result: result))
    assert control_plane.has_no_databases(inventory.site()) is expected
