# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Replace a key and its certificates atomically, by switching one symbolic link.

OVS daemons reload these files when they change. A daemon that finds a mismatched key and certificate loads neither and does not retry
(lib/stream-ssl.c of Open vSwitch).
"""

from __future__ import annotations

import os
import re
import shutil
import tempfile
import time
from pathlib import Path

# The file names in a generation directory. The C(current) symlink points to the active directory.
KEY, CERTIFICATE, AUTHORITY, TRUSTED = "key.pem", "cert.pem", "authority.pem", "ca.pem"
CURRENT = "current"
GENERATION = re.compile(r"\d{8}T\d{6}-\w+")


def read_files(folder: Path) -> dict[str, str]:
    """Return the contents of the PEM files by name, with an empty string for a missing file."""
    return {name: (folder / name).read_text() if (folder / name).exists() else "" for name in (KEY, CERTIFICATE, AUTHORITY, TRUSTED)}


def create_directory(path: Path, mode: int = 0o755) -> None:
    """Create a directory with this mode, and missing parents with mode 0755, regardless of the umask. Existing ones keep their modes."""
    if not path.is_dir():
        create_directory(path.parent)
        path.mkdir(mode=mode, exist_ok=True)
        path.chmod(mode)


def put(folder: Path, files: dict[str, str]) -> None:
    """Write the files to a new directory and point C(current) at it. Keep the previous directory for concurrent readers."""
    create_directory(folder)
    new = Path(tempfile.mkdtemp(prefix=time.strftime("%Y%m%dT%H%M%S-"), dir=folder))
    for name, text in files.items():
        (new / name).write_text(text)
        (new / name).chmod(0o600 if name == KEY else 0o644)  # the directory is still private
    new.chmod(0o755)
    before = (folder / CURRENT).resolve()
    if KEY in files and (before / KEY).exists():
        os.chown(new / KEY, (before / KEY).stat().st_uid, -1)  # keep the owner, because the daemons may not run as root
    link = folder / f"{CURRENT}.new"
    link.unlink(missing_ok=True)
    link.symlink_to(new.name)
    os.replace(link, folder / CURRENT)
    for old in folder.iterdir():
        if GENERATION.fullmatch(old.name) and old.name not in (before.name, new.name):
            shutil.rmtree(old, ignore_errors=True)
