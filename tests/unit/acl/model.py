# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A model of the ACL and port security rules in the manual. It reads module arguments and shares no code with the collection."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cache
from ipaddress import ip_address, ip_network
from typing import Any, NamedTuple

from ...support.probes import link_local

Resource = dict[str, Any]
# The destination MAC address of a packet: the receiver's, the router's, or a broadcast or multicast address.
DIRECT, ROUTED, FLOODED = "direct", "routed", "flooded"
ROUTABLE_GROUPS = ("239.1.1.1", "ff05::3")
STATELESS = "allow-stateless"
# Highest precedence first: the action, and whether the rule is reversed (flavor incus, on a NIC whose default action is allow).
PRECEDENCE = [("drop", False), ("allow", True), ("reject", False), ("reject", True), ("drop", True), ("allow", False)]
BLOCKING = ("drop", "reject")
# The receiver of a broadcast or multicast, as the sender's rules see it.
EVERYBODY: Resource = {"instance": "everybody"}


@dataclass(frozen=True)
class Probe:
    """A packet. Each end is a NIC, or the host on the uplink, whose network is None. `port` is the port of the server."""

    sender: Resource
    receiver: Resource
    source: str
    destination: str
    way: str
    protocol: str = "tcp"
    port: int = 80
    forged_mac: str = ""
    is_reply: bool = False
    # Real packets always use an ephemeral port, which no rule lists.
    client_port: int = 0

    @property
    def version(self) -> int:
        return 6 if ":" in self.source else 4

    def reversed(self) -> Probe:
        return replace(
            self, sender=self.receiver, receiver=self.sender, source=self.destination, destination=self.source, is_reply=not self.is_reply
        )

    def __str__(self) -> str:
        return (
            f"{self.sender['instance']} ({self.source}{self.forged_mac and ', forged MAC'}) to {self.receiver['instance']} ({self.destination}), "
            f"{self.way}, {self.protocol} {self.port}"
        )


class Check(NamedTuple):
    """One pass of a packet through a network. None stands for the router."""

    probe: Probe
    network: str
    entry: Resource | None
    exit: Resource | None

    def reversed(self) -> Check:
        return Check(self.probe.reversed(), self.network, self.exit, self.entry)


def prefixes(nic: Resource) -> list[str]:
    """Return the assigned addresses, shared addresses and routed prefixes of a NIC."""
    return [
        nic["ipv4_address"],
        nic["ipv6_address"],
        *(each for option in ("shared_addresses", "ipv4_routes", "ipv6_routes") for each in nic.get(option, ())),
    ]


def owns(nic: Resource, address: str) -> bool:
    return _within(address, [*prefixes(nic), link_local(nic)])


@dataclass(frozen=True)
class Model:
    """Predicts what happens to packets in the site that `config` describes."""

    config: dict[str, list[Resource]]

    def verdict(self, probe: Probe) -> str:
        """Return allow, reject or drop for the first packet of a connection."""
        return next((each for each in self._steps(probe) if each != "allow"), "allow")

    def is_answered(self, probe: Probe) -> bool:
        """Return whether the reply to a delivered packet returns along the same path."""
        if not (probe.sender["network"] or "network" in self.named("networks", probe.receiver["network"])):
            return False  # the receiver has no route to the uplink
        return all(map(self._passes_as_reply, self._checks(probe.reversed())))

    def may_lose_reset(self, probe: Probe) -> bool:
        """Return whether an explicit rule can block the TCP reset of a rejection, so that the sender sees a drop."""
        checks = self._checks(probe.reversed())
        return any(action in BLOCKING for check in checks for action, _reversed in (*self._egress(check), *self._ingress(check)))

    def is_filtered(self, nic: Resource) -> bool:
        return bool(self._acls(nic)) or any(self._default(nic, direction) in BLOCKING for direction in ("ingress", "egress"))

    def are_peers(self, one: str, two: str) -> bool:
        return any({peering["network"], peering["target_network"]} == {one, two} for peering in self.config["network_peers"])

    def named(self, kind: str, name: str) -> Resource:
        return next((each for each in self.config[kind] if each["name"] == name), {})

    def nics(self, network: str) -> list[Resource]:
        return [nic for nic in self.config["network_nics"] if nic["network"] == network]

    def _steps(self, probe: Probe) -> Iterator[str]:
        if self._is_secured(probe.sender) and (probe.forged_mac or not owns(probe.sender, probe.source)):
            yield "drop"
        if probe.destination in ROUTABLE_GROUPS and self.named("networks", probe.sender["network"]).get("flavor") == "incus":
            yield "drop"  # this flavor enables multicast snooping, and no instance has joined the group
        checks = self._checks(probe)
        yield from (self._decide(check) for check in checks if check.entry)
        if probe.way == ROUTED and not self._is_routed(probe):
            yield "drop"
        yield from (self._decide(check) for check in checks if not check.entry)
        if probe.way != FLOODED and self._is_secured(probe.receiver) and not owns(probe.receiver, probe.destination):
            yield "drop"

    def _is_secured(self, nic: Resource) -> bool:
        """Return whether a NIC has port security. No probe has a random IPv6 address, which the default would permit."""
        return bool(nic["network"]) and self._option(nic, "port_security") is not False

    def _checks(self, probe: Probe) -> list[Check]:
        sender, receiver = probe.sender, probe.receiver
        if probe.way != ROUTED:
            return [Check(probe, sender["network"], sender, receiver)]
        return [
            each
            for each in (Check(probe, sender["network"], sender, None), Check(probe, receiver["network"], None, receiver))
            if each.network
        ]

    def _is_routed(self, probe: Probe) -> bool:
        origin, network = probe.sender["network"], probe.receiver["network"]
        if origin:
            return self._is_inside(probe.source, origin) and not (self._has_filters(network) and probe.destination.startswith("fe80"))
        gateway = next(each["name"] for each in self.config["networks"] if "network" in each)
        protected = [*self._peers(gateway), *filter(self._has_filters, [gateway])]
        is_open = bool(self.named("networks", network).get("allow_direct_routing")) and not self._has_acls(network)
        return (network == gateway or is_open) and not any(self._is_inside(probe.source, each) for each in protected)

    def _has_acls(self, network: str) -> bool:
        return bool(self.named("networks", network).get("security_acls")) or any(map(self._acls, self.nics(network)))

    def _has_filters(self, network: str) -> bool:
        return self._has_acls(network) or any(map(self.is_filtered, self.nics(network)))

    def _decide(self, check: Check) -> str:
        return self._at_sender(check) or self._at_exit(check)

    def _at_sender(self, check: Check) -> str | None:
        """Return how the sender blocks a direct packet, before the receiver's rules count."""
        if check.probe.way == ROUTED:
            return None
        verdict = self._strongest(self._egress(check._replace(exit=EVERYBODY) if check.probe.way == FLOODED else check))
        verdict = verdict or self._default(check.entry, "egress")
        return verdict if verdict in BLOCKING else None

    def _at_exit(self, check: Check) -> str:
        """Return the sender's verdict at the router, and the receiver's at a NIC."""
        egress = self._egress(check)
        if not check.exit:
            return self._strongest(egress) or self._default(check.entry, "egress")
        if check.probe.way == FLOODED and self._blocks_by_name(check):
            return "drop"
        from_peer = [] if check.entry else egress
        return self._strongest([*from_peer, *self._ingress(check)]) or self._default(check.exit, "ingress")

    def _blocks_by_name(self, check: Check) -> bool:
        """Return whether a blocking egress rule names an ACL of the receiver."""
        rules = [rule for name in self._acls(check.probe.sender) for rule in self.named("network_acls", name).get("egress", ())]
        named = [
            rule for rule in rules if rule["action"] in BLOCKING and self._acls(check.probe.receiver) & set(rule.get("destination", ()))
        ]
        return any(_covers_service(rule, check.probe) and self._covers_ends(rule, check, False) for rule in named)

    def _passes_as_reply(self, check: Check) -> bool:
        leaves = self._is_tracked(check, check.entry) or not self._at_sender(check)
        return leaves and (self._arrives_tracked(check) or self._at_exit(check) == "allow")

    def _arrives_tracked(self, check: Check) -> bool:
        """Return whether the exit knows a reply's connection. Within a chassis, a port that does not track uses the state of the entry."""
        if not (check.entry and check.exit):
            return self._is_tracked(check, check.exit or check.entry)
        is_local = check.entry["requested_chassis"] == check.exit["requested_chassis"]
        return self._is_tracked(check, check.exit) or (is_local and self._is_tracked(check, check.entry))

    def _strongest(self, matching: Iterable[tuple[str, bool]]) -> str | None:
        rules = [("allow" if action == STATELESS else action, is_reversed) for action, is_reversed in matching]
        return min(rules, key=PRECEDENCE.index)[0] if rules else None

    def _is_tracked(self, check: Check, nic: Resource | None) -> bool:
        """Return whether the port of one end tracks the connection. Only its own stateless rules prevent that."""
        outbound = check if nic is check.entry else check.reversed()
        rules = [*self._own_egress(outbound), *self._ingress(outbound.reversed())]
        return all(action != STATELESS for action, _reversed in rules)

    def _ingress(self, check: Check) -> list[tuple[str, bool]]:
        """Return the action of each matching rule of the receiver, and whether its precedence is reversed."""
        return self._matching(check, check.exit, "ingress", self._acls(check.exit)) if check.exit else []

    def _own_egress(self, check: Check) -> list[tuple[str, bool]]:
        return self._matching(check, check.entry, "egress", self._acls(check.entry)) if check.entry else []

    def _egress(self, check: Check) -> list[tuple[str, bool]]:
        """Return the matching rules of the sender. In a peer network, those of a common ACL apply again if they block."""
        if check.entry or not check.exit:
            return self._own_egress(check)
        return [
            (action, is_reversed)
            for name in self._peers(check.network)
            for nic in self.nics(name)
            if _within(check.probe.source, prefixes(nic))
            for action, is_reversed in self._matching(check, nic, "egress", self._acls(nic) & self._acls(check.exit))
            if action in BLOCKING and not is_reversed
        ]

    def _matching(self, check: Check, nic: Resource, direction: str, acls: set[str]) -> list[tuple[str, bool]]:
        return [
            (rule["action"], acl["flavor"] == "incus" and self._default(nic, direction) == "allow")
            for acl in self.config["network_acls"]
            if acl["name"] in acls
            for rule in acl.get(direction, ())
            if _covers_service(rule, check.probe) and self._covers_ends(rule, check, nic["network"] != check.network)
        ]

    def _covers_ends(self, rule: Resource, check: Check, in_peer: bool) -> bool:
        for option, nic, address in (("source", check.entry, check.probe.source), ("destination", check.exit, check.probe.destination)):
            subjects = set(rule.get(option, ()))
            ignored = {"@internal"} if in_peer and "@external" not in subjects else set()
            if nic is EVERYBODY and (names := {each for each in subjects if self.named("network_acls", each)}):
                has_members = any(names & self._acls(each) for each in self.nics(check.network))
                if has_members and rule["action"] not in BLOCKING:
                    continue
                ignored = names
            if subjects and not any(self._includes(subject, nic, address, check.network) for subject in subjects - ignored):
                return False
        return True

    def _includes(self, subject: str, nic: Resource | None, address: str, network: str) -> bool:
        """Match one end of a packet: by its port if that is a NIC, and by its address behind the router."""
        if subject in ("@internal", "@external"):
            return bool(nic or self._is_inside(address, network)) == (subject == "@internal")
        if subject.startswith("@"):
            return not nic and self._is_inside(address, subject.partition("/")[2])
        if self.named("network_acls", subject):
            nics = (
                [nic]
                if nic
                else [each for name in (network, *self._peers(network)) for each in self.nics(name) if _within(address, prefixes(each))]
            )
            return any(subject in self._acls(each) for each in nics)
        return _within(address, self.named("network_address_sets", subject[1:])["addresses"] if subject.startswith("$") else [subject])

    def _is_inside(self, address: str, network: str) -> bool:
        return any(_within(address, prefixes(each)) for each in (self.named("networks", network), *self.nics(network)))

    def _peers(self, network: str) -> list[str]:
        return [each["name"] for each in self.config["networks"] if self.are_peers(network, each["name"])]

    def _acls(self, nic: Resource) -> set[str]:
        return {*nic.get("security_acls", ()), *self.named("networks", nic["network"]).get("security_acls", ())}

    def _option(self, nic: Resource, option: str) -> Any:
        return nic.get(option, self.named("networks", nic["network"]).get(option))

    def _default(self, nic: Resource | None, direction: str) -> str:
        if nic is None:
            return "allow"
        return self._option(nic, f"security_acls_default_{direction}_action") or ("reject" if self._acls(nic) else "allow")


def _covers_service(rule: Resource, probe: Probe) -> bool:
    server_port, client_port = [str(probe.port)], [str(probe.client_port)]
    header = {
        "protocol": f"icmp{probe.version}" if probe.protocol == "icmp" else probe.protocol,
        "icmp_type": {4: (8, 0), 6: (128, 129)}[probe.version][probe.is_reply],
        "source_port": server_port if probe.is_reply else client_port,
        "destination_port": client_port if probe.is_reply else server_port,
    }
    return rule.get("state") != "disabled" and all(rule.get(option, value) == value for option, value in header.items())


def _within(address: str, candidates: Iterable[str]) -> bool:
    return any(_contains(prefix, address) for prefix in candidates)


@cache
def _contains(prefix: str, address: str) -> bool:
    return ip_address(address) in ip_network(prefix, strict=False)
