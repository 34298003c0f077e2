# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names of the NICs of a container pool. OVN stores them as ordinary NICs, so reports recognize a pool by these names."""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Iterable
from typing import TypeVar

Item = TypeVar("Item")
DEVICE_PREFIX = "pool."
DYNAMIC_NIC = re.compile(r"-\d+-\d+-\d+-\d+[ -]pool\.([a-z0-9-]+)$")


def dynamic_instance(pool: str, address: object) -> str:
    """Return the instance name for a dynamic address."""
    return f"{pool}-{str(address).replace('.', '-')}"


def pool_of(label: str) -> str:
    """Return the pool if a port name, or a label that ends in "INSTANCE NIC", is that of a dynamic address. Otherwise return ""."""
    match = DYNAMIC_NIC.search(label) if DEVICE_PREFIX in label else None
    return match[1] if match else ""


def by_pool(items: Iterable[Item], label: Callable[[Item], str], key: Callable[[Item], Hashable]) -> list[tuple[str, list[Item]]]:
    """Group the items with the same pool and `key`, in their original order. Any other item is alone, with an empty pool name."""
    groups: dict[tuple[str, Hashable], list[Item]] = {}
    for position, item in enumerate(items):
        pool = pool_of(label(item))
        groups.setdefault((pool, key(item) if pool else position), []).append(item)
    return [(pool, members) for (pool, _key), members in groups.items()]


def address_count(number: int) -> str:
    return f"{number} address{'' if number == 1 else 'es'}"


def pooled_labels(labels: Iterable[str]) -> list[str]:
    """Return resource labels such as "NIC NETWORK INSTANCE NAME", with one label for the dynamic addresses of each pool."""
    return [
        f"pool {members[0].split()[1]} {pool} ({address_count(len(members))})" if pool else members[0]
        for pool, members in by_pool(labels, lambda label: label if label.startswith("NIC ") else "", lambda label: label.split()[1])
    ]
