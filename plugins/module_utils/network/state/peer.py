# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two networks whose routers are joined."""

from __future__ import annotations

from dataclasses import dataclass, field

from ..base.memory import remembered

KIND = "network_peers"


def identity(options: dict) -> tuple:
    return tuple(sorted((options["network"], options["target_network"])))


@dataclass(frozen=True)
class Peer:
    """Two networks. It is the same entry whichever is named first."""

    network: str
    target_network: str
    options: dict = field(default_factory=dict, compare=False)

    @property
    def identity(self) -> tuple:
        return identity({"network": self.network, "target_network": self.target_network})

    def memory(self) -> dict[str, str]:
        """The entry, the same whichever network is named first."""
        return remembered(KIND, {**self.options, **dict(zip(("network", "target_network"), self.identity))})
