# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""All rows of a NIC."""

from __future__ import annotations

from collections.abc import Iterable

from ...model import northbound as nb
from ...model.edits import Members, Merge
from ...model.marks import ADDRESSES_MARK, CONFIG_MARK, DRAINED_MARK, KIND_MARK, MIGRATED_MARK, NIC_MARK
from ...model.rows import Ref, Row, Scope, row
from ...model.table import Table
from ...model.values import spelt
from ..acl.default_actions import is_filtered, nic_default_rows
from ..acl.dependents import relisted_rows, relisted_scopes
from ..acl.rows import nic_group_rows
from ..base.addresses import Prefix
from ..base.refs import NIC_TABLES, Refs, nic_marks, refs_of
from ..state.document import Document, Network
from ..state.nic import KIND, Bandwidth, Nic
from ..state.nic_addresses import is_dynamic, port_addresses
from ..state.nic_addressing import Addressing, addressing, former_addressing
from ..state.settings import served
from .bandwidth import limit_rows
from .dhcp import nic_dhcp_rows
from .dns import dns_rows
from .dns_bypass import dns_bypass_member_rows
from .migration import binding_options
from .neighbours import neighbours
from .port_security import port_security_columns, secured_member_rows
from .provider import exclusive_options, has_migrated, tunnel_error_rows
from .publish import may_be_translated, publication_rows, withdrawal_rows
from .routes import route_rows, source_rows
from .tunnel_guard import tunnel_guard_member_rows
from .unfiltered import unfiltered_rows

UNLIMITED = Bandwidth()


def nic_rows(nic: Nic, document: Document) -> list[Row]:
    """The rows of a NIC."""
    network = document.networks[nic.network]
    refs, here, before = refs_of(nic.names), addressing(nic, document), former_addressing(nic, document)
    dhcp = nic_dhcp_rows(nic, document, before.settings if before else None)
    port = _port(nic, here, refs, {**refs.dhcp, **{version: each.ref for version, each in dhcp.items()}}, document)
    return [
        port,
        *dhcp.values(),
        *dns_rows(here, refs, document.observed, is_new=before is None),
        *group_rows(nic, port.ref, network, refs, document),
        *relisted_rows(nic, document),
        *secured_member_rows(here, before, port.ref, document),
        *dns_bypass_member_rows(nic, document),
        *unfiltered_rows(network, document),
        *tunnel_guard_member_rows(nic, document),
        *tunnel_error_rows(nic, document),
        *route_rows(here, refs),
        *source_rows(here.prefixes, _left(before, here.prefixes, document), refs),
        *publication_rows(here, before, refs),
        *(limit_rows(nic, refs) if nic.is_known else []),
    ]


def _port(nic: Nic, here: Addressing, refs: Refs, dhcp: dict[int, Ref], document: Document) -> Row:
    families, enabled = served(here.settings), nic.enabled and nic.connected
    parent = document.entries[KIND].get((nic.network, nic.instance, nic.nested)) if nic.nested else None
    allocated = " ".join(map(spelt, here.known)) if here.known and is_dynamic(nic, here.settings) else None
    return row(nb.LOGICAL_SWITCH_PORT, (nic.port,), {
        # OVN answers ARP and ND for the addresses of a port, even if no instance uses them. It must not do so on a physical network.
        "addresses": port_addresses(nic, [] if here.settings.provider else here.addresses),
        **port_security_columns(here, former_addressing(nic, document), document),
        "dhcpv4_options": dhcp[4] if 4 in families else None,
        "dhcpv6_options": dhcp[6] if 6 in families else None,
        "parent_name": parent.port if parent else None,
        "tag_request": nic.vlan,
        # LXD leaves the column unset, which means the same as true.
        "enabled": None if enabled and not nic.is_incus else enabled,
        "options": Merge({**binding_options(nic, document), **exclusive_options(nic, document)}),
        "external_ids": Merge({**nic_marks(nic.names, nic.port).items, KIND_MARK: KIND, CONFIG_MARK: nic.text, ADDRESSES_MARK: allocated,
                               DRAINED_MARK: "true" if nic.identity in document.drained else None,
                               MIGRATED_MARK: "true" if has_migrated(nic, document) else None}),
    }, parent=refs.internal_switch)


def group_rows(nic: Nic, port: Ref, network: Network, refs: Refs, document: Document) -> list[Row]:
    """Its place in the groups of its network and of its ACLs, and its default actions."""
    if not nic.is_known:
        return [Row(refs.port_group, {"ports": Members(remove=frozenset([port]))}), *nic_group_rows(nic, port, [], document)]
    acls = document.acls_of(nic)
    defaults = nic_default_rows(nic, network) if is_filtered(nic, network.settings) else []
    return [Row(refs.port_group, {"ports": Members(add=frozenset([port]))}), *nic_group_rows(nic, port, acls, document), *defaults]


def _left(before: Addressing | None, kept: list[Prefix], document: Document) -> list[Prefix]:
    """What was behind the NIC, is not any more, and is not what the network has otherwise."""
    gone = set(before.prefixes if before else ()) - set(kept)
    if before is None or not gone:
        return []
    nic = before.nic
    index = neighbours(nic.network, document)
    subnets = document.networks[nic.network].settings.subnets()
    return [each for each in gone if each not in subnets and not index.other(index.prefixes, each, nic)]


def nic_scopes(nic: Nic, document: Document) -> list[Scope]:
    """Where rows of the NIC may be left over. A scope is a pass over its table, so only those that can hold some."""
    before = former_addressing(nic, document)
    tables: Iterable[Table]
    if nic.identity not in document.entries.get(KIND, {}):
        tables = _tables(before) if before else NIC_TABLES
    elif before is None:
        tables = ()
    elif before.nic.port != nic.port:
        tables = NIC_TABLES
    else:
        here = addressing(nic, document)
        tables = _tables(here) if here is before else dict.fromkeys([*_tables(before), *_tables(here)])
    if has_migrated(nic, document):
        tables = dict.fromkeys([*tables, nb.QOS])
    was = before.nic if before else nic
    return [Scope(table, ((NIC_MARK, was.port),), refs_of(was.names).nic_places.get(table)) for table in tables] + relisted_scopes(nic, document)


def _tables(here: Addressing) -> list[Table]:
    """Where a NIC may have rows beside its port and its name."""
    nic, settings = here.nic, here.settings
    return [
        *([nb.STATIC_ROUTE] if nic.has_prefixes else []),
        *([nb.NAT] if may_be_translated(here) else []),
        *([nb.DHCP_OPTIONS] if nic.overrides_dhcp else []),
        *([nb.QOS] if nic.bandwidth != UNLIMITED or settings.provider and nic.can_migrate else []),
        *([nb.ACL] if is_filtered(nic, settings) else []),
    ]


def nic_absent(nic: Nic, document: Document) -> list[Row]:
    """What goes with a NIC, beside the scopes; its places in groups go with its port."""
    rows = [Row(Ref(table, (nic.port,)), state="absent") for table in (nb.LOGICAL_SWITCH_PORT, nb.DNS)]
    before = former_addressing(nic, document)
    if before is None or (nic.network,) not in document.entries.get("networks", {}):
        return rows
    rows += source_rows((), _left(before, [], document), refs_of(nic.names))
    rows += unfiltered_rows(document.networks[nic.network], document)
    return [*rows, *relisted_rows(nic, document), *withdrawal_rows(before, document.networks[nic.network].settings)]
