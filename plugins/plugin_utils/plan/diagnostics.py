# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps of the playbooks acl_log, drift, explain, graph and support."""

from __future__ import annotations

import base64
import json
import time
from pathlib import Path
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.picture.formats import format_of
from ansible_collections.overlay.ovn.plugins.module_utils.system.files import write_file
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.drift import drift, not_compared
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.explain import explain
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.support import support

from ..contract.step import Context, PlanError, StepResult, succeeded
from ..reports.acl_log import acl_log_query, acl_log_report, acl_log_summary
from ..reports.health import observations
from ..reports.inventory_graph import inventory_graph
from ..runtime import awx_output, run_state
from ..settings.diagnostics import OUTPUT, Diagnostics
from .status import attempt

ACL_NAMES: run_state.Key[dict[str, Any]] = run_state.Key("run/acl-log-names")
ACL_QUERY: run_state.Key[dict[str, Any]] = run_state.Key("run/acl-log-query")
TRACE: run_state.Key[dict[str, Any]] = run_state.Key("run/explain-trace")


def select_acl_log(context: Context) -> None:
    """Translate the filters into options of acl_log_info. Without the database, the entries are shown without names."""
    site, settings = context.site, Diagnostics(context.site)
    info = attempt(context, "networks_info", {"nb_connection": site.db.northbound})
    query = acl_log_query(
        info,
        {
            "acls": settings.names("ovn_acl_log_acls"),
            "instances": settings.names("ovn_acl_log_instances"),
            "since": site.variables["ovn_acl_log_since"],
            "until": site.variables["ovn_acl_log_until"],
            "limit": settings.number("ovn_acl_log_limit"),
        },
    )
    if "error" in query:
        raise PlanError(query["error"])
    if site.variables["ovn_acl_log_format"] == "summary":
        query["options"]["summary"] = True
    run_state.save(ACL_NAMES, info)
    run_state.save(ACL_QUERY, query["options"])


def read_acl_log(context: Context) -> None:
    site = context.site
    if site.host.is_chassis:
        query = {**run_state.require(ACL_QUERY), "path": site.variables["ovn_acl_log_path"]}
        observations.save(site.host.name, acl_log=attempt(context, "acl_log_info", query))


def report_acl_log(context: Context) -> StepResult:
    """Merge the entries of all chassis, and print them unless they go to a file."""
    site, path = context.site, Diagnostics(context.site).path("ovn_acl_log_file")
    results = {host: each["acl_log"] for host, each in observations.load_all(site.hosts.active).items() if "acl_log" in each}
    query = run_state.require(ACL_QUERY)
    merge = acl_log_summary if query.get("summary") else acl_log_report
    report = merge(run_state.require(ACL_NAMES), results, query["limit"])
    form = "json" if site.variables["ovn_acl_log_format"] == "json" else "table"
    content = json.dumps(report["json"], indent=4, sort_keys=True) if form == "json" else "\n".join(report["table"])
    run_state.save(
        OUTPUT, {"artifacts": {"ovn_acl_log": report["json"]}, "path": path, "content": f"{content}\n", "errors": report["json"]["errors"]}
    )
    return {} if path else {"msg": report[form], "_ansible_verbose_always": True}


def report_drift(context: Context) -> None:
    """Collect the differences that the earlier plays found, and print what is not drift or was not compared."""
    site = context.site
    if "__common_status" not in site.variables or "__network_compared" not in site.variables:
        raise PlanError(
            "Nothing was compared, because the earlier plays of the drift playbook did not run. Import overlay.ovn.drift instead."
        )
    info = {**site.variables["__common_status"], "prune_ignore": site.on_chassis.run.prune_ignore}
    found = drift(info, site.variables["__network_compared"], site.hostvars, site.hosts.system_ids)
    run_state.save(OUTPUT, {"artifacts": {"ovn_differences": found["differences"]}})
    context.lines += [*found["others"], *not_compared(site.stored.evacuated)]
    if awx_output.is_truncated(found["differences"]):
        context.lines += ["Configuration drift:", *found["differences"]]


class Trace(StepResult):
    hosts: list[str]


def trace(context: Context) -> Trace:
    """Trace the connection to explain, and return the `hosts` at its ends."""
    site = context.site
    expectation = {key: value for key in ("from", "to", "port", "protocol") if (value := site.variables.value(f"ovn_{key}", "")) != ""}
    if not {"from", "to"} <= expectation.keys():
        raise PlanError(
            "Set the source and the target, for example -e ovn_from=c1 -e ovn_to=www. Each can be an instance, network, ACL, port, "
            'IP address or "outside". Add -e ovn_port=443 to trace a TCP connection instead of a ping.'
        )
    # The negated expectation finds the forwards, load balancers and routes that lead to the target.
    negated = {"protocol": "tcp" if "port" in expectation else "icmp", **expectation, "reachable": False}
    result = context.try_module("reachability", {**site.db.connections, "expectations": [expectation, negated], "details": True})
    # An unreachable target is a result, not an error.
    run_state.save(TRACE, result if "expectations" in result else succeeded(result))
    ends = {
        name
        for each in result["expectations"][0]["connections"][:1]
        for port in each["ports"]
        for name in (port["chassis"], *port["requested_chassis"].split(","))
    }
    return {"hosts": [host for host, name in site.hosts.system_ids.items() if name in ends]}


def report_trace(context: Context) -> None:
    site = context.site
    context.lines += explain(run_state.require(TRACE), site.hostvars, site.hosts.system_ids, site.hosts.central)


def draw(context: Context) -> None:
    """Build the topology diagram. Only the source `databases` contacts the host."""
    site, path = context.site, Diagnostics(context.site).path("ovn_graph", "ovn.html")
    source, view = site.variables.value("ovn_graph_source", "databases"), site.variables.value("ovn_graph_view", "logical")
    if source == "databases":
        expectations = site.resources.given("ovn_expectations") or None
        graph = context.module(
            "topology_graph", {**site.db.connections, "format": format_of(path), "view": view, "expectations": expectations}
        )["graph"]
    elif source == "inventory":
        graph = inventory_graph(site.variables, site.hosts.chassis, site.hosts.gateways, format_of(path), view)
    else:
        raise InvalidInput([Fault("ovn_graph_source", f"{source} is not valid. Use databases or inventory.")])
    run_state.save(OUTPUT, {"path": path, "content": graph})


def choose_bundle_path(context: Context) -> None:
    path = Path(Diagnostics(context.site).path("ovn_support", time.strftime("ovn-support-%Y-%m-%d-%H%M%S.tar.gz")))
    if not path.parent.is_dir():
        raise PlanError(
            f"The directory {path.parent} does not exist. Create it, or choose another path with -e ovn_support=FILE. {UNTOUCHED}"
        )
    run_state.save(OUTPUT, {"path": str(path)})


def write_bundle(context: Context) -> None:
    """Write the support bundle on the controller. It is the playbook's report, so it is written in check mode too and is not a change."""
    site, path = context.site, Path(Diagnostics(context.site).output["path"])
    silent = {
        host: result.get("msg", "no output")
        for host in sorted(site.hosts.selected)
        if not (result := site.hostvars[host]["__diagnostics_gathered"]).get("stdout")
    }
    if len(silent) == len(site.hosts.selected):
        raise PlanError(f"No host responded: {'; '.join(dict.fromkeys(silent.values()))}")
    archive = support(
        site.hostvars, site.hosts.selected, attempt(context, "networks_info", site.db.connections), site.hosts.system_ids.values()
    )
    try:
        path.unlink(missing_ok=True)
        write_file(path, base64.b64decode(archive), 0o600)
    except OSError as exc:
        raise PlanError(f"Cannot write {path}: {exc.strerror}. Choose another path with -e ovn_support=FILE.") from exc
    context.lines.append(f"Wrote the support bundle {path}. Its INDEX.txt lists the included, missing and redacted files.")
    context.lines += [f"No response from {', '.join(silent)}."] if silent else []
