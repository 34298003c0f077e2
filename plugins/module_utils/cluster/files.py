# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The file of a database, read without its server (ovsdb(5), File Formats)."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from itertools import islice
from pathlib import Path
from typing import BinaryIO

ABSENT, STANDALONE, CLUSTERED, DAMAGED = "absent", "standalone", "clustered", "damaged"
MAGIC = {b"OVSDB JSON ": STANDALONE, b"OVSDB CLUSTER ": CLUSTERED}
# What nobody wants to lose: all of the northbound database but what its daemons put there, and of the southbound one, which ovn-northd
# makes of the other, what all else in it belongs to.
OWN = {"NB_Global", "Connection", "SSL"}
ROOTS = {"Chassis", "Datapath_Binding"}


@dataclass(frozen=True)
class File:
    """What a file says of itself. A server that has not joined yet has no C(cluster_id)."""

    model: str
    cluster_id: str = ""
    server_id: str = ""
    address: str = ""


def read_file(path: Path) -> File:
    try:
        model, header = next(records(path))
        if model == STANDALONE:
            return File(STANDALONE)
        return File(CLUSTERED, header.get("cluster_id", ""), header["server_id"], header["local_address"])
    except FileNotFoundError:
        return File(ABSENT)
    except (ValueError, KeyError, StopIteration):
        return File(DAMAGED)


def has_rows(path: Path, database: str, ignored: Iterable[str] = ()) -> bool:
    """Whether somebody has put rows into a standalone database. Its file is the list of its transactions, after its schema."""
    found: set[tuple[str, str]] = set()
    for transaction in _transactions(path):
        for table, rows in transaction.items():
            if table.startswith("_") or (table not in ROOTS if database == "OVN_Southbound" else table in OWN):
                continue
            for uuid, row in rows.items():
                (found.discard if row is None else found.add)((table, uuid))
    return bool({table for table, _uuid in found}.difference(ignored))


def _transactions(path: Path) -> Iterator[dict]:
    """The records after the first, as far as they can be read, as a server has it."""
    with suppress(ValueError):
        yield from (record for _model, record in islice(records(path), 1, None))


def read_log(path: Path) -> list[dict]:
    """The header of a member's file, and the entries of its log. Those that a later leader has taken back are in the file, and not here."""
    return _replay(path)[0]


def is_spoilt(path: Path) -> bool:
    """Whether a member's file contradicts itself, so that no server starts with it (ovsdb/raft.c of Open vSwitch).

    After a full disk it speaks of entries that it lacks; after a leader that was elected wrongly it takes back what was committed.
    """
    return _replay(path)[1]


def _replay(path: Path) -> tuple[list[dict], bool]:
    log = [next(records(path))[1]]
    # Who has joined, and got the log from its beginning, has no snapshot.
    start = log[0].get("prev_index", 1)
    committed, taken_back = start, False
    for record in _transactions(path):
        if max(record.get("index", 0) - 1, record.get("commit_index", 0)) >= start + len(log):
            return log, True
        taken_back |= record.get("index", record.get("commit_index", committed)) < committed
        committed = record.get("commit_index", committed)
        if "index" in record:
            log[record["index"] - start:] = [record]
    return log, taken_back


def log_end(path: Path) -> dict[str, int] | None:
    """The C(term) and C(index) of the last thing that a member knows. None where it knows nothing, or its file is damaged."""
    try:
        last = read_log(path)[-1]
        return {key: last[key] if key in last else last[f"prev_{key}"] for key in ("term", "index")}
    except (ValueError, KeyError):
        return None


def records(path: Path, whole: bool = False) -> Iterator[tuple[str, dict]]:
    """Each record is a line with its length and checksum, then JSON. Raises ValueError for damage. A last record that is cut short was
    never written, unless the file has to be C(whole)."""
    return ((model, json.loads(text)) for model, text in raw_records(path, whole))


def raw_records(path: Path, whole: bool = False) -> Iterator[tuple[str, bytes]]:
    """Yield the records like records(), but without parsing their JSON."""
    with path.open("rb") as file:
        while line := file.readline():
            if not whole and not line.endswith(b"\n"):
                return
            model = next((model for magic, model in MAGIC.items() if line.startswith(magic)), None)
            if model is None:
                raise ValueError("the file is not an OVSDB database")
            length, checksum = line.split()[2:]
            text = file.read(int(length))
            if not whole and len(text) < int(length):
                return
            if _checksum(text) != checksum:
                raise ValueError("the file is truncated or has a wrong checksum")
            yield model, text


def write_log(path: Path, log: Iterable[dict]) -> None:
    """Write the file of a member."""
    with path.open("wb") as file:
        for record in log:
            write_record(file, CLUSTERED, encode(record))


def encode(record: dict) -> bytes:
    """Return the text of a record."""
    return json.dumps(record, separators=(",", ":"), ensure_ascii=False).encode() + b"\n"


def write_record(file: BinaryIO, model: str, text: bytes) -> None:
    """Append a record to a standalone or clustered file."""
    magic = next(magic for magic, own in MAGIC.items() if own == model)
    file.write(b"%s%d %s\n" % (magic, len(text), _checksum(text)))
    file.write(text)


def _checksum(text: bytes) -> bytes:
    return hashlib.sha1(text, usedforsecurity=False).hexdigest().encode()
