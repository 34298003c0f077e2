# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the offline validation on the example inventory. Needs ansible-core."""

from __future__ import annotations

import re

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.offline import validate

from .example import example_site


def lines(variables, **options):
    context = Context(example_site(variables, **options), lambda *_arguments: pytest.fail("A module was run."))
    try:
        validate.run(context)
    except PlanError as exc:
        return exc.result["report"]
    return context.lines


def errors(variables, **options):
    return sorted(match[1] for line in lines(variables, **options) if (match := re.match(r"Error(?: on [^:]+)?: ([^ :]+)", line)))
