# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists as operators write them, and as hosts leave them. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ..errors import Fault, InvalidInput
from .hosts import FAILURE

LISTS = ("ovn_uplinks", "ovn_networks", "ovn_network_acls", "ovn_network_address_sets", "ovn_network_forwards", "ovn_network_load_balancers",
         "ovn_network_peers", "ovn_instances", "ovn_expectations")


def names(given: str | Iterable) -> list[str]:
    """Those of a list, or of a text with commas or lines."""
    parts = ",".join(given.splitlines()).split(",") if isinstance(given, str) else given
    return [name for part in parts if (name := str(part).strip())]


def texts_for_lists(hostvars: Mapping[str, Mapping], host: str) -> list[str]:
    """The lists of the roles that are texts there. What follows from facts that nobody has yet is none."""
    variables = hostvars[host]

    def is_text(name: str) -> bool:
        try:
            value = variables.get(name)
        except FAILURE:
            return False
        return isinstance(value, str) and bool(value) and "{{" not in value

    return list(filter(is_text, LISTS))


def with_extra(hostvars: Mapping[str, Mapping], host: str, extra: object, only: str | None = None) -> dict[str, list]:
    """The lists that C(extra) names, or C(only) one, as they are on a host, with its entries after those that are there. Raises InvalidInput."""
    if not isinstance(extra, Mapping):
        raise InvalidInput([Fault("ovn_extra", "must name the lists that it adds to. Begin it with a line such as ovn_networks:")])
    faults = [Fault(f"ovn_extra.{name}", f"is none of the lists {', '.join(LISTS)}. Correct the name.") for name in extra if name not in LISTS]
    faults += [Fault(f"ovn_extra.{name}", "must be a list. Begin each entry with a dash.") for name, each in extra.items() if not isinstance(each, list)]
    if faults:
        raise InvalidInput(faults)
    there = {name: hostvars[host].get(name) or [] for name in extra if only in (None, name)}
    return {name: [*its, *(each for each in extra[name] if each not in its)] for name, its in there.items()}


def without_key(entries: Iterable[Mapping], key: str) -> list[dict]:
    return [{name: entry[name] for name in entry if name != key} for entry in entries]


def host_values(hostvars: Mapping[str, Mapping], hosts: Iterable[str], variable: str, key: str) -> dict:
    """A key of a result that hosts have registered, by host, of those where it holds something."""
    return {host: value for host in hosts if (value := (hostvars[host].get(variable) or {}).get(key))}
