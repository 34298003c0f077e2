# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Install ovsdbapp and pyroute2 from PyPI into a private directory, without changing any Python of the host."""

from __future__ import annotations

import csv
import os
import shutil
import sys
from base64 import urlsafe_b64encode
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from . import interpreter
from .commands import CommandError, command_output, run
from .files import create_directory, move_into_place, remove_empty_directories, sync

# The names that stand for this installation in package lists.
PACKAGES = tuple(f"pypi:{name}" for name in interpreter.LIBRARIES)
DAMAGED = "pypi:damaged"
REQUIREMENTS = ("ovsdbapp>=1.15.1,<4", "pyroute2>=0.7,<0.10")
OVS = "ovs>=2.17,<5"
VERIFY = "import sys; sys.path.insert(0, sys.argv[1]); import ovsdbapp.backend.ovs_idl.connection, pyroute2"
REMEDY = "Give the host access to PyPI, or configure a mirror or proxy in /etc/pip.conf."
TIMEOUT = 600
ARGUMENTS = {"state": {"type": "str", "choices": ["present", "absent"], "default": "present"}}


def installed() -> list[str]:
    """Return PACKAGES for an intact installation, only DAMAGED for another one, and otherwise nothing."""
    target = interpreter.PRIVATE_LIBRARIES
    if not os.path.isdir(target):
        return []
    complete = all(any(target.glob(f"{name}-*.dist-info")) for name in interpreter.LIBRARIES)
    return list(PACKAGES) if complete and all(map(_is_intact, target.glob("*.dist-info"))) else [DAMAGED]


def _is_intact(metadata: Path) -> bool:
    """Compare a distribution's code with the hashes that pip recorded. An import would succeed even if the files were empty."""
    try:
        rows = list(csv.reader((metadata / "RECORD").read_text(encoding="utf-8").splitlines()))
        hashes = {
            name: value
            for name, value, _size in rows
            if value.startswith("sha256=") and name.endswith((".py", ".so")) and not name.startswith("..")
        }
        return bool(rows) and all(_hash(metadata.parent / name) == value for name, value in hashes.items())
    except (OSError, ValueError, csv.Error):
        return False


def _hash(file: Path) -> str:
    return f"sha256={urlsafe_b64encode(sha256(file.read_bytes()).digest()).decode().rstrip('=')}"


def require_available() -> None:
    """Raise CommandError if pip cannot download the libraries. Debian has no pip to ask until python3-venv is installed."""
    if command_output(_python(), "-I", "-m", "ensurepip", "--version"):
        with TemporaryDirectory() as directory:
            _pip(Path(directory), "download", "--no-deps", "--retries=1", f"--dest={directory}", *REQUIREMENTS)


def run_pypi_libraries(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Install or delete the libraries."""
    target, present = interpreter.PRIVATE_LIBRARIES, params["state"] == "present"
    changed = installed() != list(PACKAGES) if present else target.exists()
    if changed and not check_mode:
        # Modules also run as other users.
        umask = os.umask(0o022)
        try:
            _replace(target, present)
        finally:
            os.umask(umask)
            remove_empty_directories(target.parent)
    return {"changed": changed}


def _replace(target: Path, present: bool) -> None:
    """Rename whole directories, so that an interruption leaves no partial installation."""
    work = target.with_suffix(".partial")
    shutil.rmtree(work, ignore_errors=True)
    create_directory(work)
    try:
        if present:
            _pip(work, "install", f"--target={work}/new", *REQUIREMENTS, OVS)
            run(_python(), "-I", "-c", VERIFY, work / "new", timeout=TIMEOUT)
            for path in (work / "new").rglob("*"):
                sync(path)
        if target.exists():
            move_into_place(target, work / "old")
        if present:
            move_into_place(work / "new", target)
    finally:
        shutil.rmtree(work)


def _python() -> str:
    """Prefer the system Python. It is usually the host's oldest, so the releases that pip selects for it also run with the others."""
    return sys.executable if interpreter.system_libraries() is None else interpreter.SYSTEM_PYTHON


def _pip(work: Path, *arguments: str) -> None:
    """Run pip in a new virtual environment. Its temporary files stay in `work`, because moved files keep their SELinux labels."""
    run(_python(), "-I", "-m", "venv", work / "venv", timeout=TIMEOUT)
    try:
        run(
            work / "venv/bin/python",
            "-I",
            "-m",
            "pip",
            "--quiet",
            "--no-input",
            "--disable-pip-version-check",
            *arguments,
            timeout=TIMEOUT,
            environment={"TMPDIR": str(work), "PIP_NO_CACHE_DIR": "1"},
        )
    except CommandError as exc:
        raise CommandError(
            f"pip cannot {arguments[0]} ovsdbapp and pyroute2: {exc.reason.partition(' failed: ')[2] or exc.reason} {REMEDY}"
        ) from exc
