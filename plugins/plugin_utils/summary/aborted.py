# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Print the summary of a run that an error or Ctrl-C ended early. Ansible runs no further task then, and loads no callback unasked."""

from __future__ import annotations

import multiprocessing
import sys
from dataclasses import replace

from ..runtime import run_state
from ..runtime.awx_output import wrapped
from . import journal, progress, unfinished, unreachable
from .report import summarize


def print_unreported() -> None:
    """Write the changes that no summary has shown to standard error, because standard output may be JSON."""
    if multiprocessing.parent_process() is not None:
        return
    for line in [*unreported_changes(), *_next_steps()]:
        print(line, file=sys.stderr)


def unreported_changes() -> list[str]:
    """Return the summary of a playbook that ended before it showed its changes."""
    if not run_state.load(journal.UNREPORTED):
        return []
    recorded = journal.read()
    remaining = progress.not_applied(recorded.networks_checked)
    failed = unfinished.failed_hosts()
    lines = summarize(replace(recorded, plan_id=""), (), failed, progress.Planned.load().check_mode, remaining)["lines"]
    return ["Summary of the changes before the playbook ended:", *(f"  {line}" for line in wrapped(lines))]


def _next_steps() -> list[str]:
    """Return how to continue, unless the playbook only rejected its input with an error that has a remedy."""
    stopped = unfinished.batches().values()
    has_effects = run_state.load(journal.UNREPORTED) or run_state.items(run_state.UNREACHABLE)
    if stopped and (has_effects or not unfinished.failed_hosts()):
        return [batch.explanation() for batch in stopped]
    advice = unreachable.take_advice()
    return [advice] if advice else []
