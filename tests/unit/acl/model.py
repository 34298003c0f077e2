# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A model of the evaluation rules that the network_acl module documents. It reads module arguments and shares no code with the collection."""

from __future__ import annotations

from dataclasses import dataclass
from ipaddress import ip_address, ip_network

# Highest precedence first: the action, and whether the rule is reversed (flavor incus, on a NIC whose default action is allow).
PRECEDENCE = [("drop", False), ("allow", True), ("reject", False), ("reject", True), ("drop", True), ("allow", False)]


def are_peers(config: dict, one: str, two: str) -> bool:
    return any({peering["network"], peering["target_network"]} == {one, two} for peering in config["network_peers"])


@dataclass
class Connection:
    """A new TCP connection. Each end is a NIC, or an outside host, whose network is None."""

    config: dict
    sender: dict
    receiver: dict
    version: int
    port: int

    def verdict(self) -> str:
        """Return allow, reject or drop."""
        sender, receiver = self.sender, self.receiver
        egress, ingress = self._matching(sender, "egress", self._acls(sender)), self._matching(receiver, "ingress", self._acls(receiver))
        if sender["network"] == receiver["network"]:
            return _strongest(egress + ingress) or self._default(sender, "egress") or self._default(receiver, "ingress") or "allow"
        leaving = _strongest(egress) or self._default(sender, "egress") or "allow"
        if leaving != "allow":
            return leaving
        if are_peers(self.config, sender["network"], receiver["network"]):
            ingress += self._matching(sender, "egress", self._acls(sender) & self._acls(receiver), in_peer=True)
        return _strongest(ingress) or self._default(receiver, "ingress") or "allow"

    def may_lose_reset(self) -> bool:
        """Return whether an explicit rule can block the TCP reset of a rejection, so that the sender sees a drop."""
        reset = Connection(self.config, self.receiver, self.sender, self.version, 0)
        ends = (reset.sender, "egress"), (reset.receiver, "ingress")
        return any(action != "allow" for nic, direction in ends for action, _reversed in reset._matching(nic, direction, self._acls(nic)))

    def _named(self, kind: str, name: str) -> dict:
        return next((each for each in self.config[kind] if each["name"] == name), {})

    def _acls(self, nic: dict) -> set[str]:
        return {*nic.get("security_acls", ()), *self._named("networks", nic["network"]).get("security_acls", ())}

    def _default(self, nic: dict, direction: str) -> str | None:
        option = f"security_acls_default_{direction}_action"
        return nic.get(option, self._named("networks", nic["network"]).get(option, "reject")) if self._acls(nic) else None

    def _matching(self, nic: dict, direction: str, acls: set[str], in_peer: bool = False) -> list[tuple[str, bool]]:
        return [
            (rule["action"], acl["flavor"] == "incus" and self._default(nic, direction) == "allow")
            for acl in self.config["network_acls"] if acl["name"] in acls
            for rule in acl.get(direction, ()) if self._matches(rule, nic["network"], in_peer)
        ]

    def _matches(self, rule: dict, network: str, in_peer: bool) -> bool:
        if rule.get("state") == "disabled" or rule.get("protocol", "tcp") != "tcp" or str(self.port) not in rule.get("destination_port", [str(self.port)]):
            return False
        for option, end in (("source", self.sender), ("destination", self.receiver)):
            subjects = set(rule.get(option, ()))
            ignored = {"@external"} if in_peer and "@internal" not in subjects else set()
            if subjects and not any(self._includes(subject, end, network) for subject in subjects - ignored):
                return False
        return True

    def _includes(self, subject: str, end: dict, network: str) -> bool:
        if subject in ("@internal", "@external"):
            return (end["network"] == network) == (subject == "@internal")
        if subject.startswith("@"):
            return subject == f"@{network}/{end['network']}"
        if self._named("network_acls", subject):
            return subject in self._acls(end) and (end["network"] == network or are_peers(self.config, network, end["network"]))
        prefixes = self._named("network_address_sets", subject[1:])["addresses"] if subject.startswith("$") else [subject]
        return any(ip_address(end[f"ipv{self.version}_address"]) in ip_network(prefix) for prefix in prefixes)


def _strongest(rules: list[tuple[str, bool]]) -> str | None:
    return min(rules, key=PRECEDENCE.index)[0] if rules else None
