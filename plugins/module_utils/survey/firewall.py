# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about ports that the host's firewall blocks."""

from __future__ import annotations

from typing import Any

from ..firewall.firewalld import firewalld_warnings
from ..firewall.ufw import ufw_warnings
from ..run import Task

ARGUMENTS = {"ports": {"type": "dict", "required": True}}


def _result(warnings: list[str]) -> dict[str, Any]:
    return {"changed": False, "firewalls": warnings, "warnings": warnings}


TASKS = {
    "ufw": Task(ARGUMENTS, lambda params, _check_mode: _result(ufw_warnings(params["ports"]))),
    "firewall": Task(ARGUMENTS, lambda params, _check_mode: _result(ufw_warnings(params["ports"]) + firewalld_warnings(params["ports"]))),
}
