# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The address blocks of a network's container pools, which the automatic addresses of other NICs avoid."""

from __future__ import annotations

from ipaddress import IPv4Network

from ...model.edits import Merge
from ...model.marks import RESERVED_MARK
from ...model.rows import Row
from ..base.refs import refs_of
from ..state.document import Document
from ..state.settings import Settings


def reserved_ranges(settings: Settings, document: Document) -> list[IPv4Network]:
    """Return the blocks that the task gives, or else the stored ones."""
    if settings.name in document.reserved_ranges:
        return document.reserved_ranges[settings.name]
    switch = document.observed.internal_switches.get(settings.names.internal_switch)
    try:
        return list(map(IPv4Network, switch.reserved_ranges.split())) if switch else []
    except ValueError:  # a manual edit
        return []


def reserved_range_rows(settings: Settings, document: Document) -> list[Row]:
    """Return the change that stores the blocks, if the task gives them."""
    if settings.name not in document.reserved_ranges:
        return []
    text = " ".join(map(str, sorted(document.reserved_ranges[settings.name])))
    return [Row(refs_of(settings.names).internal_switch, {"external_ids": Merge({RESERVED_MARK: text or None})})]
