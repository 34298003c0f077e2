# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""ACLs as rows: groups of ports with rules, and the places of NICs in them."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache

from ...model import northbound as nb
from ...model.edits import Members, Merge
from ...model.marks import ACL_MARK, ACL_NETWORK_MARK
from ...model.rows import Link, Ref, Row, Scope, row
from ..base.memory import remembered
from ..base.reading import Reading
from ..state.acl import Acl, member_group
from ..state.document import Document, Network
from ..state.nic import Nic
from .acl import concerns_networks, read_acl
from .default_actions import has_filters
from .log_meter import meter_rows, meter_scopes
from .members import joined_groups, member_group_rows, network_marks_of
from .rule_rows import failsafe_row, rule_rows, tracking_rows
from .spoofing import spoofing_rows


def acl_rows(acl: Acl, document: Document) -> list[Row]:
    """Its groups with the rules that are the same everywhere, and those of each network that it is in force on."""
    marks = Merge({ACL_MARK: acl.group})
    home = Merge({**marks.items, **remembered("network_acls", acl.options)})
    groups = [row(nb.PORT_GROUP, (name,), {"external_ids": home if name == acl.everybody else marks}) for name in acl.groups]
    failsafes = [failsafe_row(name, marks) for name in acl.groups]
    rules = _rule_rows(acl, document, marks, None)
    networks = document.users_of(acl.name) if concerns_networks(acl, document) else []
    pairs = [each for network in networks for each in acl_network_rows(acl, network, document)]
    return [*groups, *failsafes, *rules, *pairs, *meter_rows(acl, document, marks), *_moved(acl, document)]


def acl_home(options: dict) -> Ref:
    """The group that remembers it."""
    acl = read_acl(Reading({name: options.get(name) for name in ("name", "base_name", "flavor")}))
    return Ref(nb.PORT_GROUP, (acl.everybody,))


def _moved(acl: Acl, document: Document) -> list[Row]:
    """The NICs that have the ACL in its groups, when these are others than before."""
    former = document.former_acl(acl.identity)
    if former is None or former.groups == acl.groups:
        return []
    nics = [nic for network in document.users_of(acl.name) for nic in document.nics_of(network.name)]
    return [each for nic in nics if nic.is_known and acl in (acls := document.acls_of(nic))
            for each in nic_group_rows(nic, Ref(nb.LOGICAL_SWITCH_PORT, (nic.port,)), acls, document)]


def acl_scopes(acl: Acl, document: Document) -> list[Scope]:
    former = document.former_acl(acl.identity)
    groups = dict.fromkeys([acl.group, *([former.group] if former else [])])
    meters = [scope for group in groups for scope in meter_scopes(former, document, (ACL_MARK, group))]
    if not concerns_networks(acl, document):
        return [Scope(nb.ACL, ((ACL_MARK, acl.group),), _rules_of(acl.groups)), *meters]
    places = _rules_of([*acl.groups, *(group for network in document.users_of(acl.name) for group in acl.groups_in(network.names))])
    return [scope for group in groups for scope in _scopes((ACL_MARK, group), places)] + meters


def _scopes(mark: tuple[str, str], places: tuple[Link, ...]) -> list[Scope]:
    return [Scope(nb.ACL, (mark,), places), Scope(nb.PORT_GROUP, (mark,))]


def _rules_of(groups: Iterable[str]) -> tuple[Link, ...]:
    return tuple(Link(Ref(nb.PORT_GROUP, (name,)), "acls") for name in groups)


def acl_absent(acl: Acl, document: Document) -> list[Row]:
    return [Row(Ref(nb.PORT_GROUP, (name,)), state="absent") for name in acl.groups]


def acl_network_rows(acl: Acl, network: Network, document: Document) -> list[Row]:
    """The rules that mean something else in each network. The router's port in their group ties them to the network's switch."""
    key = "rows of an ACL", acl.name, network.name  # both the ACL and the network make them
    if key not in document.cache:
        names = network.names
        marks = network_marks_of(acl, network)
        router = Ref(nb.LOGICAL_SWITCH_PORT, (names.internal_switch_port,))
        group = row(nb.PORT_GROUP, (acl.network_group(names),), {"ports": frozenset([router]), "external_ids": marks})
        members = member_group_rows(acl, network)
        rules = [*_rule_rows(acl, document, marks, network), *tracking_rows(acl, network, marks)]
        document.cache[key] = [*([] if network.settings.provider else [group]), *members, *rules]
    return document.cache[key]


def check_anchors(touched: Iterable[tuple[str, tuple]], readings: dict, document: Document) -> None:
    """Note ACLs in a network that has no router, by whose port their rules are tied to the network's switch."""
    for kind, identity in touched:
        network = document.networks.get(identity[0]) if kind in ("networks", "network_nics") else None
        if network and not (network.settings.has_router or network.settings.provider) and document.entries[kind][identity].acls:
            readings[kind, identity].fault("security_acls", f"ACLs require a router, but network {network.name} has no subnet and no uplink. "
                                           "Set ipv4_address or ipv6_address on the network, or remove security_acls.")


def acls_in_force(network: Network, document: Document) -> list[str]:
    """The names of the ACLs of a network and of the NICs in it."""
    document.looks.at_users("network_nics", ("networks", (network.name,)))
    return known_acls(network, document)


def known_acls(network: Network, document: Document) -> list[str]:
    """Those of the network, and of the NICs in it that were read."""
    nics = document.entries.get("network_nics", {})
    own = [dict.__getitem__(nics, identity).acls for identity in document.known_users("network_nics", ("networks", (network.name,)))]
    return list(dict.fromkeys(name for names in (network.settings.acls, *own) for name in names if name in document.acls))


def network_acl_rows(network: Network, document: Document) -> list[Row]:
    """The rules of all ACLs that are in force on a network, as they are there."""
    rows = [each for name in acls_in_force(network, document) for each in acl_network_rows(document.acls[name], network, document)]
    return [*rows, *spoofing_rows(network)] if has_filters(network, document) else []


def acl_network_scopes(network: Network, document: Document) -> list[Scope]:
    groups = [group for name in known_acls(network, document) for group in document.acls[name].groups_in(network.names)]
    return _scopes((ACL_NETWORK_MARK, network.names.base), _rules_of(groups))


def _rule_rows(acl: Acl, document: Document, marks: Merge, network: Network | None) -> list[Row]:
    """The rules that mean the same everywhere, or those that do not as they are in one network."""
    rows = [each for rule in acl.enabled_rules if rule.is_per_network == bool(network) for each in rule_rows(acl, rule, document, marks, network)]
    return _distinct(rows)


def _distinct(rows: list[Row]) -> list[Row]:
    """Keep one row for rules that have the same match, as when they name ACLs with the same NICs. The first logged rule wins."""
    kept: dict[tuple[Ref, str], Row] = {}
    for each in rows:
        key = each.ref, each.columns["action"]
        if key not in kept or (each.columns.get("log") and not kept[key].columns.get("log")):
            kept[key] = each
    return list(kept.values())


def nic_group_rows(nic: Nic, port: Ref, wanted: list[Acl], document: Document) -> list[Row]:
    """A NIC's port in the groups of these ACLs, and in no other that it may have been in."""
    network, ports = document.networks[nic.network], frozenset([port])
    joins, leaves = Members(add=ports), Members(remove=ports)
    edits: dict[str, Members] = {}
    names = {acl.name for acl in wanted}
    for acl in {each.name: each for each in [*wanted, *_former_acls(nic, document)]}.values():
        joined = joined_groups(acl, nic, network) if acl.name in names else set()
        edits |= {group: joins if group in joined else leaves for group in acl.groups}
        if joined or document.is_in_force(acl.name, network.name):  # otherwise the network deletes the member groups
            edits |= {member_group(group, network.names): edits[group] for group in acl.address_groups}
    return [Row(_group(group), {"ports": edit}) for group, edit in edits.items()]


@lru_cache(maxsize=1024)
def _group(name: str) -> Ref:
    """Made once for all NICs in it."""
    return Ref(nb.PORT_GROUP, (name,))


def _former_acls(nic: Nic, document: Document) -> list[Acl]:
    """The ACLs that the NIC had before the task, as far as they remain."""
    network = document.former_network((nic.network,))
    former = document.former_nic(nic.identity)
    names = [*(network.acls if network else ()), *(former.acls if former else ())]
    return list(filter(None, map(document.acls.get, names))) if former else []
