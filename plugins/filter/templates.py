# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Internal filter that validates the values which roles write to configuration files."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.template_values import template_value_errors
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


def template_errors(variables: Mapping[str, Any]) -> str:
    """Return one message that lists all invalid variables, or an empty string."""
    errors = list(template_value_errors(variables))
    return InvalidInput(errors).reason if errors else ""


def text(value: Any) -> Any:
    """Return `value` unchanged. Like every filter of the collection, this keeps the result from being evaluated as a template."""
    return value


class FilterModule:
    """Register the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return text_filters({"_template_errors": template_errors, "_text": text})
