# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The undo history: one file of rollback data per change, in a directory on the host that runs the task.

Network and topology changes can share the directory. C(kind) is the file name prefix of topology changes.
"""

from __future__ import annotations

import json
from datetime import datetime, timezone
from pathlib import Path

from ..arguments import PREVIOUS
from ..errors import Fault, InvalidInput, Refused
from ..model.marks import FORMAT
from ..system.files import write_file

ARGUMENTS = {
    "backup": {"type": "bool", "default": False},
    "backup_dir": {"type": "path", "default": "/var/lib/overlay-ovn/backups"},
    "backup_comment": {"type": "str"},
    "backup_keep": {"type": "int", "default": 50},
    **PREVIOUS,
    "rollback": {"type": "str"},
}
LAST = "last"
# File names sort chronologically, even for changes within the same second.
FORM = "%Y-%m-%dT%H-%M-%S-%fZ"


def require_backup_dir(params: dict) -> None:
    """Validate C(backup_keep) and create the history directory, before the database is changed."""
    if params["backup_keep"] < 1:
        raise InvalidInput(
            [
                Fault(
                    "backup_keep",
                    (f"the value {params['backup_keep']} is less than 1. Keep at least 1 change for rollback, or set backup: false."),
                )
            ]
        )
    try:
        Path(params["backup_dir"]).mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as exc:
        raise Refused(f"backup_dir: {params['backup_dir']} cannot be created: {exc.strerror}.") from None


def is_wanted(params: dict) -> bool:
    """Return whether the task must compute rollback data."""
    return params["backup"] or params["return_previous"]


def record_rollback(params: dict, rollback: dict[str, list[dict]], kind: str = "") -> dict:
    """Save the rollback data if requested, and return the result keys C(backup_file) and C(previous) as applicable."""
    kept = {"backup_file": _save(params, rollback, kind)} if params["backup"] else {}
    return {**kept, "previous": rollback} if params["return_previous"] else kept


def _save(params: dict, rollback: dict[str, list[dict]], kind: str) -> str:
    """Write rollback data, delete the oldest files beyond C(backup_keep), and return the path of the new file."""
    directory = Path(params["backup_dir"])
    path = directory / f"{kind}{datetime.now(timezone.utc).strftime(FORM)}.json"
    kept = {"comment": params["backup_comment"], "owner": params["owner"], "format": int(FORMAT[1]), "document": rollback}
    try:
        write_file(path, json.dumps(kept, indent=1, sort_keys=True) + "\n")
        for old in history_files(directory, kind)[params["backup_keep"] :]:
            old.unlink()
    except OSError as exc:
        raise Refused(
            f"{path} cannot be written: {exc.strerror}.", "The change was applied, but its rollback data was not saved."
        ) from None
    return str(path)


def rollback_records(params: dict, kind: str = "") -> list[dict]:
    """Return the rollback records to apply, newest first, each with C(owner) and C(document).

    Raises InvalidInput, listing the history, if the requested change is not in it.
    """
    files = {path.stem: path for path in history_files(Path(params["backup_dir"]), kind)}
    name = next(iter(files), "") if params["rollback"] == LAST else Path(params["rollback"]).stem
    if not files:
        raise InvalidInput(
            [
                Fault(
                    "rollback",
                    (
                        f"the undo history in {params['backup_dir']} is empty, so there is no change to roll back. "
                        "Changes are recorded only by tasks with backup: true."
                    ),
                )
            ]
        )
    if name not in files:
        known = "\n".join(f"  {each}  {_summary(path)}" for each, path in files.items())
        problem = "no change is selected" if name == "?" else f"{params['rollback']!r} is not in the undo history"
        raise InvalidInput(
            [
                Fault(
                    "rollback",
                    f"{problem}. Select 'last' or one of these changes (with ovn_undo in the playbook), newest first:\n{known}\n",
                )
            ]
        )
    return [_read(path) for each, path in files.items() if each == name or each > name and params.get("rollback_since")]


def later_documents(params: dict) -> dict[str, dict]:
    """Return the rollback data of the network changes after the selected one that a rollback does not include, by name and newest first."""
    if params["rollback"] == LAST or params["rollback_since"]:
        return {}
    selected = Path(params["rollback"]).stem
    return {path.stem: _read(path)["document"] for path in history_files(Path(params["backup_dir"]), "") if path.stem > selected}


def history_files(directory: Path, kind: str) -> list[Path]:
    return sorted(directory.glob(f"{kind}[0-9]*.json"), reverse=True)


def _read(path: Path) -> dict:
    try:
        record = json.loads(path.read_text(encoding="utf-8"))
    except (OSError, ValueError) as exc:
        raise Refused(f"{path} cannot be read: {exc}.") from None
    # The releases that recorded no format also stored ipv6_dhcp: true as the default.
    for network in () if "format" in record else record["document"].get("networks", ()):
        if network.get("ipv6_dhcp") is True:
            del network["ipv6_dhcp"]
    return record


def _summary(path: Path) -> str:
    kept = _read(path)
    count = sum(len(each) for each in kept["document"].values() if isinstance(each, list))
    return f"{count} {'resource' if count == 1 else 'resources'}{', ' + kept['comment'] if kept['comment'] else ''}"
