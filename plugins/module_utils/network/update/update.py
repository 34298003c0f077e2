# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The input of the functions that list what the format update changes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from ...model.stored_format import is_older
from ..state.document import Document, Network


@dataclass(frozen=True)
class Update:
    """Networks that get the rows of this release, and have those of an earlier release, LXD or Incus."""

    # The configuration after the task, so that a remedy in the task's input removes its line from the list.
    document: Document
    networks: tuple[Network, ...]
    # The external_ids of each network's internal switch, by network name. A network that is being taken over has none.
    marks: Mapping[str, Mapping[str, str]]

    def is_taken_over(self, network: Network) -> bool:
        """Return whether LXD or Incus wrote the rows that the task replaces."""
        return network.name not in self.marks

    def older_than(self, version: int) -> Update:
        """Return the update of only the networks that have an earlier format than `version`, or are taken over."""
        return replace(self, networks=tuple(each for each in self.networks if is_older(self.marks.get(each.name, {}), version)))
