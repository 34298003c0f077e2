# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The actions that control the systemd units of managed bridges."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from ...system.units import systemctl_command, unit_state
from ..links.actions import Step
from ..links.boot import Unit, unit_steps
from ..links.config_files import file_steps
from ..links.programs import Run


def systemctl(*arguments: str, remedy: str = "") -> Run:
    """Return the action that runs systemctl."""
    return Run(systemctl_command(*arguments), remedy)


def stop(unit: str) -> tuple[Run, ...]:
    """Return the actions that make a unit inactive. systemctl fails for a unit that it does not know."""
    state = unit_state(unit).active_state
    return () if state == "inactive" else (systemctl("reset-failed" if state == "failed" else "stop", unit),)


def unit_removal_steps(name: str) -> list[Step]:
    """Return the steps that stop and delete a boot unit, if it exists."""
    return [replace(step, actions=(*stop(name), *step.actions, systemctl("daemon-reload"))) for step in unit_steps(Unit(name, ""))]


def drop_in_steps(path: Path, text: str) -> list[Step]:
    """Return the step that writes a drop-in, or deletes it if `text` is empty."""
    return [replace(step, actions=(*step.actions, systemctl("daemon-reload"))) for step in file_steps(path, text)]
