# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Translate between the names of ACLs and instances and the fields of OVN's ACL log, and merge the logs of all chassis."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.acl import read_acl
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.log_meter import DEFAULT_RATE
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.rule import DIRECTIONS
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.rule_rows import default_log_name, rule_log_name
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.reading import Reading
from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.read import read_nic
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.acl_log import read_query
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.acl_log_groups import group_order

Info = Mapping[str, Any]
PREFIX = "ovn_acl_log_"
COLUMNS = ("time", "host", "rule", "verdict", "protocol", "source", "destination")
SUMMARY_COLUMNS = ("verdict", "source", "destination", "protocol", "rule", "packets", "source ports", "last time")
RATE_OPTIONS = {"network_acls": "log_rate_limit", "networks": "security_acls_default_log_rate_limit"}
NO_ENTRIES = "No ACL log entries match. Only rules with state: logged, and logged default actions, write entries."


def acl_log_query(info: Info, filters: Mapping[str, Any]) -> dict[str, Any]:
    """Return the C(options) of acl_log_info for the playbook's filters, or an C(error). C(info) is a result of networks_info."""
    try:
        query = read_query(
            {"since": str(filters["since"] or ""), "until": str(filters["until"] or ""), "limit": int(filters["limit"])}, PREFIX
        )
        names = _select("acls", filters["acls"], [(pattern, acl) for pattern, acl, _direction in _rule_names(info)], info)
        endpoints = _select("instances", filters["instances"], list(_endpoints(info)), info)
    except InvalidInput as exc:
        return {"error": str(exc)}
    return {
        "options": {"since": query.since or "", "until": query.until or "", "limit": query.limit, "names": names, "endpoints": endpoints}
    }


def _select(option: str, wanted: list[str], pairs: list[tuple[str, str]], info: Info) -> list[str]:
    """Return the log values that belong to the wanted names. Raises InvalidInput if a name is unknown."""
    known = {name for _value, name in pairs}
    if wanted and "document" not in info:
        raise InvalidInput(
            [Fault(PREFIX + option, f"this filter needs the northbound database. Omit it, or fix this error: {info.get('msg')}")]
        )
    if unknown := [name for name in wanted if name not in known]:
        raise InvalidInput(
            [Fault(PREFIX + option, f"{unknown[0]!r} does not exist. Existing names: {first_few(sorted(known)) or 'none'}.")]
        )
    return sorted({value for value, name in pairs if name in wanted})


def _rule_names(info: Info) -> Iterator[tuple[str, str, str]]:
    """Yield the log name, ACL and direction of each rule, and patterns that also match rules that were deleted since."""
    for options in info.get("document", {}).get("network_acls", ()):
        acl = read_acl(Reading(options))
        for direction in DIRECTIONS:
            for variant in acl.flavor.variants(acl.group, direction):
                yield f"{variant.group}-{direction}-*", acl.name, direction
                yield from ((rule_log_name(variant, rule), acl.name, direction) for rule in acl.rules if rule.direction == direction)


def _endpoints(info: Info) -> Iterator[tuple[str, str]]:
    """Yield each form in which a NIC appears in the log, with its instance.

    Subnets may overlap, so an IP address identifies a NIC only together with the MAC address of its own router or a peer's router.
    """
    macs = {network["name"]: network["hwaddr"] for network in info.get("networks", ())}
    routers = {name: {mac} for name, mac in macs.items()}
    for peering in info.get("document", {}).get("network_peers", ()):
        one, two = peering["network"], peering["target_network"]
        if one in macs and two in macs:
            routers[one].add(macs[two])
            routers[two].add(macs[one])
    for nic in info.get("nics", ()):
        yield nic["hwaddr"].lower(), nic["instance"]
        yield from (
            (f"{mac.lower()} {address}", nic["instance"]) for mac in routers.get(nic["network"], ()) for address in nic["addresses"]
        )


class _Names:
    """Looks up the rule and the instances of log entries."""

    def __init__(self, info: Info) -> None:
        self.rules = {name: (acl, direction) for name, acl, direction in _rule_names(info)}
        nics = [read_nic(Reading(options)) for options in info.get("document", {}).get("network_nics", ())]
        self.defaults = {default_log_name(nic, direction): direction for nic in nics for direction in DIRECTIONS}
        self.default_networks = {default_log_name(nic, direction): nic.network for nic in nics for direction in DIRECTIONS}
        self.rate_limits = {
            (kind, each["name"]): each.get(option) or DEFAULT_RATE
            for kind, option in RATE_OPTIONS.items()
            for each in info.get("document", {}).get(kind, ())
        }
        self.instances: dict[str, set[str]] = {}
        for endpoint, instance in _endpoints(info):
            self.instances.setdefault(endpoint, set()).add(instance)

    def annotate(self, entry: Mapping[str, Any], host: str) -> dict[str, Any]:
        """Return an entry with its host, ACL, direction, rule index and instances."""
        stem, _dash, index = entry["name"].rpartition("-")
        acl, direction = self.rules.get(entry["name"]) or self.rules.get(f"{stem}-*") or (None, self.defaults.get(entry["name"]))
        return {
            **entry,
            "host": host,
            "acl": acl,
            "direction": direction,
            "rule": int(index) if acl and index.isdecimal() else None,
            **{f"{side}_instance": self._instance(entry[f"{side}_mac"], entry[side]) for side in ("source", "destination")},
        }

    def reached_limit(self, group: Mapping[str, Any]) -> bool:
        """Return whether the rule of an annotated group logged as fast as its current rate limit allows."""
        owner = ("network_acls", group["acl"]) if group["acl"] else ("networks", self.default_networks.get(group["name"]))
        return owner in self.rate_limits and group["peak_rate"] >= self.rate_limits[owner]

    def _instance(self, mac: str, address: str | None) -> str | None:
        """Return the name of the instance, or all candidates if networks reuse a MAC address."""
        return ",".join(sorted(self.instances.get(mac) or self.instances.get(f"{mac} {address}") or ())) or None


def acl_log_report(info: Info, results: Mapping[str, Mapping[str, Any]], limit: int) -> dict[str, Any]:
    """Merge the results of acl_log_info by host. Return the same report as C(json) and as the lines of a C(table)."""
    merged = sorted(
        ((entry, host) for host in sorted(results) for entry in results[host].get("log_entries", ())), key=lambda each: each[0]["time"]
    )
    names = _Names(info)
    entries = [names.annotate(entry, host) for entry, host in merged[-limit:]]
    truncated = len(merged) > limit or any(result.get("truncated") for result in results.values())
    errors = _errors(info, results, "log_entries")
    lines = _align([COLUMNS, *map(_entry_cells, entries)]) if entries else [NO_ENTRIES]
    if truncated:
        lines.append(f"Only the newest {limit} entries are shown. Set {PREFIX}limit to see more.")
    if errors:
        lines += ["This report is incomplete:", *errors]
    return {"json": {"entries": entries, "truncated": truncated, "errors": errors}, "table": lines}


def acl_log_summary(info: Info, results: Mapping[str, Mapping[str, Any]], limit: int) -> dict[str, Any]:
    """Merge the groups that acl_log_info returned by host. Return the same report as C(json) and as the lines of a C(table)."""
    merged = _merge_groups(_Names(info), results)
    groups = sorted(merged, key=group_order)[:limit]
    truncated = len(merged) > limit or any(result.get("truncated") for result in results.values())
    uncounted = sum(result.get("uncounted_packets", 0) for result in results.values())
    errors = _errors(info, results, "log_groups")
    lines = [NO_ENTRIES]
    if groups:
        lines = _align([SUMMARY_COLUMNS, *map(_group_cells, groups)])
        lines.append("Only logged rules and logged default actions appear.")
    if limited := sorted({_rule(group) for group in merged if group["rate_limited"]}):
        lines.append(
            f"These rules reached their log rate limit, so packets may be missing: {first_few(limited)}. To log more, raise "
            "log_rate_limit on the ACL, or security_acls_default_log_rate_limit on the network."
        )
    if truncated:
        lines.append(f"Only the first {limit} groups are shown. Set {PREFIX}limit to see more.")
    if uncounted:
        lines.append(f"{uncounted} packets were not counted, because there are too many groups. Set {PREFIX}since or {PREFIX}instances.")
    if errors:
        lines += ["This report is incomplete:", *errors]
    return {"json": {"groups": groups, "truncated": truncated, "uncounted_packets": uncounted, "errors": errors}, "table": lines}


def _merge_groups(names: _Names, results: Mapping[str, Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Add up the groups that would print as the same line, as after an instance has moved. C(host) is that of the last packet."""
    groups = [names.annotate(group, host) for host in sorted(results) for group in results[host].get("log_groups", ())]
    merged: dict[tuple[str, ...], dict[str, Any]] = {}
    for group in sorted(groups, key=lambda each: each["last_time"]):
        key = _group_identity(group)
        group["rate_limited"] = names.reached_limit(group)
        if earlier := merged.get(key):
            group["packets"] += earlier["packets"]
            group["source_ports"] += earlier["source_ports"]
            group["peak_rate"] = max(group["peak_rate"], earlier["peak_rate"])
            group["rate_limited"] |= earlier["rate_limited"]
        merged[key] = group
    return list(merged.values())


def _errors(info: Info, results: Mapping[str, Mapping[str, Any]], key: str) -> list[str]:
    """Describe what could not be read. A result without C(key) is a failure."""
    errors = [f"Cannot read the log of {host}: {result.get('msg')}" for host, result in results.items() if key not in result]
    errors += [
        f"Cannot read all of the log file {each['path']} on {host}: {each['reason']}. To omit older files, set {PREFIX}since."
        for host, result in results.items()
        for each in result.get("skipped_files", ())
    ]
    if "document" not in info:
        errors.append(f"Cannot read ACL and instance names from the northbound database: {info.get('msg')}")
    return errors


def _entry_cells(entry: Mapping[str, Any]) -> tuple[str, ...]:
    ends = _side(entry, "source"), _side(entry, "destination")
    return entry["time"], entry["host"], _rule(entry), entry["verdict"], entry["protocol"], *ends


def _group_identity(group: Mapping[str, Any]) -> tuple[str, ...]:
    return group["verdict"], _side(group, "source"), _side(group, "destination"), group["protocol"], _rule(group)


def _group_cells(group: Mapping[str, Any]) -> tuple[str, ...]:
    return *_group_identity(group), str(group["packets"]), str(group["source_ports"] or "-"), group["last_time"]


def _align(rows: list[tuple[str, ...]]) -> list[str]:
    """Format rows as aligned lines."""
    widths = [max(map(len, column)) for column in zip(*rows)]
    return ["  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows]


def _rule(entry: Mapping[str, Any]) -> str:
    """Describe the rule that logged an entry."""
    if entry["acl"]:
        return f"{entry['acl']} {entry['direction']}[{entry['rule']}]"
    return f"({entry['direction']} default)" if entry["direction"] else entry["name"]


def _side(entry: Mapping[str, Any], side: str) -> str:
    """Describe the source or the destination of an entry or a group. A group has no source port."""
    address, port = entry[side] or entry[f"{side}_mac"] or "unknown", entry.get(f"{side}_port")
    if port is not None:
        address = f"[{address}]:{port}" if ":" in address else f"{address}:{port}"
    return f"{entry[f'{side}_instance']} {address}" if entry[f"{side}_instance"] else address
