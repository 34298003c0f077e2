# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps that write to the journal and publish the summary."""

from __future__ import annotations

from .. import run_state
from ..plan.step import Context, Result
from . import journal
from .report import summarize


def publish(context: Context) -> Result:
    """Return the summary as the custom statistic ovn_plan, which AWX stores as a job artifact."""
    site = context.site
    hosts = [host for host in site.hosts.active if host != "localhost" or host in site.hosts.certified]
    plan = summarize(journal.read(), hosts, site.hosts.lost, site.run.check_mode or journal.is_preview())
    run_state.discard(journal.UNREPORTED)
    approval = {"ovn_plan_id": plan["id"]} if "id" in plan and site.run.publishes_plan_id else {}
    return {"ansible_stats": {"data": {"ovn_plan": plan, **approval}, "per_host": False, "aggregate": False}}


def predict(context: Context) -> Result:
    """Report the option `change` as a change of the task's host."""
    journal.predict(context.site.variables["inventory_hostname"], context.options["change"])
    return {"changed": True}


def notice(context: Context) -> None:
    """Print the option `text` now, and again in the summary."""
    context.lines.append(context.options["text"])
    journal.notice(context.options["text"])
