# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Filters of the diagnostics role. Each is documented in the YAML file of the same name."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import system_ids
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.untrusted import text_filters
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.drift import drift
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.explain import explain
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import observations
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.report import build_report
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Result, Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import status_pings
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.support import support


def site_status(
    info: Result,
    hostvars: Mapping[str, Result],
    central: Iterable[str],
    chassis: Iterable[str],
    clients: Iterable[str] = (),
    *,
    ignore: Iterable[str] = (),
    backup_max_age: float = 0,
) -> dict[str, Any]:
    addresses, names = dict.fromkeys(central, ""), system_ids(hostvars, chassis)
    return build_report(Site(info, observations.load_all({*addresses, *names, *clients}), addresses, names), set(ignore), backup_max_age)


class FilterModule:
    """The filters of this collection."""

    def filters(self) -> dict:
        return text_filters(
            {
                "drift": drift,
                "explain": explain,
                "status": site_status,
                "status_pings": status_pings,
                "support": support,
            }
        )
