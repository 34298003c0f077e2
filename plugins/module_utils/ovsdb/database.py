# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the engine and the tasks ask of a database, however it is reached."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Protocol

from .schema import Schema


class Database(Protocol):
    """Session is the one that there is, and says what each of these does."""

    @property
    def schema(self) -> Schema:
        """That of the server in use."""

    def read(self, operations: list[dict]) -> list[list[dict]]:
        """The rows of each select, as of one moment."""

    def read_in_pieces(self, operations: list[dict], most: int | None = None) -> list[list[dict]]:
        """The same in several requests."""

    def read_each(self, requests: Iterable[list[dict]]) -> Iterator[list[list[dict]]]:
        """The same for requests that are sent ahead."""

    def count(self, change: dict) -> int | None:
        """How many rows a change meets that changes nothing."""

    def commit(self, operations: Iterable[dict], meanwhile: Callable[[], object] | None = None) -> list[dict | None]:
        """One transaction."""
