# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules of ACLs as rows: precedence, match, name in the log."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator

from ...errors import sure
from ...model import northbound as nb
from ...model.edits import Merge
from ...model.rows import Ref, Row, row
from ..base.flavors import Lxd, Variant
from ..state.acl import Acl, Rule, Subject, member_group
from ..state.document import Document, Network
from ..state.nic import Nic
from .address_set import set_name
from .log_meter import meter_columns
from .members import networks_using, peer_networks
from .rule import ICMP

# Rules look at packets that leave the switch, for only there it is known through which port.
STAGE = "to-lport"
FAILSAFE_PRIORITY = 0
# A connection that was allowed is allowed both ways.
ACTIONS = {"allow": "allow-related"}
FIELDS = {"source": "src", "destination": "dst"}
LOG_NAME_MAX = 63


def acl_row(group: Ref, priority: int, match: str, action: str, marks: Merge, log_name: str | None = None, **columns: str | None) -> Row:
    """A rule of a group of ports; with a name it is logged."""
    return row(nb.ACL, (STAGE, priority, match, None), {
        "action": ACTIONS.get(action, action),
        "log": log_name is not None,
        "name": log_name,
        "external_ids": marks,
        **columns,
    }, parent=group)


def failsafe_row(group: str, flavor: Lxd, marks: Merge) -> Row:
    """What no rule says anything about, nor a default of the port, does not pass."""
    match = f"(inport == @{group} || {flavor.receiver(group)})"
    return acl_row(Ref(nb.PORT_GROUP, (group,)), FAILSAFE_PRIORITY, match, "drop", marks)


def rule_rows(acl: Acl, rule: Rule, document: Document, marks: Merge, network: Network | None) -> Iterator[Row]:
    """Yield the rows of a rule: those in one network, or without a network those that all networks share."""
    meter = meter_columns(acl, document.former_acl(acl.identity), rule.state == "logged")
    for variant in acl.flavor.variants(acl.group, rule.direction):
        log_name = rule_log_name(variant, rule) if rule.state == "logged" else None
        for group, parts in _matches(acl, rule, variant, document, network):
            match = " && ".join(f"({part})" for part in parts)
            yield acl_row(Ref(nb.PORT_GROUP, (group,)), variant.priorities[rule.action], match, rule.action, marks, log_name, **meter)


def rule_log_name(variant: Variant, rule: Rule) -> str:
    """Return the name under which a rule is logged."""
    return fitted(f"{variant.group}-{rule.direction}-{rule.index}")


def default_log_name(nic: Nic, direction: str) -> str:
    """Return the name under which a NIC's default action is logged."""
    return fitted(f"{nic.instance_id}-{nic.device}-{direction}")


def fitted(name: str) -> str:
    """A name in the log that is as short as OVN demands; the end tells which rule of an ACL it is."""
    if len(name) <= LOG_NAME_MAX:
        return name
    digest = hashlib.sha256(name.encode()).hexdigest()[:8]
    head, tail = name[:-16], name[-16:]
    return f"{head[:LOG_NAME_MAX - len(digest) - len(tail) - 1]}-{digest}{tail}"


def _matches(acl: Acl, rule: Rule, variant: Variant, document: Document, network: Network | None) -> Iterator[tuple[str, list[str]]]:
    """Yield the port group and the match conditions of each row. OVN applies a row on every switch where its group has a port."""
    flavor, conditions = acl.flavor, _conditions(acl, rule, document, network)
    if network is None:
        yield variant.group, [flavor.receiver(variant.group), *conditions]
        return
    names = network.names
    members = member_group(acl.everybody if rule.named_acls else variant.group, names)
    home = acl.network_group(names) if rule.in_network else members
    if rule.direction == "ingress":
        yield home, [flavor.receiver(variant.group), *conditions]
        return
    yield home, [flavor.sender(variant.group, member_group(variant.group, names)), *conditions]
    if from_peers := _from_peers(acl, rule, variant, document, network):
        yield member_group(acl.everybody, names), from_peers


def _from_peers(acl: Acl, rule: Rule, variant: Variant, document: Document, network: Network) -> list[str]:
    """Return the conditions under which an egress rule applies to packets from a peer network: sender and receiver both have the ACL.

    @internal and @external describe the sender's network, so neither matches here, unless the rule lists both and thus means everywhere.
    """
    peers = networks_using(acl, peer_networks(network, document), document)
    places = {subject for subject in rule.destination if subject.in_network}
    ignored = places.pop() if len(places) == 1 else None
    if not peers or set(rule.destination) == {ignored}:
        return []
    senders = " || ".join(acl.flavor.member(member_group(variant.group, peer.names), "src") for peer in peers)
    routed = f'inport == "{network.names.internal_switch_port}" && {acl.flavor.receiver(acl.everybody)}'
    return [routed, senders, *_conditions(acl, rule, document, network, ignored)]


def _nobody(label: str) -> str:
    """Return a condition that is always false. The label keeps the rows of different rules distinct."""
    return f"0 /* {label} */"


def _conditions(acl: Acl, rule: Rule, document: Document, network: Network | None, ignored: Subject | None = None) -> list[str]:
    parts = []
    for option, field in FIELDS.items():
        subjects = getattr(rule, option)
        if subjects:
            parts.append(" || ".join(_nobody(each.kind) if each == ignored else _subject(each, field, acl.flavor, document, network) for each in subjects))
    if rule.protocol:
        parts.append(rule.protocol)
    for ports, field in ((rule.source_ports, "src"), (rule.destination_ports, "dst")):
        if ports:
            parts.append(" || ".join(_within(f"{rule.protocol}.{field}", *each.split("-")) for each in ports))
    if rule.protocol in ICMP:
        values = (("type", rule.icmp_type), ("code", rule.icmp_code))
        parts += [f"{rule.protocol}.{name} == {value}" for name, value in values if value is not None]
    return parts


def _subject(subject: Subject, field: str, flavor: Lxd, document: Document, network: Network | None) -> str:
    if subject.version:
        return _within(f"ip{subject.version}.{field}", *subject.words)
    if subject.kind == "acl":
        named, here = document.acls[subject.words[0]], sure(network)
        nearby = networks_using(named, [here, *peer_networks(here, document)], document)
        return " || ".join(flavor.member(member_group(named.everybody, each.names), field) for each in nearby) or _nobody(named.everybody)
    if subject.kind == "internal":
        return flavor.internal(sure(network).names, field)
    if subject.kind == "external":
        return flavor.external(sure(network).names, field)
    six, four = (_set_of(subject, version, document) for version in (6, 4))
    return f"ip6.{field} == ${six} || ip4.{field} == ${four}"


def _set_of(subject: Subject, version: int, document: Document) -> str:
    if subject.kind == "set":
        return set_name(document.address_sets[subject.words[0]].base, version)
    return document.networks[subject.words[1]].names.routes(version)


def _within(field: str, first: str, last: str | None = None) -> str:
    return f"({field} >= {first} && {field} <= {last})" if last else f"{field} == {first}"
