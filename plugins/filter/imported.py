# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Filters that inspect how a playbook was started."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.untrusted import text_filters
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.invocation import is_imported


class FilterModule:
    """The filters of this collection."""

    def filters(self) -> dict:
        return text_filters({"is_imported": is_imported})
