# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compute which chassis join and leave a network's HA chassis group, and the options that undo the change."""

from __future__ import annotations

from collections.abc import Container

from ..state.document import Network, Observed
from ..state.reserves import RESERVE_OPTIONS, Reserves
from ..state.settings import Settings


def member_changes(network: Network, former: Settings | None, evacuated: Container[str]) -> tuple[list[str], list[str]]:
    """Return the chassis that join and those that leave. Current members stay unless the configuration removes them.

    An evacuated chassis does not join until chassis_membership ends its evacuation. All members leave a network that cannot have a gateway.
    When the uplink changes, members that are not listed again leave, because they may not be attached to the new uplink.
    """
    settings, members = network.settings, network.members.keys()
    if not settings.has_gateway:
        return [], sorted(members)
    named = {name for name in settings.chassis if name not in evacuated}
    leaving = members - named if has_moved(settings, former) and named else members & set(settings.chassis_absent)
    is_served = named or members - leaving or settings.may_have_no_chassis
    return sorted(named - members), sorted(leaving) if is_served else []


def desired_reserves(settings: Settings, former: Settings | None, observed: Observed) -> Reserves:
    """Return the lists after a change. An omitted one stays, except that cold standbys may not be attached to a new uplink."""
    if not settings.has_gateway:
        return Reserves()
    stored = observed.reserves(settings.names)
    standby = () if has_moved(settings, former) else stored.standby
    return Reserves(
        standby if settings.chassis_standby is None else settings.chassis_standby,
        stored.witnesses if settings.chassis_witnesses is None else settings.chassis_witnesses,
        stored.last if settings.chassis_last is None else settings.chassis_last,
    )


def has_moved(settings: Settings, former: Settings | None) -> bool:
    """Return whether a network changes from one uplink to another."""
    return bool(former and former.uplink and settings.uplink and former.uplink.name != settings.uplink.name)


def kept(network: Network, former: Settings | None, evacuated: Container[str]) -> list[str]:
    """Return a warning if chassis in chassis_absent stay because they are the last gateways."""
    staying = sorted(network.members.keys() & set(network.settings.chassis_absent) - set(member_changes(network, former, evacuated)[1]))
    return (
        [
            f"network {network.name}: chassis_absent names {', '.join(staying)}, but no other gateway would be left, so no chassis is removed. "
            "Add another gateway to chassis, or set chassis: [] for a network without gateways."
        ]
        if staying
        else []
    )


def no_gateways(network: Network, observed: Observed) -> dict[str, list[str]]:
    """Return the option that keeps a network without gateways, if it has none."""
    has_none = network.settings.has_gateway and not (network.members or observed.away(network.names))
    return {"chassis": []} if has_none else {}


def undo_options(network: Network, former: Settings, observed: Observed) -> dict[str, list[str]]:
    """Return the network options that undo this change to the gateways, or nothing if the gateways do not change."""
    joining, leaving = member_changes(network, former, observed.evacuated)
    is_moved = (former.uplink and former.uplink.name) != (network.settings.uplink and network.settings.uplink.name)
    back = {"chassis_absent": joining} if joining else {}
    if is_moved or leaving or joining and not network.members:
        back["chassis"] = sorted(network.members) if is_moved else leaving
    stored = observed.reserves(former.names)
    if is_moved and stored.standby:
        back["chassis_standby"] = list(stored.standby)
    return {**back, **stored.options(desired_reserves(network.settings, former, observed))}


def combine_undo_options(later: dict, earlier: dict) -> dict[str, list[str]]:
    """Combine the undo options of two consecutive gateway changes."""
    joining = {*later.get("chassis", ()), *earlier.get("chassis", ())} - {*earlier.get("chassis_absent", ())}
    leaving = {*later.get("chassis_absent", ()), *earlier.get("chassis_absent", ())} - joining
    reserves = {option: each[option] for each in (later, earlier) for option in RESERVE_OPTIONS if option in each}
    return {
        **reserves,
        **({"chassis": sorted(joining)} if joining or [] in (earlier.get("chassis"), later.get("chassis")) else {}),
        **({"chassis_absent": sorted(leaving)} if leaving else {}),
    }
