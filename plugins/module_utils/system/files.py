# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write files so that neither a concurrent reader nor a power failure finds a partial file. All functions raise OSError."""

from __future__ import annotations

import errno
import os
import shutil
import stat
import tempfile
from contextlib import suppress
from pathlib import Path

from .commands import command_output

SELINUX, LABEL = Path("/sys/fs/selinux/enforce"), "security.selinux"


def write_file(path: Path | str, content: str | bytes, mode: int | None = None, group: str | None = None) -> None:
    """Replace a file atomically, regardless of the umask. A symbolic link is never followed.

    With `mode`, the file belongs to the collection, and replaces whatever has its name. Without it, an existing file keeps its mode and
    owner, a new file gets mode 0644, and a symbolic link is an error.
    """
    path = Path(path)
    if mode is None and path.is_symlink():
        raise OSError(errno.ELOOP, "the path is a symbolic link; specify the target file instead", str(path))
    descriptor, draft = tempfile.mkstemp(dir=path.parent, prefix=".overlay-ovn-")
    try:
        with open(descriptor, "wb") as file:
            file.write(content.encode() if isinstance(content, str) else content)
            if mode is None and path.exists():
                before = path.stat()
                mode = stat.S_IMODE(before.st_mode)
                os.fchown(descriptor, before.st_uid, before.st_gid)
            if group:
                shutil.chown(descriptor, group=group)
            os.fchmod(descriptor, 0o644 if mode is None else mode)
        move_into_place(Path(draft), path)
    finally:
        Path(draft).unlink(missing_ok=True)


def move_into_place(draft: Path, path: Path) -> None:
    """Rename a finished file, directory or link durably. It gets the SELinux label of the file that it replaces, or the policy's default."""
    needs_label = SELINUX.exists()
    if needs_label and not path.is_symlink():
        with suppress(OSError):  # the file is new, or its file system has no labels
            os.setxattr(draft, LABEL, os.getxattr(path, LABEL), follow_symlinks=False)
            needs_label = False
    if not draft.is_symlink():
        sync(draft)
    os.replace(draft, path)
    if needs_label:
        _restore_label(path)
    with suppress(OSError):  # not every directory can be read and synced
        sync(path.parent)


def sync(path: Path) -> None:
    """Wait until a file or directory is on disk."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def create_directory(path: Path, mode: int = 0o755) -> None:
    """Create a directory with this mode, and missing parents with mode 0755, regardless of the umask. Existing ones keep their modes."""
    if not path.is_dir():
        create_directory(path.parent)
        path.mkdir(mode=mode, exist_ok=True)
        path.chmod(mode)
        if SELINUX.exists():
            _restore_label(path)


def remove_empty_directories(*paths: Path) -> None:
    """Delete those of the directories that exist and are empty, in the given order."""
    for path in paths:
        with suppress(OSError):
            path.rmdir()


def _restore_label(path: Path) -> None:
    command_output("restorecon", str(path.absolute()))
