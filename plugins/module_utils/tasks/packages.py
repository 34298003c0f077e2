# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module package_facts: which packages a host has, by its own tools."""

from __future__ import annotations

import shutil
import subprocess
from fnmatch import fnmatchcase

from ..errors import Refused

ARGUMENTS = {"names": {"type": "list", "elements": "str", "required": True}, "timeout": {"type": "int", "default": 60}}
# Each prints a line for a package: its name and its state.
QUERIES = (
    ("dpkg-query", "--show", "--showformat", r"${Package} ${db:Status-Status}\n"),
    ("rpm", "--query", "--all", "--nodigest", "--nosignature", "--queryformat", r"%{NAME} installed\n"),
)
# The states in which a package is configured: dpkg(1), "Package states".
INSTALLED = ("installed", "triggers-awaited", "triggers-pending")


def run_package_facts(params: dict, _check_mode: bool) -> dict:
    # The first that knows any: where rpm is only a tool, it makes a database for who asks, or fails where it cannot.
    installed = next(filter(None, (_installed(query, params["timeout"]) for query in QUERIES if shutil.which(query[0]))), [])
    asked = sorted(name for name in set(installed) if any(fnmatchcase(name, pattern) for pattern in params["names"]))
    return {"changed": False, "ansible_facts": {"ovn_installed_packages": asked}}


def _installed(query: tuple[str, ...], timeout: int) -> list[str]:
    try:
        done = subprocess.run(query, capture_output=True, text=True, check=False, timeout=timeout)
    except subprocess.TimeoutExpired:
        raise Refused(f"{query[0]} did not finish within {timeout} s. Run it manually on the host to find the cause.") from None
    if done.returncode:
        raise Refused(f"{query[0]} could not list the installed packages: {' '.join(done.stderr.split())}.")
    states = (line.partition(" ") for line in done.stdout.splitlines())
    return [name for name, _blank, state in states if state in INSTALLED]
