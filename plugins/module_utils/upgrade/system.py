# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run commands, wait for conditions, and store the progress of an upgrade on the host."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass, field
from pathlib import Path

from ..cluster.exchange import flush
from ..cluster.places import ARGUMENTS as PLACES
from ..errors import NotReached, OvnError
from ..ovsdb.transport import TIMEOUTS, RpcError

HOST_ARGUMENTS = {
    **PLACES,
    "timeout": {"type": "int", "default": 120},
    "central": {"type": "bool", "default": False},
    "chassis": {"type": "bool", "default": False},
    "rollback": {"type": "bool", "default": False},
    "progress_file": {"type": "path", "default": "/var/lib/overlay-ovn/upgrade.json"},
}


def run(*command: object, environment: dict[str, str] | None = None, directory: Path | None = None) -> str:
    """Return the output of a command, or raise OvnError. The command runs to its end even if the connection to the host is lost."""
    words = [str(word) for word in command]
    with tempfile.TemporaryFile() as output:
        try:
            status = subprocess.call(words, stdin=subprocess.DEVNULL, stdout=output, stderr=output, cwd=directory, start_new_session=True,
                                     env={**os.environ, "LC_ALL": "C", **(environment or {})})
        except FileNotFoundError as exc:
            raise OvnError(f"The program {words[0]} is not installed. To deploy this host, run the overlay.ovn.site playbook.") from exc
        output.seek(0)
        text = output.read().decode(errors="replace")
    if status:
        raise OvnError(f"The command '{' '.join(words)}' failed: {text.strip()[-1500:]}")
    return text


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
        new = Path(f"{path}.new")
        new.parent.mkdir(parents=True, exist_ok=True)
        new.write_text(json.dumps(asdict(self), indent=1), encoding="utf-8")
        flush(new)
        new.replace(path)
