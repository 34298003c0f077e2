# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read iptables rules, and estimate whether a table drops a packet. The estimate ignores the order of the rules."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from fnmatch import fnmatchcase

from ..system.commands import command_output

IPTABLES = {4: "iptables", 6: "ip6tables"}
# This chain drops all packets for Docker's bridges. Docker 29 no longer has it.
DOCKER_ISOLATION = "DOCKER-ISOLATION-STAGE-2"
# The nftables names of iptables options. Options without a name do not restrict a rule.
IPTABLES_KEYS = {
    "-i": "iifname",
    "-o": "oifname",
    "-s": "saddr",
    "-d": "daddr",
    "-p": "l4proto",
    "--dport": "dport",
    "--dports": "dport",
    "--ctstate": "state",
    "--state": "state",
    "-m": "",
}
Packet = Mapping[str, str]


@dataclass(frozen=True)
class Rule:
    """A verdict or jump target, and its conditions: a packet field, its possible values and whether the condition is negated."""

    target: str
    conditions: list[tuple[str, list[str], bool]]

    def matches(self, packet: Packet) -> bool:
        """Return whether the rule applies. A condition on a field that `packet` lacks is assumed to fail, and a named set to cause no drop."""
        if self.target != "accept" and any(
            negated and value.startswith("@") for _key, values, negated in self.conditions for value in values
        ):
            return False
        return all(
            key in packet and any(_covers(value, packet[key]) for value in values) != negated for key, values, negated in self.conditions
        )

    def may_match(self, packet: Packet) -> bool:
        """Return whether the rule could apply. A condition on a missing field, or with a set whose elements were not read, is assumed to hold."""
        known = [each for each in self.conditions if each[0] in packet and not any(value.startswith("@") for value in each[1])]
        return Rule(self.target, known).matches(packet)


@dataclass
class Table:
    """The rules of a table, and the policies of its base chains."""

    rules: dict[str, list[Rule]] = field(default_factory=dict)
    policies: dict[str, str] = field(default_factory=dict)
    # Whether iptables read the table from nftables, unlike iptables-legacy.
    in_nftables: bool = False

    @property
    def is_ufw(self) -> bool:
        return bool({"ufw-before-input", "ufw6-before-input"} & self.rules.keys())

    @property
    def is_docker(self) -> bool:
        return "DOCKER-USER" in self.policies

    def drops(self, chain: str, packet: Packet) -> bool:
        verdicts = set(self._verdicts(chain, packet))
        return "accept" not in verdicts and bool({self.policies.get(chain), *verdicts} & {"drop", "reject"})

    def may_accept(self, chain: str, packet: Packet) -> bool:
        """Return whether a rule could accept the packet for some values of the fields that it lacks."""
        possible = (rule for rule in self.rules.get(chain, ()) if rule.may_match(packet))
        return any(
            self.may_accept(rule.target, packet) if rule.target in self.rules else rule.target.lower() in ("accept", "nfqueue")
            for rule in possible
        )

    def always_drops(self, chain: str, packet: Packet) -> bool:
        """Return whether the packet is dropped for any order of the rules, and any values of the fields that it lacks."""
        may_return = any(rule.target.lower() == "return" and rule.may_match(packet) for rules in self.rules.values() for rule in rules)
        return self.drops(chain, packet) and not self.may_accept(chain, packet) and (self.policies.get(chain) == "drop" or not may_return)

    def _verdicts(self, chain: str, packet: Packet) -> Iterator[str]:
        for rule in self.rules.get(chain, ()):
            if rule.matches(packet):
                yield from self._verdicts(rule.target, packet) if rule.target in self.rules else [rule.target.lower()]


def _covers(pattern: str, value: str) -> bool:
    if value.isdigit() and (ports := re.fullmatch(r"(\d+):(\d+)", pattern)):
        return int(ports[1]) <= int(value) <= int(ports[2])
    with suppress(ValueError):
        return ipaddress.ip_address(value) in ipaddress.ip_network(pattern)
    return fnmatchcase(value.lower(), pattern.lower().replace("+", "*"))


def read_iptables(version: int) -> Table:
    """Return the table filter. It is empty if iptables is not installed, or cannot show the table because it has native nftables rules."""
    table = parse_iptables(command_output(f"{IPTABLES[version]}-save"), "filter")
    table.in_nftables = bool(table.policies) and "(nf_tables)" in command_output(IPTABLES[version], "--version")
    return table


def parse_iptables(output: str, name: str) -> Table:
    """Return one table from the output of iptables-save."""
    text = output.partition(f"*{name}\n")[2].partition("\nCOMMIT")[0]
    text = re.sub(r' --comment ("(\\.|[^"\\])*"|\S+)', "", text)
    policies = {chain: policy.lower() for chain, policy in re.findall(r"^:(\S+) (\S+)", text, re.MULTILINE)}
    table = Table(policies=policies)
    for chain, options, target in re.findall(r"^-A (\S+)(.*?) -[jg] (\S+)", text, re.MULTILINE):
        conditions = [
            (key, values.split(","), bool(negated))
            for negated, option, values in re.findall(r"( !)? (-\S+)(?: ([^-!\s]\S*))?", options)
            if (key := IPTABLES_KEYS.get(option, option))
        ]
        table.rules.setdefault(chain, []).append(Rule(target, conditions))
    return table
