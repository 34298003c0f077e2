# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the DNS records that low-level tasks and other tools have added to the switches of networks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ...model import northbound as nb
from ...model.marks import ENTRY_MARKS
from ...model.rows import Ref
from ...network.document.takeover import NAME_KEY
from ...ovsdb import operations as op
from ...ovsdb.database import Database


def read_custom_names(database: Database, switches: Mapping[str, str], ports: Iterable[str]) -> dict[str, dict[str, str]]:
    """Return for each switch the names in such records, each with a description of its row.

    `switches` has UUIDs by name. The rows of the NICs with these `ports` need not be read.
    """
    replies = database.read_in_pieces(
        [op.select(nb.LOGICAL_SWITCH.name, [op.by_uuid(uuid)], ["dns_records"]) for uuid in switches.values()]
    )
    of_nics = {Ref(nb.DNS, (port,)).uuid for port in ports}
    linked = {switch: sorted(uuid for row in rows for uuid in row["dns_records"] - of_nics) for switch, rows in zip(switches, replies)}
    uuids = sorted({uuid for some in linked.values() for uuid in some})
    marks = database.read_in_pieces([op.select(nb.DNS.name, [op.by_uuid(uuid)], ["_uuid", "external_ids"]) for uuid in uuids])
    custom = {row["_uuid"]: row["external_ids"] for rows in marks for row in rows if ENTRY_MARKS.isdisjoint(row["external_ids"])}
    records = database.read_in_pieces([op.select(nb.DNS.name, [op.by_uuid(uuid)], ["_uuid", "records"]) for uuid in custom])
    names = {row["_uuid"]: row["records"] for rows in records for row in rows}
    return {
        switch: {name.lower(): f"the DNS row {custom[uuid].get(NAME_KEY, uuid)}" for uuid in some for name in names.get(uuid, ())}
        for switch, some in linked.items()
    }
