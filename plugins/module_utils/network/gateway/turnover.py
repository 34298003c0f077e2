# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which chassis join the gateways of a network by its entry, which leave, and how that is taken back. Pure."""

from __future__ import annotations

from collections.abc import Container

from ..state.document import Network
from ..state.settings import Settings


def turnover(network: Network, former: Settings | None, evacuated: Container[str]) -> tuple[list[str], list[str]]:
    """Those that join, and those that leave. Who is in stays, unless the entry says otherwise.

    Who was evacuated does not join before it is said to be back (chassis_membership). Where no gateway can be, all leave. Another uplink is
    known to those that join: who was a gateway on the one before, and does not join, leads nowhere.
    """
    settings, members = network.settings, network.members.keys()
    if not settings.has_gateway:
        return [], sorted(members)
    named = {name for name in settings.chassis if name not in evacuated}
    has_moved = bool(former and former.uplink and settings.uplink and former.uplink.name != settings.uplink.name)
    leaving = members - named if has_moved and named else members & set(settings.chassis_absent)
    is_served = named or members - leaving or settings.may_have_no_chassis
    return sorted(named - members), sorted(leaving) if is_served else []


def kept(network: Network, former: Settings | None, evacuated: Container[str]) -> list[str]:
    """What is to be said of those that shall leave, and stay."""
    staying = sorted(network.members.keys() & set(network.settings.chassis_absent) - set(turnover(network, former, evacuated)[1]))
    return [f"network {network.name}: chassis_absent names {', '.join(staying)}, and no other gateway would be left: nobody leaves. "
            "Name another in chassis, or say chassis: [] to do without."] if staying else []


def turned_back(network: Network, former: Settings, evacuated: Container[str]) -> dict[str, list[str]]:
    """The options with which an entry takes back what this one does to the gateways; none where it does nothing to them."""
    joining, leaving = turnover(network, former, evacuated)
    has_moved = (former.uplink and former.uplink.name) != (network.settings.uplink and network.settings.uplink.name)
    back = {"chassis_absent": joining} if joining else {}
    if has_moved or leaving or joining and not network.members:
        back["chassis"] = sorted(network.members) if has_moved else leaving
    return back


def turned_back_twice(later: dict, earlier: dict) -> dict[str, list[str]]:
    """Those options for two changes at once, from the entries that take each back."""
    joining = {*later.get("chassis", ()), *earlier.get("chassis", ())} - {*earlier.get("chassis_absent", ())}
    leaving = {*later.get("chassis_absent", ()), *earlier.get("chassis_absent", ())} - joining
    return {**({"chassis": sorted(joining)} if joining or earlier.get("chassis") == [] else {}), **({"chassis_absent": sorted(leaving)} if leaving else {})}
