# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Internal filter that keeps a value from being evaluated as a template."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


def text(value: Any) -> Any:
    """Return `value` unchanged. Like every filter of the collection, this keeps the result from being evaluated as a template."""
    return value


class FilterModule:
    """Register the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return text_filters({"_text": text})
