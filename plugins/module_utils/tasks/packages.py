# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The package_facts module: list installed packages with dpkg-query or rpm."""

from __future__ import annotations

import shutil
from fnmatch import fnmatchcase

from ..errors import Refused
from ..system import pypi
from ..system.commands import CommandError, CommandTimeout, run

ARGUMENTS = {"names": {"type": "list", "elements": "str", "required": True}, "timeout": {"type": "int", "default": 60}}
# Each query prints lines of a name and a state. rpm also lists provided names: on openSUSE, python313-pyroute2 provides python3-pyroute2.
QUERIES = (
    ("dpkg-query", "--show", "--showformat", r"${Package} ${db:Status-Status}\n"),
    ("rpm", "--query", "--all", "--nodigest", "--nosignature", "--queryformat", r"%{NAME} installed\n[%{PROVIDENAME} provided\n]"),
)
# The states in which a package is configured: dpkg(1), "Package states".
INSTALLED = ("installed", "triggers-awaited", "triggers-pending")


def run_package_facts(params: dict, _check_mode: bool) -> dict:
    # Stop at the first tool that lists packages: on a Debian host, querying rpm would create an RPM database or fail.
    installed = next(
        filter(None, (_installed(query, params["names"], params["timeout"]) for query in QUERIES if shutil.which(query[0]))), []
    )
    installed += [name for name in pypi.installed() if name in params["names"]]
    asked = sorted(name for name in set(installed) if any(fnmatchcase(name, pattern) for pattern in params["names"]))
    return {"changed": False, "ansible_facts": {"ovn_installed_packages": asked}}


def _installed(query: tuple[str, ...], requested: list[str], timeout: int) -> list[str]:
    """Return the installed packages, and those of the `requested` names that an installed package provides."""
    try:
        output = run(*query, timeout=timeout)
    except CommandTimeout:
        raise Refused(f"{query[0]} did not finish within {timeout} s. Run it manually on the host to find the cause.") from None
    except CommandError as exc:
        raise Refused(f"{query[0]} could not list the installed packages: {' '.join((exc.output or exc.reason).split())}.") from exc
    states = (line.partition(" ") for line in output.splitlines())
    return [name for name, _space, state in states if state in INSTALLED or state == "provided" and name in requested]
