# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the copy of the undo history to roll back from, and report the rollback.

A central host that was down lacks the changes made since.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from pathlib import PurePath
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED
from ansible_collections.overlay.ovn.plugins.module_utils.reconcile.summary import VERBS
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.networks import rollback_host

from ..contract.step import Context, PlanError, StepResult
from ..summary import journal


class HistorySource(StepResult):
    host: str
    dry_run: bool


def select_history(context: Context) -> HistorySource:
    """Return the `host` that stores the requested change, and whether the rollback is a `dry_run`."""
    site, variables = context.site, context.site.variables
    change, given = str(variables.value("ovn_undo", "")), variables.value("ovn_northbound_host")
    histories = {
        host: sorted(PurePath(file["path"]).stem for file in site.hostvars[host]["__network_kept"]["files"]) for host in site.hosts.active
    }
    source = given or rollback_host(site.hostvars, site.hosts.active, change or "last") or site.db.host
    history = histories.get(source, [])
    if change == "last" and not given and (silent := [host for host in site.hosts.central if host not in histories]):
        raise PlanError(
            f"Cannot determine the last change to roll back, because host {', '.join(silent)} is unreachable and may have recorded a "
            f"later one. Select the change by name instead. {UNTOUCHED} To select the latest change on the reachable hosts, use -e "
            f"ovn_undo={max(history, default='NAME')}"
        )
    for host, names in histories.items():
        additional = sorted(set(names) - set(history), reverse=True)
        if additional and not change:
            context.lines.append(f"{host} has records that {source} lacks: {', '.join(additional)}")
        elif additional and variables.flag("ovn_undo_since") and additional[0] > PurePath(change).name:
            raise PlanError(
                f"The undo history on host {source} is incomplete: host {host} has additional records of changes made after {change}. "
                f"Roll the changes back one by one, without ovn_undo_since. {UNTOUCHED}"
            )
    if dry_run := site.run.check_mode or not variables.flag("ovn_undo_confirm"):
        journal.start_preview()
    return {"host": source, "dry_run": dry_run}


def report(context: Context) -> None:
    """Print the plan of the rollback. A preview lists the changed options, unless Ansible has shown the diff."""
    variables = context.site.variables
    result = variables["__network_result"]
    context.lines.append(result["plan"]["text"])
    if not variables["__network_planned"]["dry_run"]:
        return
    if result["changed"] and not variables.get("ansible_diff_mode"):
        context.lines += [*changed_options(result), "To see the database rows, add --diff."]
    context.lines.append("Nothing was changed. To apply the rollback, add -e ovn_undo_confirm=true")


def changed_options(result: Mapping[str, Any]) -> Iterator[str]:
    """Yield the options that differ, for each resource in the diff of the networks module. The rows follow the resources there."""
    counts = result["plan"].get("entries", {})
    total = sum(counts.get(verb, 0) for verb in VERBS.values())
    for each in result.get("diff", [])[:total]:
        if "prepared" in each:
            yield each["prepared"].strip()
            return
        before, after = each["before"], each["after"]
        names = [name for name in sorted({*before, *after}) if before.get(name) != after.get(name)]
        yield f"{each['after_header']}:"
        yield from (f"  {name}: {_value(before, name)} -> {_value(after, name)}" for name in names)


def _value(options: Mapping[str, Any], name: str) -> str:
    return json.dumps(options[name], sort_keys=True, ensure_ascii=False) if name in options else "unset"
