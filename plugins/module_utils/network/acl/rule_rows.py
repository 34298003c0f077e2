# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules of ACLs as rows: precedence, match, name in the log.

Both ends must allow a packet, so no stage decides for both. Ingress rules apply where a packet leaves the switch for the NIC. Egress rules
apply where it leaves for the router, and to all other packets in the from-lport stage after load balancing (network/sender_stage.py).
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from dataclasses import replace

from ...errors import sure
from ...model import northbound as nb
from ...model.edits import Merge
from ...model.rows import Ref, Row, row
from ...model.strings import quote
from ..base.flavors import PRIORITIES, Variant
from ..state.acl import Acl, Rule, Subject, member_group
from ..state.document import Document, Network
from ..state.nic import Nic
from .log_meter import meter_name
from .members import member_nics, networks_using, peer_networks
from .rule import ICMP
from .selectors import DIRECT, FLOODED, FROM_PORT, ROUTED, TO_PORT, Selectors, nobody, within
from .splitting import Condition, any_of, fixed, split_matches, value_set

# Rules look at packets that leave the switch, for only there it is known through which port.
STAGE = TO_PORT
FAILSAFE_PRIORITY = 0
# A stateless row disables connection tracking at any priority. Below the default actions, it never decides a verdict.
UNTRACKED_PRIORITY = 1
AFTER_LB = {"apply-after-lb": "true"}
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
    group: Ref, priority: int, match: str, action: str, marks: Merge, log_name: str | None = None, stage: str = STAGE, **columns: object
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
    """Return the row that closes a port whose default ingress action is missing."""
    return acl_row(Ref(nb.PORT_GROUP, (group,)), FAILSAFE_PRIORITY, f"outport == @{group}", "drop", marks)


def rule_rows(acl: Acl, rule: Rule, document: Document, marks: Merge, network: Network | None) -> Iterator[Row]:
    """Yield the rows of a rule: those in one network, or without a network those that all networks share."""
    selectors = Selectors(rule, document, network, stage_of(rule.direction, network))
    meter = {"meter": meter_name(acl) if rule.state == "logged" else None}
    # In an egress rule, allow-stateless would disable connection tracking at the receiver's port.
    action = "allow" if rule.is_stateless and rule.direction == "egress" else rule.action
    for variant in acl.flavor.variants(acl.group, rule.direction):
        log_name = rule_log_name(variant, rule) if rule.state == "logged" else None
        for each, group, conditions in _verdicts(acl, variant, selectors):
            columns = {**meter, "options": AFTER_LB} if each.path == DIRECT else meter
            # No rule of the receiver may override the sender's.
            priority, verdict = (PRIORITIES["drop"], "drop") if each.path == FLOODED else (variant.priorities[rule.action], action)
            for match in split_matches(conditions, rule_log_name(variant, rule), acl.network_rule_count):
                yield acl_row(Ref(nb.PORT_GROUP, (group,)), priority, match, verdict, marks, log_name, each.stage, **columns)
        if rule.is_stateless:
            yield from _untracked_rows(acl, variant, selectors, marks)


def tracking_rows(acl: Acl, network: Network, marks: Merge) -> list[Row]:
    """Return the row that makes other ports track connections beside stateless rules, whatever other ACLs the network has."""
    if not any(rule.is_stateless for rule in acl.enabled_rules):
        return []
    return [acl_row(Ref(nb.PORT_GROUP, (member_group(acl.everybody, network.names),)), UNTRACKED_PRIORITY, "0", "allow", marks)]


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


def _verdicts(acl: Acl, variant: Variant, selectors: Selectors) -> Iterator[tuple[Selectors, str, list[Condition]]]:
    """Yield the selectors, the port group and the conditions of each row. OVN applies a row on every switch where its group has a port."""
    rule, network = selectors.rule, selectors.network
    home = _home(acl, rule, variant, network)
    if network is None or network.settings.provider or rule.direction == "ingress":
        yield selectors, home, _match(acl, variant, selectors)
        return
    yield from ((each, home, [*_match(acl, variant, each), *limits]) for each, limits in _egress_paths(selectors))
    if not (rule.allows or variant.is_reversed) and (from_peers := _from_peers(acl, rule, variant, selectors)):
        yield selectors, member_group(acl.everybody, network.names), from_peers


def _egress_paths(selectors: Selectors) -> Iterator[tuple[Selectors, list[Condition]]]:
    """Yield the selectors and the additional conditions of an egress rule for each path of a packet."""
    rule, document = selectors.rule, selectors.document
    if rule.only_leaves_network:
        yield selectors, []
        return
    yield replace(selectors, path=ROUTED), [fixed(f"ip && {selectors.router('dst')}", to_router=True)]
    yield replace(selectors, stage=FROM_PORT, path=DIRECT), []
    if rule.allows or not rule.named_acls:
        return
    # A MAC address does not identify the receivers of a multicast, or a promiscuous NIC.
    named = [document.acls[name] for name in rule.named_acls]
    nics = [nic for acl in named for nic in member_nics(acl, acl.everybody, sure(selectors.network), document)]
    promiscuous = sorted({quote(nic.port) for nic in nics if nic.promiscuous})
    flooded = f"eth.mcast || outport == {value_set(promiscuous)}" if promiscuous else "eth.mcast"
    by_name = replace(rule, destination=tuple(subject for subject in rule.destination if subject.kind == "acl"))
    if nics:
        yield replace(selectors, rule=by_name, path=FLOODED), [fixed(flooded)]


def _untracked_rows(acl: Acl, variant: Variant, selectors: Selectors, marks: Merge) -> Iterator[Row]:
    """Yield the rows that disable connection tracking at the NIC's own port. A port that tracks only one direction drops it as invalid."""
    rule = selectors.rule
    group = Ref(nb.PORT_GROUP, (_home(acl, rule, variant, selectors.network),))
    stages = [(FROM_PORT, True)] if rule.direction == "ingress" else [(FROM_PORT, False), (TO_PORT, True)]
    for stage, reverse in stages:
        conditions = _match(acl, variant, replace(selectors, stage=stage, reverse=reverse))
        for match in split_matches(conditions, rule_log_name(variant, rule), acl.network_rule_count):
            yield row(nb.ACL, (stage, UNTRACKED_PRIORITY, match, None), {"action": rule.action, "external_ids": marks}, parent=group)


def _match(acl: Acl, variant: Variant, selectors: Selectors) -> list[Condition]:
    """Return the conditions of a rule, beginning with the NICs that have it."""
    rule = selectors.rule
    own = selectors.group("dst", acl, variant.group) if rule.direction == "ingress" else selectors.sender(acl, variant.group)
    return [own, *_conditions(rule, selectors)]


def _home(acl: Acl, rule: Rule, variant: Variant, network: Network | None) -> str:
    """Return the port group that holds a rule."""
    if network is None:
        return variant.group
    if rule.in_network:
        return acl.network_group(network.names)
    return member_group(acl.everybody if rule.named_acls or rule.direction == "ingress" else variant.group, network.names)


def _from_peers(acl: Acl, rule: Rule, variant: Variant, selectors: Selectors) -> list[Condition]:
    """Return the conditions under which a blocking egress rule applies again in a peer network, where it sees the target of a forward.

    Sender and receiver must both have the ACL.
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
