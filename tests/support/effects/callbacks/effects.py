# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = """
name: effects
type: aggregate
short_description: Record the complete module calls of simulated hosts
description:
  - Extends the callback C(scale), and writes one line of JSON for each call to the file C(EFFECTS_LOG).
author: overlay.ovn contributors
"""

import json
import os
import sys
import tempfile
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.plugins.callback import CallbackBase

from ansible_collections.overlay.ovn.plugins.action.northbound import ActionModule as Northbound

# These modules need ovn-ic or write files on a host, so they are simulated like the other host modules.
SIMULATED = (".interconnect", ".interconnect_info", ".network_zone")
WRITABLE = (tempfile.gettempdir(), "/dev/")


def confine(event: str, arguments: tuple[Any, ...]) -> None:
    """Allow only Unix sockets and temporary files, because no host of the inventories exists."""
    if event == "socket.connect" and isinstance(arguments[1], tuple):
        raise RuntimeError(f"A simulated site must not connect to {arguments[1]}.")
    if event == "os.mkdir" or event == "open" and arguments[2] & os.O_CREAT:
        path = "" if isinstance(arguments[0], int) else os.fsdecode(arguments[0])
        if os.path.isabs(path) and not path.startswith(WRITABLE) and "__pycache__" not in path:
            raise PermissionError(f"A simulated site must not create {path}.")


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "effects"

    def v2_playbook_on_start(self, playbook: Any) -> None:
        simulate, obstacle = ActionBase._execute_module, Northbound._obstacle

        def record(action: Any, module_name: Any = None, module_args: Any = None, task_vars: Any = None, **options: Any) -> Any:
            task = action._task
            call = {
                "host": task.delegate_to or task_vars["inventory_hostname"],
                "module": (module_name or task.action).rpartition(".")[2],
                "arguments": task.args if module_args is None else module_args,
                "check_mode": bool(task.check_mode),
            }
            with open(os.environ["EFFECTS_LOG"], "ab", buffering=0) as file:
                file.write(f"{json.dumps(call, default=str)}\n".encode())
            return simulate(action, module_name=module_name, module_args=module_args, task_vars=task_vars, **options)

        ActionBase._execute_module = record
        Northbound._obstacle = lambda action: "it is simulated" if action._task.action.endswith(SIMULATED) else obstacle(action)
        sys.addaudithook(confine)
