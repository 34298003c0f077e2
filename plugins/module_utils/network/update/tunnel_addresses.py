# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""In earlier releases, a NIC of a provider network could use a chassis's tunnel address (see nic/tunnel_guard.py)."""

from __future__ import annotations

from collections.abc import Iterator

from ..nic.tunnel_guard import is_guarded
from .nic_names import nic_names
from .update import Update


def closed_tunnel_addresses(update: Update) -> Iterator[str]:
    """Yield a line for each provider network with guarded NICs. The database does not show whether one of them routes."""
    for network in (each for each in update.networks if each.settings.provider):
        if nics := [nic for nic in update.document.nics_of(network.name) if is_guarded(nic, update.document)]:
            yield (
                f"In the provider network {network.name}, these NICs can no longer send from a chassis's tunnel address: "
                f"{nic_names(nics)}. If an instance is a chassis, or routes packets of the hosts, set port_security: false on its NIC."
            )
