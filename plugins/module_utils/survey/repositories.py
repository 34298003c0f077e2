# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check that missing packages can be installed. A host that has all its packages contacts no repository."""

from __future__ import annotations

from fnmatch import fnmatchcase
from typing import Any

from ..run import Task
from ..system import pypi, repositories
from ..system.commands import CommandError
from ..tasks.packages import ARGUMENTS, run_package_facts

NAMES = {"type": "list", "elements": "str", "default": []}


def _installed(names: list[str]) -> list[str]:
    return run_package_facts({"names": names, "timeout": ARGUMENTS["timeout"]["default"]}, True)["ansible_facts"]["ovn_installed_packages"]


def _installable(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Return the `unavailable` packages, and the error of a repository in `msg`."""
    installed = _installed(params["names"])
    missing = [name for name in params["names"] if name not in installed]
    result: dict[str, Any] = {"changed": False}
    try:
        result["unavailable"] = repositories.unavailable(params["manager"], missing)
        if set(missing) & set(pypi.PACKAGES):
            pypi.require_available()
    except CommandError as exc:
        result["msg"] = exc.reason
    return result


def _rpm_releases(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Return the `installed` packages that match `names`, and the `available` ones unless a package matches the pattern `unless`."""
    installed = _installed(params["names"])
    decided = any(fnmatchcase(name, params["unless"]) for name in installed)
    return {
        "changed": False,
        "installed": installed,
        "available": [] if decided else repositories.rpm_names(params["names"], params["enablerepo"]),
    }


TASKS = {
    "installable": Task({"names": NAMES, "manager": {"type": "str", "required": True}}, _installable),
    "rpm_releases": Task({"names": NAMES, "unless": {"type": "str", "required": True}, "enablerepo": NAMES}, _rpm_releases),
}
