# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rows that remember an entry in a way that cannot be read, in words."""

from __future__ import annotations

from ...model.marks import CONFIG_MARK, ENTRY_MARKS
from ..base.memory import Remembered
from .kinds import KINDS


def damage(home: Remembered) -> str:
    """What is wrong, whose it is as far as that is known, and the ways out."""
    names = [value for key, value in sorted(home.marks.items()) if key in ENTRY_MARKS]
    return (
        f"{KINDS[home.kind].title} {', '.join(names) or '(name unknown)'}: the stored configuration in external_ids:{CONFIG_MARK} of "
        f"{home.table} {home.uuid} cannot be read. Apply the resource again, or delete the row."
    )
