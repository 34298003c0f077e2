# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Print the summary of a run that an error or Ctrl-C ended early. Ansible runs no further task then, and loads no callback unasked."""

from __future__ import annotations

import multiprocessing
import sys
from dataclasses import replace

from ..runtime import run_state
from ..runtime.awx_output import wrapped
from . import journal, progress, unreachable
from .report import summarize


def print_unreported() -> None:
    """Write the changes that no summary has shown to standard error, because standard output may be JSON."""
    if multiprocessing.parent_process() is not None:
        return
    if run_state.load(journal.UNREPORTED):
        recorded = journal.read()
        remaining = progress.not_applied(recorded.networks_checked)
        lines = summarize(replace(recorded, plan_id=""), (), recorded.failures, progress.Planned.load().check_mode, remaining)["lines"]
        print("Summary of the changes before the playbook ended:", *wrapped(lines), sep="\n  ", file=sys.stderr)
    if advice := unreachable.take_advice():
        print(advice, file=sys.stderr)
