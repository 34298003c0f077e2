# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run many checks in one module process. A check is one of the collection's host tasks, always in check mode."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ..errors import OvnError
from ..runtime.nested import perform_nested
from .registry import LOADERS

# Written by roles/common/tasks/record_feature.yml.
OPTIONAL_ROLES_FILE = Path("/etc/overlay-ovn/optional-roles")
FIREWALLD_DIRECTORY = Path("/run/firewalld")
UFW_FILES = (Path("/etc/ufw/ufw.conf"), Path("/var/snap/ufw/current/etc/ufw/ufw.conf"))
UNITS = Path("/etc/systemd/system")
# The services that load plain nftables or iptables rules.
RULE_LOADERS = ("nftables", "netfilter-persistent", "iptables")

ARGUMENTS = {
    "checks": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {
            "type": {"type": "str", "required": True, "choices": list(LOADERS)},
            "args": {"type": "raw"},
            "stage": {"type": "str"},
            "item": {"type": "raw"},
            "independent": {"type": "bool", "default": False},
            "secret_digest": {"type": "str", "no_log": True},
        },
    },
    "keep_going": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 10},
}


def run_survey(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Return one report per check. Checks after the first difference are skipped, because they may depend on what differs."""
    reports, converged = [], True
    warnings: list[str] = []
    for check in params["checks"]:
        converged = converged or bool(params.get("keep_going") or check.get("independent"))
        result: dict[str, Any] = _run_check(check, params["timeout"]) if converged else {"skipped": True}
        converged = converged and not (result.get("changed") or result.get("failed"))
        # The task that repairs a difference reports its own warnings.
        own_warnings = [] if params.get("keep_going") else result.pop("warnings", [])
        warnings += own_warnings if converged else []
        reports.append({"type": check["type"], "stage": check["stage"], "item": check["item"], "converged": converged, "result": result})
    loads_rules = any(any(UNITS.glob(f"*.wants/{name}.service")) for name in RULE_LOADERS)
    firewall = loads_rules or FIREWALLD_DIRECTORY.exists() or any(map(_may_enable_ufw, UFW_FILES))
    return {"changed": False, "checks": reports, "optional_roles": _optional_roles(), "firewall": firewall, "warnings": warnings}


def _optional_roles() -> list[str]:
    try:
        return OPTIONAL_ROLES_FILE.read_text(encoding="utf-8").split()
    except (FileNotFoundError, PermissionError):
        return []


def _may_enable_ufw(file: Path) -> bool:
    try:
        return b"ENABLED=no" not in file.read_bytes().splitlines()
    except OSError as exc:
        return not isinstance(exc, FileNotFoundError)


def _run_check(check: dict[str, Any], timeout: int) -> dict[str, Any]:
    """Return what the task reports in check mode, or its error."""
    task, args = LOADERS[check["type"]]()[check["type"]], check["args"] or {}
    # A timer stores its timeout, so another value would be a difference.
    shared = {
        "report_rows": 0,
        "secret_digest": check.get("secret_digest"),
        **({} if check["type"].endswith("_timer") else {"timeout": timeout}),
    }
    overrides = {option: value for option, value in shared.items() if option in task.argument_spec}
    try:
        return perform_nested(task, {**args, **overrides}, check_mode=True)
    except OvnError as exc:
        return {"failed": True, "msg": str(exc)}
