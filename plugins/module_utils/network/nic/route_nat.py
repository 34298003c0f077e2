# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Source NAT for the internal routes of a network's NICs, such as the clients of a VPN server."""

from __future__ import annotations

from collections.abc import Iterable

from ...model import northbound as nb
from ...model import values
from ...model.edits import Merge
from ...model.marks import NETWORK_MARK, UNTRANSLATED_MARK
from ...model.rows import Row, row
from ...model.stored_format import format_of
from ..base.addresses import Prefix
from ..base.memory import Remembered
from ..base.names import PREFIX
from ..base.refs import derived_marks, refs_of
from ..state.document import Document, Network
from ..state.nic import Nic
from ..state.settings import Settings

# The format that began to translate routes by default. Its release did so in every network, whatever UNTRANSLATED_MARK says.
TRANSLATING_FORMAT = 5


def stored_defaults(stored: Iterable[Remembered]) -> dict[str, bool]:
    """Return by base name whether each stored network translates routes by default."""
    found = {}
    for marks in (each.marks for each in stored if each.kind == "networks"):
        version = format_of(marks)
        found[marks.get(NETWORK_MARK, "")] = (
            version == TRANSLATING_FORMAT or version > TRANSLATING_FORMAT and UNTRANSLATED_MARK not in marks
        )
    return found


def _translates_by_default(settings: Settings, document: Document) -> bool:
    """A network keeps the default that it was deployed with, because a new NAT rule cuts open connections."""
    names = (document.former_network(settings.identity) or settings).names
    if names.base in document.route_nat_defaults:
        return document.route_nat_defaults[names.base]
    if document.is_rollback:
        options = [side.nat_routes for side in settings.sides.values()]
        return None in options or all(options)  # see rollback_options()
    is_taken_over = not names.base.startswith(PREFIX) and names.internal_router_port in document.observed.macs
    return not is_taken_over


def default_mark(settings: Settings, document: Document) -> dict[str, str | None]:
    """Return the external_ids key that stores the network's default."""
    return {UNTRANSLATED_MARK: None if _translates_by_default(settings, document) else "true"}


def rollback_options(settings: Settings, document: Document) -> dict[str, bool]:
    """Return the options that recreate a deleted network with the NAT that it had."""
    if _translates_by_default(settings, document) or not (settings.uplink and settings.uplink.bridge):
        return {}
    return {f"ipv{version}_nat_routes": False for version, side in settings.sides.items() if side.nat_routes is None}


def is_translated(prefix: Prefix, settings: Settings, document: Document) -> bool | None:
    """Return whether the router translates an internal route, or None if it does not and the user should decide.

    The upstream router may have a route to the prefix that a site relies on. Only for a new network on a managed bridge is that unlikely.
    """
    side, uplink = settings.sides[prefix.version], settings.uplink
    if not (side.nat and uplink and uplink.sides[prefix.version].gateway):
        return False
    if side.nat_routes is not None:
        return side.nat_routes
    is_routed = any(map(prefix.overlaps, uplink.sides[prefix.version].routes))
    if is_routed and uplink.is_routed:
        return False
    return True if uplink.bridge and not is_routed and _translates_by_default(settings, document) else None


def translated_routes(nic: Nic | None, settings: Settings, document: Document) -> frozenset[Prefix]:
    """Return the routes of a NIC that have a NAT rule."""
    return (
        frozenset(prefix for prefix in (*nic.routes[4], *nic.routes[6]) if is_translated(prefix, settings, document))
        if nic
        else frozenset()
    )


def route_nat_rows(network: Network, document: Document) -> list[Row]:
    """Return the NAT rules for the routes of all NICs."""
    settings = network.settings
    prefixes = {prefix for nic in document.nics_of(network.name) for prefix in translated_routes(nic, settings, document)}
    return [
        row(
            nb.NAT,
            ("snat", str(settings.sides[prefix.version].nat_address or network.outer[prefix.version].ip), values.prefix(str(prefix)), None),
            {"options": Merge({"stateless": "false"}), "external_ids": derived_marks(network.names)},
            parent=refs_of(network.names).router,
        )
        for prefix in sorted(prefixes, key=str)
    ]
