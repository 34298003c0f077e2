# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Temporary priorities for gateways whose uplink has failed. No I/O.

A chassis reports its failed uplinks in ovn-cms-options. The uplink failover service then overrides priorities, and saves the normal ones in
external_ids. All other code plans with the normal priorities and leaves an override in place.

A gateway whose uplink has recovered is *held* below the active gateway until a task restores its rank, because the service cannot move the
NAT state. The other standbys are held with it, so that they all keep their normal order.
"""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from ...model.marks import FAILED_UPLINKS, PRIORITY_MARK
from ..state.overrides import Overrides
from .priorities import HIGHEST

CMS_OPTIONS = "ovn-cms-options"


def failed_uplinks(settings: Mapping[str, str]) -> frozenset[str]:
    """Return the uplinks that are reported in Open_vSwitch:external_ids or Chassis:other_config."""
    return reported(settings, FAILED_UPLINKS)


def reported(settings: Mapping[str, str], option: str) -> frozenset[str]:
    """Return the names in one item of ovn-cms-options."""
    items = (item.strip().partition("=") for item in settings.get(CMS_OPTIONS, "").split(","))
    return frozenset(name for key, _equals, names in items if key == option for name in names.split(":") if name)


def normal_priority(member: Mapping[str, Any]) -> int:
    """Return the priority that an HA_Chassis row has while all uplinks work."""
    saved = member["external_ids"].get(PRIORITY_MARK, "")
    return int(saved) if saved.isdecimal() and int(saved) <= HIGHEST else member["priority"]


def desired_overrides(normal: Mapping[str, int], current: Mapping[str, int], failed: Container[str], active: str | None) -> Overrides:
    """Return distinct priorities that rank the failed members last, and let no member overtake a working `active` gateway.

    Another member is raised only if there is no room below it. If all members have failed, none is better than another.
    """
    working = {name for name in normal if name not in failed} or set(normal)
    held = _held(normal, current, working, active) if active and active in working else frozenset()
    ranked = sorted(normal, key=lambda name: (name in working, name not in held, normal[name], name))
    lowered = held | (normal.keys() - working)
    return Overrides({name: rank for rank, name in enumerate(ranked) if name in lowered or (lowered and normal[name] < rank)}, held)


def _held(normal: Mapping[str, int], current: Mapping[str, int], working: Container[str], active: str) -> frozenset[str]:
    standbys = frozenset(name for name in normal if name in working and current[name] < current[active])
    return standbys if any(normal[name] > normal[active] for name in standbys) else frozenset()
