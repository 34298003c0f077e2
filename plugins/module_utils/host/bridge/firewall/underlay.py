# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nftables table that keeps instances, containers and VMs from using their host's identity at the ports of OVN.

OVN accepts tunnel packets by their source address, and so do the firewalls in front of its databases. Only the host that masquerades a
packet knows its real sender, so every host filters what it forwards.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import asdict, dataclass, fields
from ipaddress import collapse_addresses, ip_network
from typing import Any

from ....firewall.nftables import OwnTable
from ....firewall.ports import TUNNEL_PORTS
from ...links.actions import Step
from ...links.boot import Unit, unit_steps
from ...links.config_files import etc, read_record, record_steps
from ...links.programs import Run
from ..interfaces import PREFIXES, Interface, managed_bridges, read_interfaces
from ..systemd import unit_removal_steps
from .tables import UNDERLAY_DIRECTORY, nftables_steps, table_script

# Both chains follow the NAT of their hook.
HOOKS = {"prerouting": "type filter hook prerouting priority -90", "postrouting": "type filter hook postrouting priority 110"}
UNIT, RECORD = "overlay-ovn-underlay-firewall", f"{UNDERLAY_DIRECTORY}/rules.json"


def _table() -> OwnTable:
    return OwnTable("overlay_ovn_underlay", etc(UNDERLAY_DIRECTORY, "rules.nft"), "overlay-ovn-00-underlay-firewall")


@dataclass(frozen=True)
class Policy:
    """The options of the module, as the host stores them."""

    hosts: list[str]
    clients: list[str]
    ports: list[str]
    bridges: list[str]

    @classmethod
    def load(cls) -> Policy | None:
        record = read_record(etc(RECORD))
        return cls(*(record.get(each.name, []) for each in fields(cls))) if record else None


def install_steps(policy: Policy, interfaces: Collection[Interface]) -> list[Step]:
    """Return the steps that store and load the rules. Managed bridges, Docker and libvirt all start after network.target."""
    unit = Unit(UNIT, "Underlay firewall of OVN", (Run(_table().load),), before="network.target", after="nftables.service")
    return [
        *record_steps(etc(RECORD), asdict(policy)),
        *nftables_steps(_table(), _ruleset(policy, interfaces, managed_bridges())),
        *unit_steps(unit),
    ]


def removal_steps() -> list[Step]:
    return [*unit_removal_steps(UNIT), *nftables_steps(_table(), ""), *record_steps(etc(RECORD), {})]


def bridge_steps(name: str, present: bool) -> list[Step]:
    """Return the steps that update the installed rules, if any, for a managed bridge that is being created or deleted."""
    if not (policy := Policy.load()):
        return []
    bridges = managed_bridges() | {name} if present else managed_bridges() - {name}
    return nftables_steps(_table(), _ruleset(policy, [each for each in read_interfaces() if each.name != name], bridges))


def _ruleset(policy: Policy, interfaces: Collection[Interface], managed: Collection[str]) -> str:
    hosts, clients = _sets(policy.hosts), _sets(policy.clients)
    return table_script(
        _table(),
        {
            # With one of these ports as its source, a connection would receive the packets that other hosts send to that port.
            "postrouting": [
                f"{match} ct status snat ct direction original jump masqueraded"
                for side in ("dport", "sport")
                for match in _port_matches({*policy.ports, TUNNEL_PORTS["vxlan"]}, side)
            ],
            "masqueraded": [
                *(f"ct original {ip} saddr {members} return" for ip, members in hosts.items()),
                *(f"meta l4proto tcp ct original {ip} saddr {members} return" for ip, members in clients.items()),
                *(f"{ip} daddr {members} counter drop" for ip, members in hosts.items()),
            ],
            "prerouting": [f"{match} jump bridges" for match in _port_matches(policy.ports, "dport")],
            "bridges": list(_bridge_rules(interfaces, {*managed, *policy.bridges})),
            "from_bridge": [
                *(f"{ip} saddr {members} goto trusted" for ip, members in hosts.items()),
                *(f"meta l4proto tcp {ip} saddr {members} goto trusted" for ip, members in clients.items()),
                "ct direction reply return",
                "fib daddr type local counter drop",
            ],
            # A forged source is not masqueraded, but the route to it does not lead through the bridge.
            "trusted": ["fib saddr . iif oif missing counter drop"],
        },
        HOOKS,
    )


def _bridge_rules(interfaces: Collection[Interface], named: Collection[str]) -> Iterator[str]:
    """Select the bridges through which the host routes, including future ones. On any other bridge, a missing route proves no forgery."""
    yield from (f'iifname "{name}" goto from_bridge' for name in sorted(named))
    for name in sorted(each.name for each in interfaces if each.is_bridge and not each.is_runtime_bridge):
        if name.startswith(PREFIXES) and name not in named:
            # nft has no escape sequences.
            pattern = re.sub(r"[^A-Za-z0-9_.-].*", "*", name)
            yield f'iifname "{pattern}" return'
    yield from (f'iifname "{prefix}*" meta iifkind "bridge" goto from_bridge' for prefix in PREFIXES)


def _port_matches(ports: Collection[str], side: str) -> Iterator[str]:
    for protocol in ("tcp", "udp"):
        if numbers := sorted(int(port.partition("/")[0]) for port in ports if port.endswith(protocol)):
            yield f"{protocol} {side} {{ {', '.join(map(str, numbers))} }}"


def _sets(addresses: Iterable[str]) -> dict[str, str]:
    """Return an nftables set for each address family. Its elements must not overlap."""
    families: dict[str, list[Any]] = {}
    for each in map(ip_network, addresses):
        families.setdefault("ip" if each.version == 4 else "ip6", []).append(each)
    return {ip: f"{{ {', '.join(map(str, collapse_addresses(networks)))} }}" for ip, networks in sorted(families.items())}
