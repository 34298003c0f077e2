# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe the differences between a network configuration and the databases, one per line. No I/O."""

from __future__ import annotations

import json

# Network options derived from the hosts instead of the inventory. A run that does not reach all hosts leaves them unchanged.
OF_HOSTS = ("chassis", "encap_ip", "encap_ipsec", "encap_mtu")
# Immutable options that identify a resource. Each resource has one of them.
KNOWN_BY = {"name", "listen_address", "target_network"}
# The maximum length of a reported value, in characters.
LONGEST = 80


def database_drift(info: dict, compared: dict | None) -> dict[str, list[str]]:
    """Return the C(differences), and the rows of other systems in managed networks (C(others)), which are not drift.

    C(info) is the result of networks_info with C(strangers). C(compared) is the check mode result of the networks module with C(purge) or C(prune).
    """
    rows = [(f"{each['row']} is attached to {each['at']}", each["whose"]) for each in info["strangers"]]
    return {
        "differences": [
            *filter(None, map(_entry, _entries(compared) if compared else ())),
            *map(_row, info["drift"]),
            *(f"{text} and is unmanaged." for text, whose in rows if not whose),
            *map(_mac_binding, info["wrong_mac_bindings"]),
            *info["findings"],
        ],
        "others": [f"{text}: {whose}." for text, whose in rows if whose],
    }


def _entries(compared: dict) -> list[dict]:
    """Return the resource-level items of a diff. They precede the rows, and the diff may be truncated."""
    entries = compared["plan"].get("entries", {})
    number = sum(entries.get(verb, 0) for verb in ("add", "change", "destroy"))
    return [each for each in compared["diff"][:number] if "after" in each]


def _entry(each: dict) -> str:
    """Describe how a resource differs, or return an empty string if its options are equivalent."""
    name = each["after_header"]
    if not each["before"] and each["after"].keys() & KNOWN_BY:
        return f"{name} is in the inventory but not in the database."
    if not each["after"] and each["before"].keys() & KNOWN_BY:
        return f"{name} is in the database but not in the inventory. To delete it, list it with state: absent, or use ovn_prune."
    known = {option: value for option, value in each["before"].items() if option not in OF_HOSTS or each["after"].get(option)}
    values = _values({**each, "before": known}, "{name} is {before} in the database, {after} in the inventory")
    return values and f"{name}: {values}."


def _row(each: dict) -> str:
    """Describe a manual change to a managed row."""
    name = f"{each['after_header']} ({each['whose']})" if each["whose"] else each["after_header"]
    if not each["before"]:
        return f"{name} is missing from the database."
    if not each["after"]:
        return f"{name} is in the database but is not part of any configured resource."
    return f"{name} was changed: {_values(each, '{name}: expected {after}, found {before}')}."


def _mac_binding(row: dict) -> str:
    return (
        f"router port {row['logical_port']} has learned {row['mac']} for {row['ip']} instead of {row['expected']}. Check that no other device "
        f"uses that address, then run the site playbook or: ovn-sbctl destroy MAC_Binding {row['uuid']}"
    )


def _values(each: dict, template: str) -> str:
    old, new = _flat(each["before"]), _flat(each["after"])
    differing = [name for name in sorted(old.keys() | new.keys()) if old.get(name) != new.get(name)]
    return "; ".join(template.format(name=name, before=_told(old.get(name)), after=_told(new.get(name))) for name in differing)


def _flat(values: dict) -> dict:
    """Flatten maps to column:key items and drop unset values."""
    found = {}
    for name, value in values.items():
        found.update({f"{name}:{key}": each for key, each in value.items()} if isinstance(value, dict) else {name: value})
    return {name: value for name, value in found.items() if value not in (None, "", [])}


def _told(value: object) -> str:
    if value is None:
        return "unset"
    text = value if isinstance(value, str) else json.dumps(value)
    return text if len(text) <= LONGEST else f"{text[: LONGEST - 3]}..."
