# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A peering: two networks whose routers are connected directly."""

from __future__ import annotations

from dataclasses import dataclass, field

from ..base.memory import remembered

KIND = "network_peers"


def identity(options: dict) -> tuple:
    return tuple(sorted((options["network"], options["target_network"])))


@dataclass(frozen=True)
class Peer:
    """A peering. The order of the two networks does not matter."""

    network: str
    target_network: str
    options: dict = field(default_factory=dict, compare=False)

    @property
    def identity(self) -> tuple:
        return identity({"network": self.network, "target_network": self.target_network})

    def memory(self) -> dict[str, str]:
        """Return the external_ids that store the peering, with its networks in sorted order."""
        return remembered(KIND, {**self.options, **dict(zip(("network", "target_network"), self.identity))})
