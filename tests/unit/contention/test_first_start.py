# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""On a new site, ovn-northd creates the global row of each database, possibly between a task's read and its write."""

from __future__ import annotations

import pytest

from ...support.servers import Server
from ...support.tasks import as_module
from ..conftest import Database


@pytest.mark.each_release
@pytest.mark.parametrize("short, name", [("nb", "OVN_Northbound"), ("sb", "OVN_Southbound")])
def test_a_listener_joins_the_global_row_that_northd_has_just_created(short, name, short_path, schema_root, request, just_before, capsys):
    server = Server(short_path, schema_root, name)
    request.addfinalizer(server.stop)
    database, table = Database(server), f"{short.upper()}_Global"
    acted = just_before(lambda: database.insert(table, nb_cfg=7), 1)
    arguments = {"target": f"punix:{short_path}/listener", f"{short}_connection": [server.endpoint]}

    result = as_module(capsys, f"{short}_connection", arguments, diff=False)

    assert acted and not result.get("failed"), result.get("msg")
    row = database.row(table)
    assert (row["nb_cfg"], row["connections"]) == (7, {database.row("Connection")["_uuid"]})
