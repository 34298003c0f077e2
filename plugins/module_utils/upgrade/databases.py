# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the health of the OVN databases, and convert their schemas."""

from __future__ import annotations

import json
import tempfile
from pathlib import Path
from typing import Any

from ..cluster.backup import _fetch, convert_file
from ..cluster.downgrade import downgrade_operations
from ..cluster.files import records
from ..cluster.places import Places
from ..cluster.schema import served_version
from ..cluster.status import ask_status, read_storage
from ..errors import OvnError, Refused, first_few
from ..model.marks import NETWORK_MARK, NIC_NETWORK_MARK
from ..ovsdb import operations as op
from ..prerequisites import pinning
from .system import run, wait_until_healthy

PORT = "Logical_Switch_Port"
EMPTY = ["set", []]


def database_problems(place: Places, all_members: bool = True) -> list[str]:
    """Return the reasons why the local server, or optionally its connection to another RAFT member, is unhealthy."""
    running, status = ask_status(place)
    if not running or not served_version(place):
        return [f"the {place.database} server is not running or has not loaded its database"]
    if status and not status.settled:
        return [f"the {place.database} server has no RAFT leader"]
    if (storage := read_storage(place.ask("ovsdb-server/get-db-storage-status", place.database) or "")) != "ok":
        return [f"the storage of {place.database} failed: {storage}"]
    peers = status.servers if status and all_members else ()
    return [f"the {place.database} server has no connection to the RAFT member {peer.address}" for peer in peers if not peer.connected]


def transact(place: Places, *operations: dict[str, Any]) -> list[dict[str, Any]]:
    """Run a transaction on the local server and return the rows of its last operation."""
    results = place.call("transact", *operations)
    if not results or any(not result or "error" in result for result in results):
        raise OvnError(f"a transaction on {place.database} failed: {results or 'the server closed the connection'}")
    return results[-1].get("rows", [])


def local_chassis(southbound: Places) -> list[str]:
    """Return the names of the registered chassis, without those of other interconnected sites."""
    rows = transact(southbound, op.select("Chassis", [], ["name", "other_config"]))
    return sorted(row["name"] for row in rows if ["is-remote", "true"] not in row["other_config"][1])


def pinned_chassis(northbound: Places) -> list[str]:
    """Return the chassis that are recorded as pinned."""
    rows = transact(northbound, op.select("NB_Global", [], ["external_ids"]))
    return pinning.recorded_chassis(dict(rows[0]["external_ids"][1])) if rows else []


def record_pinned_chassis(northbound: Places, chassis: list[str]) -> None:
    """Replace the record of the pinned chassis, or delete it if there are none."""
    entries = [[pinning.KEY, "\n".join(chassis)]] if chassis else []
    transact(
        northbound, op.mutate("NB_Global", [], [["external_ids", "delete", pinning.KEY], ["external_ids", "insert", ["map", entries]]])
    )


def unassigned_permissions(southbound: Places) -> dict[str, str]:
    """Return the tables of the RBAC permissions that no role has, by UUID.

    When ovn-northd 23.03 replaces a permission of another release, its role does not get the new row. All transactions of a chassis then
    fail while it tries to write to that table.
    """
    permissions = transact(southbound, op.select("RBAC_Permission", [], ["_uuid", "table"]))
    assigned = [
        uuid for role in transact(southbound, op.select("RBAC_Role", [], ["permissions"])) for _table, uuid in role["permissions"][1]
    ]
    return {row["_uuid"][1]: row["table"] for row in permissions if row["_uuid"] not in assigned}


def delete_permissions(southbound: Places, uuids: list[str]) -> None:
    """Delete RBAC permissions. ovn-northd creates and assigns those that it needs."""
    transact(southbound, *(op.delete("RBAC_Permission", [op.by_uuid(uuid)]) for uuid in uuids))


def unrequested_tags(northbound: Places) -> dict[str, int]:
    """Return the VLAN of each port that has a tag but no tag_request, by name. ovn-northd 26.03.2 and later clear such a tag."""
    rows = transact(northbound, op.select(PORT, [["tag", "!=", EMPTY], ["tag_request", "==", EMPTY]], ["name", "tag"]))
    return {row["name"]: row["tag"] for row in rows}


def request_tags(northbound: Places, tags: dict[str, int]) -> None:
    """Set tag_request on those of the ports that have not changed meanwhile."""
    updates = [
        op.update(PORT, [["name", "==", name], ["tag", "==", tag], ["tag_request", "==", EMPTY]], {"tag_request": tag})
        for name, tag in tags.items()
    ]
    transact(northbound, *updates)


def needs_conversion(place: Places) -> bool:
    """Return whether the served schema differs from the schema file."""
    served, wanted = place.call("get_schema") or {}, json.loads(place.schema.read_bytes())
    return any(served.get(key) != wanted.get(key) for key in ("version", "cksum"))


def conversion_problems(place: Places) -> list[str]:
    """Convert a copy of the database, and return the reasons why the conversion fails or would drop northbound configuration."""
    schema = json.loads(place.schema.read_bytes())
    with tempfile.TemporaryDirectory() as directory:
        copy = Path(directory, "copy.db")
        _fetch(place, copy)
        try:
            convert_file(copy, place.schema, Path(directory, "converted.db"))
        except Refused as exc:
            return [f"a copy of {place.database} cannot be converted to the schema {schema['version']}: {exc.reason.rstrip('.')}"]
        dropped = _dropped_columns(copy, schema["tables"]) if place.database == "OVN_Northbound" else []
    return [f"{place.database} has data in {first_few(dropped)}, which the schema {schema['version']} lacks"] if dropped else []


def _dropped_columns(backup: Path, tables: dict[str, Any]) -> list[str]:
    """Return the columns that have a value in the backup but do not exist in the given tables. Status is not configuration."""
    _schema, *transactions = (record for _model, record in records(backup))
    return sorted(
        {
            f"{table}.{column}"
            for transaction in transactions
            for table, rows in transaction.items()
            if not table.startswith("_")
            for row in rows.values()
            for column, value in row.items()
            if column not in tables.get(table, {}).get("columns", {})
            and column != "status"
            and value not in ("", 0, ["set", []], ["map", []])
            and not _is_automatic(table, column, row)
        }
    )


def _is_automatic(table: str, column: str, row: dict[str, Any]) -> bool:
    """Return whether the collection sets a value only because the release supports it. It adapts such rows after a rollback."""
    if (table, column, row[column]) != ("DNS", "options", ["map", [["ovn-owned", "true"]]]):
        return False
    return any(key in (NETWORK_MARK, NIC_NETWORK_MARK) for key, _value in row.get("external_ids", ("map", ()))[1])


def convert(place: Places) -> None:
    """Convert the running database to the installed schema. The server keeps its schema if that fails."""
    if changes := downgrade_operations(place.call("get_schema") or {}, json.loads(place.schema.read_bytes())):
        transact(place, *changes)
    run("ovsdb-client", f"--timeout={place.timeout}", "--no-leader-only", "convert", f"unix:{place.socket}", place.schema)
    wait_until_healthy(lambda: [f"{place.database} still has its previous schema"] if needs_conversion(place) else [], place.timeout)


def wait_for_propagation(northbound: Places, southbound: Places, chassis: list[str], northd_version: str) -> None:
    """Increment nb_cfg, and wait until ovn-northd and the given chassis have processed that change."""
    sequence: list[int] = []

    def problems() -> list[str]:
        if not sequence:
            rows = transact(northbound, op.mutate("NB_Global", [], [["nb_cfg", "+=", 1]]), op.select("NB_Global", [], ["nb_cfg"]))
            sequence.extend(row["nb_cfg"] for row in rows)
        # NB_Global.sb_cfg is not evidence: it can advance while the southbound server rejects every transaction of ovn-northd.
        root = transact(southbound, op.select("SB_Global", [], ["nb_cfg", "options"]))
        if not sequence or not root or root[0]["nb_cfg"] < sequence[0]:
            return ["ovn-northd does not write changes to the southbound database"]
        if not dict(root[0]["options"][1]).get("northd_internal_version", "").startswith(northd_version):
            return [f"the active ovn-northd is not version {northd_version}"]
        current = transact(southbound, op.select("Chassis_Private", [["nb_cfg", ">=", sequence[0]]], ["name"]))
        late = sorted(set(chassis) - {row["name"] for row in current})
        return [f"ovn-controller does not apply changes on the chassis {first_few(late)}"] if late else []

    wait_until_healthy(problems, northbound.timeout)
