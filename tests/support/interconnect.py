# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sample states of interconnection database hosts."""

from __future__ import annotations

from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import IC_DATABASES
from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.peering import Peering, prefixes

EAST, WEST, NEW = (f"-----BEGIN CERTIFICATE-----\n{name}\n-----END CERTIFICATE-----\n" for name in ("east", "west", "new"))
REMOTE = Peering("west", "db", "east", "web", subnets=prefixes(["10.2.0.0/24"]))


def state(number: int, **sites: str) -> dict[str, Any]:
    """Return the state of a standalone database host that trusts these sites, or of a new host."""
    address = f"198.18.0.{number}" if sites else ""
    database = {"model": "standalone" if sites else "absent", "has_rows": bool(sites), "status": None, "server_id": ""}
    return {
        "item": f"host{number}",
        "databases": [{"name": name, **database} for name in IC_DATABASES],
        "address": address,
        "sites": sites,
        "members": {address: "ca"} if sites else {},
        "ca_cert": "ca",
        "outdated": False,
        "unmanaged": [],
        "gateways": {"west1": "west"},
        "transit_switches": {REMOTE.switch: {"overlay_site_west": REMOTE.stored()}},
    }
