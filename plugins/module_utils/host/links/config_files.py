# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan reversible changes to configuration files, and to the JSON records of what the collection applied to a host."""

from __future__ import annotations

import json
import shlex
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ...errors import Refused
from ...system.files import create_directory, remove_empty_directories
from .actions import DeleteFile, Step, WriteFile
from .files import delete_file, read_text, write_file
from .links import HostError, Links

ETC = Path("/etc")
HEADER = "# Managed by the Ansible collection overlay.ovn. Manual changes are overwritten."


@dataclass(frozen=True)
class SetFile:
    """Write a file, or delete it if `text` is empty. With `own_directory`, the directory is deleted with its last file."""

    path: Path
    text: str
    own_directory: bool = True

    def command(self) -> str:
        if not self.text:
            return DeleteFile(str(self.path)).command()
        return f"mkdir -p {shlex.quote(str(self.path.parent))} && {WriteFile(str(self.path), self.text).command()}"

    def perform(self, _links: Links | None = None) -> None:
        if self.text:
            try:
                create_directory(self.path.parent)
            except OSError as exc:
                raise HostError(f"cannot create the directory {exc.filename}: {exc.strerror}.") from exc
            write_file(WriteFile(str(self.path), self.text))
            return
        delete_file(DeleteFile(str(self.path)))
        if self.own_directory:
            remove_empty_directories(self.path.parent)


def etc(*parts: str) -> Path:
    """Return a path below /etc."""
    return ETC.joinpath(*parts)


def file_steps(path: Path, text: str, own_directory: bool = True) -> list[Step]:
    """Return the step that gives a file this content, or deletes the file if `text` is empty."""
    current, text = read_text(str(path)).rstrip("\n"), text.rstrip("\n")
    if current == text:
        return []
    before, after = ({"lines": each.splitlines()} if each else {} for each in (current, text))
    return [Step(f"file {path}", before, after, (SetFile(path, text, own_directory),), (SetFile(path, current, own_directory),))]


def read_record(path: Path) -> dict[str, Any]:
    """Return the content of a record, which is empty if the file does not exist."""
    with suppress(ValueError):
        if isinstance(record := json.loads(read_text(str(path)) or "{}"), dict):
            return record
    raise Refused(f"{path} does not contain a JSON object. Restore the file, or delete it together with the interface that it describes.")


def record_steps(path: Path, record: Mapping[str, Any]) -> list[Step]:
    """Return the step that writes a record, or deletes it if it is empty."""
    return file_steps(path, json.dumps(record, indent=2, sort_keys=True) if record else "")
