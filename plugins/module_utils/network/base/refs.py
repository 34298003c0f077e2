# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""References to a network's rows, and the marks they carry."""

from __future__ import annotations

from functools import cached_property, lru_cache

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import DERIVED_MARK, NETWORK_MARK, NIC_MARK, NIC_NETWORK_MARK
from ...model.rows import Link, Ref
from ...model.table import Table
from .names import Names

# The tables in which a network has rows of its own; a row of it that is no longer wanted goes.
NETWORK_TABLES = (
    nb.ACL,
    nb.QOS,
    nb.NAT,
    nb.ROUTER_POLICY,
    nb.STATIC_ROUTE,
    nb.LOGICAL_SWITCH_PORT,
    nb.LOGICAL_ROUTER_PORT,
    nb.LOGICAL_SWITCH,
    nb.LOGICAL_ROUTER,
    nb.DHCP_OPTIONS,
    nb.ADDRESS_SET,
    nb.PORT_GROUP,
    nb.HA_CHASSIS_GROUP,
)
NIC_TABLES = (nb.LOGICAL_SWITCH_PORT, nb.DNS, nb.NAT, nb.STATIC_ROUTE, nb.QOS, nb.ACL, nb.DHCP_OPTIONS)


@lru_cache(maxsize=1024)
def refs_of(names: Names) -> Refs:
    """Made once for all NICs of a network."""
    return Refs(names)


class Refs:
    """The rows of one network by their roles."""

    def __init__(self, names: Names):
        self.router = Ref(nb.LOGICAL_ROUTER, (names.router,))
        self.internal_switch = Ref(nb.LOGICAL_SWITCH, (names.internal_switch,))
        self.external_switch = Ref(nb.LOGICAL_SWITCH, (names.external_switch,))
        self.chassis_group = Ref(nb.HA_CHASSIS_GROUP, (names.chassis_group,))
        self.port_group = Ref(nb.PORT_GROUP, (names.port_group,))
        self.secured_group = Ref(nb.PORT_GROUP, (f"port_security_{names.port_group}",))
        self.records = Link(self.internal_switch, "dns_records")
        self.dhcp = {version: Ref(nb.DHCP_OPTIONS, (names.dhcp(version),)) for version in (4, 6)}
        self.routes = {version: Ref(nb.ADDRESS_SET, (names.routes(version),)) for version in (4, 6)}

    @cached_property
    def places(self) -> dict[Table, tuple[Link, ...]]:
        """Where its rows can hang, by their tables."""
        return _places(NETWORK_TABLES, self.router, self.internal_switch, self.port_group, self.secured_group, self.external_switch)

    @cached_property
    def nic_places(self) -> dict[Table, tuple[Link, ...]]:
        """Where those of its NICs can."""
        return _places(NIC_TABLES, self.router, self.internal_switch, self.port_group)

    def at_router(self, table: Table) -> tuple[Link, ...] | None:
        """Where rows of a table hang at its router; None where they do not."""
        return _places((table,), self.router).get(table) or None


def _places(tables: tuple[Table, ...], *holders: Ref) -> dict[Table, tuple[Link, ...]]:
    """Rows that live by themselves have none."""
    return {table: tuple(Link(each, table.hung_in[each.table.name]) for each in holders if each.table.name in table.hung_in)
            for table in tables if table.parents}


def flag(value: bool | None) -> str | None:
    """A truth as options hold it; None unsets the key."""
    return None if value is None else str(value).lower()


@lru_cache(maxsize=64)
def network_marks(names: Names) -> Merge:
    return Merge({NETWORK_MARK: names.base})


def derived_marks(names: Names) -> Merge:
    """Return the external_ids of a network's rows that depend on its NICs."""
    return Merge({NETWORK_MARK: names.base, DERIVED_MARK: "true"})


@lru_cache(maxsize=64)
def nic_marks(names: Names, port: str) -> Merge:
    return Merge({NIC_NETWORK_MARK: names.base, NIC_MARK: port})
