# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A program that runs modules of any release in its own process.

Its argument is a collections path. It reads the calls and the template variables as JSON, and prints the result of each call.
"""

from __future__ import annotations

import io
import json
import sys
from contextlib import redirect_stdout, suppress
from importlib import import_module
from typing import Any

from ansible.module_utils.testing import patch_module_args
from jinja2 import StrictUndefined, Template


def rendered(value: Any, variables: dict[str, Any]) -> Any:
    if isinstance(value, dict):
        return {key: rendered(each, variables) for key, each in value.items()}
    if isinstance(value, list):
        return [rendered(each, variables) for each in value]
    return Template(value, undefined=StrictUndefined).render(variables) if isinstance(value, str) else value


def main(collections: str) -> None:
    sys.path.insert(0, collections)
    calls, variables = json.load(sys.stdin)
    results = {}
    for call, arguments in calls.items():
        name = call.split()[0]
        module = import_module(f"ansible_collections.overlay.ovn.plugins.modules.{name}")
        assert str(module.__file__).startswith(collections), f"Python loaded {module.__file__}."
        output = io.StringIO()
        with patch_module_args({**rendered(arguments, variables), "_ansible_diff": True}), redirect_stdout(output), suppress(SystemExit):
            module.main()
        results[call] = variables[name] = json.loads(output.getvalue())
    json.dump(results, sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
