# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles that add their own lines and findings to the status report.

An optional role takes part by having tasks/status.yml, which runs only on the hosts that enable the role. Those tasks change nothing,
and set __ROLE_status to a dictionary with `lines` (strings) and `findings` (dictionaries with id, severity, message and remedy).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ..optional_roles import OPTIONAL_ROLES, Host

ROLES = Path(__file__).parents[3] / "roles"
# Roles with a tasks/status.yml that are not optional roles, and the hosts on which it runs.
OTHER_ROLES: dict[str, Callable[[Host], bool]] = {
    "uplink": lambda host: host.is_in("ovn_chassis") and _has_managed_bridge(host.get("ovn_uplinks")),
}


def _has_managed_bridge(uplinks: object) -> bool:
    return isinstance(uplinks, list) and any(isinstance(uplink, Mapping) and uplink.get("managed") for uplink in uplinks)


def status_roles(hostvars: Mapping[str, Mapping[str, Any]], name: str) -> list[str]:
    """Return the roles whose status tasks run on a host."""
    host = Host(hostvars[name], hostvars)
    predicates = {**OTHER_ROLES, **{role: optional.enabled for role, optional in OPTIONAL_ROLES.items()}}
    return [role for role, enabled in predicates.items() if (ROLES / role / "tasks" / "status.yml").exists() and enabled(host)]
