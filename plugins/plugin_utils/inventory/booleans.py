# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read booleans in variables with the rules that Ansible applies to module options.

Ansible's bool filter has other rules: it reads y, t and every misspelt value as false.
"""

from __future__ import annotations

from typing import Any

from ansible.module_utils.parsing.convert_bool import BOOLEANS_FALSE, boolean

from ...module_utils.errors import Fault, InvalidInput


def to_bool(value: Any, variable: str) -> bool:
    """Return the meaning of a boolean variable. An empty value is false, and an invalid one raises InvalidInput."""
    text = str(value or "").strip()
    try:
        return bool(text) and boolean(value if isinstance(value, (int, float)) else text)
    except TypeError:
        raise InvalidInput([Fault(variable, f"{text!r} is not a boolean. Use true or false.")]) from None


def is_enabled(value: Any) -> bool:
    """Return whether a value is neither empty nor false. A name or an invalid value counts as enabled, so that it gets validated."""
    return bool(value) and not (isinstance(value, str) and value.strip().lower() in BOOLEANS_FALSE)
