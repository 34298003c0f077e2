# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hold the packages that an upgrade covers, and record which holds are the collection's."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path
from typing import Any

from ..system.commands import find_program
from ..system.files import create_directory, write_file
from . import packages

ARGUMENTS = {"state": {"type": "str", "choices": ["present", "absent"], "default": "present"}}
RECORD = Path("/etc/overlay-ovn/package-holds")
UNSUPPORTED = "ovn_package_holds has no effect on a host without apt. Lock the packages with 'dnf versionlock' or 'zypper addlock'."


def recorded() -> set[str]:
    """Return the packages that the collection put on hold."""
    try:
        return set(RECORD.read_text(encoding="utf-8").split())
    except FileNotFoundError:
        return set()


def run_package_holds(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Hold the installed packages, or release the recorded holds. A hold is recorded before it is set, so an interruption loses none."""
    present = params["state"] == "present"
    if not find_program("apt-mark"):
        return {"changed": False, "warnings": [UNSUPPORTED] if present else []}
    own, wanted = recorded(), set(packages.installed() if present else ())
    held = set(packages.held(own | wanted))
    new, obsolete = wanted - held, own - wanted
    changes = [f"{verb} the packages {', '.join(sorted(names))}" for verb, names in (("hold", new), ("release", obsolete)) if names]
    if changes and not check_mode:
        _record(own | new)
        packages.hold(sorted(new))
        packages.release(sorted(obsolete & held))
        _record((own | new) - obsolete)
    return {"changed": bool(changes), "diff": [{"prepared": f"{each}\n"} for each in changes]}


def _record(names: Collection[str]) -> None:
    if names:
        create_directory(RECORD.parent)
        write_file(RECORD, "".join(f"{name}\n" for name in sorted(names)), 0o644)
    else:
        RECORD.unlink(missing_ok=True)
