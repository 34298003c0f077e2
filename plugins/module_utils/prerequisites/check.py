# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check that the OVN deployment can do what a northbound plan configures."""

from __future__ import annotations

from ..connect import Connection
from ..errors import Fault
from ..ovsdb.database import Database
from ..reconcile.state.change import Plan
from .dhcp import reverted_options
from .rbac import blocked_by_rbac
from .releases import unsupported_settings
from .routes import overlapping_routes
from .templates import undefined_variables


def missing_prerequisites(plan: Plan, northbound: Database, connection: Connection, compiled: bool) -> list[Fault]:
    """Return warnings for settings that will have no effect. Raise InvalidInput for those that would stop traffic."""
    warnings = unsupported_settings(plan, northbound, compiled)
    if compiled:  # the network compiler has validated the rest
        return warnings
    return [
        *warnings,
        *undefined_variables(plan, northbound),
        *blocked_by_rbac(plan, northbound, connection),
        *overlapping_routes(plan, northbound),
        *reverted_options(plan, northbound),
    ]
