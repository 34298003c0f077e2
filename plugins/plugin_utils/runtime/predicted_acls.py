# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ACLs and address sets that module tasks would have created in check mode, so that a later role can validate NICs against them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...module_utils.arguments import NORTHBOUND, PREVIOUS, STATE, WAIT
from . import run_state

KINDS = {"network_acl": "network_acls", "network_address_set": "network_address_sets"}
TASK_OPTIONS = frozenset({*NORTHBOUND, *PREVIOUS, *STATE, *WAIT})
TASKS: run_state.Log[tuple[str, dict[str, Any]]] = run_state.Log("run/predicted-acls")


def record(module: str, arguments: Mapping[str, Any]) -> None:
    """Record a task of one of the modules in KINDS that reported a change in check mode."""
    # Ansible adds its internal arguments to those of a task that has run as a module.
    options = {name: value for name, value in arguments.items() if not name.startswith("_ansible_")}
    run_state.append(TASKS, (KINDS[module], options))


def resources(kind: str) -> dict[str, dict[str, Any]]:
    """Return the options of each resource that its last recorded task would have written, by name."""
    last = {str(arguments["name"]): arguments for recorded, arguments in run_state.items(TASKS) if recorded == kind}
    return {
        name: {option: value for option, value in arguments.items() if option not in TASK_OPTIONS}
        for name, arguments in last.items()
        if arguments.get("state") != "absent"
    }
