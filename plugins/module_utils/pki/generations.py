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

from ..system.files import create_directory, move_into_place, write_file

# The file names in a generation directory. The C(current) symlink points to the active directory.
KEY, CERTIFICATE, AUTHORITY, TRUSTED = "key.pem", "cert.pem", "authority.pem", "ca.pem"
CURRENT = "current"
GENERATION = re.compile(r"\d{8}T\d{6}-\w+")


def read_files(folder: Path) -> dict[str, str]:
    """Return the contents of the PEM files by name, with an empty string for a missing file."""
    return {name: (folder / name).read_text() if (folder / name).exists() else "" for name in (KEY, CERTIFICATE, AUTHORITY, TRUSTED)}


def put(folder: Path, files: dict[str, str]) -> None:
    """Write the files to a new directory and point C(current) at it. Keep the previous directory for concurrent readers."""
    create_directory(folder)
    new = Path(tempfile.mkdtemp(prefix=time.strftime("%Y%m%dT%H%M%S-"), dir=folder))
    for name, text in files.items():
        write_file(new / name, text, 0o600 if name == KEY else 0o644)
    new.chmod(0o755)
    before = (folder / CURRENT).resolve()
    if KEY in files and (before / KEY).exists():
        os.chown(new / KEY, (before / KEY).stat().st_uid, -1)  # keep the owner, because the daemons may not run as root
    link = folder / f"{CURRENT}.new"
    link.unlink(missing_ok=True)
    link.symlink_to(new.name)
    move_into_place(link, folder / CURRENT)
    for old in folder.iterdir():
        if GENERATION.fullmatch(old.name) and old.name not in (before.name, new.name):
            shutil.rmtree(old, ignore_errors=True)
