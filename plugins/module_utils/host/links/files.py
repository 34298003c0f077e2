# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Text files of a host, written whole or not at all."""

from __future__ import annotations

import os
from contextlib import contextmanager, suppress
from pathlib import Path

from ...errors import Refused
from ...system import files
from .actions import AddSymlink, DeleteFile, WriteFile
from .links import HostError


def read_text(path: str) -> str:
    """What a file holds; nothing when it is not there."""
    try:
        return Path(path).read_text(encoding="utf-8")
    except FileNotFoundError:
        return ""
    except (OSError, UnicodeDecodeError) as exc:
        raise Refused(f"{path} cannot be read: {exc}.") from None


def replace_text(path: str, text: str) -> None:
    """Put a new file in the place of the old one; without a text, remove it. Who reads it meanwhile reads one of them."""
    try:
        if text:
            files.write_file(path, text)
        else:
            Path(path).unlink(missing_ok=True)
    except OSError as exc:
        raise Refused(f"{path} cannot be written: {exc}. The file was not changed.", left="") from None


def write_file(action: WriteFile) -> None:
    with _writing(action.path):
        files.write_file(action.path, f"{action.text}\n")


def add_symlink(action: AddSymlink) -> None:
    with _writing(action.path):
        os.makedirs(os.path.dirname(action.path), exist_ok=True)
        with suppress(FileNotFoundError):
            os.unlink(action.path)
        os.symlink(action.target, action.path)


def delete_file(action: DeleteFile) -> None:
    with _writing(action.path), suppress(FileNotFoundError):
        os.unlink(action.path)


@contextmanager
def _writing(path: str):
    try:
        yield
    except OSError as exc:
        raise HostError(f"cannot write {path}: {exc.strerror}.") from exc
