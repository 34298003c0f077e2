# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A database for tests that draw many examples."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

import pytest
from hypothesis import strategies as st

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.samples import documents, normal, revisions
from ...support.servers import Server
from ..conftest import Database

STATES = ("merged", "replaced", "overridden")


class Board(Database):
    """A database that is wiped clean between examples."""

    def __init__(self, server: Server):
        super().__init__(server)
        self.schema = server.session().schema

    def wipe(self) -> None:
        self.write(*(op.delete(name, []) for name in self.schema.tables))

    def changed(self, data, folder: Path) -> tuple[dict, bool]:
        """Apply a random change to a database with managed, foreign and unowned rows.

        Return the previous state, and whether rollback data was saved.
        """
        self.wipe()
        others, ours = data.draw(documents(self.schema)), data.draw(revisions(self.schema, roots_stay=data.draw(st.booleans())))
        first, second = data.draw(st.permutations([*ours, {}]))[:2]
        for document, owner in ((others, "other"), (first, "ansible")):
            with suppress(InvalidInput):  # the two inputs may be invalid in combination
                self.topology(document, owner=owner)
        marked = [table for table in sorted(self.schema.tables) if "external_ids" in self.schema[table].columns]
        bare = data.draw(st.lists(st.sampled_from(marked), max_size=5, unique=True))
        self.write(*(op.mutate(table, [], [["external_ids", "delete", ["set", ["overlay_owner"]]]]) for table in bare))
        before, state = self.settled(), data.draw(st.sampled_from([*STATES, "absent"]))
        try:
            done = self.topology(second, state=state, allow_empty=True, backup=True, backup_dir=str(folder))
        except OvnError:  # for example, it would delete a row that a foreign row depends on
            return before, False
        return before, done["changed"]

    def settled(self) -> dict:
        """Return all rows, except the VLAN tags that ovn-northd copies from the requested ones. It does not run here."""
        rows = self.dump()
        for port in rows["Logical_Switch_Port"]:
            port["tag"] = port["tag"] if port["tag_request"] is None else port["tag_request"]
        return rows

    def uuids(self) -> set[str]:
        return {row["_uuid"] for rows in self.dump().values() for row in rows}

    def normal_export(self) -> dict:
        return normal(self.schema, self.export())


@pytest.fixture(scope="module")
def board(tmp_path_factory, schema_root):
    server = Server(tmp_path_factory.mktemp("p"), schema_root, "OVN_Northbound")
    yield Board(server)
    server.stop()
