# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The internal filter of the ipsec role, which is documented in _ipsec_plan.yml."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


def _ipsec_plan(hostvars: Any, run: dict[str, Any]) -> dict[str, Any]:
    # Ansible loads every filter file of a collection, also for sites that do not use this role.
    from ansible_collections.overlay.ovn.plugins.plugin_utils.features.ipsec.plan import Run, ipsec_plan
    try:
        return {"errors": "", **ipsec_plan(hostvars, Run(**run))}
    except InvalidInput as exc:
        return {"errors": exc.reason}


class FilterModule:
    """Registers the filter with Ansible."""

    def filters(self) -> dict[str, Callable[..., object]]:
        return text_filters({"_ipsec_plan": _ipsec_plan})
