# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases gave every NIC its network's default route and DNS settings, and sent extra DHCP routes without the default route."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from ...errors import first_few
from ..nic.guest_routes import ANYWHERE, default_gateway, listed_routes
from ..state.nic import EXTERNAL, Nic
from ..state.settings import Settings, served
from .nic_names import nic_names
from .update import Update


def changed_guest_routes(update: Update) -> Iterator[str]:
    """Yield a line for each change to the routes and DNS settings that the instances of a network get."""
    devices: dict[str, set[str]] = defaultdict(set)
    for nic in update.document.nics if update.networks else ():
        devices[nic.instance].add(nic.device)
    for network in update.networks:
        settings, nics = network.settings, update.document.nics_of(network.name)
        # The roles can set other_nics after the update.
        multihomed = [nic for nic in nics if nic.other_nics or (nic.options.get("other_nics") is None and len(devices[nic.instance]) > 1)]
        if multihomed and not settings.provider:
            yield _several_nics(settings, multihomed)
        if nics:
            yield from _leases(settings, nics)


def overridden_default_routes(update: Update) -> Iterator[str]:
    """Yield a line for each network with NICs that lose the default route in its ipv4_dhcp_routes."""
    for network in update.networks:
        settings = network.settings
        nics = update.document.nics_of(network.name) if settings.lease.routes else []
        if affected := [nic for nic in nics if _loses_default_route(nic, settings)]:
            yield (
                f"In network {settings.name}, the options ipv4_gateway and other_nics now override the default route in ipv4_dhcp_routes "
                f"for these NICs: {nic_names(affected)}. To keep that route, set their ipv4_gateway to its next hop."
            )


def _loses_default_route(nic: Nic, settings: Settings) -> bool:
    omitted = set(settings.lease.routes) - set(listed_routes(nic, settings))
    return any(hop != default_gateway(nic, settings, 4) for _prefix, hop in omitted)


def _several_nics(settings: Settings, nics: list[Nic]) -> str:
    names = first_few(sorted({nic.instance for nic in nics}))
    line = f"In network {settings.name}, instances with several NICs ({names}) now get routes to its local peers and NIC routes."
    dead_ends = [f"IPv{version}" for version, side in settings.sides.items() if side.subnet and not settings.has_exit(version)]
    if dead_ends and any(nic.other_nics in (None, EXTERNAL) for nic in nics):
        line += f" If another NIC leads outside, they lose this network's default route for {' and '.join(dead_ends)}"
        line += "." if settings.uplink or settings.nameservers else ", and no longer resolve its names."
    return f"{line} To keep the current routes and DNS servers, set other_nics: none on their NICs."


def _leases(settings: Settings, nics: list[Nic]) -> Iterator[str]:
    lease = settings.lease
    if 4 not in served(settings):
        return
    if lease.routes and ANYWHERE[4] not in dict(lease.routes) and any(nic.gateways.get(4, lease.gateway) for nic in nics):
        yield (
            f"DHCP clients in network {settings.name} now get a default route in addition to its ipv4_dhcp_routes. "
            "To keep them without one, set ipv4_dhcp_gateway: none on the network."
        )
    if not settings.is_incus and settings.domain not in settings.search:
        yield (
            f"DHCPv4 clients in network {settings.name} now search the domains in dns_search instead of {settings.domain}. "
            f"To keep resolving the short names of instances, add {settings.domain} to dns_search."
        )
