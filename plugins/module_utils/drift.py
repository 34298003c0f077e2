# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What differs between a document of networks and the databases, a line each. Pure."""

from __future__ import annotations

import json

# Options of networks that hosts tell, and not the inventory: a run that has not heard of all of them leaves these as they are.
OF_HOSTS = ("chassis", "encap_ip", "encap_mtu")
# Options of which each entry has one, and that never change.
KNOWN_BY = {"name", "listen_address", "target_network"}
# How much of a value is told: characters.
LONGEST = 80


def database_drift(info: dict, compared: dict | None) -> dict[str, list[str]]:
    """C(differences), and C(others): what other systems have in our networks, which is none.

    C(info) is what networks_info tells, with strangers; C(compared) what the module networks would change for the document, purging included.
    """
    rows = [(f"{each['row']} hangs at {each['at']}", each["whose"]) for each in info["strangers"]]
    return {
        "differences": [
            *filter(None, map(_entry, _entries(compared) if compared else ())),
            *map(_row, info["drift"]),
            *(f"{text}, and bears nobody's mark." for text, whose in rows if not whose),
            *map(_mac_binding, info["wrong_mac_bindings"]),
            *info["findings"],
        ],
        "others": [f"{text}: {whose}." for text, whose in rows if whose],
    }


def _entries(compared: dict) -> list[dict]:
    """Entries stand before rows in a diff, which may leave some of the last out."""
    entries = compared["plan"].get("entries", {})
    number = sum(entries.get(verb, 0) for verb in ("add", "change", "destroy"))
    return [each for each in compared["diff"][:number] if "after" in each]


def _entry(each: dict) -> str:
    """Nothing where the options come to the same. Of an entry that is not on both sides, what it is known by is told too."""
    name = each["after_header"]
    if not each["before"] and each["after"].keys() & KNOWN_BY:
        return f"{name} is in the inventory, and not in the database."
    if not each["after"] and each["before"].keys() & KNOWN_BY:
        return f"{name} is in the database, and not in the inventory. What is to go is marked there with state: absent."
    known = {option: value for option, value in each["before"].items() if option not in OF_HOSTS or each["after"].get(option)}
    values = _values({**each, "before": known}, "in the database", "in the inventory")
    return values and f"{name}: {values}."


def _row(each: dict) -> str:
    """What somebody did to a row of ours, who left no name mostly."""
    name = f"{each['after_header']} ({each['whose'] or 'without a mark'})"
    if not each["before"]:
        return f"{name} is missing: somebody removed it."
    if not each["after"]:
        return f"{name} belongs to nothing that is there."
    return f"{name} was changed: {_values(each, 'now', 'as it was made')}."


def _mac_binding(row: dict) -> str:
    return (f"router port {row['logical_port']} has learnt {row['mac']} for {row['ip']}, which is at {row['expected']}. See that nobody else "
            f"uses that address, then: ovn-sbctl destroy MAC_Binding {row['uuid']}")


def _values(each: dict, before: str, after: str) -> str:
    old, new = _flat(each["before"]), _flat(each["after"])
    differing = [name for name in sorted(old.keys() | new.keys()) if old.get(name) != new.get(name)]
    return "; ".join(f"{name} is {_told(old.get(name))} {before}, {_told(new.get(name))} {after}" for name in differing)


def _flat(values: dict) -> dict:
    """With each key of a map for itself, and without what is not set."""
    found = {}
    for name, value in values.items():
        found.update({f"{name}:{key}": each for key, each in value.items()} if isinstance(value, dict) else {name: value})
    return {name: value for name, value in found.items() if value not in (None, "", [])}


def _told(value) -> str:
    if value is None:
        return "not set"
    text = value if isinstance(value, str) else json.dumps(value)
    return text if len(text) <= LONGEST else f"{text[:LONGEST - 3]}..."
