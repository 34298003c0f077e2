# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps that write to the journal and publish the summary."""

from __future__ import annotations

from ..plan.step import Context, Result
from . import journal


def publish(context: Context) -> Result:
    """Return the summary as the custom statistic ovn_plan, which AWX stores as a job artifact."""
    recorded = journal.read()
    plan = {"changed": bool(recorded.changes), "lines": [*recorded.orphan_lines, *recorded.notices]}
    return {"ansible_stats": {"data": {"ovn_plan": plan}, "per_host": False, "aggregate": False}}


def predict(context: Context) -> Result:
    """Report the option `change` as a change of the task's host."""
    journal.predict(context.site.variables["inventory_hostname"], context.options["change"])
    return {"changed": True}
