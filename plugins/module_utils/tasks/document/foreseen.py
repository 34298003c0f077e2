# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A check run of one entry that speaks of others which are not there: earlier tasks would have made them, and were only checked."""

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


def is_foreseeable(exc: InvalidInput) -> bool:
    """Whether nothing is wrong but that other entries are not there."""
    return all(isinstance(fault.message, Lack) for fault in exc.faults)


def foreseen(kind: str, options: dict, faults: Iterable[Fault]) -> tuple[dict, Compiled]:
    """The result of such a task: the entry comes, and which rows it comes to is known when the others are there."""
    identity, title = KINDS[kind].identity(options), KINDS[kind].title
    entry = KINDS[kind].read(Reading(options), {each: {} for each in KINDS})
    document = Document({kind: {identity: entry}}, networks={entry.name: Network(entry)} if kind == "networks" else {})
    change = EntryChange("add", title, " ".join([title, *map(str, identity)]), {}, given(options))
    return {**result_without_rows([change]), "warnings": [_warning(fault) for fault in faults]}, Compiled(Want(), document, ())


def _warning(fault: Fault) -> str:
    missing = str(fault).partition(". ")[0]
    return f"{missing}. This check run takes it for made by an earlier task, and tells the entry without its rows. If none makes it, the real run fails."
