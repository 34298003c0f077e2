# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare a backup with the running database, to show what a restore would change."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ..errors import first_few
from ..ovsdb import operations as op
from ..ovsdb.transport import TIMEOUTS, RpcError
from .exchange import tool
from .places import Places

Rows = dict[str, dict[str, Any]]
# Status columns that the daemons write again after a restore.
STATUS_COLUMNS = {"up", "status", "is_connected", "nb_cfg", "sb_cfg", "hv_cfg", "nb_cfg_timestamp", "sb_cfg_timestamp", "hv_cfg_timestamp"}
MAX_LABEL = 60
# The first of these columns that has a value identifies a row to the user.
LABEL_COLUMNS = ("name", "match", "external_ip", "ip_prefix", "dst_ip", "cidr", "chassis_name", "target")


def differences(place: Places, source: Path, schema: dict[str, Any]) -> list[str] | None:
    """Return a line per table and kind of change, or None if the local server cannot be read. C(schema) is that of the backup."""
    try:
        current_schema = place.call("get_schema")
        current_queries = _queries(current_schema) if current_schema else []
        replies = place.call("transact", *current_queries)
    except (RpcError, *TIMEOUTS):
        return None
    if not replies:
        return None
    queries = _queries(schema)
    current = _by_table(current_queries, replies)
    saved = _by_table(queries, json.loads(tool("query", source, json.dumps([place.database, *queries]))))
    return [line for table in sorted({*current, *saved}) for line in _compare(table, current.get(table, {}), saved.get(table, {}))]


def _queries(schema: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the select operations. Of the southbound database only chassis are compared, because the daemons recompute the rest."""
    if schema["name"] == "OVN_Southbound":
        return [op.select("Chassis", [], ["_uuid", "name"])]
    return [op.select(name, [], ["_uuid", *(table["columns"].keys() - STATUS_COLUMNS)]) for name, table in schema["tables"].items()]


def _by_table(queries: list[dict[str, Any]], replies: list[dict[str, Any]]) -> dict[str, Rows]:
    return {query["table"]: {row["_uuid"][1]: row for row in reply["rows"]} for query, reply in zip(queries, replies)}


def _compare(table: str, current: Rows, saved: Rows) -> Iterator[str]:
    changes = {
        "delete": [row for uuid, row in current.items() if uuid not in saved],
        "recreate": [row for uuid, row in saved.items() if uuid not in current],
        "revert": [row for uuid, row in current.items() if {**saved.get(uuid, {}), **row} != {**row, **saved.get(uuid, {})}],
    }
    for action, rows in changes.items():
        if rows:
            yield f"{table}: {len(rows)} to {action} ({first_few(sorted(map(_label, rows)), 10)})"


def _label(row: dict[str, Any]) -> str:
    label: str = next((row[column] for column in LABEL_COLUMNS if row.get(column) and isinstance(row[column], str)), row["_uuid"][1][:8])
    return label if len(label) <= MAX_LABEL else f"{label[:MAX_LABEL]}..."
