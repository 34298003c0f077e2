# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about firewalls that drop the traffic of a managed bridge, and give the commands that allow it.

A packet must pass every table, so a rule in the collection's own table cannot override another firewall. The check is an estimate: it
looks for chains that drop by default, and for rules that accept the bridge's interface or subnet. It ignores the order of the rules.
"""

from __future__ import annotations

import ipaddress
import json
import re
import socket
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

from ... import firewalld
from ...probe import command_output
from ..links.programs import find_program
from .spec import Bridge

IPTABLES = {4: "iptables", 6: "ip6tables"}
# The nftables names of iptables options. Options without a name do not restrict a rule.
IPTABLES_KEYS = {"-i": "iifname", "-o": "oifname", "-s": "saddr", "-d": "daddr", "-p": "l4proto", "--dport": "dport", "--dports": "dport",
                 "--ctstate": "state", "--state": "state", "-m": ""}
NFT_KEYS = {"iif": "iifname", "oif": "oifname"}
EFFECTS = {"forward": "forwarded traffic", "input": "DNS and DHCP requests"}
Packet = Mapping[str, str]


@dataclass(frozen=True)
class Rule:
    """A verdict or jump target, and its conditions: a packet field, its possible values and whether the condition is negated."""

    target: str
    conditions: list[tuple[str, list[str], bool]]

    def matches(self, packet: Packet) -> bool:
        """Return whether the rule applies. A condition on a field that `packet` lacks is assumed to fail."""
        return all(key in packet and any(_covers(value, packet[key]) for value in values) != negated for key, values, negated in self.conditions)


@dataclass
class Table:
    """The rules of a table, and the policies of its base chains."""

    rules: dict[str, list[Rule]] = field(default_factory=dict)
    policies: dict[str, str] = field(default_factory=dict)

    def drops(self, chain: str, packet: Packet) -> bool:
        verdicts = set(self._verdicts(chain, packet))
        return "accept" not in verdicts and bool({self.policies.get(chain), *verdicts} & {"drop", "reject"})

    def _verdicts(self, chain: str, packet: Packet) -> Iterator[str]:
        for rule in self.rules.get(chain, ()):
            if rule.matches(packet):
                yield from self._verdicts(rule.target, packet) if rule.target in self.rules else [rule.target.lower()]


def _covers(pattern: str, value: str) -> bool:
    with suppress(ValueError):
        return ipaddress.ip_address(value) in ipaddress.ip_network(pattern)
    return fnmatchcase(value.lower(), pattern.lower().replace("+", "*"))


def firewall_warnings(bridge: Bridge) -> list[str]:
    """Return one warning for each firewall that drops the bridge's traffic."""
    found = dict.fromkeys([*_firewalld(bridge), *_iptables(bridge), *_nftables(bridge)])
    return [f"On {socket.gethostname()}, {name} drops {effect} of the managed bridge {bridge.name}. {remedy}" for name, effect, remedy in found]


def _packets(bridge: Bridge, version: int, hook: str) -> list[Packet]:
    """Return typical packets that must pass a hook."""
    address = str(bridge.settings.families[version].address.ip)
    request = {"iifname": bridge.name, "saddr": address, "state": "new"}
    if hook == "input":
        return [{**request, "daddr": address, "l4proto": "udp", "dport": "53"}] if bridge.serves_dns else []
    routes = json.loads(command_output(find_program("ip") or "ip", "-json", f"-{version}", "route", "show", "default") or "[]")
    outside = routes[0].get("dev", "") if routes else ""
    reply = {"iifname": outside, "oifname": bridge.name, "daddr": address, "state": "established"}
    return [{**request, "oifname": outside}, reply] if version in bridge.routed_versions else []


def _firewalld(bridge: Bridge) -> Iterator[tuple[str, str, str]]:
    # An administrator who assigned a zone to the bridge has decided what to allow.
    running = firewalld.RUN_DIRECTORY.is_dir() and command_output("firewall-cmd", "--state")
    if running and not command_output("firewall-cmd", f"--get-zone-of-interface={bridge.name}"):
        yield "firewalld", "traffic", (
            f"To allow the traffic, run: firewall-cmd --permanent --zone=trusted --change-interface={bridge.name} && firewall-cmd --reload"
        )


def _iptables(bridge: Bridge) -> Iterator[tuple[str, str, str]]:
    for version in bridge.settings.families:
        program = IPTABLES[version]
        table = _parse_iptables(command_output(find_program(f"{program}-save") or f"{program}-save"))
        for hook, effect in EFFECTS.items() if table.policies else ():
            if any(table.drops(hook.upper(), packet) for packet in _packets(bridge, version, hook)):
                name, remedy = _iptables_remedy(program, table, hook, bridge.name)
                yield name, effect, remedy


def _iptables_remedy(program: str, table: Table, hook: str, device: str) -> tuple[str, str]:
    """Return the name of the firewall that wrote the table, and the remedy."""
    if any(re.fullmatch("ufw6?-before-input", chain) for chain in table.rules):
        command = f"ufw route allow in on {device}" if hook == "forward" else f"ufw allow in on {device} to any port 53,67,547 proto udp"
        return "ufw", f"To allow the traffic, run: {command}" + (f" && ufw allow in on {device} to any port 53" if hook == "input" else "")
    docker = hook == "forward" and "DOCKER-USER" in table.policies
    if hook == "forward":
        rules = [f"-i {device}", f"-o {device} -m conntrack --ctstate RELATED,ESTABLISHED"]
    else:
        rules = [f"-i {device} -p udp -m multiport --dports 53,67,547", f"-i {device} -p tcp --dport 53"]
    commands = " && ".join(f"{program} -I {'DOCKER-USER' if docker else hook.upper()} {rule} -j ACCEPT" for rule in rules)
    return "Docker's firewall" if docker else program, f"To allow the traffic, now and after every reboot, run: {commands}"


def _parse_iptables(output: str) -> Table:
    """Return the table filter from the output of iptables-save."""
    text = output.partition("*filter\n")[2].partition("\nCOMMIT")[0]
    text = re.sub(r' --comment ("(\\.|[^"\\])*"|\S+)', "", text)
    table = Table(policies={chain: policy.lower() for chain, policy in re.findall(r"^:(\S+) (\S+)", text, re.MULTILINE)})
    for chain, options, target in re.findall(r"^-A (\S+)(.*?) -[jg] (\S+)", text, re.MULTILINE):
        conditions = [
            (key, values.split(","), bool(negated))
            for negated, option, values in re.findall(r"( !)? (-\S+)(?: ([^-!\s]\S*))?", options) if (key := IPTABLES_KEYS.get(option, option))
        ]
        table.rules.setdefault(chain, []).append(Rule(target, conditions))
    return table


def _nftables(bridge: Bridge) -> Iterator[tuple[str, str, str]]:
    for chain in _nft_list("chain", "chains"):
        family, name, hook = chain["family"], chain["table"], chain.get("hook")
        # firewalld and iptables also store their rules in nftables, and are checked separately.
        if hook not in EFFECTS or name.startswith(("overlay_ovn_", "firewalld")) or family != "inet" and chain["name"] == hook.upper():
            continue
        table = Table(policies={chain["name"]: chain.get("policy", "")})
        for rule in _nft_list("rule", "table", family, name):
            table.rules.setdefault(rule["chain"], []).extend(_parse_nft_rule(rule["expr"]))
        versions = [version for version in bridge.settings.families if family in ("inet", "ip" if version == 4 else "ip6")]
        if any(table.drops(chain["name"], packet) for version in versions for packet in _packets(bridge, version, hook)):
            rules = [f'iifname "{bridge.name}"', f'oifname "{bridge.name}" ct state established,related']
            if hook == "input":
                rules = [f"{rules[0]} udp dport {{ 53, 67, 547 }}", f"{rules[0]} tcp dport 53"]
            commands = " && ".join(f"nft 'insert rule {family} {name} {chain['name']} {rule} accept'" for rule in rules)
            yield f"the nftables table {family} {name}", EFFECTS[hook], f"Add these rules to the host's nftables configuration, and run: {commands}"


def _nft_list(kind: str, *what: str) -> list[dict[str, Any]]:
    try:
        items = json.loads(command_output(find_program("nft") or "nft", "--json", "--terse", "list", *what))["nftables"]
    except ValueError:
        return []
    return [item[kind] for item in items if kind in item]


def _parse_nft_rule(statements: list[dict[str, Any]]) -> Iterator[Rule]:
    """Yield the rule in the format of libnftables-json(5), or one rule for each element of its verdict map."""
    conditions = []
    for kind, value in (item for statement in statements for item in statement.items()):
        if kind == "match":
            conditions.append((_nft_key(value["left"]), _nft_values(value["right"]), value["op"] == "!="))
        elif kind == "vmap" and isinstance(value["data"], dict):
            for element, verdict in value["data"].get("set", ()):
                condition = _nft_key(value["key"]), _nft_values(element), False
                yield from (Rule(rule.target, [*conditions, condition]) for rule in _parse_nft_rule([verdict]))
        elif kind in ("accept", "drop", "reject", "jump", "goto"):
            yield Rule(value["target"] if kind in ("jump", "goto") else kind, conditions)


def _nft_key(expression: Any) -> str:
    inner = next(iter(expression.values())) if isinstance(expression, dict) else None
    key = str(inner.get("key", inner.get("field"))) if isinstance(inner, dict) and inner.get("protocol") != "tcp" else ""
    return NFT_KEYS.get(key, key)


def _nft_values(expression: Any) -> list[str]:
    if isinstance(expression, list):
        return [value for item in expression for value in _nft_values(item)]
    if not isinstance(expression, dict):
        return [str(expression)]
    prefix = expression.get("prefix")
    return [f"{prefix['addr']}/{prefix['len']}"] if prefix else _nft_values(expression.get("set", []))
