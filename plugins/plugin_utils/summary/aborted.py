# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Print the summary of a run that an error or Ctrl-C ended early. Ansible runs no further task then, and loads no callback unasked."""

from __future__ import annotations

import multiprocessing
import sys

from .. import run_state
from ..awx_output import wrapped
from . import journal
from .report import summarize


def print_unreported() -> None:
    """Write the changes that no summary has shown to standard error, because standard output may be JSON."""
    if multiprocessing.parent_process() is None and run_state.load(journal.UNREPORTED):
        recorded = journal.read()
        lines = summarize(recorded, (), recorded.failures)["lines"]
        print("Summary of the changes before the playbook ended:", *wrapped(lines), sep="\n  ", file=sys.stderr)
