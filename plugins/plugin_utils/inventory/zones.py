# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the DNS zones of an inventory."""

from __future__ import annotations

from collections.abc import Iterable


def anonymous_peers(zones: Iterable[dict]) -> list[str]:
    """Return the zone and name of each zone transfer peer that has neither an address nor a key."""
    return [
        f"{zone['name']} {peer['name']}"
        for zone in zones
        for peer in zone.get("peers") or []
        if not (peer.get("address") or peer.get("key"))
    ]
