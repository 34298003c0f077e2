# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's tasks, without the start of Ansible between them: for each line that says a module and its options, a line with the outcome."""

from __future__ import annotations

import importlib
import json
import sys
import time

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.run import perform

for line in sys.stdin:
    name, options = json.loads(line)
    task = importlib.import_module(f"ansible_collections.overlay.ovn.plugins.modules.{name}").TASK
    checked = ArgumentSpecValidator(task.argument_spec).validate(options)
    assert not checked.error_messages, checked.error_messages
    error, started = "", time.monotonic()
    try:
        perform(task, checked.validated_parameters, False)
    except OvnError as exc:
        error = f"{type(exc).__name__}: {exc}"
    print(json.dumps({"error": error, "seconds": time.monotonic() - started}), flush=True)
