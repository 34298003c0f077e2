# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the diagnostics role."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import names

from ..runtime import awx_output, run_state
from .exports import exported
from .site import RoleSettings

OUTPUT: run_state.Key[dict[str, Any]] = run_state.Key("run/diagnostics-output")


class Diagnostics(RoleSettings):
    """The options of the reports, and the output of the last one."""

    @exported
    def needs_facts(self) -> bool:
        """Whether this central host's facts may be needed to find a reachable host or the addresses."""
        return self.site.host.is_central and not (self.site.db.detected.get("host") and self.site.db.central["northbound"])

    @property
    def output(self) -> dict[str, Any]:
        """What the last report publishes or writes. It is not a task result, because Ansible would print it with the report."""
        return run_state.load(OUTPUT, {})

    @property
    def wait(self) -> int:
        return math.ceil(self.number("ovn_status_wait"))

    def names(self, variable: str) -> list[str]:
        return names(self.variables.value(variable))

    def number(self, variable: str) -> float:
        """Return a variable that is a number and not negative, or raise InvalidInput."""
        value = self.variables.value(variable, 0)
        if not str(value).replace(".", "", 1).isdecimal():
            raise InvalidInput([Fault(variable, f"{value!r} is not valid. Give a number that is 0 or greater.")])
        return float(value)

    def path(self, variable: str, default: str = "") -> str:
        """Return the absolute path of an output file, or an empty string. A relative path starts at the working directory."""
        given = self.variables.value(variable) or default
        path = str(Path.cwd() / Path(str(given)).expanduser()) if given else ""
        awx_output.warn_if_discarded(variable, path)
        return path
