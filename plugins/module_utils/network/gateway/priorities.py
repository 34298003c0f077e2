# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which chassis is the gateway of a network: priorities without a database."""

from __future__ import annotations

import hashlib

HIGHEST = 32767


def priorities(
    group: str, joining: list[str], members: dict[str, int], order: tuple[str, ...] = (), last: tuple[str, ...] = ()
) -> dict[str, int]:
    """A priority for each chassis that is or becomes a member: distinct, spread over networks, and stable.

    Those in C(order) have the highest numbers there are, one after the other, whoever of them is a member. For the rest it
    follows from the names of the group and the chassis alone, so it is the same on every host and does not move when
    another chassis joins or leaves. Where two draw the same number, the one that comes later takes the next.
    Those in C(last) have the lowest numbers, unless C(order) lists them too.
    """
    result = {name: place for place, name in enumerate(reversed(last))}
    result.update((name, HIGHEST - place) for place, name in enumerate(order))
    taken = set(result.values())
    drawing = set(members) - set(result)
    for name in [*sorted(drawing, key=lambda each: _steps(group, each, members[each])), *sorted({*joining} - {*members, *result})]:
        number = _draw(group, name)
        while number in taken:
            number = (number + 1) % (HIGHEST + 1)
        taken.add(number)
        result[name] = number
    return {name: number for name, number in result.items() if name in members or name in joining}


def standby_priorities(
    group: str, joining: list[str], members: dict[str, int], order: tuple[str, ...] = (), last: tuple[str, ...] = ()
) -> dict[str, int]:
    """Return priorities that keep the ranking of the members and put joining chassis last, unless C(order) lists them.

    Each host has its own managed bridge, so moving the gateway would change the network's source address and cut off its forwards.
    """
    if not members:
        return priorities(group, joining, members, order, last)
    result = {name: HIGHEST - index for index, name in enumerate(order) if name in members or name in joining}
    ranked = sorted({*members, *joining} - {*order}, key=lambda name: (members.get(name, -1), name), reverse=True)
    ceiling = HIGHEST - len(order)
    for index, name in enumerate(ranked, 1):
        # A member's priority changes only to make room for the chassis above or below it.
        result[name] = max(min(members.get(name, ceiling), ceiling), len(ranked) - index)
        ceiling = result[name] - 1
    return result


def _draw(group: str, name: str) -> int:
    digest = hashlib.sha256(f"{group}/{name}".encode()).digest()
    return int.from_bytes(digest[:4], "big") % (HIGHEST + 1)


def _steps(group: str, name: str, number: int) -> tuple[int, str]:
    """How far a member stands from its own draw: who stands on it keeps it, however late the others came."""
    return (number - _draw(group, name)) % (HIGHEST + 1), name
