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
from ..base.flavors import Variant
from ..state.acl import Acl, Rule, Subject, member_group
from ..state.document import Document, Network
from ..state.nic import Nic
from .log_meter import meter_columns
from .members import networks_using, peer_networks
from .rule import ICMP
from .selectors import FROM_PORT, TO_PORT, Selectors, nobody, within
from .splitting import Condition, any_of, fixed, split_matches

# Rules look at packets that leave the switch, for only there it is known through which port.
STAGE = TO_PORT
FAILSAFE_PRIORITY = 0
# A stateless row disables connection tracking at any priority. Below the default actions, it never decides a verdict.
UNTRACKED_PRIORITY = 1
# The ICMP types that connection tracking treats as the two directions of a ping.
ECHO_TYPES = {"icmp4": {8: 0, 0: 8}, "icmp6": {128: 129, 129: 128}}
# A connection that was allowed is allowed both ways.
ACTIONS = {"allow": "allow-related"}
FIELDS = {"source": "src", "destination": "dst"}
LOG_NAME_MAX = 63


def stage_of(direction: str, network: Network | None) -> str:
    """Return the stage of a rule or default action. In a provider network, only the sender's chassis knows the sender."""
    return FROM_PORT if direction == "egress" and network and network.settings.provider else STAGE


def acl_row(
    group: Ref, priority: int, match: str, action: str, marks: Merge, log_name: str | None = None, stage: str = STAGE, **columns: str | None
) -> Row:
    """A rule of a group of ports; with a name it is logged."""
    return row(nb.ACL, (stage, priority, match, None), {
        "action": ACTIONS.get(action, action),
        "log": log_name is not None,
        "name": log_name,
        "external_ids": marks,
        **columns,
    }, parent=group)


def failsafe_row(group: str, marks: Merge) -> Row:
    """What no rule says anything about, nor a default of the port, does not pass."""
    match = f"(inport == @{group} || outport == @{group})"
    return acl_row(Ref(nb.PORT_GROUP, (group,)), FAILSAFE_PRIORITY, match, "drop", marks)


def rule_rows(acl: Acl, rule: Rule, document: Document, marks: Merge, network: Network | None) -> Iterator[Row]:
    """Yield the rows of a rule: those in one network, or without a network those that all networks share."""
    meter = meter_columns(acl, document.former_acl(acl.identity), rule.state == "logged")
    selectors = Selectors(rule, document, network, stage_of(rule.direction, network))
    for variant in acl.flavor.variants(acl.group, rule.direction):
        log_name = rule_log_name(variant, rule) if rule.state == "logged" else None
        for group, match in _matches(acl, rule, variant, selectors):
            yield acl_row(group, variant.priorities[rule.action], match, rule.action, marks, log_name, selectors.stage, **meter)
        # Each port tracks connections separately, and drops replies as invalid if it has seen only one direction.
        for stage, reverse in ((FROM_PORT, False), (FROM_PORT, True), (TO_PORT, True)) if rule.is_stateless else ():
            for group, match in _matches(acl, rule, variant, Selectors(rule, document, network, stage, reverse)):
                yield row(nb.ACL, (stage, UNTRACKED_PRIORITY, match, None), {"action": rule.action, "external_ids": marks}, parent=group)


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


def _matches(acl: Acl, rule: Rule, variant: Variant, selectors: Selectors) -> Iterator[tuple[Ref, str]]:
    """Yield the port group and the match of each row. OVN applies a row on every switch where its group has a port."""
    network = selectors.network
    own = selectors.group("dst", acl, variant.group) if rule.direction == "ingress" else selectors.sender(acl, variant.group)
    rows = [(_home(acl, rule, variant, network), [own, *_conditions(rule, selectors)])]
    if network and rule.direction == "egress" and (from_peers := _from_peers(acl, rule, variant, selectors)):
        rows.append((member_group(acl.everybody, network.names), from_peers))
    for group, parts in rows:
        for match in split_matches(parts, rule_log_name(variant, rule), acl.network_rule_count):
            yield Ref(nb.PORT_GROUP, (group,)), match


def _home(acl: Acl, rule: Rule, variant: Variant, network: Network | None) -> str:
    """Return the port group that holds a rule."""
    if network is None:
        return variant.group
    if rule.in_network:
        return acl.network_group(network.names)
    return member_group(acl.everybody if rule.named_acls or rule.direction == "ingress" else variant.group, network.names)


def _from_peers(acl: Acl, rule: Rule, variant: Variant, selectors: Selectors) -> list[Condition]:
    """Return the conditions under which an egress rule applies to packets from a peer network: sender and receiver both have the ACL.

    @internal and @external describe the sender's network, so neither matches here, unless the rule lists both and thus means everywhere.
    """
    peers = networks_using(acl, peer_networks(sure(selectors.network), selectors.document), selectors.document)
    places = {subject for subject in rule.destination if subject.in_network}
    ignored = places.pop() if len(places) == 1 else None
    if not peers or set(rule.destination) == {ignored}:
        return []
    return [selectors.group("dst", acl, acl.everybody), selectors.routed_members("src", acl, variant.group, peers), *_conditions(rule, selectors, ignored)]


def _conditions(rule: Rule, selectors: Selectors, ignored: Subject | None = None) -> list[Condition]:
    parts = []
    for option, end in FIELDS.items():
        subjects = getattr(rule, option)
        if subjects:
            parts.append(any_of([fixed(nobody(each.kind)) if each == ignored else selectors.subject(end, each) for each in subjects]))
    if rule.protocol:
        parts.append(fixed(rule.protocol))
    for ports, end in ((rule.source_ports, "src"), (rule.destination_ports, "dst")):
        if ports:
            parts.append(any_of([fixed(within(f"{rule.protocol}.{selectors.field(end)}", *each.split("-"))) for each in ports]))
    if rule.protocol in ICMP:
        icmp_type = rule.icmp_type
        if selectors.reverse and icmp_type is not None:
            icmp_type = ECHO_TYPES[rule.protocol].get(icmp_type, icmp_type)
        parts += [fixed(f"{rule.protocol}.{name} == {value}") for name, value in (("type", icmp_type), ("code", rule.icmp_code)) if value is not None]
    return parts
