# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copy a database from the file of its running server.

A server that is asked for a backup answers nothing else for seconds, not even its RAFT peers. Its file is safe to read at any time,
because the server only appends to it or replaces it whole (ovsdb(5)).
"""

from __future__ import annotations

import json
import tempfile
from collections.abc import Iterator
from pathlib import Path

from ..system.files import move_into_place
from .exchange import tool
from .files import STANDALONE, encode, raw_records, write_record


def copy_live_file(source: Path, target: Path, applied: int | None, left: str) -> None:
    """Write the committed data as a compact standalone file. `applied` is the last log index that a RAFT member has applied.

    Raise ValueError if the file is corrupt, or lacks data of its server. `left` describes the state after any other failure.
    """
    # ovsdb-tool leaves lock files beside those that it opens.
    with tempfile.TemporaryDirectory(dir=target.parent) as directory:
        draft = Path(directory, target.name)
        if applied is None:
            _copy_standalone(source, draft)
        else:
            for text in _committed_log(source, applied):
                _append_entry(draft, text, left)
        if not (draft.exists() and draft.stat().st_size):
            raise ValueError("the file has no schema")
        tool("compact", draft, left=left)
        move_into_place(draft, target)


def _copy_standalone(source: Path, draft: Path) -> None:
    with draft.open("wb") as file:
        for model, text in raw_records(source):
            if model != STANDALONE:
                raise ValueError("the file is clustered, unlike its server")
            write_record(file, model, text)


def _committed_log(source: Path, applied: int) -> Iterator[bytes]:
    """Yield the header and the committed entries. They stay unparsed, which takes a tenth of the memory."""
    log: list[tuple[int, bytes]] = []
    committed = 0
    for model, text in raw_records(source):
        if model == STANDALONE:
            raise ValueError("the file is standalone, unlike its server")
        numbers = _indexes(text)
        committed = max(committed, numbers.get("commit_index", 0), numbers.get("prev_index", 0))
        if not log:
            log.append((0, text))
        elif "index" in numbers:
            # A new leader replaces the entries that its predecessor did not commit.
            while log[-1][0] >= numbers["index"]:
                log.pop()
            log.append((numbers["index"], text))
    if committed < applied:
        raise ValueError("the file is behind its server")
    return (text for index, text in log if index <= committed)


def _indexes(text: bytes) -> dict[str, int]:
    return {key: value for key, value in json.loads(text).items() if key.endswith("index")}


def _append_entry(draft: Path, text: bytes, left: str) -> None:
    """Apply a snapshot or a log entry. ovsdb-tool cluster-to-standalone of Open vSwitch 3.1.0 would ignore a change of the schema."""
    record = json.loads(text)
    schema, transaction = record.get("data") or record.get("prev_data") or (None, None)
    if schema and transaction is None and draft.exists():
        # Since Open vSwitch 3.2, a conversion has no data, because each member converts its own.
        draft.with_suffix(".ovsschema").write_bytes(encode(schema))
        tool("convert", draft, draft.with_suffix(".ovsschema"), left=left)
    elif schema or transaction:
        with draft.open("wb" if schema else "ab") as file:
            for each in (schema, transaction):
                if each is not None:
                    write_record(file, STANDALONE, encode(each))
