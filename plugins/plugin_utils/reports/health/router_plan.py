# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide which packets each gateway sends through its routers."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict
from ipaddress import ip_address, ip_interface
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.health.router_probe import RouterPath
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.names import Names

from .forwarding import outbound_size
from .inbound_plan import connections
from .site import Result, Site


def plan_probes(
    site: Site, skip: Collection[str] = (), outside: Sequence[str] = (), answering: Collection[str] = ()
) -> Iterator[dict[str, Any]]:
    """Yield each address family of each network with an uplink. It has a `host` and a `path`, or the reason why it is `omitted`.

    `outside` has the addresses that instances should reach, and `answering` the uplinks whose gateway must answer.
    """
    addresses: dict[tuple[str, int], list[str]] = {}
    for nic in site.info.get("nics", ()):
        for address in nic["addresses"]:
            addresses.setdefault((nic["network"], ip_address(address).version), []).append(address)
    inbound = connections(site, skip)
    for name, network in site.networks.items():
        options = site.stored["networks"].get(name, {})
        for version in (4, 6):
            if (uplink := site.uplink_of(name)) and network[f"ipv{version}_address"]:
                probe: Result = (
                    {"omitted": "turned off"}
                    if name in skip
                    else _probe(
                        site,
                        _family(network, version),
                        _family(options, version),
                        _family(uplink, version),
                        addresses.get((name, version), []),
                    )
                )
                if probe.get("expects_reply") and uplink.get("managed") and uplink.get(f"ipv{version}_routing") is not False:
                    probe["path"]["beyond"] = _beyond(_family(uplink, version), ip_addresses(outside, version))
                if "path" in probe:
                    probe["path"].update(inbound.get((name, version), {}))
                yield {"network": name, "family": f"IPv{version}", "must_answer": uplink["name"] in answering, **probe}


def ip_addresses(targets: Sequence[str], version: int) -> Iterator[str]:
    """Yield those targets that are addresses of one family, and not host names."""
    for each in targets:
        with suppress(ValueError):
            if (address := ip_address(each)).version == version and not (address.is_link_local or address.is_loopback):
                yield str(address)


def _beyond(uplink: Result, outside: Iterator[str]) -> str:
    """Return the first address that the host does not route back to a managed bridge, or an empty string."""
    inside = [ip_interface(each).network for each in (uplink["address"], *(uplink.get("routes") or ()))]
    return next((each for each in outside if not any(ip_address(each) in prefix for prefix in inside)), "")


def arguments(site: Site, host: str) -> dict[str, Any] | None:
    """Return the option `routers` of health_info for a host."""
    paths = [each["path"] for each in site.probes if each.get("host") == host]
    return {"pipeline": site.diagnostics["pipeline"], "paths": paths} if paths else None


def _family(options: Result, version: int) -> dict[str, Any]:
    """Return the options, with those of one address family under names without the family."""
    return {name.replace(f"ipv{version}_", ""): value for name, value in options.items()}


def _probe(site: Site, network: Result, options: Result, uplink: Result, used: Sequence[str]) -> Mapping[str, Any]:
    names, ports = Names(network["base_name"]), site.diagnostics.get("patch_ports", {})
    keys = [ports.get(name) for name in (names.internal_switch_port, names.internal_router_port, names.external_router_port)]
    gateway = uplink.get("address" if uplink.get("type") == "bridge" else "gateway") or ""
    subnet = ip_interface(network["address"])
    unused = "" if str(subnet.network[0]) in (str(subnet.ip), *used) else str(subnet.network[0])
    # Without NAT, the gateway may know only the addresses of instances. The ports distinguish a TCP probe from an instance's traffic.
    tcp_source = unused if unused and options.get("nat") else next(iter(used), unused)
    obstacles = {
        "the uplink has no gateway address": not network["uplink_address"] or "/" not in gateway,
        "instances cannot send to a link-local gateway": subnet.version == 6 and "/" in gateway and ip_interface(gateway).is_link_local,
        "no host in service is the active gateway": network["active_chassis"] not in site.in_service,
        "the router was not found in the southbound database": not all(keys),
        "the subnet has no address to send from": not tcp_source,
    }
    if omitted := next((text for text, applies in obstacles.items() if applies), ""):
        return {"omitted": omitted}
    # With anycast, a reply can go to another site. With l2proxy, nothing answers ARP or NDP for an unused address.
    uses_routes = not options.get("nat") or options.get("nat_address")
    is_known_upstream = options.get("nat") or uplink.get("ovn_ingress_mode") == "routed"
    return {
        "host": site.in_service[network["active_chassis"]],
        "nat": bool(options.get("nat")),
        "static_mac": uplink.get("gateway_hwaddr"),
        "host_nat": bool(uplink.get("nat")),
        "expects_reply": bool(unused and is_known_upstream and not (uses_routes and uplink.get("routes_anycast"))),
        "path": asdict(
            RouterPath(
                uplink["name"],
                str(ip_interface(gateway).ip),
                network["uplink_address"],
                network["hwaddr"].lower(),
                unused,
                tcp_source,
                bool(options.get("l3only")),
                *keys,
            )
        )
        | {"size": outbound_size(network["mtu"], uplink)}
        | _neighbor_requests(site, network, uplink, gateway),
    }


def _neighbor_requests(site: Site, network: Result, uplink: Result, gateway: str) -> dict[str, Any]:
    """Return the addresses that the upstream router must be able to resolve, and an ARP source that no device has. A /31 has none."""
    link, inside = ip_interface(uplink.get("subnet") or gateway).network, ip_interface(network["address"]).network
    if link.version == 4 and link.prefixlen > 30:
        return {}
    listening = map(ip_address, site.diagnostics.get("listen_addresses", {}).get(network["base_name"], ()))
    is_proxied = uplink.get("ovn_ingress_mode") != "routed"
    addresses = {str(each) for each in listening if each in link or is_proxied and each.version == link.version and each not in inside}
    return {"answers": sorted({network["uplink_address"], *addresses}), "arp_source": str(link[0]) if link.version == 4 else ""}
