# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wait for conditions, and store the progress of an upgrade on the host."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass, field
from functools import partial
from pathlib import Path

from ..cluster.places import ARGUMENTS as PLACES
from ..errors import NotReached, OvnError
from ..ovsdb.transport import TIMEOUTS, RpcError
from ..system import commands
from ..system.files import create_directory, write_file
from ..system.units import Systemd

HOST_ARGUMENTS = {
    **PLACES,
    "timeout": {"type": "int", "default": 120},
    "central": {"type": "bool", "default": False},
    "chassis": {"type": "bool", "default": False},
    "rollback": {"type": "bool", "default": False},
    "progress_file": {"type": "path", "default": "/var/lib/overlay-ovn/upgrade.json"},
}
# The commands of an upgrade run to their end even if the connection to the host is lost.
run = partial(commands.run, detached=True)
SYSTEMD = Systemd(detached=True)


def wait_until_healthy(problems: Callable[[], list[str]], timeout: float) -> None:
    """Poll until the function reports no problems. Raise NotReached with the remaining problems after the timeout."""
    deadline = time.monotonic() + timeout
    while True:
        try:
            found = problems()
        except (OvnError, RpcError, *TIMEOUTS) as exc:
            found = [str(exc)]
        if not found:
            return
        if time.monotonic() > deadline:
            raise NotReached(f"The health check still fails after {timeout} s: {'; '.join(found)}.")
        time.sleep(0.3)


@dataclass
class Progress:
    """The facts about an upgrade that cannot be observed on the host. The file outlives the upgrade, so that it can be rolled back."""

    # The name of the upgrade or rollback, which is also the name of its backup.
    name: str = ""
    rollback: bool = False
    active: bool = False
    previous_packages: dict[str, str] = field(default_factory=dict)
    target_packages: dict[str, str] = field(default_factory=dict)
    # The packages to put on hold again, because apt releases a hold when it installs a package.
    holds: list[str] = field(default_factory=list)
    # The original values of the chassis settings that are overridden. None means that the key was not set.
    settings: dict[str, str | None] = field(default_factory=dict)
    # A step that has started but not finished.
    step: str = ""
    maintenance: str = "pending"
    evacuated: bool = False

    @classmethod
    def load(cls, path: str) -> Progress:
        """Return the stored progress, or the defaults if the host was never upgraded."""
        try:
            return cls(**json.loads(Path(path).read_bytes()))
        except FileNotFoundError:
            return cls()
        except (ValueError, TypeError) as exc:
            raise OvnError(f"The upgrade progress file {path} is corrupt ({exc}). Repair or delete it.") from exc

    def save(self, path: str) -> None:
        """Replace the file atomically."""
        create_directory(Path(path).parent)
        write_file(path, json.dumps(asdict(self), indent=1))
