# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Choose the gateways, cold standbys and witnesses that a network's options leave to the site."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from ..state.document import Network, Observed
from ..state.reserves import WITNESS_CANDIDATES
from ..state.settings import Settings
from ..state.site_gateways import SiteGateways
from .groups import ranked
from .limit import GatewayLimit
from .member_changes import has_moved, member_changes, no_gateways
from .priorities import priorities


def needs_gateways(network: Network, former: Settings | None, observed: Observed) -> bool:
    """Return whether a network neither names a gateway nor has one on its uplink."""
    settings = network.settings
    if not settings.has_gateway or settings.chassis or settings.may_have_no_chassis:
        return False
    return has_moved(settings, former) or bool(no_gateways(network, observed))


def with_gateways(settings: Settings, site: SiteGateways, evacuated: Collection[str], publishers: Collection[str]) -> Settings:
    """Return a network with the site's gateways, unless all are evacuated or excluded. `publishers` publish its ports."""
    excluded = {*settings.chassis_absent, *(settings.chassis_standby or ()), *(settings.chassis_witnesses or ())}
    eligible = [name for name in site.chassis if name not in excluded]
    chosen = [name for name in eligible if name not in evacuated]
    standby: list[str] = []
    if site.limit:
        membership = {"chassis": [{"name": name, "evacuated": True} for name in evacuated]}
        limit = GatewayLimit(site.limit, {"": eligible}, membership, site.preferred, site.last)
        options = {"name": settings.name, "base_name": settings.names.base, "chassis": chosen, "chassis_order": settings.chassis_order}
        limited = limit.apply(options, publishers)
        chosen, standby = limited["chassis"], limited.get("chassis_standby", [])
    if not chosen:
        return settings
    returning = [name for name in eligible if name in evacuated]
    if settings.chassis_standby is None:
        settings = replace(settings, chassis_standby=tuple(standby))
    return replace(settings, chassis=(*chosen, *returning)[: site.limit])


def with_reserves(network: Network, former: Settings | None, site: SiteGateways, observed: Observed) -> Settings:
    """Return a network that gains a gateway with the witnesses and the last choice that its options omit."""
    settings, names = network.settings, network.names
    joining, leaving = member_changes(network, former, observed.evacuated)
    if not joining:
        return settings
    stored = observed.reserves(names)
    current = {*network.members, *observed.away(names)}
    gateways = current.union(settings.chassis).difference(leaving, settings.chassis_standby or ())
    if settings.chassis_witnesses is None and len(gateways) == 2:
        others = ranked(priorities(names.chassis_group, list(site.witnesses), {}))
        others.sort(key=lambda name: name in observed.evacuated)
        settings = replace(settings, chassis_witnesses=tuple(witness_candidates([*stored.witnesses, *others], gateways, site.witnesses)))
    if settings.chassis_last is None:
        settings = replace(settings, chassis_last=(*stored.last, *new_last_choices(site.last, gateways, current, stored.last)))
    return settings


def witness_candidates(preferred: Iterable[str], gateways: Collection[str], zones: Mapping[str, Collection[str]]) -> list[str]:
    """Return the first chassis that have tunnels to all gateways. That needs a common transport zone, or none on both chassis."""

    def has_tunnel(name: str, gateway: str) -> bool:
        if name not in zones or gateway not in zones:
            return True
        return not set(zones[name] or [""]).isdisjoint(zones[gateway] or [""])

    others = [name for name in dict.fromkeys(preferred) if name not in gateways]
    return [name for name in others if all(has_tunnel(name, gateway) for gateway in gateways)][:WITNESS_CANDIDATES]


def new_last_choices(last: Iterable[str], gateways: Collection[str], current: Collection[str], stored: Collection[str]) -> list[str]:
    """Return those of `last` that become one of several gateways. An existing ranking stays, so that no network moves."""
    settled = {*stored, *(current if len(current) > 1 else ())}
    return [name for name in last if name in gateways and name not in settled] if len(gateways) > 1 else []
