# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Filters of the acl_log playbook. Each is documented in the YAML file of the same name."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils.acl_log import acl_log_query, acl_log_report
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


class FilterModule:
    """The filters of the acl_log playbook."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return text_filters({"_acl_log_query": acl_log_query, "_acl_log_report": acl_log_report})
