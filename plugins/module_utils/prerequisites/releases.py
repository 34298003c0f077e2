# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect settings that the site's OVN release would ignore or misread."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cached_property
from typing import Any

from ..errors import Fault, InvalidInput, first_few
from ..model.versions import includes, parse_version
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..ovsdb.schema import Schema
from ..reconcile.state.change import Plan, RowChange
from .introduced import FORMER_NAMES, NEW_KEYS, NEW_VALUES, NewValue

SCHEMA_VERSIONS = {
    "22.03": (6, 1, 0),
    "22.06": (6, 3, 0),
    "22.09": (6, 3, 0),
    "22.12": (7, 0, 0),
    "23.03": (7, 0, 0),
    "23.06": (7, 0, 4),
    "23.09": (7, 1, 0),
    "24.03": (7, 3, 0),
    "24.09": (7, 6, 0),
    "25.03": (7, 11, 0),
    "25.09": (7, 12, 0),
    "26.03": (7, 18, 0),
    "26.09": (7, 19, 0),
}
LAST_PATCH = 999


def is_older(schema: Schema, release: str) -> bool:
    """Return whether the northbound schema predates an OVN release. A schema without a version is assumed to be current."""
    return bool(schema.version) and parse_version(schema.version) < SCHEMA_VERSIONS[release]


class Release:
    """The OVN release of a site. OVN requires that ovn-controller is at least as new as the databases and ovn-northd."""

    def __init__(self, northbound: Database) -> None:
        self._northbound = northbound
        schema = max(
            (version for name, version in SCHEMA_VERSIONS.items() if not is_older(northbound.schema, name)),
            default=SCHEMA_VERSIONS["22.03"],
        )
        self._branches = [parse_version(name) for name, version in SCHEMA_VERSIONS.items() if version == schema]

    @cached_property
    def _northd(self) -> str:
        """The version of ovn-northd, if it has run with this schema."""
        rows = self._northbound.read([op.select("NB_Global", [], ["options"])])[0]
        found = re.match(r"\d+\.\d+\.\d+", rows[0]["options"].get("northd_internal_version", "") if rows else "")
        return found[0] if found and parse_version(found[0])[:2] in self._branches else ""

    def may_lack(self, since: str) -> bool:
        """Return whether any release with this schema lacks a setting. This sends no query."""
        return not includes(self._branches[0], since)

    def lacks(self, since: str) -> bool:
        """Return whether the site lacks a setting. Without ovn-northd, the newest release with this schema is assumed."""
        return self.may_lack(since) and not includes(
            parse_version(self._northd) if self._northd else (*self._branches[-1], LAST_PATCH), since
        )

    def explain(self, since: str, effect: str) -> str:
        server = f"OVN {self._northd}" if self._northd else f"schema {self._northbound.schema.version}"
        return f"needs OVN {', '.join(since.split())} or newer; this server ({server}) {effect}."


def unsupported_settings(plan: Plan, northbound: Database, compiled: bool) -> list[Fault]:
    """Return warnings for new settings that OVN ignores, and raise InvalidInput for those that it would misread.

    Values that are already stored pass. `compiled` means that the rows come from network resources, whose keys the user cannot choose.
    """
    release = Release(northbound)
    rules: dict[str, list[NewValue]] = {}
    for rule in NEW_VALUES:
        # The matches of network resources use no new field, and there can be many. Their listen addresses have a check of their own.
        if release.may_lack(rule.since) and not (compiled and (rule.column == "match" or rule.key == "neighbor_responder")):
            rules.setdefault(rule.table, []).append(rule)
    keys = {} if compiled else {key: since for since, names in NEW_KEYS.items() if release.may_lack(since) for key in names.split()}
    errors: list[Fault] = []
    warnings: list[Fault] = []
    for change in plan.changes if rules or keys else ():
        if not change.row or change.action == "delete":
            continue
        reported = set()
        for rule in rules.get(change.table, ()):
            if (values := _added_values(rule, change, northbound)) and release.lacks(rule.since):
                is_error = rule.misread and not (compiled and rule.optional_for_resources)
                (errors if is_error else warnings).append(_fault(rule, values, change, release, compiled))
                reported.add(rule.key)
        warnings += _ignored_keys(change, keys, reported, release) if keys else ()
    if errors:
        raise InvalidInput(errors)
    return warnings


def _added_values(rule: NewValue, change: RowChange, northbound: Database) -> set[str]:
    column = change.columns.get(rule.column)
    if not column or not (values := _matches(rule, column.new)):
        return set()
    if rule.ipv6_only:
        cidr = change.columns.get("cidr")
        if ":" not in str(
            cidr.new
            if cidr
            else [row["cidr"] for row in northbound.read([op.select(change.table, [op.by_uuid(change.uuid)], ["cidr"])])[0]]
        ):
            return set()
    return values - _matches(rule, column.old)


def _matches(rule: NewValue, value: Any) -> set[str]:
    value = value.get(rule.key) if rule.key and value else value
    return {each for text in ([value] if isinstance(value, str) else value or ()) for each in re.findall(rule.pattern, text) if each}


def _fault(rule: NewValue, values: set[str], change: RowChange, release: Release, compiled: bool) -> Fault:
    key = f"key {rule.key!r}: " if rule.key else ""
    text = f"{key}{first_few(map(repr, sorted(values)))} {release.explain(rule.since, rule.effect)} With this release,"
    if not compiled:
        return change.wanted.fault(rule.column, f"{text} {rule.remedy}.")
    option, remedy = rule.resource_option or ("", rule.remedy)
    if option == "migrate_to" and "activation-strategy" not in change.columns[rule.column].new:
        option, remedy = "requested_chassis", "give the instance one host"
    return Fault(option, f"{change.label}: {text} {remedy}.")


def _ignored_keys(change: RowChange, keys: dict[str, str], reported: set[str], release: Release) -> Iterator[Fault]:
    for name, option in change.wanted.ref.table.keyed.items():
        column = change.columns.get(name)
        for key in sorted(keys.keys() & column.new.keys() - column.old.keys() - reported) if column else ():
            if release.lacks(keys[key]):
                remedy = f"Use {FORMER_NAMES[key]} with this release." if key in FORMER_NAMES else "Remove the key."
                yield change.wanted.fault(option.name, f"key {key!r}: {release.explain(keys[key], 'ignores it')} {remedy}")
