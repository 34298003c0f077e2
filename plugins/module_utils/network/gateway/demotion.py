# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Temporary priorities for gateways whose uplink has failed. No I/O.

A chassis reports its failed uplinks in ovn-cms-options. The uplink failover service then overrides priorities, and saves the normal ones in
external_ids. All other code plans with the normal priorities and leaves an override in place.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from typing import Any

from ...model.marks import FAILED_UPLINKS, PRIORITY_MARK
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


def current_overrides(members: Iterable[Mapping[str, Any]]) -> dict[str, int]:
    """Return the temporary priorities in a group's HA_Chassis rows, by chassis."""
    return {each["chassis_name"]: each["priority"] for each in members if PRIORITY_MARK in each["external_ids"]}


def desired_overrides(normal: Mapping[str, int], failed: Container[str]) -> dict[str, int]:
    """Return distinct priorities that rank the failed members last. Another member is raised only if there is no room below it.

    If all members have failed, none is better than another, and the normal priorities apply.
    """
    if len({name in failed for name in normal}) < 2:
        return {}
    ranked = sorted(normal, key=lambda name: (name not in failed, normal[name], name))
    return {name: rank for rank, name in enumerate(ranked) if name in failed or normal[name] < rank}


def demoted(normal: Mapping[str, int], overrides: Mapping[str, int]) -> frozenset[str]:
    """Return the failed members of a group, as opposed to those that were raised to make room for them."""
    return frozenset(name for name, priority in overrides.items() if priority <= normal[name])
