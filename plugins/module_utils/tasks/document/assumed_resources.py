# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check mode for a resource that references missing resources, which earlier tasks are assumed to create."""

from __future__ import annotations

from collections.abc import Iterable

from ...apply import result_without_rows
from ...errors import Fault, InvalidInput, Lack
from ...model.entries import EntryChange
from ...model.rows import Want
from ...network.base.memory import given
from ...network.base.reading import Reading
from ...network.document.compiler import Compiled
from ...network.document.kinds import KINDS
from ...network.state.document import Document, Network


def only_lacks_references(exc: InvalidInput) -> bool:
    """Return whether all validation errors are references to missing resources."""
    return all(isinstance(fault.message, Lack) for fault in exc.faults)


def assumed_result(kind: str, options: dict, faults: Iterable[Fault]) -> tuple[dict, Compiled]:
    """Return a result that reports the resource as added. It has no rows, because those depend on the missing resources."""
    identity, title = KINDS[kind].identity(options), KINDS[kind].title
    entry = KINDS[kind].read(Reading(options), {each: {} for each in KINDS})
    document = Document({kind: {identity: entry}}, networks={entry.name: Network(entry)} if kind == "networks" else {})
    change = EntryChange("add", title, " ".join([title, *map(str, identity)]), {}, given(options))
    return assumed_change([change], faults), Compiled(Want(), document, ())


def assumed_change(changes: list[EntryChange], faults: Iterable[Fault]) -> dict:
    """Return a changed result with a warning for each missing resource."""
    return {**result_without_rows(changes), "warnings": [_warning(fault) for fault in faults]}


def _warning(fault: Fault) -> str:
    missing = str(fault).partition(". ")[0]
    return (
        f"{missing}. Check mode assumes that an earlier task creates the missing resource, and does not show the changes that depend on it. "
        "If no task creates it, the real run fails."
    )
