# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists as operators write them, and as hosts leave them. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping


def names(given: str | Iterable) -> list[str]:
    """Those of a list, or of a text with commas or lines."""
    parts = ",".join(given.splitlines()).split(",") if isinstance(given, str) else given
    return [name for part in parts if (name := str(part).strip())]


def without_key(entries: Iterable[Mapping], key: str) -> list[dict]:
    return [{name: entry[name] for name in entry if name != key} for entry in entries]


def host_values(hostvars: Mapping[str, Mapping], hosts: Iterable[str], variable: str, key: str) -> dict:
    """A key of a result that hosts have registered, by host, of those where it holds something."""
    return {host: value for host in hosts if (value := (hostvars[host].get(variable) or {}).get(key))}
