# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run programs such as nft and systemctl as actions of a step."""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
from dataclasses import dataclass

from .links import HostError, Links

TIMEOUT = 120


def find_program(name: str) -> str | None:
    """Return the path of a program, or None if it is not installed."""
    return shutil.which(name, path=_search_path())


def _search_path() -> str:
    """Return PATH with the sbin directories, which some become methods leave out."""
    return os.pathsep.join((*os.get_exec_path(), "/usr/sbin", "/sbin"))


@dataclass(frozen=True)
class Run:
    """Run a program. `remedy` is added to the error message if the program fails."""

    argv: tuple[str, ...]
    remedy: str = ""

    def command(self) -> str:
        return shlex.join(self.argv)

    def perform(self, _links: Links) -> None:
        environment = {**os.environ, "PATH": _search_path()}
        try:
            subprocess.run(self.argv, env=environment, capture_output=True, text=True, errors="replace", check=True, timeout=TIMEOUT)
        except (OSError, subprocess.SubprocessError) as exc:
            reason = " ".join(str(getattr(exc, "stderr", None) or exc).split()).rstrip(".")
            raise HostError(f"{self.command()!r} failed: {reason}. {self.remedy}".rstrip()) from exc


def disable_checksum_offload(device: str, prefix: tuple[str, ...] = ()) -> Run:
    """Return the action that makes the kernel complete checksums, which the userspace datapath of Open vSwitch does not do."""
    return Run((*prefix, "ethtool", "-K", device, "tx", "off"), "The userspace datapath (netdev) requires the package ethtool.")
