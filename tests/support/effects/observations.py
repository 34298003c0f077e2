# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe database rows and module calls in a form that is the same in every run."""

from __future__ import annotations

import json
import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ..servers import Server

# The properties, each as KEY=VALUE, of each row or module call.
Observations = dict[str, list[str]]
# The table and the columns of each row, by UUID.
Rows = dict[str, tuple[str, dict[str, Any]]]

IDENTIFYING_COLUMNS = ("direction", "priority", "match", "type", "logical_ip", "external_ip", "ip_prefix", "cidr", "vip", "chassis_name")
# Counters, and the stored configuration, which the other compatibility tests cover.
IGNORED_COLUMNS = re.compile(r"_uuid|_version|(nb|sb|hv)_cfg|external_ids\.overlay_")
IDENTIFYING_ARGUMENTS = ("iface_id", "path", "dest", "name", "step", "target")
READ_ONLY_MODULES = re.compile(r".*_(info|facts)|setup|stat|find|slurp|survey|_ping_routers")


def read_rows(server: Server) -> Rows:
    with server.session() as session:
        tables = list(session.schema.tables)
        contents = session.read([op.select(table, [], list({"_uuid", *session.schema[table].columns})) for table in tables])
    return {str(row["_uuid"]): (table, row) for table, rows in zip(tables, contents) for row in rows}


def describe_rows(rows: Rows, deployed: Collection[str]) -> Observations:
    """Describe rows by names instead of UUIDs. A row that is not in `deployed` is marked, so that a recreated row differs too."""
    # References are reversed, so that an added child is one difference.
    parents = defaultdict(list)
    properties = defaultdict(list)
    for uuid, (table, row) in rows.items():
        for key, value in _columns(row):
            if value in rows:
                parents[value].append(f"in={_label(table, row)}.{key}")
            else:
                properties[uuid].append(f"{key}={value}")
    described = []
    for uuid, (table, row) in rows.items():
        label = _label(table, row)
        if len(parents[uuid]) == 1 and ("name" not in row or table == "ACL"):
            label += f" {parents[uuid].pop()}"
        described.append((f"row {label}", uuid if uuid in deployed else "new", sorted(properties[uuid] + parents[uuid])))
    result: Observations = {}
    seen: Counter[str] = Counter()
    for label, uuid, values in sorted(described):
        seen[label] += 1
        result[label if seen[label] == 1 else f"{label} #{seen[label]}"] = values if uuid in deployed else [*values, "created=true"]
    return result


def _label(table: str, row: dict[str, Any]) -> str:
    if row.get("name") and table != "ACL":
        return f"{table}[{row['name']}]"
    words = [str(row[column]) for column in IDENTIFYING_COLUMNS if column in row]
    # A DNS row keeps its label when it gains a name of the form INSTANCE.NETWORK.ovn.
    names = [name for name in row.get("records", ()) if not (name.endswith(".ovn") and name.count(".") > 1)]
    return f"{table}[{' '.join(words) or max(names, default='')}]"


def _columns(row: dict[str, Any]) -> Iterator[tuple[str, str]]:
    for column, value in row.items():
        if isinstance(value, dict):
            pairs = [(f"{column}.{key}", each) for key, each in value.items()]
        else:
            pairs = [(column, each) for each in (value if isinstance(value, (list, tuple, set, frozenset)) else [value])]
        yield from ((key, str(each)) for key, each in pairs if each not in (None, "") and not IGNORED_COLUMNS.match(key))


def describe_calls(calls: Iterable[dict[str, Any]]) -> Observations:
    """Describe the module calls that can change a host, regardless of their order and number."""
    work: dict[str, set[str]] = defaultdict(set)
    for call in calls:
        if call["check_mode"] or READ_ONLY_MODULES.fullmatch(call["module"]):
            continue
        arguments = {key: value for key, value in call["arguments"].items() if not key.startswith("_")}
        work[f"host {call['host']} {call['module']}[{_identity(arguments)}]"].update(_flattened("", arguments))
    return {subject: sorted(values) for subject, values in work.items()}


def _identity(arguments: dict[str, Any]) -> str:
    return next((arguments[key] for key in IDENTIFYING_ARGUMENTS if isinstance(arguments.get(key), str)), "")


def _flattened(path: str, value: Any) -> Iterator[str]:
    if isinstance(value, dict) and value:
        for key, each in value.items():
            yield from _flattened(f"{path}.{key}" if path else key, each)
    elif isinstance(value, list) and value and all(isinstance(each, dict) for each in value):
        for index, each in enumerate(value):
            yield from _flattened(f"{path}[{_identity(each) or index}]", each)
    elif isinstance(value, str):
        yield from (f"{path}={line}" for line in value.splitlines() or [""])
    elif value is not None:
        yield f"{path}={json.dumps(value)}"
