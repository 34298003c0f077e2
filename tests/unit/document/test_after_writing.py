# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A task that fails after its transaction has landed does not say that nothing was changed."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.session import Session
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import connection, networks

NIC = {"networks": [{"name": "n1", "ipv4_address": "10.0.0.1/24"}], "network_nics": [{"network": "n1", "instance": "c1"}]}


@pytest.mark.parametrize(
    "work, arguments, options",
    [
        (networks.run_networks, networks.ARGUMENTS, {**NIC, "wait": "sb", "wait_timeout": 1}),
        (connection.run_nb_connection, connection.NB_TASK.argument_spec, {"target": "ptcp:6641:127.0.0.1"}),
    ],
    ids=["waiting for ovn-northd", "looking whether it listens"],
)
def test_a_server_that_dies_afterwards_has_the_rows(database, monkeypatch, work, arguments, options):
    commit = Session.commit

    def last(session, *operations, **rest):
        reply = commit(session, *operations, **rest)
        database.server.stop()
        return reply

    monkeypatch.setattr(Session, "commit", last)
    with pytest.raises(OvnError, match="was committed") as raised:
        work(database.params(arguments, options), False)
    assert "Nothing was changed" not in str(raised.value)
