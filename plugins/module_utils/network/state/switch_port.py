# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses that a logical switch port has in the database."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ...model import northbound as nb
from ...model import values
from ...model.marks import ADDRESSES_MARK, KIND_MARK
from ...model.rows import Guard
from ..base.addresses import Address
from .nic import KIND

DYNAMIC = "dynamic"


@dataclass(frozen=True)
class SwitchPort:
    """A Logical_Switch_Port row as it was read. It may belong to a NIC, to LXD or to anyone else."""

    row: dict[str, Any]

    @property
    def name(self) -> str:
        """Return the port's name."""
        return self.row["name"]

    @property
    def is_dynamic(self) -> bool:
        """Return whether ovn-northd assigns the port's addresses."""
        return any(DYNAMIC in entry for entry in self.row["addresses"])

    @property
    def is_managed(self) -> bool:
        """Return whether the port's addresses change only together with a NIC's external_ids."""
        return self.row["external_ids"].get(KIND_MARK) == KIND and not self.is_dynamic

    @cached_property
    def ipv4_address(self) -> Address | None:
        """Return the IPv4 address that the port's NIC keeps."""
        return next(self.ipv4_addresses(), None)

    def ipv4_addresses(self) -> Iterator[Address]:
        """Yield the IPv4 addresses that ovn-northd assigned, that were recorded as allocated, and that are configured, in this order."""
        assigned = self.row["dynamic_addresses"] if self.is_dynamic else None
        return _parse_ipv4([assigned or "", self.row["external_ids"].get(ADDRESSES_MARK, ""), *sorted(self.row["addresses"])])

    def unchanged(self) -> Guard:
        """Return the precondition that the port still has these addresses."""
        uuid, assigned = self.row["_uuid"], self.row["dynamic_addresses"]
        return Guard(
            nb.LOGICAL_SWITCH_PORT.name,
            (
                ("_uuid", "==", ("uuid", uuid)),
                ("addresses", "==", ("set", tuple(sorted(self.row["addresses"])))),
                ("dynamic_addresses", "==", ("set", () if assigned is None else (assigned,))),
            ),
            frozenset([uuid]),
        )


def _parse_ipv4(entries: Iterable[str]) -> Iterator[Address]:
    """Yield the IPv4 addresses in address entries, ignoring prefix lengths and all other words."""
    for word in dict.fromkeys(" ".join(entries).split()):
        if ":" not in word:
            with suppress(ValueError):
                yield values.address(word.partition("/")[0])
