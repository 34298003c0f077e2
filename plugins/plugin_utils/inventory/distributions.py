# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the distribution of each host, and whether the roles manage its packages and services."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping

from ...module_utils.errors import Fault, first_few
from ...module_utils.inventory.hosts import facts_of, told
from .booleans import is_enabled

# The fact that the package_facts module sets.
PACKAGES = "ovn_installed_packages"
# The names of the OVN central package across distributions.
CENTRAL = re.compile(r"(openvswitch-)?ovn[\d.]*-central")


def manages(variables: Mapping, what: str) -> bool:
    """Return whether the roles manage a host's packages or services, as selected by `what`."""
    return _is_on(variables, f"ovn_manage_{what}")


def _is_on(variables: Mapping, name: str) -> bool:
    return (value := told(variables, name, True)) == "" or is_enabled(value)


def lacks_central(variables: Mapping) -> bool:
    """Return whether package facts show that the central packages still have to be installed on a host."""
    packages = facts_of(variables).get(PACKAGES)
    if packages is None or "ovn-central" in packages or not manages(variables, "packages"):
        return False
    named = told(variables, "ovn_central_packages")
    return named[0] not in packages if named else not any(map(CENTRAL.fullmatch, packages))


def distribution_faults(
    hostvars: Mapping[str, Mapping], hosts: Iterable[str], central: Collection[str], known: Collection[str]
) -> Iterator[Fault]:
    """Yield an error for each unsupported distribution or service setting. `known` are the supported distributions."""
    unknown: dict[str, list[str]] = {}
    for host in hosts:
        variables = hostvars[host]
        name = told(variables, "ovn_distribution") or facts_of(variables).get("os_family")
        if name and name not in known and (manages(variables, "packages") or manages(variables, "services")):
            unknown.setdefault(name, []).append(host)
        if host in central and not manages(variables, "services") and _is_on(variables, "ovn_tls"):
            yield Fault(
                "ovn_tls",
                (
                    f"ovn_manage_services is false on {host}, so this collection cannot configure TLS for the databases on that host. "
                    "Set ovn_tls: false to turn off certificate management. "
                    "To connect with your own certificates, set ovn_ca_cert, ovn_certificate and ovn_private_key."
                ),
            )
    for name, some in unknown.items():
        yield Fault(
            "ovn_distribution",
            (
                f"the OS family {name} on {first_few(some)} is not supported. "
                f"Set ovn_distribution to the most similar supported family ({', '.join(known)}), or set ovn_manage_packages and "
                "ovn_manage_services to false."
            ),
        )
