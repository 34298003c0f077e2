# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compute a value once for all resources that need it, so that checking each of them does not scan the others."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from functools import wraps
from typing import Any, TypeVar, cast

Function = TypeVar("Function", bound=Callable[..., Any])
Item = TypeVar("Item")
Key = TypeVar("Key", bound=Hashable)


def derived(function: Function) -> Function:
    """Cache a function of a document, which is its last argument. The others must be hashable, and nobody may modify the result.

    The first call adds what it reads to the read set. A result from a time when reads were not recorded is therefore kept apart.
    """

    @wraps(function)
    def cached(*arguments: Any) -> Any:
        *others, document = arguments
        key = function, document.looks.is_recording, *others
        if key not in document.derived:
            document.derived[key] = function(*arguments)
        return document.derived[key]

    return cast(Function, cached)


def grouped(pairs: Iterable[tuple[Key, Item]]) -> dict[Key, list[Item]]:
    """Return the items of each key, in their original order."""
    groups: dict[Key, list[Item]] = {}
    for key, item in pairs:
        groups.setdefault(key, []).append(item)
    return groups
