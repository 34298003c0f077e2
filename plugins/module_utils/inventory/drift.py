# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What differs between an inventory, the databases and the hosts, a line each. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from ..drift import database_drift
from ..host.links.names import NIC_LINK, nic_traces
from ..network.base.names import PREFIX
from .status import missing_chassis, unknown_chassis

# What a summary calls a unit of systemd that makes a link again.
UNIT = "unit "


def drift(info: dict, compared: dict, hostvars: Mapping[str, Mapping], system_ids: Mapping[str, str]) -> dict[str, list[str]]:
    """As database_drift, with what differs of chassis and hosts.

    C(hostvars) has what each host said of its links, C(system_ids) are the chassis of the inventory by host.
    """
    chassis, found = list(system_ids.values()), database_drift(info, compared)
    return {
        "differences": [
            *found["differences"],
            *missing_chassis(info, chassis),
            *(f"chassis {line}" for line in unknown_chassis(info, chassis)),
            *(line for host in system_ids for line in _uplinks(host, hostvars[host].get("__uplink_wired") or {})),
            *(line for host in system_ids for line in _links(host, hostvars[host].get("__instance_nic_compared"), info)),
        ],
        "others": found["others"],
    }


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
