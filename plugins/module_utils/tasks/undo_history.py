# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The undo_history task: list the undo records of a host and exchange them with other hosts."""

from __future__ import annotations

import base64
import re
import zlib
from pathlib import Path
from typing import Any

from ..errors import Fault, InvalidInput, Refused
from ..system.files import write_file
from . import backup

ARGUMENTS = {
    "path": backup.ARGUMENTS["backup_dir"],
    "keep": backup.ARGUMENTS["backup_keep"],
    "records": {"type": "dict"},
    "export": {"type": "bool", "default": False},
    "timeout": {"type": "int"},
}
RECORD_NAME = re.compile(r"[0-9][^/]*\.json")


def run_undo_history(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Merge the given records into the history directory and return the module's result."""
    if params["keep"] < 1:
        raise InvalidInput([Fault("keep", f"the value {params['keep']} is less than 1. Keep at least 1 change for rollback.")])
    directory, given = Path(params["path"]), params["records"] or {}
    try:
        before = {path.name for path in backup.history_files(directory, "")}
        after = set(sorted(before.union(given))[-params["keep"] :]) if given else before
        added = {name: decode_record(name, given[name]) for name in sorted(after - before)}
        exported = {name: _encode(directory / name) for name in sorted(after.difference(given)) if params["export"]}
        if after != before and not check_mode:
            directory.mkdir(mode=0o700, parents=True, exist_ok=True)
            for name, text in added.items():
                write_file(directory / name, text)
            for name in before - after:
                (directory / name).unlink(missing_ok=True)
    except OSError as exc:
        raise Refused(f"Cannot access the undo history in {directory}: {exc}.", left="") from None
    diff = {
        "before_header": str(directory),
        "after_header": str(directory),
        "before": {"records": sorted(before - after)},
        "after": {"records": list(added)},
    }
    return {
        "changed": after != before,
        "files": [{"path": str(directory / name)} for name in sorted(after)],
        "records": exported,
        "diff": [diff] if after != before else [],
    }


def _encode(path: Path) -> str:
    """Return a record in transport form. Compression keeps large records small, and base64 keeps Ansible from interpreting them."""
    return base64.b64encode(zlib.compress(path.read_bytes())).decode()


def decode_record(name: str, encoded: str) -> str:
    """Validate a record in transport form and return its text."""
    if not RECORD_NAME.fullmatch(name):
        raise InvalidInput(
            [
                Fault(
                    "records",
                    (
                        f"{name!r} is not the file name of a saved network change. "
                        "Run this module with export: true, and pass the returned records unchanged."
                    ),
                )
            ]
        )
    try:
        return zlib.decompress(base64.b64decode(encoded)).decode()
    except (TypeError, ValueError, zlib.error):
        raise InvalidInput(
            [
                Fault(
                    "records",
                    (
                        f"the content of the saved network change {name} cannot be decoded. "
                        "Run this module with export: true, and pass the returned records unchanged."
                    ),
                )
            ]
        ) from None
