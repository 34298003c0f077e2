# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find what prevents a host from having a managed bridge. This needs neither Open vSwitch nor pyroute2, so it works on a bare host."""

from __future__ import annotations

import ipaddress
import json
import socket
from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations, product
from typing import Any

from ...errors import Fault
from ...network.base.addresses import Prefix
from ...system.commands import command_output
from ..links.config_files import read_record
from ..links.ip_config import IpConfig
from ..links.links import read_sysctl
from .dnsmasq import syntax_errors
from .sockets import listening_sockets
from .spec import Bridge

# Shorter prefixes are default routes. VPN clients split those into parts such as 0.0.0.0/1 and 2000::/4.
MIN_PREFIX_LENGTH = 8
ROUTE_TYPES = ("unicast", "local", "blackhole", "unreachable", "prohibit")


def host_conflicts(bridge: Bridge) -> tuple[list[Fault], list[str]]:
    """Return errors and warnings. A route that overlaps a prefix which the bridge already has is only a warning."""
    record = read_record(bridge.names.file("json"))
    errors, warnings = [*_identity_errors(bridge, record), *syntax_errors(bridge)], []
    applied = IpConfig.from_record(record)
    in_use = {ipaddress.ip_interface(each).network for each in (*applied.addresses, *(route.to for route in applied.routes))}
    for option, prefix in _prefixes(bridge):
        if route := next(_overlapping_routes(prefix, record.get("name")), None):
            message = f"{prefix} overlaps the route {route} of the host {socket.gethostname()}. Choose a subnet that the host does not use."
            if prefix in in_use:
                warnings.append(f"Managed bridge {bridge.name}: {message}")
            else:
                errors.append(Fault(option, message))
    if 6 in bridge.settings.families and read_sysctl("ipv6", "all", "forwarding") is None:
        errors.append(Fault("ipv6_address", "IPv6 is disabled in the host's kernel. Enable IPv6, or remove this option."))
    if bridge.serves_dns and not bridge.names.file("conf").exists() and _has_wildcard_dns_server():
        errors.append(
            Fault(
                "dns_nameservers",
                (
                    "the bridge cannot serve DNS, because another program listens on port 53 of all addresses (see ss -lnup). "
                    "Restrict that program to its own addresses, or set this option to DNS servers other than the bridge."
                ),
            )
        )
    return errors, warnings


def route_conflicts(bridge: Bridge) -> Iterator[dict[str, Any]]:
    """Yield the `problem` of each prefix that another route overlaps, and whether the kernel has `diverted` the routers' packets."""
    for option, prefix in _prefixes(bridge):
        device = bridge.name
        if not command_output("ip", f"-{prefix.version}", "route", "show", str(prefix), "dev", device).strip():
            continue  # the bridge's own route is missing, which is drift
        if option.endswith("_address"):
            ranges = bridge.uplink.options.get(f"ipv{prefix.version}_ovn_ranges") or [str(prefix[prefix.num_addresses // 2])]
            source = str(bridge.settings.families[prefix.version].address.ip)
            output = command_output("ip", "-json", "route", "get", ranges[0].partition("-")[0].strip(), "from", source)
            device = next((each.get("dev", "") for each in json.loads(output or "[]")), "")
        route = next(_overlapping_routes(prefix, bridge.name), None)
        if route or device not in (bridge.name, ""):
            problem = f"{prefix} overlaps the route {route}" if route else f"the host routes {prefix} to {device}"
            yield {"problem": problem, "family": f"IPv{prefix.version}", "diverted": device != bridge.name}


def mutual_conflicts(bridges: Sequence[Bridge]) -> Iterator[Fault]:
    """Yield an error for each pair of bridges that have the same name or overlapping prefixes."""
    for first, second in combinations(bridges, 2):
        if first.name == second.name:
            yield Fault(
                "parent", f"the uplink {first.uplink.name} also manages the bridge {first.name}. Choose another name.", second.uplink.name
            )
        for (_option, taken), (option, prefix) in product(_prefixes(first), _prefixes(second)):
            if prefix.version == taken.version and prefix.overlaps(taken):
                yield Fault(
                    option, f"{prefix} overlaps {taken} of the uplink {first.uplink.name}. Choose another subnet.", second.uplink.name
                )


def name_in_use(name: str) -> Fault:
    """Return the error for an existing interface or bridge that belongs to somebody else."""
    return Fault(
        "parent",
        (
            f"the host already has an interface {name} that was not created for this uplink. "
            "Set parent to an unused name, or remove managed: true to use an existing bridge as it is."
        ),
    )


def _identity_errors(bridge: Bridge, record: Mapping[str, Any]) -> Iterator[Fault]:
    remedy = "Delete the uplink first (state: absent), or move its networks to a new uplink."
    if not record:
        if bridge.name in ("br-int", *(name for _index, name in socket.if_nameindex())):
            yield name_in_use(bridge.name)
    elif record["name"] != bridge.name:
        yield Fault("parent", f"the managed bridge {record['name']} cannot be renamed to {bridge.name}. {remedy}")
    elif record["is_ovs"] != bridge.settings.is_ovs:
        yield Fault("bridge_driver", f"the driver of the existing bridge {bridge.name} cannot be changed. {remedy}")


def _prefixes(bridge: Bridge) -> Iterator[tuple[str, Prefix]]:
    for version, family in bridge.settings.families.items():
        yield f"ipv{version}_address", family.address.network
        yield from ((f"ipv{version}_routes[{index}]", each) for index, each in enumerate(bridge.uplink.sides[version].routes))


def _overlapping_routes(prefix: Prefix, own_device: str | None) -> Iterator[str]:
    """Yield the routes in any table that contain the prefix or lie in it."""
    for selector in ("match", "root"):
        output = command_output("ip", "-json", f"-{prefix.version}", "route", "show", "table", "all", selector, str(prefix))
        for route in json.loads(output or "[]"):
            if route["dst"] == "default" or route.get("type", "unicast") not in ROUTE_TYPES or route.get("dev", "") == own_device:
                continue
            if ipaddress.ip_network(route["dst"]).prefixlen >= MIN_PREFIX_LENGTH:
                yield f"{route.get('type', '')} {route['dst']}".lstrip() + (f" dev {route['dev']}" if "dev" in route else "")


def _has_wildcard_dns_server() -> bool:
    return any(address.is_unspecified and port == 53 for address, port in listening_sockets("udp"))
