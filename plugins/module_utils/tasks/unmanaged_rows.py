# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find unmanaged rows in managed switches, routers and port groups."""

from __future__ import annotations

from ..model import northbound as nb
from ..model.entry_schema import children_of
from ..model.marks import ENTRY_MARKS, OWNER_MARK
from ..ovsdb import operations as op
from ..ovsdb.session import Session
from ..reconcile.state.have import LABEL_COLUMNS, Existing
from .row_owner import describe_owner

PARENT_TABLES = (nb.LOGICAL_SWITCH, nb.LOGICAL_ROUTER, nb.PORT_GROUP)


def unmanaged_rows(session: Session) -> list[dict]:
    """Return each unmanaged row with its parent and, if recognisable, the system that created it. Uses one request."""
    schema = session.schema
    held = {parent.name: [column for column in children_of(parent) if column in schema[parent.name].columns] for parent in PARENT_TABLES}
    children = {children_of(parent)[column][0].name for parent in PARENT_TABLES for column in held[parent.name]}
    queries = [op.select(name, [], ["_uuid", "name", "external_ids", *columns]) for name, columns in held.items()]
    queries += [
        op.select(name, [], ["_uuid", "external_ids", *(each for each in LABEL_COLUMNS if each in schema[name].columns)])
        for name in sorted(children)
    ]
    answers = session.read(queries)
    unmarked = {
        row["_uuid"]: Existing(name, row["_uuid"], row)
        for name, rows in zip(sorted(children), answers[len(held) :])
        for row in rows
        if row["external_ids"].keys().isdisjoint((OWNER_MARK, "ic-learned-route"))
    }
    return [
        {"row": unmarked[uuid].label, "at": Existing(name, parent["_uuid"], parent).label, "whose": describe_owner(unmarked[uuid])}
        for (name, columns), parents in zip(held.items(), answers)
        for parent in parents
        if ENTRY_MARKS & parent["external_ids"].keys()
        for column in columns
        for uuid in sorted(parent[column] & unmarked.keys())
    ]
