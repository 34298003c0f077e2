# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What differs between an inventory, the databases and the hosts, a line each. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping

from ..host.links.names import NIC_LINK, nic_traces
from ..network.base.names import PREFIX
from .status import missing_chassis, unknown_chassis

# Options of networks that hosts tell, and not the inventory: a run that has not heard of all of them leaves these as they are.
OF_HOSTS = ("chassis", "encap_ip", "encap_mtu")
# Options of which each entry has one, and that never change.
KNOWN_BY = {"name", "listen_address", "target_network"}
# What a summary calls a unit of systemd that makes a link again.
UNIT = "unit "
# How much of a value is told: characters.
LONGEST = 80


def drift(info: dict, compared: dict, hostvars: Mapping[str, Mapping], system_ids: Mapping[str, str]) -> dict[str, list[str]]:
    """C(differences), and C(others): what other systems have in our networks, which is none.

    C(info) is what networks_info tells, with strangers; C(compared) what the module networks would change for the inventory, purging
    included. C(hostvars) has what each host said of its links, C(system_ids) are the chassis of the inventory by host.
    """
    chassis = list(system_ids.values())
    rows = [(f"{each['row']} hangs at {each['at']}", each["whose"]) for each in info["strangers"]]
    return {
        "differences": [
            *filter(None, map(_entry, _entries(compared))),
            *map(_row, info["drift"]),
            *(f"{text}, and bears nobody's mark." for text, whose in rows if not whose),
            *map(_mac_binding, info["wrong_mac_bindings"]),
            *info["findings"],
            *missing_chassis(info, chassis),
            *(f"chassis {line}" for line in unknown_chassis(info, chassis)),
            *(line for host in system_ids for line in _uplinks(host, hostvars[host].get("__uplink_wired") or {})),
            *(line for host in system_ids for line in _links(host, hostvars[host].get("__instance_nic_compared"), info)),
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


def _would_change(said: Mapping) -> bool:
    """By its plan: a task that only compares is told as unchanged."""
    return any(said.get("plan", {}).get(verb) for verb in ("add", "change", "destroy"))


def _uplinks(host: str, said: Mapping) -> Iterator[str]:
    """C(said) is what the module uplink would do there, for each. A host that does not answer is told with its links."""
    for each in said.get("results", ()):
        if _would_change(each):
            yield f"{host} does not have uplink {each['item']['name']} as it was made. {each['plan']['text']}"
        elif "msg" in each and not each.get("unreachable"):
            yield f"{host} cannot have uplink {each['item']['name']}: {each['msg']}"


def _links(host: str, said: Mapping | None, info: dict) -> Iterator[str]:
    """C(said) is what the module nics would do there; nothing where the host is out of service."""
    if said is None:
        return
    if "others" not in said:
        yield f"{host} does not tell what it has: {said.get('msg', 'no reason is known')}"
        return
    ports = {each["lsp"] for each in info["nics"]}
    missing = {each["iface_id"]: f": {each['message']}" for each in said["left_out"]}
    missing.update(dict.fromkeys(set(said["down"]) - missing.keys(), ", which is not attached there, or not up."))
    yield from (f"{host} should have the link of port {lsp}{why}" for lsp, why in sorted(missing.items()) if lsp in ports)
    if _would_change(said):
        yield from _altered(host, said["plan"], bool(missing))
    yield from _orphans(host, said["others"], ports, (PREFIX, "#", *(f"{each['base_name']}-" for each in info["networks"])))


def _altered(host: str, plan: Mapping, is_missing: bool) -> Iterator[str]:
    """What is to be made is that of links that are missing, or the unit that has a version of this collection make them at a start."""
    made, altered = ({name for verb in verbs for name in plan["names"][verb]} for verbs in (("add",), ("change", "destroy")))
    if any(not name.startswith(UNIT) for name in (altered - made if is_missing else altered | made)):
        yield f"{host} has links that are not as they were made. {plan['text']}"
    elif not is_missing:
        yield f"{host} would not have all links again after a restart. site.yml sees to that."


def _orphans(host: str, others: list[str], ports: set[str], ours: tuple[str, ...]) -> Iterator[str]:
    known = {trace: lsp for lsp in ports for trace in nic_traces(lsp)}
    for trace in others:
        if trace in known:
            yield f"{host} has a link of port {known[trace]}, which the inventory does not have there."
        elif trace.startswith(ours) or NIC_LINK.fullmatch(trace):
            yield f"{host} has a link of NIC {trace}, which has no port in the database."
