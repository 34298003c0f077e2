# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Apply the variables of a play, an import or a role to other hosts. Ansible's hostvars contain only the inventory and facts."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..runtime import run_state

IMPORTED: run_state.Key[dict[str, list[int | None]]] = run_state.Key("run/play-variables")
# No two hosts can have the same value.
IDENTITY = re.compile(r"ovn_(system_id|encap_ip|\w+_address)")


def record(variables: Mapping[str, Any]) -> None:
    """Save the names in the `vars` of a playbook's import. They apply to all hosts, and take precedence over the inventory."""
    run_state.save(IMPORTED, {name: [value] if value is None or isinstance(value, int) else [] for name, value in variables.items()})


class PlayVariables:
    """The variables that a task has in addition to, or instead of, the hostvars of its host."""

    def __init__(self, task: Mapping[str, Any], own: Mapping[str, Any]) -> None:
        imported = run_state.load(IMPORTED, {})
        self._play_hosts = set(task.get("ansible_play_hosts_all", ()))
        # A variable that the host lacks may be a role default, which the inventory of another host overrides.
        self._defaults: dict[str, Any] = {}
        self._overrides: dict[str, Any] = {}
        self._imported: dict[str, Any] = {}
        for name in task:
            if str(name).startswith("ansible_") or name in ("vars", "hostvars", "groups", "group_names"):
                continue
            value = task[name]
            # Python shares small constants, so their identity does not show where they were defined.
            if name in imported and (name not in own or value is not own[name] or imported[name] == [value]):
                self._imported[name] = value
            elif IDENTITY.fullmatch(str(name)) and "{" not in str(value):
                continue
            elif name not in own:
                self._defaults[name] = value
            elif value is not own[name] and value != own[name]:
                self._overrides[name] = value

    def apply(self, host: str, variables: Mapping[str, Any]) -> dict[str, Any]:
        """Return the variables of a host before templating. Another play may configure a host outside this play differently."""
        defaults, overrides = (each if host in self._play_hosts else _site_wide(each) for each in (self._defaults, self._overrides))
        return {**defaults, **variables, **overrides, **self._imported}


def _site_wide(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the group names, the templates that identify hosts, and the user's own variables that those may reference."""
    return {
        name: value
        for name, value in variables.items()
        if not str(name).startswith("ovn_") or name.endswith("_group") or IDENTITY.fullmatch(name)
    }
