# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the firewalls that drop the traffic of a managed bridge, and give the commands that allow it.

A packet must pass every table, so a rule in the collection's own table cannot override another firewall. The check is an estimate: it
looks for chains that drop by default, and for rules that accept the bridge's interface or subnet. It ignores the order of the rules.
"""

from __future__ import annotations

import json
import shlex
import socket
from collections.abc import Collection, Iterator, Mapping
from typing import Any, NamedTuple

from ....firewall import firewalld
from ....firewall.ports import firewalld_change
from ....firewall.rules import DOCKER_ISOLATION, IPTABLES, Packet, Rule, Table, parse_iptables, read_iptables
from ....system.commands import CommandError, command_output
from ..forwarding import default_interfaces
from ..interfaces import read_interfaces
from ..spec import Bridge
from .published import Publication

NFT_FAMILIES = {4: "ip", 6: "ip6"}
NFT_KEYS = {"iif": "iifname", "oif": "oifname"}
# The types of traffic that are checked, each with its netfilter hook and its description.
TRAFFIC = {
    "outbound": ("forward", "forwarded traffic"),
    "inbound": ("forward", "inbound connections to the routed prefixes"),
    "services": ("input", "DNS and DHCP requests"),
}


class Drop(NamedTuple):
    """A firewall that seems to drop a type of traffic. `certain` has the IP versions for which no rule can accept it."""

    firewall: str
    traffic: str
    remedy: str
    certain: tuple[int, ...] = ()

    def warning(self, bridge: Bridge) -> str:
        effect = TRAFFIC[self.traffic][1] if self.traffic else "traffic"
        return f"On {socket.gethostname()}, {self.firewall} drops {effect} of the managed bridge {bridge.name}. {self.remedy}"


def certain_drops(bridge: Bridge) -> list[Drop]:
    """Return the outages that the loaded rules prove. Those of docker_firewall count only if they are loaded."""
    tables = {version: read_iptables(version) for version in bridge.settings.families}
    return [each for each in (*_iptables(bridge, tables), *_nftables(bridge, tables)) if each.certain]


def expected_drops(bridge: Bridge) -> tuple[list[Drop], list[str]]:
    """Return what the firewalls drop once the bridge has its rules for Docker, and the warnings about it."""
    tables = {version: read_iptables(version) for version in bridge.settings.families}
    for version, table in tables.items():
        if version in bridge.docker.versions and "FORWARD" in table.policies:  # the bridge's own rules precede the policy
            table.policies["FORWARD"] = "accept"
    try:
        by_firewalld, unchecked = list(_firewalld(bridge)), []
    except CommandError as exc:
        by_firewalld, unchecked = [], [firewalld.unchecked_warning(f"the traffic of the managed bridge {bridge.name}", exc)]
    found = [*by_firewalld, *_iptables(bridge, tables), *_nftables(bridge, tables)]
    return found, [*dict.fromkeys(each.warning(bridge) for each in found), *unchecked]


def published_port_warnings(publications: Collection[Publication], only_certain: bool = False) -> list[str]:
    """Return a warning for each firewall that drops connections to published ports. firewalld accepts translated connections by default.

    With `only_certain`, omit the firewalls that may accept some clients.
    """
    drops = Table.always_drops if only_certain else Table.drops
    tables: dict[int, Table] = {version: read_iptables(version) for version in {each.address.version for each in publications}}
    chains = list(nft_chains(tables, ("forward",))) if publications else []
    found = []
    for each in publications:
        version, table = each.address.version, tables[each.address.version]
        packet = {
            "nfproto": f"ipv{version}",
            "state": "new",
            "status": "dnat",
            "oifname": each.bridge,
            "daddr": str(each.router),
            "l4proto": each.protocol,
            "dport": str(min(each.ports)),
        }
        if only_certain:  # Rules for other input interfaces are irrelevant to the clients of this address.
            packet.update(("iifname", link.name) for link in read_interfaces() if str(each.address) in link.addresses and link.name != "lo")
        match = f"-o {each.bridge} -m conntrack --ctstate DNAT"
        # iptables treats DNAT as another state.
        packets = [packet, {**packet, "state": "dnat"}]
        if all(drops(table, "FORWARD", one) for one in packets):
            hook = "DOCKER-USER" if table.is_docker else "FORWARD"
            command = f"{IPTABLES[version]} -I {hook} {match} -j ACCEPT"
            found.append(
                ("ufw", f"To allow them, run: ufw route allow out on {each.bridge} to {each.router}")
                if table.is_ufw
                else (IPTABLES[version], f"To allow them, now and after every reboot, run: {command}")
            )
        for chain, rules in chains:
            variants = packets if chain.get("of_iptables") else [packet]
            if chain["family"] in ("inet", NFT_FAMILIES[version]) and all(drops(rules, chain["name"], one) for one in variants):
                remedy = chain_remedy(chain, [f'oifname "{each.bridge}" ct status dnat'], [match])
                found.append((f"the nftables table {chain['family']} {chain['table']}", remedy))
    return [f"On {socket.gethostname()}, {name} drops connections to published ports. {remedy}" for name, remedy in dict.fromkeys(found)]


def _packets(bridge: Bridge, version: int, traffic: str) -> list[Packet]:
    """Return typical packets of a type of traffic."""
    address = str(bridge.settings.families[version].address.ip)
    new = {"nfproto": f"ipv{version}", "state": "new"}
    request = {**new, "iifname": bridge.name, "saddr": address}
    if traffic == "services":
        return [{**request, "daddr": address, "l4proto": "udp", "dport": "53"}] if bridge.serves_dns else []
    if version not in bridge.routed_versions:
        return []
    outside = next(iter(default_interfaces(version)), "")
    inbound = {**new, "iifname": outside, "oifname": bridge.name}
    if traffic == "inbound":
        return [{**inbound, "daddr": str(prefix.network_address)} for prefix in bridge.uplink.sides[version].routes]
    return [{**request, "oifname": outside}, {**inbound, "daddr": address, "state": "established"}]


def _is_outage(bridge: Bridge, version: int, traffic: str, table: Table, chain: str) -> bool:
    """Return whether a chain drops all DNS queries or all outbound connections. A firewall may block inbound connections on purpose."""
    if traffic == "services":  # Instances do not depend on the IPv6 resolver of a dual-stack bridge.
        query = {"nfproto": f"ipv{version}", "state": "new", "iifname": bridge.name, "l4proto": "udp", "dport": "53"}
        return version == min(bridge.settings.families) and table.always_drops(chain, query)
    if traffic == "inbound" or version == 6 and not default_interfaces(6):
        return False
    return drops_outbound(bridge, version, table, chain)


def drops_outbound(bridge: Bridge, version: int, table: Table, chain: str) -> bool:
    """Return whether a chain drops the bridge's connections, and has no rule that can accept one."""
    request = {"nfproto": f"ipv{version}", "state": "new", "iifname": bridge.name}
    # The firewall may allow only a VPN, which need not have the default route.
    exits = [each.name for each in read_interfaces() if each.name not in (bridge.name, "lo") and not each.is_runtime_bridge]
    return all(
        table.always_drops(chain, {**request, "oifname": name, "l4proto": protocol}) for name in exits for protocol in ("tcp", "udp")
    )


def _firewalld(bridge: Bridge) -> Iterator[Drop]:
    # An administrator who assigned a zone to the bridge has decided what to allow.
    zones = firewalld.read_zones()
    if zones and not any(bridge.name in zone.values("interfaces") for zone in zones):
        command = firewalld_change(f"--zone=trusted --change-interface={bridge.name}")
        is_outage = bridge.serves_dns and firewalld.closes_for_new_interfaces(zones, "53/udp")
        yield Drop("firewalld", "", f"To allow the traffic, run: {command}", tuple(bridge.settings.families) if is_outage else ())


def _iptables(bridge: Bridge, tables: Mapping[int, Table]) -> Iterator[Drop]:
    for version, table in tables.items():
        for traffic, (hook, _effect) in TRAFFIC.items() if table.policies else ():
            if any(table.drops(hook.upper(), packet) for packet in _packets(bridge, version, traffic)):
                name, remedy = _iptables_remedy(bridge, version, table, traffic)
                yield Drop(name, traffic, remedy, (version,) if _is_outage(bridge, version, traffic, table, hook.upper()) else ())


def ufw_rules(bridge: Bridge, version: int) -> dict[str, list[str]]:
    """Return the ufw rules that allow each type of traffic."""
    device = bridge.name
    return {
        "outbound": [f"route allow in on {device}"],
        "inbound": [f"route allow out on {device} to {prefix}" for prefix in bridge.uplink.sides[version].routes],
        "services": [f"allow in on {device} to any port 53,67,547 proto udp", f"allow in on {device} to any port 53"],
    }


def _iptables_remedy(bridge: Bridge, version: int, table: Table, traffic: str) -> tuple[str, str]:
    """Return the name of the firewall that wrote the table, and the remedy."""
    program, hook = IPTABLES[version], TRAFFIC[traffic][0]
    if table.is_ufw:
        return "ufw", "To allow the traffic, run: " + " && ".join(f"ufw {rule}" for rule in ufw_rules(bridge, version)[traffic])
    rules = _iptables_rules(bridge, version, traffic)
    docker = hook == "forward" and table.is_docker
    commands = [f"{program} -I {'DOCKER-USER' if docker else hook.upper()} {rule} -j ACCEPT" for rule in rules]
    if docker and traffic == "outbound" and DOCKER_ISOLATION in table.policies:
        commands.append(
            f"{program} -I DOCKER-USER -i {bridge.name} -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j {DOCKER_ISOLATION}"
        )
    opening = "To allow the traffic"
    if docker and table.policies["FORWARD"] == "drop":
        option = "" if version in bridge.docker.versions else " with ovn_docker_firewall: true"
        opening = f"Run the overlay.ovn.site playbook{option}. To allow the traffic yourself"
    return "Docker's firewall" if docker else program, f"{opening}, now and after every reboot, run: {' && '.join(commands)}"


def _iptables_rules(bridge: Bridge, version: int, traffic: str) -> list[str]:
    """Return the options of the rules that accept a type of traffic."""
    device = bridge.name
    return {
        "outbound": [f"-i {device}", f"-o {device} -m conntrack --ctstate RELATED,ESTABLISHED"],
        "inbound": [f"-o {device} -d {prefix}" for prefix in bridge.uplink.sides[version].routes],
        "services": [f"-i {device} -p udp -m multiport --dports 53,67,547", f"-i {device} -p tcp --dport 53"],
    }[traffic]


def chain_remedy(chain: Mapping[str, Any], nft_rules: list[str], iptables_rules: list[str]) -> str:
    """Return how to accept traffic in an nftables chain. A native rule would make a table of iptables unreadable for that program."""
    family, table, name = chain["family"], chain["table"], chain["name"]
    if chain.get("of_iptables"):
        commands = " && ".join(f"{family}tables-nft -t {table} -I {name} {rule} -j ACCEPT" for rule in iptables_rules)
        return f"To allow the traffic, now and after every reboot, run: {commands}"
    commands = " && ".join(shlex.join(["nft", f"insert rule {family} {table} {name} {rule} accept"]) for rule in nft_rules)
    return f"Add these rules to the host's nftables configuration, and run: {commands}"


def nft_chains(iptables: Mapping[int, Table], hooks: Collection[str]) -> Iterator[tuple[dict[str, Any], Table]]:
    """Yield the base chains of other software at these hooks, each with its table."""
    # firewalld and iptables also store their rules in nftables, and are checked separately.
    checked = {
        (NFT_FAMILIES[version], "filter", chain) for version, table in iptables.items() if table.in_nftables for chain in table.policies
    }
    for chain in _nft_list("chain", "chains"):
        family, name = chain["family"], chain["table"]
        if chain.get("hook") not in hooks or name.startswith(("overlay_ovn_", "firewalld")) or (family, name, chain["name"]) in checked:
            continue
        if family in NFT_FAMILIES.values() and chain["name"] == chain["hook"].upper():
            table = parse_iptables(command_output(f"{family}tables-nft-save"), name)
            if chain["name"] in table.policies:
                yield {**chain, "of_iptables": True}, table
                continue
        table = Table(policies={chain["name"]: chain.get("policy", "")})
        for rule in _nft_list("rule", "table", family, name):
            table.rules.setdefault(rule["chain"], []).extend(_parse_nft_rule(rule["expr"]))
        yield chain, table


def _nftables(bridge: Bridge, iptables: Mapping[int, Table]) -> Iterator[Drop]:
    for chain, table in nft_chains(iptables, ("forward", "input")):
        family, name = chain["family"], chain["table"]
        versions = [version for version in bridge.settings.families if family in ("inet", NFT_FAMILIES[version])]
        for traffic in (traffic for traffic, (hook, _effect) in TRAFFIC.items() if hook == chain["hook"]):
            if dropped := [
                version for version in versions if any(table.drops(chain["name"], each) for each in _packets(bridge, version, traffic))
            ]:
                yield Drop(
                    f"the nftables table {family} {name}",
                    traffic,
                    chain_remedy(chain, _nft_rules(bridge, dropped, traffic), _iptables_rules(bridge, dropped[0], traffic)),
                    tuple(version for version in dropped if _is_outage(bridge, version, traffic, table, chain["name"])),
                )


def _nft_rules(bridge: Bridge, versions: list[int], traffic: str) -> list[str]:
    """Return the conditions of the rules that accept a type of traffic."""
    leaving, entering = f'iifname "{bridge.name}"', f'oifname "{bridge.name}"'
    return {
        "outbound": [leaving, f"{entering} ct state established,related"],
        "inbound": [
            f"{entering} {NFT_FAMILIES[version]} daddr {prefix}" for version in versions for prefix in bridge.uplink.sides[version].routes
        ],
        "services": [f"{leaving} udp dport {{ 53, 67, 547 }}", f"{leaving} tcp dport 53"],
    }[traffic]


def _nft_list(kind: str, *what: str) -> list[dict[str, Any]]:
    try:
        items = json.loads(command_output("nft", "--json", "--terse", "list", *what))["nftables"]
    except ValueError:
        return []
    return [item[kind] for item in items if kind in item]


def _parse_nft_rule(statements: list[dict[str, Any]]) -> Iterator[Rule]:
    """Yield the rule in the format of libnftables-json(5), or one rule for each element of its verdict map."""
    conditions = []
    for kind, value in (item for statement in statements for item in statement.items()):
        if kind == "match":
            conditions.append((_nft_key(value["left"]), _nft_values(value["right"]), value["op"] == "!="))
            # A match on a field of a transport header implies that protocol.
            header = value["left"].get("payload", {}).get("protocol") if isinstance(value["left"], dict) else None
            conditions += [("l4proto", [header], False)] if header in ("tcp", "icmp", "icmpv6") else []
        elif kind == "xt" and (value or {}).get("type") != "target":  # An iptables match, whose details nftables does not show.
            conditions.append(("xt", [], False))
        elif (
            kind in ("limit", "meter", "quota", "ct count", "set") and "accept" not in statements[-1]
        ):  # It may apply only to excess traffic.
            conditions.append((kind, [], False))
        elif kind == "vmap" and isinstance(value["data"], dict):
            for element, verdict in value["data"].get("set", ()):
                condition = _nft_key(value["key"]), _nft_values(element), False
                yield from (Rule(rule.target, [*conditions, condition]) for rule in _parse_nft_rule([verdict]))
        elif kind in ("vmap", "queue"):  # A named map or a program decides.
            yield Rule("accept", [*conditions, (kind, [], False)])
        elif kind in ("accept", "drop", "reject", "return", "jump", "goto"):
            yield Rule(value["target"] if kind in ("jump", "goto") else kind, conditions)


def _nft_key(expression: Any) -> str:
    inner = next(iter(expression.values())) if isinstance(expression, dict) else None
    key = str(inner.get("key", inner.get("field"))) if isinstance(inner, dict) and inner.get("protocol") != "tcp" else ""
    return "l4proto" if key in ("protocol", "nexthdr") and "payload" in expression else NFT_KEYS.get(key, key)


def _nft_values(expression: Any) -> list[str]:
    if isinstance(expression, list):
        return [value for item in expression for value in _nft_values(item)]
    if not isinstance(expression, dict):
        return [str(expression)]
    prefix = expression.get("prefix")
    return [f"{prefix['addr']}/{prefix['len']}"] if prefix else _nft_values(expression.get("set", "@unknown"))
