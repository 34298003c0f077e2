# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read and combine the lists in role variables and registered results."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import yaml

from ...module_utils.errors import Fault, InvalidInput
from ...module_utils.inventory.hosts import FAILURE

LISTS = (
    "ovn_uplinks",
    "ovn_networks",
    "ovn_network_acls",
    "ovn_network_address_sets",
    "ovn_network_forwards",
    "ovn_network_load_balancers",
    "ovn_network_peers",
    "ovn_instances",
    "ovn_expectations",
    "ovn_container_pools",
)
# The resource types that have the option host.
LISTENERS = ("network_forwards", "network_load_balancers")


def names(given: str | float | Iterable | None) -> list[str]:
    """Return the non-empty names in a list, or in a string separated by commas or newlines."""
    parts = ",".join(str(given).splitlines()).split(",") if isinstance(given, (str, int, float)) else given or ()
    return [name for part in parts if (name := str(part).strip())]


def host_listeners(document: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the forwards and load balancers of a stored configuration that publish ports on a host."""
    return [each for kind in LISTENERS for each in document.get(kind, ()) if each.get("host")]


def texts_for_lists(hostvars: Mapping[str, Mapping], host: str) -> list[str]:
    """Return the resource list variables that are strings on a host, ignoring unresolved templates."""
    variables = hostvars[host]

    def is_text(name: str) -> bool:
        try:
            value = variables.get(name)
        except FAILURE:
            return False
        return isinstance(value, str) and bool(value) and "{{" not in value

    return list(filter(is_text, LISTS))


def with_extra(hostvars: Mapping[str, Mapping], host: str, extra: object, only: str | None = None) -> dict[str, list]:
    """Return a host's resource lists with the items of `extra`, a dictionary or YAML, appended. `only` selects one list. Raises InvalidInput."""
    try:
        extra = yaml.safe_load(str(extra)) if isinstance(extra, str) else extra
    except yaml.YAMLError as exc:
        raise InvalidInput([Fault("ovn_extra", f"is not valid YAML: {' '.join(str(exc).split())}.")]) from None
    if not isinstance(extra, Mapping):
        raise InvalidInput(
            [Fault("ovn_extra", ("must be a dictionary that maps variable names to lists. Begin it with a line such as ovn_networks:"))]
        )
    lists: dict = {name: [] if items is None else items for name, items in extra.items()}
    faults = [Fault(f"ovn_extra.{name}", f"unknown key. Use one of {', '.join(LISTS)}.") for name in lists if name not in LISTS]
    faults += [
        Fault(f"ovn_extra.{name}", ("the value must be a list. Begin each entry with a dash."))
        for name, each in lists.items()
        if not isinstance(each, list)
    ]
    if faults:
        raise InvalidInput(faults)
    there = {name: hostvars[host].get(name) or [] for name in lists if only in (None, name)}
    return {name: [*its, *(each for each in lists[name] if each not in its)] for name, its in there.items()}


def without_key(entries: Iterable[Mapping], key: str) -> list[dict]:
    return [{name: entry[name] for name in entry if name != key} for entry in entries]


def host_values(hostvars: Mapping[str, Mapping], hosts: Iterable[str], variable: str, key: str) -> dict:
    """Return one key of a registered result by host, omitting the hosts on which it is empty."""
    return {host: value for host in hosts if (value := (hostvars[host].get(variable) or {}).get(key))}
