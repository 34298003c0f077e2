# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Northbound tasks in the controller's own process, where that is the host, the user and the moment they are for.

Starting a module costs a hundred times what its work does. The work is the same here and there, and so is the result;
whatever stands in the way, the task runs as the module it is.
"""

from __future__ import annotations

import contextlib
import json
import os
import sys
from collections.abc import Callable, Iterator
from functools import partial
from importlib import import_module
from typing import Any

from ansible import constants as C

from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.launcher import LauncherAction

try:
    from ansible.module_utils.common.json import Direction, get_module_decoder, get_module_encoder
    ENCODER: Any = None
except ImportError:
    from ansible.module_utils.common.json import AnsibleJSONEncoder
    # Before ansible-core 2.19, values go to modules as plain JSON.
    Direction, ENCODER = None, partial(AnsibleJSONEncoder, vault_to_text=True)
try:
    from ansible.module_utils.common.arg_spec import ModuleArgumentSpecValidator, ValidationResult
    from ansible.module_utils.errors import UnsupportedError

    from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, MissingLibrary, OvnError, Unforeseen
    from ansible_collections.overlay.ovn.plugins.module_utils.input.normalize import normalize
    from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.pool import Pool
    from ansible_collections.overlay.ovn.plugins.module_utils.run import OWN_WARNINGS, Task, failure, perform
    from ansible_collections.overlay.ovn.plugins.module_utils.system.progress import PROGRESS
except ImportError:
    # These stand in other places in an ansible-core yet to come.
    HAS_ALL = False
else:
    HAS_ALL = True
    # The items of a loop share one process, and nothing else does.
    SESSIONS = Pool()

COLLECTION = "overlay.ovn"
MODULES = "ansible_collections.overlay.ovn.plugins.modules"
# How modules without a profile of their own and the controller write to each other.
PROFILE = "legacy"
INCOMPATIBLE = "this ansible-core version is newer than the collection supports"


class ActionModule(LauncherAction):
    """The action of all modules that meta/runtime.yml routes here."""

    def _perform(self, tmp: str | None, task_vars: dict | None) -> dict:
        try:
            obstacle = self._obstacle()
            task = None if obstacle else self._task_for_here()
            run_here = self._prepare(task) if task else None
        except (AttributeError, TypeError) as exc:
            # These steps use private members of ansible-core, which may change. They write nothing, so the module can take over.
            obstacle, run_here = f"{INCOMPATIBLE} ({exc})", None
        if run_here:
            self._display.vvv(f"{self._task.action} runs in the controller's process", host=self._play_context.remote_addr)
            try:
                return run_here()
            except MissingLibrary:  # nothing is written yet, and the module's Python may have the library
                obstacle = f"ovs or ovsdbapp is not installed for the controller's Python ({sys.executable})"
        if self._connection.transport == "local" and obstacle:
            self._display.v(f"{self._task.action} runs as a module in a separate process, which takes longer, because {obstacle}.")
        return super()._perform(tmp, task_vars)

    def _obstacle(self) -> str:
        """Why this process is not the place to run the task; nothing where it is."""
        reasons = {
            "the task targets a remote host": self._connection.transport != "local",
            INCOMPATIBLE: not HAS_ALL,
            "the task uses async": self._task.async_val,
            "the task uses become": self._becomes_another(),
        }
        return next((reason for reason, applies in reasons.items() if applies), "")

    def _task_for_here(self) -> Task | None:
        """The task, if it is one of this collection's."""
        collection, _dot, name = (self._task.resolved_action or "").rpartition(".")
        if collection != COLLECTION:
            return None
        if name in ("northbound", "_plan"):  # a planning step runs the module, or ansible-core before 2.19 resolved it to this plugin
            name = self._task.action.rpartition(".")[2]
        try:
            return import_module(f"{MODULES}.{name}").TASK
        except (ImportError, AttributeError):
            return None

    def _becomes_another(self) -> bool:
        """Whether a module would be started through become: not if that leads to the user one is."""
        if not self._connection.become:
            return False
        user = self.get_become_option("become_user")
        return C.BECOME_ALLOW_SAME_USER or not user or user != self._get_remote_user()

    def _prepare(self, task: Task) -> Callable[[], dict]:
        """Validate the arguments as a module would, and return a function that runs the task in this process."""
        environment: dict = {}
        self._compute_environment_string(environment)
        surroundings = partial(_surroundings, environment, self._loader.get_basedir())
        given = {name: value for name, value in self._task.args.items() if not name.startswith("_ansible_")}
        try:
            given = normalize(task.argument_spec, _to_module(given))
        except InvalidInput as exc:
            return partial(_from_module, {"failed": True, **failure(exc), "invocation": {"module_args": {}}})
        with surroundings():
            validation = ModuleArgumentSpecValidator(task.argument_spec, **task.rules).validate(given)
        params, refusal = validation.validated_parameters, self._refusal(validation)

        def run_here() -> dict:
            with surroundings():
                result = refusal or self._work(task, params)
            return _from_module({**result, OWN_WARNINGS: result.get("warnings", []), "invocation": {"module_args": params}})

        return run_here

    def _refusal(self, validation: ValidationResult) -> dict | None:
        """What AnsibleModule says to arguments that are wrong."""
        if not validation.errors.errors:
            return None
        message = validation.errors.msg
        if isinstance(validation.errors[0], UnsupportedError):
            message = f"Unsupported parameters for ({self._task.action}) module: {message}"
        return {"failed": True, "msg": message}

    def _work(self, task: Task, params: dict) -> dict:
        try:
            with SESSIONS.lending(), PROGRESS.told(self._tell):
                return perform(task, params, self._task.check_mode, bool(self._task.diff))
        except MissingLibrary:
            raise
        except OvnError as exc:
            if isinstance(exc, Unforeseen):
                SESSIONS.close()  # for the reason below
            return {"failed": True, **failure(exc)}
        except BaseException:
            SESSIONS.close()  # whatever this was (the task's own timeout too), it may have left half a message on the line
            raise

    def _tell(self, line: str) -> None:
        """Beside the output, which may be JSON for a program."""
        self._display.display(f"{self._task.action} {line}", stderr=True)


@contextlib.contextmanager
def _surroundings(environment: dict, folder: str) -> Iterator[None]:
    """Where a local module would find itself; undone in the end."""
    before, here = dict(os.environ), os.getcwd()
    os.environ.update({name: str(value) for name, value in environment.items()})
    os.chdir(folder)
    try:
        yield
    finally:
        os.chdir(here)
        os.environ.clear()
        os.environ.update(before)


def _to_module(value: dict) -> dict:
    """What arrives of a value on the way to a module."""
    return _in_json(value, Direction and Direction.CONTROLLER_TO_MODULE)


def _from_module(value: dict) -> dict:
    return _in_json(value, Direction and Direction.MODULE_TO_CONTROLLER)


def _in_json(value: dict, direction: Direction | None) -> dict:
    if direction is None:
        return json.loads(json.dumps(value, cls=ENCODER))
    text = json.dumps(value, cls=get_module_encoder(PROFILE, direction))
    return json.loads(text, cls=get_module_decoder(PROFILE, direction))
