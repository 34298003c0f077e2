# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps of the upgrade role."""

from __future__ import annotations

import time
from pathlib import Path

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import names

from ..contract.step import Context, PlanError, StepResult
from ..runtime import run_state
from ..settings.upgrade import PLAN, Upgrade
from ..summary import journal, progress
from ..upgrade.planner import upgrade_plan
from ..upgrade.runs import overlap_errors, own_run_id
from .format_update import require_confirmation


def validate(context: Context) -> None:
    """Fail unless the collection manages the host's services and the user's task file exists."""
    if not context.site.host.manages_services:
        raise PlanError(f"ovn_manage_services is false on this host. Upgrade OVN with the tool that manages it. {UNTOUCHED}")
    if (file := Upgrade(context.site).tasks_file) and not Path(file).is_file():
        raise InvalidInput([Fault("ovn_upgrade_tasks", f"the file {file} does not exist on the controller. Correct the path.")])


class UpgradePlan(StepResult):
    handovers: list[str]
    # If there is nothing to upgrade, the central hosts whose databases run.
    idle_central: list[str]


def plan(context: Context) -> UpgradePlan:
    """Print and record the remaining steps. The task is delegated to the northbound host, and the option `tasks` is the user's task file."""
    site, variables = context.site, context.site.variables
    results = {host: site.hostvars[host].value("__upgrade_host", {}) for host in site.hosts.selected}
    states = {host: result["state"] for host, result in results.items() if "state" in result}
    maintained_by = {host: state["maintained_by"] for host, state in states.items()}
    # This comes first, because the other run's maintenance can make the site look unhealthy.
    if overlaps := list(overlap_errors(maintained_by, variables["ovn_upgrade_take_over"], Upgrade(site).rollback)):
        raise PlanError([*overlaps, "No upgrade step was started."])
    # The plan reports a failure, after the health problems that may have caused it.
    membership = context.try_module("chassis_membership_info", site.db.connections)
    planned = upgrade_plan(
        states,
        membership,
        time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()),
        rollback=Upgrade(site).rollback,
        procedure=variables["ovn_upgrade_procedure"],
        batch_size=int(float(variables["ovn_upgrade_batch_size"] or 0)),
        stop_after=variables["ovn_upgrade_stop_after"],
        tasks=variables["ovn_upgrade_tasks"],
        tasks_always=variables.flag("ovn_upgrade_tasks_always"),
        tasks_content=str(context.options.get("tasks", "[]")),
        ignore_chassis=names(variables["ovn_upgrade_ignore_chassis"]),
        ha_chassis_groups=names(variables.value("ovn_evacuate_ha_chassis_groups")),
        router_ports=names(variables.value("ovn_evacuate_router_ports")),
        tls=not variables.is_set("ovn_tls") or site.db.tls,
    )
    if planned["errors"]:
        raise PlanError([*planned["errors"], "No upgrade step was started."])
    planned["run_id"] = own_run_id()
    planned["converts"] = bool(planned["hosts"]) and not Upgrade(site).rollback and _review_format_update(context)
    if site.run.check_mode:
        _simulate_evacuations(context, planned["handovers"])
    context.lines += planned["summary"]
    run_state.save(PLAN, {} if site.run.check_mode else planned)
    if not site.run.check_mode:
        progress.Planned({phase["step"]: {f"upgrade phase {phase['step']}": phase["hosts"]} for phase in planned["phases"]}).save()
    predicted = planned["hosts"] if site.run.check_mode else []
    for host in predicted:
        phases = [phase["step"] for phase in planned["phases"] if host in phase["hosts"]]
        journal.predict(host, f"run the upgrade phases {', '.join(phases)}" if phases else "record the progress of the upgrade")
    return {"changed": bool(predicted), "handovers": planned["handovers"], "idle_central": [] if planned["hosts"] else planned["serving"]}


def _review_format_update(context: Context) -> bool:
    """Return whether networks need the format update before they can be adapted to another OVN. Fail if it lacks its confirmation."""
    predicted = context.module("networks", {"refresh": True, "report_rows": 0, **context.site.db.connections})
    require_confirmation(context.site, predicted.get("format_changes", ()), is_listed=False)
    return bool(predicted.get("changed"))


def require_successors(context: Context) -> None:
    """Fail if a gateway could not hand its networks over. The preceding health check has incremented nb_cfg, so dead chassis lag."""
    _simulate_evacuations(context, Upgrade(context.site).plan["handovers"])


def _simulate_evacuations(context: Context, chassis: list[str]) -> None:
    variables = context.site.variables
    arguments = {
        "state": "evacuated",
        "ha_chassis_groups": names(variables.value("ovn_evacuate_ha_chassis_groups")),
        "router_ports": names(variables.value("ovn_evacuate_router_ports")),
        "wait_timeout": variables["ovn_upgrade_timeout"],
        **context.site.db.connections,
    }
    for name in chassis:
        context.module("chassis_membership", {"name": name, **arguments})
