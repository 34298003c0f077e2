# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the static IP configuration of an instance: what it would otherwise learn through DHCP and router advertisements."""

from __future__ import annotations

from typing import Any

from ..state.document import Document
from ..state.nic_addressing import Addressing
from .guest_routes import ANYWHERE, default_gateway, listed_routes, offers_dns, specific_routes


def guest_config(addressing: Addressing, document: Document) -> dict[str, Any]:
    """Return the value for the option guest_config of the nic module."""
    nic, settings = addressing.nic, addressing.settings
    addresses: list[str] = []
    routes: dict[str, str | None] = {}
    for address in addressing.known:
        side, subnet = settings.sides[address.version], settings.instance_subnet(address.version)
        addresses.append(f"{address}/{subnet.prefixlen if subnet and not side.l3only else address.max_prefixlen}")
        routes.update({str(prefix): str(via) for prefix, via in specific_routes(nic, document) if prefix.version == address.version})
        if gateway := default_gateway(nic, settings, address.version):
            routes[str(ANYWHERE[address.version])] = str(gateway)
        if address.version == 4:
            routes.update({str(prefix): None if via.is_unspecified else str(via) for prefix, via in listed_routes(nic, settings)})
    versions = {address.version for address in addressing.known}
    has_dns = offers_dns(nic, settings)
    return {
        "addresses": addresses,
        "routes": [{"to": to, "via": via} for to, via in routes.items()],
        "nameservers": [str(server) for server in settings.resolvers() if has_dns and server.version in versions],
        "search": list(settings.search) if has_dns else [],
    }
