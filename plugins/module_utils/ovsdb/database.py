# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The database interface that the engine and the tasks depend on."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Protocol

from .schema import Schema


class Database(Protocol):
    """Implemented by Session, which documents each method in full."""

    @property
    def schema(self) -> Schema:
        """Return the schema of the connected server."""

    def read(self, operations: list[dict]) -> list[list[dict]]:
        """Return the rows of each select, all from one transaction."""

    def read_in_pieces(self, operations: list[dict], most: int | None = None) -> list[list[dict]]:
        """Return the rows of each select, splitting a long list into several transactions."""

    def read_each(self, requests: Iterable[list[dict]]) -> Iterator[list[list[dict]]]:
        """Pipeline several read transactions and yield the result of each."""

    def count(self, change: dict) -> int | None:
        """Return the number of rows that a no-op update matches, or None if the server is read-only."""

    def commit(self, operations: Iterable[dict], meanwhile: Callable[[], object] | None = None) -> list[dict | None]:
        """Run one write transaction and return the result of each operation."""
