# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a task wants of a database: rows, addressed by what they are and not by a UUID."""

from __future__ import annotations

import hashlib
import re
import uuid
from collections.abc import Mapping
from dataclasses import dataclass, field
from json.encoder import encode_basestring_ascii as quoted
from typing import Any

from ..errors import Fault, path_to, sure
from ..slotted import SLOTS
from .entries import EntryChange
from .marks import ID_MARK, OWNER_MARK
from .purge import PurgeLimits
from .table import Table

NAMESPACE = uuid.UUID("2b7e3c52-6f0a-5d5e-9a3c-0a4c8d1f6e27").bytes
# The state of a row that is changed where it is there, wherever it hangs, and never made.
EXISTING = "existing"
UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")


# The text None in an identity: what is unset stands there as "None" since the first rows were made.
_NONE_TEXT = '["None"]'


class _Unset:
    """What a column holds that was never set, whatever its type."""

    def __repr__(self) -> str:
        return "UNSET"


UNSET = _Unset()


class Ref:
    """A row named by its table and its key; by C(scope), its parent, too where the key is only unique there.

    C(pinned) is the UUID of a row that is meant whatever its key: one that has none, or shares it with others. With an C(id), what the
    user calls the row, it is the same one whatever its key comes to be; C(who) is what tells it from others. C(host) is
    part of its UUID, where each host has such a database.
    """

    __slots__ = ("_hash", "_name", "_uuid", "host", "id", "key", "pinned", "scope", "table", "who")

    def __init__(self, table: Table, key: tuple = (), scope: Ref | None = None, pinned: str | None = None, id: str | None = None, host: str = ""):
        self.table = table
        self.key = key
        self.id = id
        self.who = (ID_MARK, id) if id else key
        self.scope = scope
        self.pinned = pinned
        self.host = host
        self._hash: int = hash((table.name, self.who, scope and scope._hash, pinned))
        self._name: str | None = None
        self._uuid = pinned

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other) -> bool:
        return self is other or (
            isinstance(other, Ref)
            and self.who == other.who
            and self.table is other.table
            and self.pinned == other.pinned
            and self.scope == other.scope
        )

    @property
    def uuid(self) -> str:
        """The UUID that every run gives this row, so that two writers can never make it twice."""
        if self._uuid is None:
            self._uuid = _uuid5(self._identity() + self.host)
        return self._uuid

    @property
    def is_uuid(self) -> bool:
        """Whether what stands for its name may be a UUID."""
        return len(self.key) == 1 and len(name := str(self.key[0])) == 36 and bool(UUID.fullmatch(name))

    def _identity(self) -> str:
        """Its table, key and place as JSON, the same text whoever writes it."""
        key = ", ".join([_NONE_TEXT if value == "None" else quoted(str(value)) for value in self.who])
        return f'["{self.table.name}", [{key}], {self.scope._as_place() if self.scope else "null"}]'

    def _as_place(self) -> str:
        """What stands for it in the identities of the many rows that may hang at it."""
        if self._name is None:
            self._name = quoted(self.pinned) if self.pinned else self._identity()
        return self._name

    def __str__(self) -> str:
        values = [str(value) for value in self.key if value is not None and value != ""]
        return " ".join([self.table.name, *(values or [self.pinned] if self.pinned else values)])

    def __repr__(self) -> str:
        return f"Ref({self})"


class Link:
    """The place a row hangs at: a column of its parent."""

    __slots__ = ("_hash", "column", "parent")

    def __init__(self, parent: Ref, column: str):
        self.parent = parent
        self.column = column
        self._hash = hash((parent, column))

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other) -> bool:
        return self is other or (isinstance(other, Link) and self.column == other.column and self.parent == other.parent)

    def __repr__(self) -> str:
        return f"Link({self.parent}, {self.column})"


@dataclass(**SLOTS)
class Row:
    """One row as wanted.

    C(columns) holds values, Refs or Edits; what is not named is left as it is. C(state) is present, absent or EXISTING.
    C(path) says where in the input the row stands, for messages. C(among) is the set that holds a row
    which lives by itself, if it is there at all under another UUID than its own.
    """

    ref: Ref
    columns: dict = field(default_factory=dict)
    link: Link | None = None
    state: str = "present"
    path: str = ""
    among: Link | None = None

    @property
    def place(self) -> Link:
        """The link of a row that hangs somewhere."""
        return sure(self.link)

    def fault(self, option: str, message: str) -> Fault:
        """What is wrong with one of its options, or with the row as such."""
        return Fault(path_to(self.path, option), message)


@dataclass(frozen=True, **SLOTS)
class Scope:
    """Rows of a table that carry all of C(marks) in external_ids. Those that the task does not want go.

    With C(at) they are those that hang at these places, and the rest of the table is not gone through; unless there are signs of other places.
    """

    table: Table
    marks: tuple[tuple[str, str], ...]
    at: tuple[Link, ...] | None = None

    @property
    def is_owners(self) -> bool:
        """Whether it holds all that somebody has, and not what is of one thing."""
        return any(mark == OWNER_MARK for mark, _value in self.marks)


@dataclass(frozen=True)
class Spared:
    """Rows that stay though a scope or an exact place holds them and the task does not want them: those that carry one of
    the keys C(marks) in external_ids, and those of C(tables) that hang at a row which does."""

    marks: frozenset = frozenset()
    tables: tuple[Table, ...] = ()


@dataclass(frozen=True)
class Guard:
    """What the plan was built on and must still hold when it is written: these rows, and no others, match.

    With C(marks), the external_ids of each row by its UUID, these are the same too.
    """

    table: str
    where: tuple
    uuids: frozenset = frozenset()
    marks: Mapping[str, Mapping[str, str]] | None = field(default=None, hash=False)

    @classmethod
    def same_references(cls, table: str, record: Mapping[str, Any], column: str) -> Guard:
        """Return the precondition that a column still references the rows that it did when C(record) was read."""
        members = ("set", tuple(("uuid", each) for each in sorted(record[column])))
        return cls(table, (("_uuid", "==", ("uuid", record["_uuid"])), (column, "==", members)), frozenset([record["_uuid"]]))


@dataclass
class Want:
    """All that one task wants: rows, scopes and places to clear of the rest, and what must still hold at the end."""

    rows: list[Row] = field(default_factory=list)
    scopes: list[Scope] = field(default_factory=list)
    # Places where only the wanted rows may hang, and the table of what hangs there.
    exact: list[tuple[Link, Table]] = field(default_factory=list)
    spared: Spared = Spared()
    limits: PurgeLimits = PurgeLimits()
    guards: list[Guard] = field(default_factory=list)
    # Whether only rows of this want name each other by texts, as in what is compiled: others need not be looked for, unless that is vital.
    closed: bool = False
    # Whether the user's own rules may reference address sets or port groups that a closed want deletes.
    deletes_public_sets: bool = False
    # Whether it speaks of rows by their UUIDs that may have gone since: these are passed over.
    may_have_gone: bool = False
    # For a rollback: by row UUID, the missing rows ("TABLE NAME") that it already referenced by name before the change.
    dangling: dict[str, list[str]] = field(default_factory=dict)
    # What it comes to in the user's own words, where these are others than rows.
    entries: tuple[EntryChange, ...] | None = None
    # Validation warnings about the input. With strict they are errors.
    warnings: list[Fault] = field(default_factory=list)
    # The owners whose obsolete rows in the scopes are deleted like the task's own, because a format update rewrites their resources.
    co_owners: frozenset[str] = frozenset()

    @property
    def may_remove(self) -> bool:
        """Whether rows may go that are there."""
        return bool(self.scopes or self.exact) or any(row.state == "absent" for row in self.rows)


def _uuid5(name: str) -> str:
    """uuid.uuid5 in a third of its time."""
    digest = hashlib.sha1(NAMESPACE + name.encode(), usedforsecurity=False).hexdigest()
    variant = "89ab"[int(digest[16], 16) & 3]
    return f"{digest[:8]}-{digest[8:12]}-5{digest[13:16]}-{variant}{digest[17:20]}-{digest[20:32]}"


def row(table: Table, key: tuple, columns: dict | None = None, *, parent: Ref | None = None, **rest) -> Row:
    """A wanted row, hung at its parent. In a key, what is not given, empty or zero is all the same: unset."""
    key = tuple([value or None for value in key]) + (None,) * (len(table.key) - len(key))
    link = None if parent is None else Link(parent, table.hung_in[parent.table.name])
    ref = Ref(table, key, parent if table.key_within_parent else None)
    return Row(ref, columns or {}, link, **rest)
