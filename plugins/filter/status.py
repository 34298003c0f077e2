# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Filters of the diagnostics role. Each is documented in the YAML file of the same name."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.drift import drift
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.explain import explain
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.status import failed_ping_expectations, status_pings
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.support import support
from ansible_collections.overlay.ovn.plugins.plugin_utils.health.features import status_roles
from ansible_collections.overlay.ovn.plugins.plugin_utils.health.report import site_status
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


class FilterModule:
    """The filters of this collection."""

    def filters(self) -> dict:
        return text_filters({
            "drift": drift, "explain": explain, "status": site_status, "status_pings": status_pings, "support": support,
            "_failed_ping_expectations": failed_ping_expectations, "_status_roles": status_roles,
        })
