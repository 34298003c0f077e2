# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Determine which stages and features a run of the site playbook applies."""

from __future__ import annotations

from ..contract.step import Context
from ..runtime.feature_classes import SITE_TAGS


def selected_tags(context: Context) -> set[str]:
    """Return the selected tags of the site playbook. A tag that an importing playbook puts on the import selects everything."""
    known, given = set(SITE_TAGS), set(context.site.run.tags)
    selects_all = given & ({"all", *context.tags} - known) or "always" in context.tags
    return known if selects_all else known & given
