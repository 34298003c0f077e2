# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reject a rollback that would also revert a later change of the same resource.

The history does not say which changes were rolled back. But the next record with a resource shows how the selected change left it, so
the later changes are without effect if restoring that entry would change nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import reduce
from typing import Any

from ..errors import Fault, InvalidInput, first_few
from ..network.base.uses import Address
from ..network.document.kinds import KINDS
from ..network.document.renaming import OPTION as RENAMED_FROM
from ..network.gateway.member_changes import combine_undo_options

Entry = dict[str, Any]
RollbackData = Mapping[str, Any]
# Returns the rollback data that restoring a document would produce, which has only the resources that would change.
Predict = Callable[[RollbackData], RollbackData]


def require_no_later_changes(own: RollbackData, later: Mapping[str, RollbackData], predict: Predict) -> None:
    """Raise InvalidInput if restoring `own` would revert one of the `later` changes, which are by name and newest first."""
    restored = _entries(own)
    versions: dict[Address, dict[str, Entry]] = {}
    for name, document in later.items():
        for address, entry in _entries(document).items():
            if address in restored:
                versions.setdefault(address, {})[name] = entry
    shared = _differing(list(versions), own, predict)
    before_later: dict[str, list[Entry]] = {}
    for address in shared:
        earliest = reduce(lambda newer, older: {**older, **combine_undo_options(newer, older)}, versions[address].values())
        before_later.setdefault(address[0], []).append(earliest)
    if edited := _differing(shared, before_later, predict):
        raise InvalidInput([_fault(edited, versions)])


def _entries(document: RollbackData) -> dict[Address, Entry]:
    """Return the state of each resource before a change. The new name of a renamed resource did not exist."""
    found: dict[Address, Entry] = {}
    for kind in KINDS:
        for entry in document.get(kind, ()):
            found[kind, KINDS[kind].identity({"name": "eth0", **entry})] = {key: entry[key] for key in entry if key != RENAMED_FROM}
            if new_name := entry.get(RENAMED_FROM):
                found[kind, (new_name,)] = {"name": new_name, "state": "absent"}
    return found


def _differing(addresses: list[Address], document: RollbackData, predict: Predict) -> list[Address]:
    """Return those of the resources that restoring a document would change, or all if it cannot be restored."""
    try:
        changing = _entries(predict(document)) if addresses else {}
    except InvalidInput:
        return addresses
    return [address for address in addresses if address in changing]


def _change_in_effect(entries: Mapping[str, Entry]) -> str:
    """Return the last change that started from the earliest state, and so skip those that were rolled back before it."""
    *_newer, earliest = entries.values()
    return next(name for name, entry in entries.items() if entry == earliest)


def _fault(edited: list[Address], versions: Mapping[Address, Mapping[str, Entry]]) -> Fault:
    resources = first_few(" ".join([KINDS[kind].title, *map(str, identity)]) for kind, identity in edited)
    changes = sorted({_change_in_effect(versions[address]) for address in edited}, reverse=True)
    return Fault(
        "rollback",
        f"the selected change cannot be rolled back alone, because that would also revert later changes to {resources}. "
        f"First roll back {', then '.join(changes)}. To roll back the selected change together with all later ones, set "
        "rollback_since: true (-e ovn_undo_since=true).",
    )
