# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps of the pki role."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED
from ansible_collections.overlay.ovn.plugins.module_utils.pki.clocks import CONTROLLER, is_early

from ..cluster.plans import pki_plan
from ..contract.step import Context, PlanError, Result, StepResult
from ..runtime import run_state
from ..runtime.survey import without_nulls
from ..settings.databases import UNUSABLE
from ..settings.pki import CA_PLAN, CA_RESULTS, INSPECTED, MORE_CLOCKS, Pki
from ..summary import journal
from ..summary.recorder import with_unreachable


def select_ca_host(context: Context) -> None:
    """Plan from the `results` of pki_info. The option `rotation` is the value of ovn_rotate if the certificates will be rotated."""
    pki, rotation = Pki(context.site), context.options.get("rotation")
    pki.certificate_days()  # validate it before any change
    if rotation == "authorities" and pki.missed and not context.site.run.central_force:
        raise PlanError(
            f"Cannot reach {', '.join(pki.missed)}. The rotation would invalidate the certificates of these hosts without replacing them. "
            "Run the playbook when all hosts are reachable. To rotate anyway, add -e ovn_central_force=true. These hosts then cannot connect "
            f"to OVN until you run the site playbook on them. {UNTOUCHED}"
        )
    plan = _plan(pki, {"results": with_unreachable(context.options["results"]), **pki.plan_arguments})
    if rotation == "authorities" or plan["missing"]:
        context.require_linear("create or replace the certificate authorities (CAs)", context.site.hosts.certified)
    if rotation and (not plan["keeper"] or plan["missing"]):
        raise PlanError(
            "No reachable host stores the certificate authorities (CAs). Run the site playbook first. It creates the CAs or "
            f"reports why it cannot. {UNTOUCHED}"
        )
    if plan.get("doubtful"):
        folders = " and ".join(f"{context.site.run.ca_dir}/{name}" for name in plan["doubtful"])
        remedy = (
            "run the site playbook when all central hosts are up" if plan["dead"] else f"rename {folders} there, and run the site playbook"
        )
        journal.warn(
            f"The generated CAs on {plan['keeper']} are not valid yet. Check the clocks of that host and of the controller. If they are "
            f"correct, {remedy}, which creates new CAs."
        )
    if rotation:
        _require_correct_ca_clock(pki)
    if rotation == "authorities" and plan["given"] and plan["trusted"] == plan["signing"]:
        raise PlanError(
            f"The {' and '.join(plan['given'])} CA is user-provided and cannot be replaced automatically, so the certificates that it issued "
            f"would remain valid after the rotation. Put a new CA into {context.site.run.ca_dir} on {plan['keeper']} first. {UNTOUCHED}"
        )
    if rotation == "authorities" and not context.site.run.check_mode:
        journal.retract(r"the \w+ (CA )?certificate expire[sd] on ")


def _require_correct_ca_clock(pki: Pki) -> None:
    if is_early(pki.next_start, list(pki.clocks.values())):
        raise PlanError(
            f"The clock of the CA host {pki.plan['keeper']} is more than a day ahead of most other hosts, which would reject the new "
            f"certificates. Correct the clocks, and run the playbook again. {UNTOUCHED}"
        )


def _break_tie_of_clocks(context: Context) -> None:
    """With fewer than three central hosts, let this host's time decide between a fast CA host and a slow controller."""
    pki, name = Pki(context.site), context.site.host.name
    if CONTROLLER in pki.clocks and name not in context.site.hosts.central and is_early(pki.next_start, [pki.clocks[CONTROLLER]]):
        run_state.append(MORE_CLOCKS, (name, context.module("pki_info", {})["time"]))
        if context.options.get("rotating"):
            _require_correct_ca_clock(Pki(context.site))


def read_new_cas(context: Context) -> None:
    """Update the plan after CAs were created. The task is delegated to the CA host."""
    pki, saved = Pki(context.site), run_state.require(CA_RESULTS)
    result = {**context.module("pki_info", {"authorities_folder": context.site.run.ca_dir}), "item": pki.plan["keeper"]}
    _plan(pki, {**saved, "results": [result if each["item"] == result["item"] else each for each in saved["results"]]})


def _plan(pki: Pki, arguments: Mapping[str, Any]) -> dict[str, Any]:
    plan = pki_plan(missed=pki.missed, **arguments)
    run_state.save(CA_RESULTS, dict(arguments))
    run_state.save(CA_PLAN, plan)
    if plan["faults"]:
        raise PlanError(plan["faults"])
    return plan


class Inspection(StepResult):
    differs: bool


def inspect(context: Context) -> Inspection:
    """Return whether a certificate of the host `differs` from the inventory, and fail if it cannot or must not be replaced."""
    _break_tie_of_clocks(context)
    site, pki = context.site, Pki(context.site)
    results = context.module("_certificates", {"certificates": pki.certificates})["certificates"] if pki.identities else {}
    _require_replaceable(pki, results)
    run_state.save(
        INSPECTED.of(site.host.name),
        {
            each.name: {
                "subject": without_nulls({"common_name": each.common_name, "names": each.names, "unit": each.unit}),
                "issuer": each.issuer,
                "differs": results[each.name]["differs"],
                "usable": results[each.name]["usable"],
            }
            for each in pki.identities
        },
    )
    if site.run.check_mode and "central" in results and not results["central"]["usable"]:
        run_state.append(UNUSABLE, site.host.name)
    trusts_old_cas = pki.plan["keeper"] and pki.plan["trusted"] != pki.plan["signing"]
    if trusts_old_cas and not context.options.get("rotating") and site.host.name == site.hosts.active[0]:
        context.lines.append(
            f"The certificate authorities (CAs) on {pki.plan['keeper']} now issue certificates, but the databases still accept certificates "
            "from the previous CAs. To retire the previous CAs, run the rotate playbook with -e ovn_rotate=authorities."
        )
        journal.notice(context.lines[0])
    return {"differs": any(each["differs"] for each in results.values())}


def _require_replaceable(pki: Pki, results: Mapping[str, Result]) -> None:
    host = pki.site.host
    if not pki.plan["keeper"] and any(each["reason"] for each in results.values()):
        raise PlanError(
            f"{host.name} needs a certificate, but the CA host ({' or '.join(pki.plan['dead'])}) is unreachable. Start the CA host. If it is "
            "permanently lost, run the central_remove playbook for it and delete it from ovn_central and ovn_pki_host. The next run of the "
            f"site playbook then creates new CAs. {UNTOUCHED}"
        )
    # With a certificate for a name that the chassis role then rejects, ovn-controller could not write to the database.
    former = results.get("chassis", {}).get("common_name")
    if former and former != host.system_id and not pki.variables.flag("ovn_chassis_force"):
        raise PlanError(
            f"ovn_system_id: this host already has a certificate for the chassis {former}. To keep it, as after renaming the host, "
            f"set ovn_system_id: {former}. Otherwise, remove the chassis with the decommission playbook. "
            f"To replace that chassis with {host.system_id}, add -e ovn_chassis_force=true. {UNTOUCHED}"
        )
