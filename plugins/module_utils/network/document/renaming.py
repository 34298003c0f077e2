# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A network gets another name: what is remembered of it, and of all that speaks of it, as if it had always been called so. Pure.

Its rows keep their names, so they stay, with their UUIDs and all packets: the base name that they begin with is remembered
with the network from then on.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from ...errors import Fault, path_to
from ..acl.rule import DIRECTIONS, NAMED_SIDE
from ..base.memory import Remembered
from ..base.names import base_name

OPTION = "renamed_from"
# The options that hold a network's name, by the kind of entry.
PLACES = {
    "networks": ("name",),
    "network_forwards": ("network",),
    "network_load_balancers": ("network",),
    "network_peers": ("network", "target_network"),
    "network_nics": ("network",),
}


def names_to_change(entries: Iterable[tuple[str, dict, str]], gone: Iterable[tuple[str, dict, str]], there: set[str]) -> tuple[dict, list[Fault]]:
    """The new names of networks by their old ones, and what speaks against it. C(there) are the names that are remembered."""
    networks = [(options, path) for kind, options, path in entries if kind == "networks"]
    spoken = {options["name"] for options, _path in networks} | {options["name"] for kind, options, _path in gone if kind == "networks"}
    names: dict[str, str] = {}
    faults = []
    for options, path in networks:
        old, new = options.get(OPTION), options["name"]
        wrong = _wrong(old, new, spoken, there, names) if old else None
        if wrong:
            faults.append(Fault(path_to(path, OPTION), wrong))
        elif old in there:
            names[old] = new
    return names, faults


def _wrong(old: str, new: str, spoken: set[str], there: set[str], names: dict[str, str]) -> str | None:
    if old in spoken:
        return f"cannot rename the network, because this task also lists network {old}. Remove that network from the task, or omit renamed_from."
    if old in names:
        return f"network {old} is already being renamed to {names[old]}. Rename it only once."
    if old in there and new in there:
        return f"cannot rename network {old} because network {new} already exists. Delete one of them, or omit renamed_from."
    if old not in there and new not in there:
        return f"network {old} does not exist and cannot be renamed to {new}. Correct the name, or omit renamed_from to create {new}."
    return None


def renamed(memory: list[Remembered], names: dict[str, str]) -> list[Remembered]:
    """What rows remember, with the new names."""
    return [replace(each, options=under_names(each.kind, each.options, names)) for each in memory] if names else memory


def under_names(kind: str, options: dict, names: dict[str, str]) -> dict:
    """An entry with the new names of networks in it."""
    if kind == "network_acls":
        return {**options, **{each: [_rule(rule, each, names) for rule in options[each]] for each in DIRECTIONS if options.get(each)}}
    changed = {place: names[options[place]] for place in PLACES.get(kind, ()) if options[place] in names}
    if changed and kind == "networks":
        changed["base_name"] = base_name(options["name"], options.get("base_name"))
    return {**options, **changed} if changed else options


def _rule(rule: dict, direction: str, names: dict[str, str]) -> dict:
    """Names stand on one side of a rule."""
    side = NAMED_SIDE[direction]
    return {**rule, side: [",".join(_word(word, names) for word in text.split(",")) for text in rule[side]]} if rule.get(side) else rule


def _word(word: str, names: dict[str, str]) -> str:
    """A peer is the only subject that names networks."""
    network, slash, target = word.strip().removeprefix("@").partition("/")
    if not (slash and word.strip().startswith("@")) or not {network, target} & names.keys():
        return word
    return f"@{names.get(network, network)}/{names.get(target, target)}"
