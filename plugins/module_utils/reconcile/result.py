# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a task reports of its plan: its summary, a diff row by row, and the same as commands of OVN's or Open vSwitch's own tools."""

from __future__ import annotations

import shlex
from dataclasses import replace
from itertools import chain, islice
from json.encoder import encode_basestring

from ..model.rows import Ref
from ..ovsdb.schema import TableSchema
from .state.change import Hole, Plan, RowChange
from .state.have import Have, members
from .summary import VERBS, summary

TOOLS = {
    "OVN_Northbound": "ovn-nbctl", "OVN_Southbound": "ovn-sbctl", "Open_vSwitch": "ovs-vsctl",
    "OVN_IC_Northbound": "ovn-ic-nbctl", "OVN_IC_Southbound": "ovn-ic-sbctl",
}


def told(plan: Plan, have: Have, most: int | None) -> dict:
    """The keys plan, diff and commands of a result. Of more than C(most) rows the diff has the first, C(untold) is the number of the others,
    and there are no commands: half a script would do half of it."""
    summed_up = summed(plan)
    rows = sum(summed_up[verb] for verb in VERBS.values())
    if most is None or rows <= most:
        return {"plan": summed_up, "diff": diff(plan, have), "commands": commands(plan, have)}
    return {"plan": summed_up, "diff": diff(plan, have, most), "commands": [], "untold": rows - most}


def diff(plan: Plan, have: Have, most: int | None = None) -> list[dict]:
    """One entry for each row, or for the C(most) first; only what changes of it; predicted from the plan, so the same in check mode and after."""
    if not plan or most == 0:
        return []
    labels = {**plan.labels, **have.labels(), **{change.uuid: change.who for change in plan.changes}}
    return list(islice(chain((_entry(change, labels) for change in plan.changes), map(_emptied, _unplanned(plan))), most))


def summed(plan: Plan) -> dict:
    """So many rows of each table, as many as the diff has entries."""
    rows = [(VERBS[change.action], change.table, change.who) for change in plan.changes]
    return summary(rows + [("change", hole.table, hole.label) for hole in _unplanned(plan)], all_deletions=False)


def _unplanned(plan: Plan) -> list[Hole]:
    """What is emptied beside what the plan's changes show."""
    shown = {(change.uuid, column) for change in plan.changes if change.action == "update" for column in change.columns}
    return [hole for hole in plan.holes if (hole.uuid, hole.column) not in shown]


def _emptied(hole: Hole) -> dict:
    headers = {"before_header": hole.label, "after_header": hole.label}
    return {**headers, "before": {hole.column: sorted(hole.held)}, "after": {hole.column: sorted(hole.held - hole.refs)}}


def _entry(change: RowChange, labels: dict[str, Ref | str]) -> dict:
    names = sorted(change.columns)
    after = {} if change.action == "delete" else {name: _plain(change.columns[name].new, labels) for name in names}
    if change.action == "create" and change.wanted.link:
        after["parent"] = str(change.wanted.link.parent)
    return {
        "before_header": change.label,
        "after_header": change.label,
        "before": {} if change.action == "create" else {name: _plain(change.columns[name].old, labels) for name in names},
        "after": after,
    }


def _plain(value, labels: dict[str, Ref | str]):
    if isinstance(value, frozenset):
        return sorted([_plain(item, labels) for item in value], key=str)
    if isinstance(value, dict):
        return dict(sorted(value.items()))
    return str(labels[value]) if isinstance(value, str) and value in labels else value


def commands(plan: Plan, have: Have) -> list[str]:
    """The plan as one command, a line for each step: joined by newlines it is a script that lands whole, as the plan does; after what
    has to be emptied before."""
    hung = plan.hung()
    going = {change.uuid for change in plan.changes if change.action == "delete"}
    steps = [step for change in plan.changes for step in _steps(change, have, hung, going)]
    if not steps:
        return []
    tool = TOOLS[have.schema.name]
    before = [f"{tool} {_line('remove', hole.table, hole.uuid, hole.column, *sorted(hole.refs))}" for hole in plan.holes]
    lines = [tool, *(f"  -- {step}" for step in steps)]
    return before + [f"{line} \\" for line in lines[:-1]] + [lines[-1]]


def _steps(change: RowChange, have: Have, hung: dict[str, dict[str, list[str]]], going: set[str]) -> list[str]:
    schema = have.schema[change.table]
    if change.action == "update":
        return _update_steps(change, schema)
    if change.action == "delete":
        leave = [_line("remove", *change.holder, change.uuid)] if change.holder and change.holder[1] not in going else []
        return [*leave, _end(change, have, going)]
    held = [f"{name}=[{','.join(sorted(uuids))}]" for name, uuids in hung[change.uuid].items()]
    if change.wanted.ref.table.is_only_row:
        # The tools make it themselves where it is missing.
        return _update_steps(replace(change, uuid="."), schema) + ([_line("set", change.table, ".", *held)] if held else [])
    return _create_steps(change, have, held, is_hung=change.holder is not None and change.holder[1] in hung)


def _create_steps(change: RowChange, have: Have, held: list[str], *, is_hung: bool) -> list[str]:
    schema = have.schema[change.table]
    values = [f"{name}={_text(schema[name], each.new)}" for name, each in sorted(change.columns.items())] + held
    steps = [f"--id={change.uuid} create {change.table} {' '.join([_quoted(value) for value in values])}".rstrip()]
    if change.holder and not is_hung:
        steps.append(_line("add", *change.holder, change.uuid))
    return steps


def _end(change: RowChange, have: Have, going: set[str]) -> str:
    """Of rows that live by references the tools only let go: such a row has to let go of what goes beside it."""
    schema = have.schema[change.table]
    holding = [] if schema.is_root else [
        name for name, each in sorted(change.columns.items())
        if schema[name].key.strong and have.schema[schema[name].key.ref_table].is_root and not members(each.old).isdisjoint(going)
    ]
    return _line("clear", change.table, change.uuid, *holding) if holding else _line("destroy", change.table, change.uuid)


def _update_steps(change: RowChange, schema: TableSchema) -> list[str]:
    """Of a map only the keys that come, change or go, so that the line says what the diff says; of an edited set its members."""
    values, steps = [], []
    for name, each in sorted(change.columns.items()):
        if each.members is not None:
            moves = (("add", each.new - each.old), ("remove", each.old - each.new))
            steps += [_line(verb, change.table, change.uuid, name, *_members(schema[name], some)) for verb, some in moves if some]
            continue
        if not schema[name].is_map:
            values.append(f"{name}={_text(schema[name], each.new)}")
            continue
        fresh = {key: item for key, item in sorted(each.new.items()) if each.old.get(key) != item}
        values += [f"{name}:{_atom(key)}={_atom(item)}" for key, item in fresh.items()]
        gone = sorted(each.old.keys() - each.new.keys())
        steps += [_line("remove", change.table, change.uuid, name, *map(_atom, gone))] if gone else []
    return ([_line("set", change.table, change.uuid, *values)] if values else []) + steps


def _line(*words: str) -> str:
    return " ".join([shlex.quote(word) for word in words])


def _quoted(word: str) -> str:
    """shlex.quote for words that are known to need it."""
    return shlex.quote(word) if "'" in word else f"'{word}'"


def _members(column, some: frozenset) -> list[str]:
    return sorted(some if column.key.type == "uuid" else map(_atom, some))


def _text(column, value) -> str:
    """A value as the command line tools read it (ovs-vsctl(8), Database Values)."""
    if column.is_map:
        return "{" + ",".join(f"{_atom(key)}={_atom(item)}" for key, item in sorted(value.items())) + "}"
    if column.key.type == "uuid":
        return "[" + ",".join(sorted(members(value))) + "]"
    if column.is_set:
        return "[" + ",".join(_atom(item) for item in sorted(value)) + "]"
    return "[]" if value is None else _atom(value)


def _atom(value) -> str:
    return encode_basestring(value) if isinstance(value, str) else str(value).lower()
