# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts whose packages have other names, or are somebody else's affair. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping

from ..errors import Fault, first_few
from .hosts import facts_of, told

# The fact that the module package_facts leaves.
PACKAGES = "ovn_installed_packages"
# What the distributions call it.
CENTRAL = re.compile(r"(openvswitch-)?ovn[\d.]*-central")


def manages(variables: Mapping, what: str) -> bool:
    """Whether the C(packages), or the C(services), of a host are left to the roles."""
    return _is_on(variables, f"ovn_manage_{what}")


def _is_on(variables: Mapping, name: str) -> bool:
    return str(told(variables, name, True)).lower() not in ("false", "no", "off", "0")


def lacks_central(variables: Mapping) -> bool:
    """Whether somebody has looked for the central packages on a host, and they are still to be installed."""
    packages = facts_of(variables).get(PACKAGES)
    if packages is None or "ovn-central" in packages or not manages(variables, "packages"):
        return False
    named = told(variables, "ovn_central_packages")
    return named[0] not in packages if named else not any(map(CENTRAL.fullmatch, packages))


def distribution_faults(hostvars: Mapping[str, Mapping], hosts: Iterable[str], central: Collection[str], known: Collection[str]) -> Iterator[Fault]:
    """What keeps the roles from working on these hosts. C(known) are the distributions that they have names for."""
    unknown: dict[str, list[str]] = {}
    for host in hosts:
        variables = hostvars[host]
        name = told(variables, "ovn_distribution") or facts_of(variables).get("os_family")
        if name and name not in known and (manages(variables, "packages") or manages(variables, "services")):
            unknown.setdefault(name, []).append(host)
        if host in central and not manages(variables, "services") and _is_on(variables, "ovn_tls"):
            yield Fault("ovn_tls", f"by ovn_manage_services the databases on {host} are not ours, and would not take certificates that the roles "
                                   "make. Set ovn_tls: false, and name theirs in ovn_ca_cert, ovn_certificate and ovn_private_key.")
    for name, some in unknown.items():
        yield Fault("ovn_distribution", f"the roles do not know the packages and services of {name}, on {first_few(some)}. Say which of "
                                        f"{', '.join(known)} it is like, or set ovn_manage_packages and ovn_manage_services to false.")
