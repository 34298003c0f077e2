# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the static IP configuration of an instance: what it would otherwise learn through DHCP and router advertisements."""

from __future__ import annotations

from typing import Any

from ..base.addresses import Address
from ..state.nic_addressing import Addressing
from ..state.settings import Settings

DEFAULT_ROUTES = {4: "0.0.0.0/0", 6: "::/0"}


def guest_config(addressing: Addressing) -> dict[str, Any]:
    """Return the value for the option guest_config of the nic module."""
    settings = addressing.settings
    addresses: list[str] = []
    routes: dict[str, str | None] = {}
    for address in addressing.known:
        side, subnet = settings.sides[address.version], settings.instance_subnet(address.version)
        addresses.append(f"{address}/{subnet.prefixlen if subnet and not side.l3only else address.max_prefixlen}")
        gateway = addressing.nic.gateways.get(address.version, _default_gateway(settings, address.version))
        if gateway:
            routes[DEFAULT_ROUTES[address.version]] = str(gateway)
        if address.version == 4:
            routes.update({str(prefix): None if via.is_unspecified else str(via) for prefix, via in settings.lease.routes})
    versions = {address.version for address in addressing.known}
    return {
        "addresses": addresses,
        "routes": [{"to": to, "via": via} for to, via in routes.items()],
        "nameservers": [str(server) for server in settings.resolvers() if server.version in versions],
        "search": list(settings.search),
    }


def _default_gateway(settings: Settings, version: int) -> Address | None:
    if settings.provider and (gateway := settings.provider.sides[version].gateway):
        return gateway.ip
    return settings.lease.gateway if version == 4 else settings.sides[version].router
