# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe the differences between the inventory, the databases and the hosts, one per line. No I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from ...module_utils.drift import database_drift
from ...module_utils.host.links.names import NIC_LINK, nic_traces
from ...module_utils.network.base.names import PREFIX
from .status import missing_chassis, unknown_chassis

# The prefix, in change summaries, of a systemd unit that recreates an interface at boot.
UNIT = "unit "


def drift(info: dict, compared: dict, hostvars: Mapping[str, Mapping], system_ids: Mapping[str, str]) -> dict[str, list[str]]:
    """Return the result of database_drift() plus the differences of chassis and hosts.

    C(hostvars) has the registered comparison results, and C(system_ids) maps inventory hosts to chassis names.
    """
    chassis, found = list(system_ids.values()), database_drift(info, compared)
    return {
        "differences": [
            *found["differences"],
            *missing_chassis(info, chassis),
            *(f"chassis {line}" for line in unknown_chassis(info, chassis)),
            *(line for host in system_ids for line in _uplinks(host, hostvars[host].get("__uplink_wired") or {})),
            *(f"{host}: {line}" for host in system_ids for line in hostvars[host].get("__common_feature_drift", {}).get("differences", ())),
            *(line for host in system_ids for line in _links(host, hostvars[host].get("__instance_nic_compared"), info)),
        ],
        "others": found["others"],
    }


def _would_change(said: Mapping) -> bool:
    """Return whether a result's plan has changes. Comparison tasks never report C(changed)."""
    return any(said.get("plan", {}).get(verb) for verb in ("add", "change", "destroy"))


def _uplinks(host: str, said: Mapping) -> Iterator[str]:
    """Yield the differences in the check mode results of the uplink module. _links() reports unreachable hosts."""
    for each in said.get("results", ()):
        if _would_change(each):
            yield f"{host}: uplink {each['item']['name']} differs from the inventory. {each['plan']['text']}"
        elif "msg" in each and not each.get("unreachable"):
            yield f"{host}: uplink {each['item']['name']} cannot be configured: {each['msg']}"


def _links(host: str, said: Mapping | None, info: dict) -> Iterator[str]:
    """Yield the differences in the check mode result of the nics module, which is None for an evacuated host."""
    if said is None:
        return
    if "others" not in said:
        yield f"{host} could not be inspected: {said.get('msg', 'unknown error')}"
        return
    ports = {each["lsp"] for each in info["nics"]}
    missing = {each["iface_id"]: f": {each['message']}" for each in said["left_out"]}
    missing.update(dict.fromkeys(set(said["down"]) - missing.keys(), ", but it is not attached or is down."))
    yield from (f"{host} should have an interface for port {lsp}{why}" for lsp, why in sorted(missing.items()) if lsp in ports)
    if _would_change(said):
        yield from _altered(host, said["plan"], bool(missing))
    yield from _orphans(host, said["others"], ports, (PREFIX, "#", *(f"{each['base_name']}-" for each in info["networks"])))


def _altered(host: str, plan: Mapping, is_missing: bool) -> Iterator[str]:
    """Yield changes to existing interfaces or their boot units. Missing interfaces are already reported."""
    made, altered = ({name for verb in verbs for name in plan["names"][verb]} for verbs in (("add",), ("change", "destroy")))
    if any(not name.startswith(UNIT) for name in (altered - made if is_missing else altered | made)):
        yield f"{host} has interfaces that differ from the inventory. {plan['text']}"
    elif not is_missing:
        yield (
            f"{host} would not recreate all of its OVN interfaces after a reboot, because its boot configuration is out of date. "
            "Run the overlay.ovn.site playbook."
        )


def _orphans(host: str, others: list[str], ports: set[str], ours: tuple[str, ...]) -> Iterator[str]:
    known = {trace: lsp for lsp in ports for trace in nic_traces(lsp)}
    for trace in others:
        if trace in known:
            yield f"{host} has an interface for port {known[trace]}, but the inventory does not assign that port to this host."
        elif trace.startswith(ours) and (trace.startswith("#") or "-instance-" in trace) or NIC_LINK.fullmatch(trace):
            yield f"{host} has an interface for NIC {trace}, which has no port in the database."
