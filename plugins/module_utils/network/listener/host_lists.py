# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the backends that a health check excludes while they run on another than the first of their hosts.

Only the main chassis of a port sends probes, and OVN cannot exempt one backend from the health check of a VIP.
"""

from __future__ import annotations

from collections.abc import Iterator

from ..base.addresses import Address
from ..state.derived import derived
from ..state.document import Document
from ..state.nic import Nic
from ..state.nic_addressing import addressing
from .health import unprobeable
from .load_balancer import LoadBalancer
from .targets import nics_by_instance


def newly_excluded(balancer: LoadBalancer, document: Document) -> list[Nic]:
    """Return the NICs with a host list that share a health check with a backend that keeps it on, unless they did before."""
    former = document.former_listener(balancer)
    deployed: set[tuple[str, ...]] = set()
    for nics, is_complete in _checked_groups(former, document) if former else ():
        # A deleted NIC may have kept the health check on.
        if not is_complete or any(_is_probeable(nic, balancer, document) for nic in nics):
            deployed |= {nic.identity for nic in nics if (stored := document.former_nic(nic.identity)) and stored.has_chassis_list}
    found: dict[tuple[str, ...], Nic] = {}
    for nics, _is_complete in _checked_groups(balancer, document):
        if any(_is_probeable(nic, balancer, document) for nic in nics):
            found |= {nic.identity: nic for nic in nics if nic.has_chassis_list and nic.identity not in deployed}
    return list(found.values())


def _checked_groups(balancer: LoadBalancer, document: Document) -> Iterator[tuple[list[Nic], bool]]:
    """Yield the NICs behind each entry of the option ports that has a health check, and whether every backend has one."""
    for port in balancer.ports:
        if port.pool and port.pool.probe:
            by_instance = nics_by_instance(balancer.network, document)
            members = [by_instance.get(member.instance, []) for member in port.pool.members]
            yield [nic for nics in members for nic in nics], all(members)
        elif balancer.probe:
            by_address = _nics_by_address(balancer.network, document)
            nics = [by_address[address] for address, _ports in port.targets if address in by_address]
            yield nics, len(nics) == len(port.targets)


def _is_probeable(nic: Nic, balancer: LoadBalancer, document: Document) -> bool:
    version = balancer.address.version
    reasons = unprobeable(balancer.network, version, document)
    return any(each.version == version and each not in reasons for each in addressing(nic, document).known)


@derived
def _nics_by_address(network: str, document: Document) -> dict[Address, Nic]:
    return {address: nic for nic in document.nics_of(network) for address in addressing(nic, document).known}
