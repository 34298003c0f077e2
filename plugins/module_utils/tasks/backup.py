# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ways back of the last changes: a file each, in a folder of the host that the task runs on.

Those of networks and those of topologies may share the folder: C(kind) is what the names of the latter begin with.
"""

from __future__ import annotations

import json
from datetime import datetime, timezone
from pathlib import Path

from ..arguments import PREVIOUS
from ..errors import Fault, InvalidInput, Refused
from ..host.links.files import write_whole

ARGUMENTS = {
    "backup": {"type": "bool", "default": False},
    "backup_dir": {"type": "path", "default": "/var/lib/overlay-ovn/backups"},
    "backup_comment": {"type": "str"},
    "backup_keep": {"type": "int", "default": 50},
    **PREVIOUS,
    "restore": {"type": "str"},
}
LAST = "last"
# Names stand in the order of the changes, also of those that are made within a second.
FORM = "%Y-%m-%dT%H-%M-%S-%fZ"


def require_folder(params: dict) -> None:
    """Before anything is written: the way back can be kept."""
    if params["backup_keep"] < 1:
        raise InvalidInput([Fault("backup_keep", f"{params['backup_keep']} would keep nothing. Keep 1 at least, or set backup: false.")])
    try:
        Path(params["backup_dir"]).mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as exc:
        raise Refused(f"backup_dir: {params['backup_dir']} cannot be made: {exc.strerror}.") from None


def is_wanted(params: dict) -> bool:
    """Whether a task has to find out the way back."""
    return params["backup"] or params["return_previous"]


def way_back(params: dict, back: dict[str, list[dict]], kind: str = "") -> dict:
    """Keep it, hand it out, or both: what the result says of it."""
    kept = {"backup_file": _keep(params, back, kind)} if params["backup"] else {}
    return {**kept, "previous": back} if params["return_previous"] else kept


def _keep(params: dict, back: dict[str, list[dict]], kind: str) -> str:
    """Write a way back, and forget the oldest beyond C(backup_keep). Returns its file."""
    folder = Path(params["backup_dir"])
    path = folder / f"{kind}{datetime.now(timezone.utc).strftime(FORM)}.json"
    kept = {"comment": params["backup_comment"], "owner": params["owner"], "document": back}
    try:
        write_whole(str(path), json.dumps(kept, indent=1, sort_keys=True) + "\n")
        for old in _files(folder, kind)[params["backup_keep"]:]:
            old.unlink()
    except OSError as exc:
        raise Refused(f"{path} cannot be written: {exc.strerror}.", "The change is made, and the way back is not kept.") from None
    return str(path)


def recalled(params: dict, kind: str = "") -> list[dict]:
    """The C(owner) and the C(document) of each task that takes a change back, from the last change to the one that is named. Raises
    InvalidInput with all that are kept where none has that name."""
    files = {path.stem: path for path in _files(Path(params["backup_dir"]), kind)}
    name = next(iter(files), "") if params["restore"] == LAST else Path(params["restore"]).stem
    if not files:
        raise InvalidInput([Fault("restore", f"no change is kept in {params['backup_dir']}. Tasks with backup keep theirs.")])
    if name not in files:
        known = "\n".join(f"  {each}  {_summary(path)}" for each, path in files.items())
        raise InvalidInput([Fault("restore", f"say which change is to be taken back, or last. {params['restore']!r} is none of those that are kept, the "
                                             f"last one first:\n{known}\n")])
    return [_read(path) for each, path in files.items() if each == name or each > name and params.get("restore_since")]


def _files(folder: Path, kind: str) -> list[Path]:
    return sorted(folder.glob(f"{kind}[0-9]*.json"), reverse=True)


def _read(path: Path) -> dict:
    try:
        return json.loads(path.read_text(encoding="utf-8"))
    except (OSError, ValueError) as exc:
        raise Refused(f"{path} cannot be read: {exc}.") from None


def _summary(path: Path) -> str:
    kept = _read(path)
    count = sum(len(each) for each in kept["document"].values() if isinstance(each, list))
    return f"{count} {'entry' if count == 1 else 'entries'}{', ' + kept['comment'] if kept['comment'] else ''}"
