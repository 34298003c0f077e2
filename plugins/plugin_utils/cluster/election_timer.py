# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the election timers of the running RAFT clusters with the inventory. No I/O."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any


def timer_changes(members: Sequence[Mapping[str, Any]], wanted: int | None) -> list[dict[str, Any]]:
    """Return a change for each leader in a loop of cluster_info whose timer differs. Without a wanted value, every timer is kept."""
    if wanted is None:
        return []
    claims = [{**each, "host": member["item"]} for member in members for each in member.get("databases", ()) if each["role"] == "leader"]
    # An isolated server can still report that it leads an earlier term.
    leaders = {each["name"]: each for each in sorted(claims, key=lambda each: each["term"])}
    return [
        {"name": name, "host": each["host"], "address": each["address"], "before": each["election_timer"], "after": wanted}
        for name, each in sorted(leaders.items())
        if each["election_timer"] != wanted
    ]
