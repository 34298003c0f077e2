# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Query and control systemd units."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from .commands import PROBE_TIMEOUT, CommandError, run

SYSTEMCTL = "systemctl"
UNITS = Path("/etc/systemd/system")
RUN = Path("/run")
PROPERTIES = {"ActiveState": "active_state", "UnitFileState": "file_state", "Result": "result"}


@dataclass(frozen=True)
class UnitState:
    """The state of a unit. The defaults describe a unit that does not exist."""

    active_state: str = "inactive"
    file_state: str = ""
    result: str = ""

    @property
    def active(self) -> bool:
        """Whether the unit is running."""
        return self.active_state == "active"

    @property
    def enabled(self) -> bool:
        """Whether the unit starts at boot."""
        return self.file_state == "enabled"


def systemctl_command(*arguments: str) -> tuple[str, ...]:
    """Return a systemctl command line, for plans that show their commands before they run them."""
    return (SYSTEMCTL, *arguments)


@dataclass(frozen=True)
class Systemd:
    """The service manager of this host. The fields are passed to commands.run(), and all methods raise CommandError."""

    timeout: float | None = None
    detached: bool = False
    left: str = ""

    def _run(self, *arguments: str, check: bool = True) -> str:
        return run(*systemctl_command(*arguments), check=check, timeout=self.timeout, detached=self.detached, left=self.left)

    def states(self, *units: str) -> list[UnitState]:
        """Return the states of several units with one command."""
        blocks = self._run("show", f"--property={','.join(PROPERTIES)}", "--", *units).split("\n\n") if units else []
        return [UnitState(**{PROPERTIES[key]: value for key, value in (line.split("=", 1) for line in block.split())}) for block in blocks]

    def state(self, unit: str) -> UnitState:
        """Return the state of a unit."""
        return self.states(unit)[0]

    def orphans(self, pattern: str) -> list[str]:
        """Return the matching units that are active or failed although their unit files were deleted."""
        blocks = self._run("show", "--property=Id,ActiveState,FragmentPath", "--", pattern).split("\n\n")
        units = [dict(line.split("=", 1) for line in block.splitlines()) for block in blocks if block]
        return sorted(unit["Id"] for unit in units if unit["ActiveState"] != "inactive" and not Path(unit["FragmentPath"]).is_file())

    def discard(self, *units: str) -> None:
        """Stop units whose files were deleted, and make systemd forget them."""
        self._run("stop", *units, check=False)
        self._run("reset-failed", *units, check=False)
        self.daemon_reload()

    def daemon_reload(self) -> None:
        """Make systemd read the unit files again."""
        self._run("daemon-reload")

    def enable(self, *units: str, reset: bool = False) -> None:
        """Start units at boot. `reset` first deletes their existing links, which may point to a packaged unit of the same name."""
        self._run("reenable" if reset else "enable", *units)

    def disable(self, *units: str, stop: bool = False) -> None:
        """Do not start units at boot, and optionally stop them."""
        self._run("disable", *(["--now"] if stop else []), *units)

    def start(self, *units: str) -> None:
        """Start the units that are not running, even if they have reached their start limit."""
        self._run("reset-failed", *units, check=False)
        self._run("start", *units)

    def stop(self, *units: str) -> None:
        """Stop units."""
        self._run("stop", *units)

    def restart(self, *units: str) -> None:
        """Start or restart units with their current unit files, even if they have reached their start limit."""
        self.daemon_reload()
        self._run("reset-failed", *units, check=False)
        self._run("restart", *units)
        for unit in units:
            restart_marker(unit).unlink(missing_ok=True)

    def reload(self, unit: str) -> None:
        """Run the reload command of a unit's current unit file."""
        self.daemon_reload()
        self._run("reload", unit)

    def remove(self, *files: Path) -> None:
        """Stop and disable the units of those unit files that exist, and delete the files and what systemd stores about them."""
        existing = [file for file in files if file.exists()]
        for file in existing:
            self._run("disable", "--no-reload", file.name)
            self.stop(file.name)
            self._run("reset-failed", file.name, check=False)
            if file.suffix == ".timer":
                self._run("clean", "--what=state", file.name, check=False)
            file.unlink()
            restart_marker(file.name).unlink(missing_ok=True)
        if existing:
            self.daemon_reload()


def restart_marker(unit: str) -> Path:
    """Return the file that exists from before a change of a unit's files until its restart, so that a failed run does not lose it."""
    return RUN / f"overlay-ovn-restart-{unit}"


def unit_state(unit: str) -> UnitState:
    """Return the state of a unit. The unit counts as inactive if systemd does not answer."""
    try:
        return Systemd(PROBE_TIMEOUT).state(unit)
    except CommandError:
        return UnitState()
