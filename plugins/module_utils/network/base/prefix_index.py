# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the prefixes that overlap another one without comparing it with all of them."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable

from .addresses import Prefix


class PrefixIndex:
    """Prefixes of both IP versions. Two prefixes overlap only if one contains the other."""

    def __init__(self, prefixes: Iterable[Prefix]) -> None:
        self._sorted = sorted((each.version, int(each.network_address), each.prefixlen, position) for position, each in enumerate(prefixes))
        self._lengths = {(version, length) for version, _first, length, _position in self._sorted}

    def overlapping(self, prefix: Prefix) -> list[int]:
        """Return the positions of the prefixes that overlap one, in ascending order."""
        version, first = prefix.version, int(prefix.network_address)
        found = self._between((version, first, prefix.prefixlen), (version, first + prefix.num_addresses))
        for other_version, length in self._lengths:
            if other_version == version and length < prefix.prefixlen:
                host_bits = prefix.max_prefixlen - length
                start = first >> host_bits << host_bits
                found += self._between((version, start, length), (version, start, length + 1))
        return sorted(found)

    def _between(self, start: tuple[int, ...], end: tuple[int, ...]) -> list[int]:
        return [each[-1] for each in self._sorted[bisect_left(self._sorted, start) : bisect_left(self._sorted, end)]]
