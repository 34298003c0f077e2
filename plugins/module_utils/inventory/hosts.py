# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the system IDs and addresses of chassis from host variables.

Each lookup in `hostvars` is expensive, so every function reads a host only once.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

# The value types and exceptions that a template produces when it references an undefined variable.
NOTHING: tuple = ()
FAILURE: tuple = ()
try:
    import jinja2
except ImportError:  # managed hosts may lack Jinja2, and never evaluate inventory variables
    pass
else:
    NOTHING, FAILURE = (jinja2.Undefined,), (jinja2.UndefinedError,)

ADDRESS = re.compile(r"\d+\.\d+\.\d+\.\d+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*")


def told(variables: Mapping, name: str, default: Any = None) -> Any:
    """Return a host variable, or `default` if it is unset.

    Return an empty string if the value depends on facts that were not gathered, as for an unreachable or excluded host.
    """
    value = variables.get(name, default)
    try:
        return "" if _is_open(value) else default if value is None else value
    except FAILURE:
        return ""


def _is_open(value: object) -> bool:
    """Return whether a value contains an unresolved template, which ansible-core before 2.19 leaves as text."""
    if isinstance(value, (Mapping, list)):
        return any(map(_is_open, value.values() if isinstance(value, Mapping) else value))
    return isinstance(value, NOTHING) or isinstance(value, str) and "{{" in value


def system_id(host: str, variables: Mapping) -> str:
    """Return the system ID of a host as a string, even if the inventory has a number."""
    return str(told(variables, "ovn_system_id", host) or host)


def system_ids(hostvars: Mapping[str, Mapping], hosts: Iterable[str]) -> dict[str, str]:
    """Return the system ID of each host. A name that is not in the inventory is taken as a system ID."""
    return {host: system_id(host, hostvars[host]) if host in hostvars else host for host in hosts}


def address(given: str, variables: Mapping) -> str:
    """Return `given` if it is an IP address, otherwise the host's default IPv4 address, which is empty without facts."""
    return given if ADDRESS.fullmatch(str(given)) else facts_of(variables).get("default_ipv4", {}).get("address", "")


def facts_of(variables: Mapping) -> Mapping:
    return variables.get("ansible_facts", {})


def reached_by(host: str, variables: Mapping) -> str:
    return told(variables, "ansible_host") or host
