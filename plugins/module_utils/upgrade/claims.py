# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record on each host which run of the upgrade playbook may change it.

A run claims all hosts before its first change, and its steps fail once a later run has done so. Nothing can stop the user's tasks, which
may reboot the host at any time, so a host that is in maintenance can be claimed only if its run has ended.
"""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from pathlib import Path

from ..errors import TAKEN_OVER, OvnError
from ..system.files import create_directory, write_file


@dataclass(frozen=True)
class Claim:
    """The run that owns a host, and whether that run has the host in maintenance."""

    run_id: str = ""
    in_maintenance: bool = False

    @property
    def maintained_by(self) -> str:
        return self.run_id if self.in_maintenance else ""


class ClaimFile:
    """The file beside the progress file. The caller locks their directory."""

    def __init__(self, progress_file: str) -> None:
        self.path = Path(progress_file).with_name("upgrade-run.json")

    def load(self) -> Claim:
        """Return the stored claim, or an empty one."""
        try:
            stored = json.loads(self.path.read_bytes())
            return Claim(stored["run_id"], stored["in_maintenance"])
        except FileNotFoundError:
            return Claim()
        except (ValueError, TypeError, KeyError) as exc:
            raise OvnError(f"The file {self.path} is corrupt ({exc}). Make sure that no upgrade is running, and delete it.") from exc

    def save(self, claim: Claim) -> None:
        create_directory(self.path.parent)
        write_file(self.path, json.dumps(asdict(claim)))

    def take(self, run_id: str, ended_run_id: str) -> None:
        """Claim the host, unless a run other than the one that is known to have ended has it in maintenance."""
        other = self.load().maintained_by
        if other and other not in (run_id, ended_run_id):
            raise OvnError(
                f"The run {other} of the upgrade playbook has just begun the maintenance of this host. Wait until that run ends."
            )
        self.save(Claim(run_id))

    def require(self, run_id: str) -> None:
        """Raise OvnError unless the run still owns the host."""
        if self.load().run_id != run_id:
            raise OvnError(TAKEN_OVER)
