# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Separate the row changes that a newer release of the collection causes from manual changes (drift).

A change is a format update only if it is a known difference between releases and its resource was last written by an earlier release.
When a release changes the rows of existing resources, add the difference here; tests/unit/compat fails until you do.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from itertools import chain
from typing import Any

from ..model.marks import (
    ACL_LAYOUT,
    ACL_MARK,
    ACL_NETWORK_MARK,
    ADDRESSES_MARK,
    DERIVED_MARK,
    FORMAT,
    FORMAT_KINDS,
    FORWARD_MARK,
    LOAD_BALANCER_MARK,
    NETWORK_MARK,
    NIC_NETWORK_MARK,
    ORIGIN_MARK,
    PEER_MARK,
    TUNNELS_MARK,
    UNTRANSLATED_MARK,
    UPLINK_MARK,
    USES_MARK,
)
from ..model.stored_format import format_of
from ..model.strings import quote
from ..network.acl.splitting import is_split, needs_splitting
from ..network.acl.spoofing import ACL_POLICY_PRIORITIES
from ..network.base.memory import Remembered
from ..network.listener.shared_rows import SHARED_PRIORITY
from ..network.listener.vips import ALL_PORTS_PROTOCOL
from ..network.network.baseline import HUSHED_PRIORITY
from ..network.network.loops import LOOP_PRIORITY, OWN_REPLY_PRIORITY
from ..network.nic.dns import MAPPED_PREFIX, OWNED_KEY
from ..network.nic.resolvers import RESOLVER_PRIORITY
from ..network.state.switch_port import DYNAMIC
from ..reconcile.state.change import ColumnChange, Plan, RowChange
from ..reconcile.state.have import Have
from .provider_updates import admits_other_protocols, unfiltered_groups

# Part of the name of each per-network member group of an ACL.
MEMBER_GROUP = "__"
RESOURCE_MARKS = (NETWORK_MARK, FORWARD_MARK, LOAD_BALANCER_MARK)
# The options that format 4 added.
NEW_OPTIONS = frozenset(("ct_flush", "mac_binding_age_threshold", "mcast_flood"))
# The keys that format 5 added, by column.
FORMAT_5_KEYS = {"other_config": {"mcast_eth_src", "mcast_ip4_src", "mcast_ip6_src"}, "ipv6_ra_configs": {"router_preference"}}


def split_plan(plan: Plan, have: Have, stored: list[Remembered]) -> tuple[Plan, Plan]:
    """Return the drift and the format updates in C(plan). A row with both is drift, and shows only the manual change."""
    if not plan:
        return plan, Plan()
    formats, drift, updates = _Formats(plan, have, stored), [], []
    for change in plan.changes:
        if manual := formats.manual_part(change):
            drift.append(manual)
        else:
            updates.append(change)
    labels = {**plan.labels, **{change.uuid: change.label for change in plan.changes}}
    return replace(plan, changes=drift, labels=labels), Plan(updates, labels=labels)


def _rows(plan: Plan, have: Have) -> dict[str, Any]:
    """Return the columns of the existing rows and of those that the plan creates, by UUID."""
    rows = {row.uuid: row.columns for row in chain(have.scoped, *have.found.values())}
    for change in plan.changes:
        if change.action == "create":
            rows[change.uuid] = {name: column.new for name, column in change.columns.items()}
        elif change.action != "update":
            rows[change.uuid] = {name: column.old for name, column in change.columns.items()}
    return rows


def _of_type(resources: Iterable[Remembered], *types: str) -> list[Remembered]:
    return [each for each in resources if each.kind in types]


def _before_format(resources: Iterable[Remembered], version: int) -> list[Remembered]:
    return [each for each in resources if format_of(each.marks) < version]


def _before_acl_layout(resources: Iterable[Remembered], *types: str) -> list[Remembered]:
    return [each for each in _of_type(resources, *types) if ACL_LAYOUT not in each.marks.items()]


def _in_incus_networks(resources: Iterable[Remembered], networks: Iterable[Remembered]) -> list[Remembered]:
    names = {each.options["name"] for each in networks if each.options.get("flavor") == "incus"}
    return [each for each in resources if each.options.get("network") in names]


def _resource_ids(resources: Iterable[Remembered], *keys: str) -> set[str]:
    """Return the values that the resources have for some keys of external_ids."""
    return {each.marks[key] for each in resources for key in keys if key in each.marks}


def _network_ids(resources: Iterable[Remembered]) -> set[str]:
    return {each.marks.get(NETWORK_MARK, "") for each in resources}


def _first_networks(unversioned: Iterable[Remembered]) -> set[str]:
    """Return the networks of the first release, which did not list a resource's dependencies in its external_ids."""
    networks = {each.marks.get(NETWORK_MARK, ""): each for each in _of_type(unversioned, "networks")}
    return {base for base, each in networks.items() if not _lists_dependencies(each.marks)}


def _lists_dependencies(keys: Iterable[str]) -> bool:
    return any(key.startswith(USES_MARK) for key in keys)


def _records_dynamic_addresses(change: RowChange) -> bool:
    """Return whether a port only replaces the keyword dynamic, which earlier releases wrote, with the addresses that OVN assigned."""
    ids, addresses = change.columns.get("external_ids"), change.columns.get("addresses")
    if ids is None or addresses is None or ADDRESSES_MARK not in ids.new.keys() - ids.old.keys():
        return False
    return {entry.replace(DYNAMIC, ids.new[ADDRESSES_MARK]) for entry in addresses.old} == addresses.new


def _updated_dns(name: str, column: ColumnChange) -> Any:
    """Return the current value of a column with the answer for a missing address family, which also depends on the release of OVN."""
    if name == "options":
        return {OWNED_KEY: column.new[OWNED_KEY], **column.old} if OWNED_KEY in column.new else column.old
    old, new = ({key: value.partition(f" {MAPPED_PREFIX}")[0] for key, value in each.items()} for each in (column.old, column.new))
    return column.new if old == new else column.old


def _escaped_dhcp_strings(column: ColumnChange) -> dict[str, str]:
    """Return the current DHCP options with the quotes and escapes that format 6 added."""
    escaped = {key: quote(value.strip('"')) for key, value in column.old.items()}
    return {key: escaped[key] if escaped[key] == column.new.get(key) else value for key, value in column.old.items()}


class _Formats:
    """Knows which resources have an earlier format, and how their rows differ from the current one."""

    def __init__(self, plan: Plan, have: Have, stored: list[Remembered]):
        self.rows = _rows(plan, have)
        networks = _of_type(stored, "networks")
        unversioned = [each for each in stored if FORMAT[0] not in each.marks]
        # The networks, forwards and load balancers that predate format 4.
        self.outdated = _resource_ids(_before_format(_of_type(stored, *FORMAT_KINDS), 4), *RESOURCE_MARKS)
        self.before_format_5 = _network_ids(_before_format(networks, 5))
        self.before_format_6 = _network_ids(_before_format(networks, 6))
        self.networks = _network_ids(_of_type(unversioned, "networks"))
        self.first_networks = _first_networks(unversioned)
        # The first release had no row for an uplink, and updating a network does not add one. Only earlier releases omit the origin.
        self.uplinks = {each.options.get("network", "") for each in networks if ORIGIN_MARK not in each.marks}
        self.portless_tunnels = _network_ids(each for each in stored if each.options.get("tunnels") and TUNNELS_MARK not in each.marks)
        self.acls = {each.marks.get(ACL_MARK, "") for each in _before_acl_layout(stored, "network_acls")}
        with_policies = _before_acl_layout(stored, "networks", "network_peers")
        self.old_policies = {each.marks.get(PEER_MARK) or each.marks.get(NETWORK_MARK) for each in with_policies}
        self.listeners = _resource_ids(unversioned, FORWARD_MARK, LOAD_BALANCER_MARK)
        self.incus_forwards = _resource_ids(_in_incus_networks(unversioned, networks), FORWARD_MARK)
        added_targets = {change.uuid for change in plan.changes if self._adds_default_target(change)}
        self.moved = self._moved_default_targets(plan)
        self.default_targets = added_targets | self.moved.keys()
        self.attached = self._empty_balancers_beside(added_targets) | self.default_targets
        self.empty_dns = {change.uuid for change in plan.changes if self._deletes_empty_dns(change)}
        self.split_rules = self._split_rules(plan)
        self.unfiltered_groups = unfiltered_groups(plan)

    def _moved_default_targets(self, plan: Plan) -> dict[str, tuple[str, str]]:
        """Return the VIP of each new load balancer. Format 4 moved each default target from the TCP load balancer to one of its own."""
        former: set[tuple[str | None, tuple[str, str]]] = set()
        for change in plan.changes:
            if "vips" in change.columns:
                forward = self._ids(change.uuid).get(FORWARD_MARK)
                former.update((forward, vip) for vip in change.columns["vips"].old.items())
        moved = {}
        for change in plan.changes:
            if change.action != "create" or not self._is_outdated(change.uuid):
                continue
            forward = self._ids(change.uuid).get(FORWARD_MARK)
            for vip in self.rows[change.uuid].get("vips", {}).items():
                if (forward, vip) in former:
                    moved[change.uuid] = vip
        return moved

    def _empty_balancers_beside(self, balancers: set[str]) -> set[str]:
        """Return the rows without VIPs of the same forwards. The TCP load balancer is attached when a forward gains a default target."""
        forwards = {self._ids(uuid)[FORWARD_MARK] for uuid in balancers}
        return {uuid for uuid, row in self.rows.items() if self._ids(uuid).get(FORWARD_MARK) in forwards and not row.get("vips")}

    def _deletes_empty_dns(self, change: RowChange) -> bool:
        """Earlier releases wrote an empty DNS row for each NIC with dns_mode none."""
        if (change.table, change.action) != ("DNS", "delete"):
            return False
        return not self.rows[change.uuid].get("records") and self._ids(change.uuid).get(NIC_NETWORK_MARK) in self.networks

    def manual_part(self, change: RowChange) -> RowChange | None:
        """Return C(change) without its format updates, or None if nothing else remains."""
        if change.uuid in self.split_rules or change.uuid in self.unfiltered_groups or self._is_row_of_format_5(change):
            return None
        if change.action != "update":
            is_update = (
                self._is_new_row(change) if change.action == "create" else change.uuid in self.empty_dns or self._is_obsolete_row(change)
            )
            return None if is_update else change
        columns = {name: replace(each, old=self._updated(change, name, each)) for name, each in change.columns.items()}
        columns = {name: each for name, each in columns.items() if each.old != each.new}
        return replace(change, columns=columns) if columns else None

    def _is_row_of_format_5(self, change: RowChange) -> bool:
        """Return whether a change replaces the ARP filter or its exceptions, or adds a policy against loops."""
        ids = self._ids(change.uuid)
        if change.action == "update" or ids.get(NETWORK_MARK) not in self.before_format_5:
            return False
        priority = self.rows[change.uuid].get("priority")
        if change.table == "ACL":
            return priority in (HUSHED_PRIORITY, HUSHED_PRIORITY + 1)
        return change.action == "create" and DERIVED_MARK in ids and priority in (LOOP_PRIORITY, OWN_REPLY_PRIORITY)

    def _split_rules(self, plan: Plan) -> set[str]:
        """Return the ACL rows with long lists, and the rows that replace them."""

        def rules(action: str, accepts: Callable[[str], bool]) -> dict[str, tuple[object, ...]]:
            rows = {change.uuid: self.rows[change.uuid] for change in plan.changes if (change.table, change.action) == ("ACL", action)}
            return {
                uuid: (*map(self._ids(uuid).get, (ACL_MARK, ACL_NETWORK_MARK)), *map(row.get, ("direction", "priority", "action")))
                for uuid, row in rows.items()
                if accepts(row["match"])
            }

        old, new = rules("delete", needs_splitting), rules("create", is_split)
        replaced = set(old.values()) & set(new.values())
        return {uuid for uuid, key in {**old, **new}.items() if key in replaced}

    def _ids(self, uuid: str) -> dict[str, str]:
        return self.rows.get(uuid, {}).get("external_ids", {})

    def _is_outdated(self, uuid: str) -> bool:
        return any(self._ids(uuid).get(key) in self.outdated for key in RESOURCE_MARKS)

    def _adds_default_target(self, change: RowChange) -> bool:
        """Return whether a load balancer only gains the default target of a forward, which used to be a NAT rule alone."""
        vips, forward = change.columns.get("vips"), self._ids(change.uuid).get(FORWARD_MARK, "")
        if vips is None or forward not in self.incus_forwards:
            return False
        return vips.old.items() < vips.new.items() and all(forward.endswith(f"-lb-{vip}") for vip in vips.new.keys() - vips.old.keys())

    def _is_new_row(self, change: RowChange) -> bool:
        """Return whether the release that wrote the resource did not create this row."""
        row, ids = self.rows[change.uuid], self._ids(change.uuid)
        if ids.get(ACL_MARK) in self.acls:
            # Rules of one network, and rules that select a peer network.
            if change.table == "ACL" and (ACL_NETWORK_MARK in ids or "_routes_ip" in row["match"]):
                return True
            # Member groups, the rules that are in them or use them, and the default rule (priority 0).
            names = (row.get("name"), row.get("match"), change.wanted.link and change.wanted.link.parent)
            return any(MEMBER_GROUP in str(name) for name in names) or change.table == "ACL" and not row.get("priority")
        if change.table == "ACL" and row.get("priority") == RESOLVER_PRIORITY:
            return ids.get(NETWORK_MARK) in self.before_format_6
        if change.table == "ACL" and row.get("priority") == SHARED_PRIORITY:
            return self._is_outdated(change.uuid)
        if change.table == "Logical_Router_Policy":
            return row.get("priority") in ACL_POLICY_PRIORITIES and (ids.get(PEER_MARK) or ids.get(NETWORK_MARK)) in self.old_policies
        if change.table == "Logical_Switch_Port":
            return ids.get(NETWORK_MARK) in self.portless_tunnels and row["name"].startswith(f"{ids[NETWORK_MARK]}-tunnel-")
        if change.table == "Copp":
            return ids.get(UPLINK_MARK) in self.uplinks
        return change.uuid in self.default_targets

    def _is_obsolete_row(self, change: RowChange) -> bool:
        """Return whether one of the new rows replaces this row."""
        ids = self._ids(change.uuid)
        if change.table == "Logical_Router_Policy":
            return self._is_new_row(change)  # old and new policies have the same priorities
        return (
            change.table == "ACL"
            and ids.get(ACL_MARK) in self.acls
            or change.table == "NAT"
            and ids.get(FORWARD_MARK) in self.incus_forwards
        )

    def _updated(self, change: RowChange, name: str, column: ColumnChange) -> Any:
        """Return the column's current value with only the format updates applied."""
        if name == "external_ids":
            keys = {FORMAT[0], ACL_LAYOUT[0], TUNNELS_MARK, UNTRANSLATED_MARK}
            if _records_dynamic_addresses(change):
                keys.add(ADDRESSES_MARK)
            if not _lists_dependencies(column.old):
                keys |= {key for key in column.new if key.startswith(USES_MARK)}
            if change.table == "HA_Chassis" and column.new.get(NETWORK_MARK) in self.first_networks:
                keys.add(NETWORK_MARK)
            return {**column.old, **{key: column.new[key] for key in keys & column.new.keys()}}
        if name == "addresses" and _records_dynamic_addresses(change) or admits_other_protocols(name, column):
            return column.new
        if name == "dns_records":
            return column.old - self.empty_dns
        if name == "load_balancer":
            return column.old | {uuid for uuid in column.new - column.old if uuid in self.attached or self._is_of_peer(uuid, change)}
        if name in FORMAT_5_KEYS and self._ids(change.uuid).get(NETWORK_MARK) in self.before_format_5:
            return {**{key: column.new[key] for key in FORMAT_5_KEYS[name] & column.new.keys()}, **column.old}
        return self._updated_service(change, name, column)

    def _updated_service(self, change: RowChange, name: str, column: ColumnChange) -> Any:
        """Return the current value of any other column with the updates of DHCP, DNS and load balancing."""
        ids = self._ids(change.uuid)
        if (change.table, name) == ("DHCP_Options", "options") and (
            ids.get(NETWORK_MARK) or ids.get(NIC_NETWORK_MARK)
        ) in self.before_format_6:
            return _escaped_dhcp_strings(column)
        if change.table == "DNS":
            return _updated_dns(name, column)
        return self._in_format_4(change, name, column) if self._is_outdated(change.uuid) else column.old

    def _in_format_4(self, change: RowChange, name: str, column: ColumnChange) -> Any:
        """Return the current value of a column with the new options, and with default targets in their own load balancer."""
        if name == "options":
            keys = NEW_OPTIONS | ({"neighbor_responder"} if change.label.endswith("-default") else set())
            return {**{key: column.new[key] for key in keys & column.new.keys()}, **column.old}
        if name == "vips":
            return dict(column.old.items() - set(self.moved.values()))
        return column.new if (name, column.old, column.new) == ("protocol", "tcp", ALL_PORTS_PROTOCOL) else column.old

    def _is_of_peer(self, balancer: str, switch: RowChange) -> bool:
        """Return whether a switch gains a load balancer of a peer network, which earlier releases did not attach."""
        listener = self._ids(balancer).get(FORWARD_MARK) or self._ids(balancer).get(LOAD_BALANCER_MARK, "")
        return listener in self.listeners and listener.rpartition("-lb-")[0] != self._ids(switch.uuid).get(NETWORK_MARK)
