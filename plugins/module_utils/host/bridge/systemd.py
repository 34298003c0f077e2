# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Query and control the systemd units of managed bridges."""

from __future__ import annotations

from ...probe import command_output
from ..links.programs import Run

SYSTEMCTL = "systemctl"


def systemctl(*arguments: str, remedy: str = "") -> Run:
    """Return the action that runs systemctl."""
    return Run((SYSTEMCTL, *arguments), remedy)


def active_state(unit: str) -> str:
    """Return the state of a unit, such as active, activating or inactive."""
    return command_output(SYSTEMCTL, "show", "--property=ActiveState", "--value", unit).strip() or "inactive"


def stop(unit: str) -> tuple[Run, ...]:
    """Return the actions that make a unit inactive. systemctl fails for a unit that it does not know."""
    state = active_state(unit)
    return () if state == "inactive" else (systemctl("reset-failed" if state == "failed" else "stop", unit),)
