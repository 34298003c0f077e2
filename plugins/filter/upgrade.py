# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The internal filter of the upgrade role."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters
from ansible_collections.overlay.ovn.plugins.plugin_utils.upgrade import upgrade_plan


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return text_filters({"_upgrade_plan": upgrade_plan})
