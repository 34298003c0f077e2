# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run programs such as nft and systemctl as actions of a step."""

from __future__ import annotations

import shlex
from dataclasses import dataclass

from ...system.commands import CommandError, run
from .links import HostError, Links

TIMEOUT = 120


@dataclass(frozen=True)
class Run:
    """Run a program. `remedy` is added to the error message if the program fails."""

    argv: tuple[str, ...]
    remedy: str = ""

    def command(self) -> str:
        return shlex.join(self.argv)

    def perform(self, _links: Links | None = None) -> None:
        try:
            run(*self.argv, timeout=TIMEOUT)
        except CommandError as exc:
            reason = " ".join((exc.output or exc.reason).split()).rstrip(".")
            raise HostError(f"{self.command()!r} failed: {reason}. {self.remedy}".rstrip()) from exc


def disable_checksum_offload(device: str, prefix: tuple[str, ...] = ()) -> Run:
    """Return the action that makes the kernel complete checksums, which the userspace datapath of Open vSwitch does not do."""
    return Run((*prefix, "ethtool", "-K", device, "tx", "off"), "The userspace datapath (netdev) requires the package ethtool.")
