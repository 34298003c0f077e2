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
from .row_owner import whose

PLACES = (nb.LOGICAL_SWITCH, nb.LOGICAL_ROUTER, nb.PORT_GROUP)


def strangers(session: Session) -> list[dict]:
    """Return each unmanaged row with its parent and, if recognisable, the system that created it. Uses one request."""
    schema = session.schema
    held = {place.name: [column for column in children_of(place) if column in schema[place.name].columns] for place in PLACES}
    children = {children_of(place)[column][0].name for place in PLACES for column in held[place.name]}
    queries = [op.select(name, [], ["_uuid", "name", "external_ids", *columns]) for name, columns in held.items()]
    queries += [op.select(name, [], ["_uuid", "external_ids", *(each for each in LABEL_COLUMNS if each in schema[name].columns)])
                for name in sorted(children)]
    answers = session.read(queries)
    unmarked = {row["_uuid"]: Existing(name, row["_uuid"], row) for name, rows in zip(sorted(children), answers[len(held):])
                for row in rows if row["external_ids"].keys().isdisjoint((OWNER_MARK, "ic-learned-route"))}
    return [
        {"row": unmarked[uuid].label, "at": Existing(name, place["_uuid"], place).label, "whose": whose(unmarked[uuid])}
        for (name, columns), places in zip(held.items(), answers) for place in places if ENTRY_MARKS & place["external_ids"].keys()
        for column in columns for uuid in sorted(place[column] & unmarked.keys())
    ]
