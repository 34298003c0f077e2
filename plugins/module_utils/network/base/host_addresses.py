# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts' own IP addresses, which no resource should take."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Mapping
from ipaddress import ip_network

from ...errors import first_few
from .addresses import Address, Prefix, Range


class HostAddresses:
    """An index of addresses. `names` maps each to the name of a host that has it. No new resource may take a `protected` one."""

    def __init__(self, by_host: Mapping[str, Iterable[Address]], protected: Mapping[str, Iterable[Address]] | None = None) -> None:
        self.protected = _names(protected or {})
        self.names = _names(by_host) | self.protected
        self._sorted = sorted(self.names, key=_key)
        self._keys = list(map(_key, self._sorted))

    def within(self, span: Address | Prefix | Range) -> list[Address]:
        """Return the host addresses that an address, a prefix or a range covers."""
        if not isinstance(span, Range):
            prefix = ip_network(span)
            span = Range(prefix.network_address, prefix.broadcast_address)
        return self._sorted[bisect_left(self._keys, _key(span.first)) : bisect_right(self._keys, _key(span.last))]

    def describe(self, addresses: Iterable[Address]) -> str:
        """Return some of the addresses with their hosts, for a message."""
        return first_few(f"{each} of {self.names[each]}" for each in addresses)


def _names(by_host: Mapping[str, Iterable[Address]]) -> dict[Address, str]:
    return {address: host for host in sorted(by_host, reverse=True) for address in by_host[host]}


def _key(address: Address) -> tuple[int, int]:
    return address.version, int(address)


NO_HOSTS = HostAddresses({})
