# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What a playbook says of itself at its end. Each filter has its documentation in a file of its name."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.untrusted import text_filters
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.report import summarize


def run_plan(hostvars: Mapping[str, Any], hosts: Iterable[str], networks_unchanged: bool = False) -> dict[str, Any]:
    """Return the summary of what the collection's roles have changed in the networks and on some hosts."""
    recorded, known = journal.read(), {host for host in hosts if host in hostvars}
    recorded.changes = [each for each in recorded.changes if each.host in known or each.host in (journal.NETWORKS, journal.GATEWAYS)]
    recorded.networks_checked |= bool(networks_unchanged)
    return summarize(recorded, known)


class FilterModule:
    """The filters of this collection."""

    def filters(self) -> dict:
        return text_filters({"run_plan": run_plan})
