# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reject deleting the last child of a row that the schema requires to have one, such as a meter's last band."""

from __future__ import annotations

from ...errors import Fault
from ...ovsdb import operations as op
from ...ovsdb.database import Database
from ..state.change import Plan
from ..state.have import LABEL_COLUMNS, Existing, members


def check_required_children(plan: Plan, database: Database) -> list[Fault]:
    going = {change.uuid for change in plan.changes if change.action == "delete"}
    if not going:
        return []
    schema = database.schema
    places = [
        (table, uuid, column)
        for (table, uuid, column), (coming, _leaving) in plan.moves().items()
        if schema[table][column].least and not coming and uuid not in going
    ]
    queries = [
        op.select(table, [op.by_uuid(uuid)], [column, *schema[table].columns.keys() & LABEL_COLUMNS]) for table, uuid, column in places
    ]
    return [
        Fault(
            "",
            (
                f"{Existing(table, uuid, row).label} would be left without {column}, but the database requires at least one entry. "
                f"Keep at least one entry in {column}, or delete that row too."
            ),
        )
        for (table, uuid, column), rows in zip(places, database.read_in_pieces(queries))
        for row in rows
        if members(row[column]) <= going
    ]
