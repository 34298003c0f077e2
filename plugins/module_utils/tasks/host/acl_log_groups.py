# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Group ACL log entries by who talked to whom, in bounded memory."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import lru_cache
from typing import Any

# Subnets may overlap, so an instance is identified by its MAC address too.
KEY_FIELDS = ("name", "verdict", "protocol", "source", "destination", "source_mac", "destination_mac", "destination_port")
DENIALS = ("drop", "reject")
# How many groups of denied packets, and how many of other packets, are counted unless the limit is higher.
MAX_GROUPS = 10_000
PORTS_PER_BITMAP = 4096


@dataclass
class _Totals:
    """The totals of one group. Its source ports are bitmaps of port ranges, which take at most 10 kB."""

    packets: int = 0
    last_time: str = ""
    ports: dict[int, int] = field(default_factory=dict)

    def add(self, entry: Mapping[str, Any]) -> None:
        self.packets += 1
        self.last_time = max(self.last_time, entry["time"])
        if entry["source_port"] is not None:
            index, bit = divmod(entry["source_port"], PORTS_PER_BITMAP)
            self.ports[index] = self.ports.get(index, 0) | 1 << bit

    def fields(self) -> dict[str, Any]:
        source_ports = sum(bin(bitmap).count("1") for bitmap in self.ports.values())
        return {"packets": self.packets, "source_ports": source_ports, "last_time": self.last_time}


@dataclass
class PeakRate:
    """The most entries that one rule wrote within about a second, which is what a rate limit admits at once."""

    peak: int = 0
    # The recent entries, by their time in tenths of a second.
    recent: Counter[int] = field(default_factory=Counter)

    def add(self, time: str) -> None:
        tenth = _tenths(time[:-3])
        if tenth not in self.recent:
            self.recent = Counter({earlier: count for earlier, count in self.recent.items() if 0 < tenth - earlier <= 10})
        self.recent[tenth] += 1
        self.peak = max(self.peak, sum(self.recent.values()))


@lru_cache(maxsize=1)
def _tenths(time: str) -> int:
    """Convert a time such as 2026-03-01T14:30:00.1 to tenths of a second. A corrupt time counts as zero."""
    try:
        return int(datetime.fromisoformat(f"{time[:-2]}+00:00").timestamp()) * 10 + int(time[-1])
    except ValueError:
        return 0


def group_order(group: Mapping[str, Any]) -> tuple[bool, int, str]:
    """Return the key that sorts denials first, and then the groups with the most packets."""
    return group["verdict"] not in DENIALS, -group["packets"], group["last_time"]


def summarize(entries: Iterable[Mapping[str, Any]], limit: int) -> dict[str, Any]:
    """Return the first `limit` groups, as keys of the result of acl_log_info.

    Denials have a table of their own, so that neither a port scan nor allowed traffic displaces the other. A full table accepts no new
    group, which keeps the totals of its groups exact.
    """
    denied: dict[tuple[Any, ...], _Totals] = {}
    allowed: dict[tuple[Any, ...], _Totals] = {}
    capacity, uncounted = max(limit, MAX_GROUPS), 0
    for entry in entries:
        table = denied if entry["verdict"] in DENIALS else allowed
        key = tuple(entry[name] for name in KEY_FIELDS)
        if key not in table and len(table) < capacity:
            table[key] = _Totals()
        if key in table:
            table[key].add(entry)
        else:
            uncounted += 1
    groups = [{**dict(zip(KEY_FIELDS, key)), **totals.fields()} for key, totals in (*denied.items(), *allowed.items())]
    groups.sort(key=group_order)
    return {"log_groups": groups[:limit], "truncated": len(groups) > limit or uncounted > 0, "uncounted_packets": uncounted}
