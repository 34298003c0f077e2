# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""In earlier releases, as in LXD and Incus, an egress rule or default action that allowed a packet also opened its receiver."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from ipaddress import ip_network, summarize_address_range

from ...errors import first_few
from ..acl.coverage import RuleIndex, header_fields
from ..acl.default_actions import default_action
from ..acl.members import member_nics, own_prefixes, peer_networks
from ..acl.rows import acls_in_force
from ..base.addresses import Address, Prefix
from ..base.filters import BLOCKING
from ..base.prefix_index import PrefixIndex
from ..listener.forward import Forward, all_forward_targets
from ..listener.load_balancer import LoadBalancer, all_load_balancer_targets
from ..listener.uplink_use import listeners
from ..state.acl import Acl, Rule, Subject
from ..state.derived import derived, grouped
from ..state.document import Document, Network
from ..state.nic import Nic
from ..state.nic_addressing import addressing
from .nic_names import nic_names
from .update import Update

# The destinations outside its subnets at which any NIC can receive packets from a neighbor.
ON_LINK = [ip_network(each) for each in ("169.254.0.0/16", "224.0.0.0/4", "255.255.255.255", "fe80::/10", "ff00::/8")]
LITERAL_KINDS = ("address", "range", "set")


def closed_receivers(update: Update) -> Iterator[str]:
    """Yield a line for each egress rule or default action that alone admitted packets to NICs with ACLs."""
    for network in update.networks:
        if not network.settings.provider:  # both ends always had to allow a packet there
            receivers = Receivers(network, update.document)
            yield from receivers.opened_by_rules()
            yield from receivers.opened_by_default_actions()


@dataclass(frozen=True)
class Receivers:
    """The NICs of a network that have an ACL and block ingress by default."""

    network: Network
    document: Document

    def opened_by_rules(self) -> Iterator[str]:
        """Yield the lines for egress rules. That of a NIC in a peer network opened only NICs with the same ACL."""
        network, document = self.network, self.document
        for acl in (document.acls[name] for name in sorted(acls_in_force(network, document))):
            local = member_nics(acl, acl.everybody, network, document)
            remote = [nic for peer in peer_networks(network, document) for nic in member_nics(acl, acl.everybody, peer, document)]
            # Rules with the same senders and receivers share a line.
            paths: dict[str, list[Rule]] = {}
            for rule in (each for each in acl.enabled_rules if each.direction == "egress" and each.allows):
                wanted, reached = _ingress_rule(rule, acl), self._destinations(rule)
                members = [nic for nic in reached if remote and acl.name in self._acls(nic)]
                from_peers = self._closed(members, wanted)
                if closed := [*self._closed_to_neighbors(reached, local, wanted), *from_peers]:
                    paths.setdefault(self._path([*local, *(remote if from_peers else ())], closed), []).append(rule)
            for path, rules in paths.items():
                cause = f"ACL {acl.name} ({first_few(rule.where for rule in rules)})"
                yield self._line(cause, path, [_ingress_rule(rule, acl) for rule in rules])

    def opened_by_default_actions(self) -> Iterator[str]:
        """Yield the lines for default egress actions. The senders are grouped by an ACL that an ingress rule can name."""
        groups: dict[str, list[Nic]] = {}
        for nic in self.document.nics_of(self.network.name):
            if self._acls(nic) and default_action(nic, self.network.settings, "egress") == "allow":
                groups.setdefault(self._acls(nic)[-1], []).append(nic)
        for name, senders in sorted(groups.items()):
            wanted = Rule("", "ingress", 0, "allow", "enabled", source=(Subject("acl", (name,)),))
            if closed := self._closed_to_neighbors(self._nics, senders, wanted):
                yield self._line("the default egress action allow", self._path(senders, closed), [wanted])

    def _line(self, cause: str, path: str, wanted: list[Rule]) -> str:
        line = f"In network {self.network.name}, {cause} no longer lets {path}: {', '.join(dict.fromkeys(map(_as_yaml, wanted)))}."
        if any(rule.named_acls for rule in wanted) and any(peer_networks(self.network, self.document)):
            line += " An ACL name can also open new paths between peers, so use addresses to avoid that."
        return line

    def _path(self, senders: list[Nic], receivers: list[Nic]) -> str:
        """Describe the connections that close. A long list of NICs is cut short, so the remedy names the narrowest ACL of each receiver."""
        others = [nic for nic in receivers if not _is_only(nic, senders)]
        ends = [nic_names(others)] if others else []
        if len(others) < len(receivers):
            ends.append("itself through a forward or load balancer")
        acls = sorted({min(self._acls(nic), key=lambda name: len(self._by_acl[name])) for nic in receivers})
        return f"{nic_names(senders)} connect to {', or to '.join(ends)}. To keep that, add to the ingress rules of {', '.join(acls)}"

    def _acls(self, nic: Nic) -> tuple[str, ...]:
        return (*self.network.settings.acls, *nic.acls)

    @cached_property
    def _nics(self) -> list[Nic]:
        nics = self.document.nics_of(self.network.name)
        return [nic for nic in nics if self._acls(nic) and default_action(nic, self.network.settings, "ingress") in BLOCKING]

    def _closed_to_neighbors(self, receivers: list[Nic], senders: list[Nic], wanted: Rule) -> list[Nic]:
        others = [nic for nic in receivers if senders and (not _is_only(nic, senders) or nic.port in self._closed_targets)]
        return self._closed(self._closed(others, wanted), replace(wanted, source=(Subject("internal"),)))

    def _closed(self, receivers: list[Nic], wanted: Rule) -> list[Nic]:
        """Return the receivers whose own rules do not allow all packets of a rule."""
        is_open = {names: _admits(names, wanted, self.document) for names in set(map(self._acls, receivers))}
        return [nic for nic in receivers if not is_open[self._acls(nic)]]

    @cached_property
    def _closed_targets(self) -> set[str]:
        """The ports of the receivers that are the target of a forward or load balancer, but do not admit themselves to it."""
        routing = [nic for nic in self._nics if nic.all_routes]
        closed = set()
        for protocol, address, port in _targets(self.network, self.document):
            routed = [nic.port for nic in routing if any(address in route for route in nic.all_routes)]
            wanted = Rule("", "ingress", 0, "allow", "enabled", protocol=protocol, destination_ports=(str(port),) if port else ())
            for owner in (*self._owners.get(ip_network(address), ()), *routed):
                if self._closed(self._by_port.get(owner, []), replace(wanted, source=(Subject("internal"),))):
                    closed.add(owner)
        return closed

    def _destinations(self, rule: Rule) -> list[Nic]:
        """Return the receivers that the destination of an egress rule can match."""
        if not rule.destination or any(subject.kind == "internal" for subject in rule.destination):
            return self._nics
        prefixes = {prefix for subject in rule.destination for prefix in self._prefixes(subject)}
        if any(self._on_link.overlapping(prefix) for prefix in prefixes if prefix not in self._owners):
            return self._nics
        ports = {port for prefix in prefixes for port in self._owners.get(prefix, ())}
        by_address = [nic for port in ports for nic in self._by_port.get(port, ())]
        return [*by_address, *(nic for name in rule.named_acls for nic in self._by_acl.get(name, ()))]

    @cached_property
    def _by_port(self) -> dict[str, list[Nic]]:
        return grouped((nic.port, nic) for nic in self._nics)

    @cached_property
    def _by_acl(self) -> dict[str, list[Nic]]:
        return grouped((name, nic) for nic in self._nics for name in self._acls(nic))

    def _prefixes(self, subject: Subject) -> list[Prefix]:
        if subject.kind == "set":
            return list(self.document.address_sets[subject.words[0]].networks)
        if not subject.version:
            return []
        first, last = (ip_network(word, strict=False) for word in (subject.words[0], subject.words[-1]))
        return list(summarize_address_range(first[0], last[-1]))

    @cached_property
    def _owners(self) -> dict[Prefix, list[str]]:
        """The ports that have each assigned or shared address. No NIC has those of the router."""
        owners: dict[Prefix, list[str]] = {ip_network(side.router): [] for side in self.network.settings.sides.values() if side.router}
        for nic in self.document.nics_of(self.network.name):
            for address in (*addressing(nic, self.document).known, *nic.shared):
                owners.setdefault(ip_network(address), []).append(nic.port)
        return owners

    @cached_property
    def _on_link(self) -> PrefixIndex:
        """The destinations that a NIC can receive packets for. An instance that is a gateway receives them for any."""
        lease, nics = self.network.settings.lease, self.document.nics_of(self.network.name)
        next_hops = {lease.gateway, *(hop for _prefix, hop in lease.routes), *(hop for nic in nics for hop in nic.gateways.values())}
        if next_hops - {None, *(side.router for side in self.network.settings.sides.values())}:
            return PrefixIndex([ip_network("0.0.0.0/0"), ip_network("::/0")])
        return PrefixIndex([*own_prefixes(self.network, self.document), *ON_LINK])


def _is_only(nic: Nic, senders: list[Nic]) -> bool:
    return len(senders) == 1 and senders[0] is nic


def _targets(network: Network, document: Document) -> Iterator[tuple[str | None, Address, int | None]]:
    for listener in listeners(network.name, document):
        if isinstance(listener, Forward):
            yield from all_forward_targets(listener, document)
        elif isinstance(listener, LoadBalancer):
            yield from all_load_balancer_targets(listener, document)


def _admits(acls: tuple[str, ...], wanted: Rule, document: Document) -> bool:
    """Return whether, in each IP version, one ingress rule of these ACLs allows all packets of a rule."""
    versions = [version for version in (4, 6) if header_fields(wanted, version)]
    return all(any(_allow_rules(name, version, document).first_covering(wanted) is not None for name in acls) for version in versions)


@derived
def _allow_rules(acl: str, version: int, document: Document) -> RuleIndex:
    return RuleIndex([rule for rule in document.acls[acl].enabled_rules if rule.direction == "ingress" and rule.allows], version)


def _ingress_rule(egress: Rule, acl: Acl) -> Rule:
    """Return the ingress rule that admits the packets of an egress rule."""
    is_literal = all(subject.kind in LITERAL_KINDS for subject in egress.destination)
    source = egress.source or (Subject("acl", (acl.name,)),)
    return replace(egress, direction="ingress", action="allow", source=source, destination=egress.destination if is_literal else ())


def _as_yaml(rule: Rule) -> str:
    options = {
        "source": ",".join(map(_subject_text, rule.source)),
        "destination": ",".join(map(_subject_text, rule.destination)),
        "protocol": rule.protocol,
        "source_port": ",".join(rule.source_ports),
        "destination_port": ",".join(rule.destination_ports),
        "icmp_type": rule.icmp_type,
        "icmp_code": rule.icmp_code,
    }
    given = [f"{name}: {json.dumps(value)}" for name, value in options.items() if value not in (None, "")]
    return f"{{action: allow, {', '.join(given)}}}"


def _subject_text(subject: Subject) -> str:
    return f"${subject.words[0]}" if subject.kind == "set" else "-".join(subject.words)
