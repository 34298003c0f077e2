# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The topology task: one document of any northbound rows, applied as one transaction; and its way back."""

from __future__ import annotations

from functools import cache

from ..apply import TaskOptions, apply_northbound
from ..arguments import CONNECTION, NORTHBOUND, WAIT, merge
from ..connect import Connection, read_only
from ..errors import Fault, InvalidInput
from ..model import northbound as nb
from ..model.builder import ROOTS, topology_want
from ..model.export import columns_of, export
from ..model.keys import raw_key
from ..model.marks import ENTRY_MARKS, OWNER_MARK
from ..model.northbound import TABLES
from ..model.outline import outline
from ..model.purge import PURGE, read_purge_limits
from ..model.rows import Scope, Spared, Want
from ..model.table import Table
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..ovsdb.schema import Schema
from ..reconcile.engine import Outcome
from ..reconcile.rollback import DANGLING
from ..run import uncollected
from . import backup
from .backup import is_wanted, record_rollback, require_backup_dir, rollback_records
from .multicast_groups import repair_multicast_groups

ARGUMENTS = merge(
    {
        "topology": {"type": "dict"},
        "state": {"type": "str", "choices": ["merged", "replaced", "overridden", "absent"], "default": "merged"},
        "adopt": {"type": "bool", "default": False},
    },
    backup.ARGUMENTS,
    PURGE,
    NORTHBOUND,
    WAIT,
)
RULES = {"required_one_of": [("topology", "rollback")]}
# What the names of the ways back begin with.
KIND = "topology-"
INFO_ARGUMENTS = merge(
    {
        "owner": {"type": "str"},
        "objects": {"type": "dict"},
    },
    CONNECTION,
)
# What belongs to networks, which have modules of their own. The chassis of their gateways bear no mark in older databases.
NETWORKS = Spared(ENTRY_MARKS, (nb.HA_CHASSIS, nb.GATEWAY_CHASSIS))


@uncollected
def run_topology(params: dict, check_mode: bool) -> dict:
    params = _taking_back(params) if params["rollback"] else params
    params = _split_dangling(params)
    keeps = is_wanted(params) and not check_mode
    kept: dict = {}
    if keeps and params["backup"]:
        require_backup_dir(params)

    def landed(outcome: Outcome) -> None:
        kept.update(record_rollback(params, outcome.back(), KIND))

    # Rows that may go are read whole, which an outline does not know how to do.
    hints = outline(params["topology"]) if params["state"] == "merged" else None
    result = apply_northbound(TaskOptions.of(params, check_mode), cache(lambda _: _want(params)), adopt=params["adopt"], hints=hints,
                              landed=landed if keeps else None, low_level=True)
    return repair_multicast_groups(TaskOptions.of(params, check_mode), {**result, **kept})


def _taking_back(params: dict) -> dict:
    """The parameters of the task that takes a change back."""
    (kept,) = rollback_records(params, KIND)
    return {**params, "owner": kept["owner"], "topology": kept["document"], "state": "merged", "adopt": False}


def _split_dangling(params: dict) -> dict:
    """Return the parameters with the dangling references of rollback data moved out of the topology."""
    topology = dict(params["topology"])
    dangling = topology.pop(DANGLING, {})
    if not isinstance(dangling, dict) or not all(isinstance(names, list) for names in dangling.values()):
        raise InvalidInput([Fault(f"topology.{DANGLING}", f"{dangling!r} is not a dictionary of lists. Pass the return value previous unchanged.")])
    return {**params, "topology": topology, DANGLING: dangling}


def _want(params: dict) -> Want:
    want = topology_want(params["topology"], params["state"])
    # A change is taken back whatever rows name each other by a text: so they did before it.
    want.closed = bool(params["rollback"])
    want.limits = read_purge_limits(params)
    want.dangling = params[DANGLING]
    want.spared = NETWORKS
    if params["state"] == "overridden":
        _require_rows(want, params)
        want.scopes = owned(params["owner"])
        # What can bear no mark is the owner's where it hangs at a row that is named.
        want.exact = [(link, table) for link, table in want.exact if "external_ids" not in table.by_column]
    return want


def owned(owner: str) -> list[Scope]:
    """All rows of one owner."""
    marks = ((OWNER_MARK, owner),)
    return [Scope(table, marks) for table in TABLES.values() if not table.is_only_row]


def _require_rows(want: Want, params: dict) -> None:
    if not want.rows and not params["allow_empty"]:
        raise InvalidInput([Fault("topology", (
            f"the topology is empty, so state: overridden would delete all OVN objects owned by {params['owner']!r}. "
            "Set allow_empty: true to confirm."
        ))])


@uncollected
@read_only
def run_topology_info(params: dict, connection: Connection) -> dict:
    accept = _selection(params)
    with connection.northbound() as session:
        found = export(session.schema, _read(session), accept)
        return {"changed": False, "topology": dict(sorted({**_lists(session.schema, params["objects"]), **found}.items()))}


def _lists(schema: Schema, objects: dict | None) -> dict[str, list]:
    """An empty list for each kind that was asked for and may have none; the one map of nb_global would unset all it does not hold."""
    return {plural: [] for plural, table in ROOTS.items() if table.key and table.name in schema.tables and (objects is None or plural in objects)}


def _selection(params: dict):
    """Which rows are asked for: all, one owner's, or those that are named."""
    objects = params["objects"]
    faults = [Fault(f"objects.{plural}", f"unknown object type. Valid types are: {', '.join(sorted(ROOTS))}.")
              for plural in objects or () if plural not in ROOTS]
    if faults:
        raise InvalidInput(faults)
    named = {(ROOTS[plural], str(name)) for plural, names in (objects or {}).items()
             for name in (names if isinstance(names, list) else [] if names is None else [names])}

    def accept(table: Table, row: dict, inside: bool) -> bool:
        owned = inside if "external_ids" not in row else row["external_ids"].get(OWNER_MARK) == params["owner"]
        if params["owner"] is not None and not owned:
            return False
        return objects is None or inside or _is_named(table, row, named) or (not table.key and table.plural in objects)

    return accept


def _is_named(table: Table, row: dict, named: set) -> bool:
    return (table, row["_uuid"]) in named or (bool(table.key) and (table, str(raw_key(table, row)[0])) in named)


def _read(session: Database) -> dict[str, list[dict]]:
    tables = [table for name, table in TABLES.items() if name in session.schema.tables]
    queries = [op.select(table.name, [], _columns(session.schema, table)) for table in tables]
    return dict(zip((table.name for table in tables), session.read(queries)))


def _columns(schema: Schema, table: Table) -> list[str]:
    return ["_uuid", *sorted(columns_of(table) & schema[table.name].columns.keys())]
