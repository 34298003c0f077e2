# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about ACL rules that never apply, because a rule with a higher precedence matches all of their packets."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from ipaddress import ip_network

from ..state.acl import Acl, Rule, Subject
from ..state.document import Document, Network
from ..state.nic import Nic
from .default_actions import default_action
from .rule import DIRECTIONS, ICMP, PORT_MAX

LAST_ADDRESS = {4: 2**32 - 1, 6: 2**128 - 1}


@dataclass(frozen=True)
class Values:
    """The values that a rule accepts in one header field: merged ranges, and names whose addresses can change."""

    ranges: tuple[tuple[int, int], ...]
    names: frozenset[tuple[str, ...]]
    is_any: bool

    def covers(self, other: Values) -> bool:
        return (
            self.is_any
            or other.names <= self.names
            and all(any(low <= first and last <= high for low, high in self.ranges) for first, last in other.ranges)
        )


def warn_in_acl(acl: Acl, document: Document) -> None:
    """Check the rules of one ACL. Where precedence depends on the default action, check it for each network that uses the ACL."""
    for direction in DIRECTIONS:
        usual, if_allowed = (list(_shadowed([acl], direction, allows, (4, 6))) for allows in (False, True))
        if usual == if_allowed:
            _warn(usual, document)
            continue
        for network in document.users_of(acl.name):
            for nic in (None, *document.nics_of(network.name)):
                warn_in_assignment(network, nic, document)


def warn_in_assignment(network: Network, nic: Nic | None, document: Document) -> None:
    """Check the combined rules of all ACLs of a NIC, or of the network if C(nic) is None."""
    settings = network.settings
    names = (*settings.acls, *(nic.acls if nic else ()))
    for direction in DIRECTIONS if names else ():
        allows = (default_action(nic, settings, direction) if nic else settings.defaults[direction].action) == "allow"
        versions = tuple(version for version, side in settings.sides.items() if side.subnet) or (4, 6)
        key = "shadowed rules", names, direction, allows, versions
        if key not in document.cache:
            document.cache[key] = True
            acls = [acl for name in dict.fromkeys(names) if (acl := document.acls.get(name))]
            _warn(_shadowed(acls, direction, allows, versions), document)


def is_covered(rule: Rule, others: Sequence[Rule]) -> bool:
    """Return whether, in each IP version, one of the other rules matches all packets of a rule."""
    return all(any(_covers(other, rule, version) for other in others) for version in (4, 6) if _fields(rule, version))


def _warn(messages: Iterable[str], document: Document) -> None:
    document.notices += [message for message in messages if message not in document.notices]


def _shadowed(acls: Sequence[Acl], direction: str, allows_by_default: bool, versions: Collection[int]) -> Iterator[str]:
    """Yield a message for each rule that is covered in all of these IP versions."""
    ranked = [
        (acl.flavor.variants(acl.group, direction)[-1 if allows_by_default else 0].priorities[rule.action], acl, rule)
        for acl in acls
        for rule in acl.enabled_rules
        if rule.direction == direction
    ]
    stronger = {
        (priority, action): [(acl, rule) for other, acl, rule in ranked if other > priority and rule.action != action]
        for priority, action in {(priority, rule.action) for priority, _acl, rule in ranked}
    }
    for priority, acl, rule in ranked:
        conflicting = [each for each in stronger[priority, rule.action] if not (rule.allows and each[1].allows)]
        winners = [
            next((each for each in conflicting if _covers(each[1], rule, version)), None)
            for version in versions
            if conflicting and _fields(rule, version)
        ]
        if winners and winners[0] and all(winners):
            other, winner = winners[0]
            yield (
                f"Rule {rule.where} of ACL {acl.name} never applies{'' if other is acl else f' together with ACL {other.name}'}: "
                f"{winner.where} of ACL {other.name} matches all of its packets, and {winner.action} takes precedence over {rule.action} in any order. "
                f"Narrow that rule, or replace it with security_acls_default_{direction}_action and security_acls_default_{direction}_logged."
            )


def _covers(strong: Rule, weak: Rule, version: int) -> bool:
    if (
        strong.protocol not in (None, weak.protocol)
        or strong.icmp_type not in (None, weak.icmp_type)
        or strong.icmp_code not in (None, weak.icmp_code)
    ):
        return False
    fields = _fields(strong, version)
    return bool(fields) and all(map(Values.covers, fields, _fields(weak, version)))


@lru_cache(maxsize=8192)
def _fields(rule: Rule, version: int) -> tuple[Values, ...]:
    """Return the ports and addresses of a rule, or nothing if it matches no packet of this IP version."""
    fields = (
        _ports(rule.destination_ports),
        _ports(rule.source_ports),
        _addresses(rule.source, version),
        _addresses(rule.destination, version),
    )
    return fields if ICMP.get(rule.protocol or "", version) == version and all(each.ranges or each.names for each in fields) else ()


def _ports(texts: Sequence[str]) -> Values:
    # Nothing uses port 0, so 1-65535 means all ports.
    ranges = [(int(text.partition("-")[0]), int(text.rpartition("-")[2])) for text in texts]
    return _values([(0, 0), *ranges] if texts else [(0, PORT_MAX)], (), PORT_MAX)


def _addresses(subjects: Sequence[Subject], version: int) -> Values:
    ranges = [(int(ip_network(each.words[0])[0]), int(ip_network(each.words[-1])[-1])) for each in subjects if each.version == version]
    return _values(
        ranges if subjects else [(0, LAST_ADDRESS[version])], (each.meaning for each in subjects if not each.version), LAST_ADDRESS[version]
    )


def _values(ranges: Iterable[tuple[int, int]], names: Iterable[tuple[str, ...]], highest: int) -> Values:
    merged: list[tuple[int, int]] = []
    for first, last in sorted(ranges):
        if merged and first <= merged[-1][1] + 1:
            merged[-1] = merged[-1][0], max(last, merged[-1][1])
        else:
            merged.append((first, last))
    return Values(tuple(merged), frozenset(names), merged == [(0, highest)])
