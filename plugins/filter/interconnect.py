# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Internal filters of the interconnect role. Each is documented in a YAML file of the same name."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.interconnect.status import interconnect_status
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


def _interconnect_errors(results: list[dict[str, Any]], hostvars: Any, settings: dict[str, Any]) -> str:
    # Ansible loads every filter file of a collection, also for sites that do not use this role.
    from ansible_collections.overlay.ovn.plugins.plugin_utils.features.interconnect import plan as interconnect
    try:
        interconnect.validate_inventory(interconnect.DatabaseHosts(results, hostvars), hostvars, settings)
    except InvalidInput as exc:
        return str(exc)
    return ""


def _interconnect_plan(results: list[dict[str, Any]], hostvars: Any, request: dict[str, Any]) -> dict[str, Any]:
    from ansible_collections.overlay.ovn.plugins.plugin_utils.features.interconnect import plan as interconnect
    try:
        return {"errors": "", **interconnect.plan_databases(interconnect.DatabaseHosts(results, hostvars), interconnect.Request(**request))}
    except InvalidInput as exc:
        return {"errors": exc.reason}


class FilterModule:
    """Registers the filters with Ansible."""

    def filters(self) -> dict[str, Callable[..., object]]:
        return text_filters({
            "_interconnect_errors": _interconnect_errors, "_interconnect_plan": _interconnect_plan, "_interconnect_status": interconnect_status,
        })
