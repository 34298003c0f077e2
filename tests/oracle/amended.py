# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deviations that no single row shows: what a daemon wrote that we do not is amended in its recording, never in our rows."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from copy import deepcopy
from dataclasses import dataclass
from ipaddress import ip_network

from .normalise import each_member

DYNAMIC = " dynamic"
ROUTES = re.compile(r"incus_(NET\d+)_routes_ip[46]")
Tables = dict[str, list[dict]]


@dataclass(frozen=True)
class Amendment:
    """C(amend) changes the rows of a recording of C(daemon), most of them of C(table)."""

    table: str
    daemon: str
    reason: str
    amend: Callable[[Tables], None]


def _without_unserved(tables: Tables) -> None:
    for port in _dynamic_ports(tables, served=()):
        port["addresses"] = port["addresses"].removesuffix(DYNAMIC)
        for row in tables.get("DNS", []):
            if row["external_ids"]["lxd_switch_port"] == port["name"]:
                _take_out(tables, row.pop("records", {}))


def _take_out(tables: Tables, records: dict[str, str]) -> None:
    """The translations of the addresses of a NIC, and what refers to these, and to the names."""
    addresses = {address for text in records.values() for address in text.split()}
    nat = [row for row in tables.get("NAT", []) if row["type"] == "dnat_and_snat" and row["logical_ip"] in addresses]
    tables["NAT"] = [row for row in tables.get("NAT", []) if row not in nat]
    for row in tables["Logical_Router"]:
        each_member(row, "nat", lambda each: None if each in {f"<NAT:{address}>" for address in addresses} else each)
    label = f"<DNS:{json.dumps(records, sort_keys=True)}>"
    for row in tables["Logical_Switch"]:
        each_member(row, "dns_records", lambda each: "<DNS:{}>" if each == label else each)


def _with_eui64(tables: Tables) -> None:
    for port in _dynamic_ports(tables, served=("dhcpv6_options",)):
        port["addresses"] = port.get("dynamic_addresses", port["addresses"])


def _with_allocated(tables: Tables) -> None:
    """Replace the keyword dynamic with the addresses that ovn-northd assigned."""
    for port in tables.get("Logical_Switch_Port", []):
        if assigned := port.get("dynamic_addresses"):
            each_member(port, "addresses", lambda each: assigned if each.endswith(DYNAMIC) else each)


def _dynamic_ports(tables: Tables, served: tuple[str, ...]) -> Iterator[dict]:
    """The ports whose addresses OVN chooses, and which have DHCP of these families and no others."""
    for port in tables.get("Logical_Switch_Port", []):
        families = tuple(name for name in ("dhcpv4_options", "dhcpv6_options") if name in port)
        if str(port.get("addresses")).endswith(DYNAMIC) and families == served:
            yield port


def _without_left_prefixes(tables: Tables) -> None:
    routed = {row["ip_prefix"] for row in tables.get("Logical_Router_Static_Route", [])}
    for row in tables.get("Address_Set", []):
        found = ROUTES.fullmatch(row["name"])
        if found:
            there = {str(ip_network(each, strict=False)) for each in routed | _subnets(tables, f"incus-{found[1]}-ls-int")}
            each_member(row, "addresses", lambda each: each if each in there else None)


def _subnets(tables: Tables, switch: str) -> set[str]:
    settings = next((row.get("other_config", {}) for row in tables.get("Logical_Switch", []) if row["name"] == switch), {})
    return {settings[key] for key in ("subnet", "ipv6_prefix") if key in settings}


def _without_dhcp_at_routers(tables: Tables) -> None:
    for port in tables.get("Logical_Switch_Port", []):
        if port.get("type") == "router":
            port.pop("dhcpv4_options", None)
            port.pop("dhcpv6_options", None)


AMENDMENTS = [
    Amendment(
        "Logical_Switch_Port", "lxd",
        "In a network with DHCPv6 but no DHCPv4, the collection writes the EUI-64 address of a NIC explicitly, like LXD 6. LXD 5.0 lets "
        "OVN derive the same address.",
        _with_eui64,
    ),
    Amendment(
        "Logical_Switch_Port, DNS, NAT", "lxd",
        "In a network without DHCP, the collection allocates an address to a NIC only if static routes point to the NIC. As in LXD 6, a "
        "NIC without an address has no DNS record and the router does not answer for the NIC on an uplink in `l2proxy` mode. LXD 5.0 "
        "creates DNS records and NAT rules for addresses that the instance never learns.",
        _without_unserved,
    ),
    Amendment(
        "Address_Set", "incus",
        "When a network's subnet changes, the collection removes the old subnet from the source addresses that the router accepts. Incus "
        "keeps the old subnet if an IP version is disabled or another setting changes at the same time.",
        _without_left_prefixes,
    ),
    Amendment(
        "Logical_Switch_Port", "incus",
        "The collection sets no DHCP options on switch ports of type `router`, because routers do not use DHCP. Incus sets DHCP options "
        "on `router` ports whenever it updates the other ports of the switch.",
        _without_dhcp_at_routers,
    ),
    *(Amendment(
        "Logical_Switch_Port", daemon,
        "LXD and Incus set a port's `addresses` column to `MAC dynamic` and wait for ovn-northd to assign IP addresses. The collection "
        "chooses the IP addresses itself, by the same rules as ovn-northd. A port and its DNS record can therefore be created in one "
        "transaction, and ovn-northd does not have to recompute all flows.",
        _with_allocated,
    ) for daemon in ("lxd", "incus")),
]


def amended(tables: Tables, daemon: str) -> Tables:
    """A recording as it would be if the daemon did as we do."""
    tables = deepcopy(tables)
    for each in AMENDMENTS:
        if each.daemon == daemon:
            each.amend(tables)
    return {table: rows for table, rows in tables.items() if rows}
