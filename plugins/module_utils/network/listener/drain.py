# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drain an instance: its load balancers send it no new connections, but keep the open ones.

ovn-northd selects a backend of a health-checked VIP only if it has an entry in ip_port_mappings, and translates the replies of every
backend in vips. A drained backend therefore loses only that entry. The NIC's port records the drain, which ends with the NIC.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from ...errors import Fault, InvalidInput, Lack, first_few
from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import DRAINED_MARK
from ...model.rows import Ref, Row
from ..base.addresses import Address
from ..base.memory import Remembered
from ..base.uses import Address as Resource
from ..state.document import Document
from ..state.nic import KIND as NICS
from ..state.nic import Nic
from ..state.nic_addressing import addressing
from .health import IPV6_PROBES, northd_release, unprobeable
from .load_balancer import LoadBalancer, load_balancer_vips
from .vips import Vip

# The logical port, address, port number and protocol of a Service_Monitor row.
Key = tuple[str, str, str, str]
# The first version of ovn-northd that skips a backend without a mapping.
SKIPS_UNMAPPED = (22, 3, 2)


@dataclass(frozen=True)
class Drain:
    """A request to drain all NICs that an instance has in a network, or to return them to service."""

    network: str
    instance: str
    is_drained: bool
    # The status of each backend, or None to drain even the last one.
    statuses: Mapping[Key, str | None] | None = None

    def nics(self, document: Document) -> list[Nic]:
        """Return the instance's NICs. Raise InvalidInput if it has none."""
        if self.network not in document.networks:
            raise InvalidInput([Fault("network", Lack(f"there is no network {self.network}. Create it first, or correct the name."))])
        if nics := [nic for nic in document.nics_of(self.network) if nic.instance == self.instance]:
            return nics
        problem = f"instance {self.instance!r} has no NIC in network {self.network}. Add the NIC first, or correct the name."
        raise InvalidInput([Fault("instance", Lack(problem))])

    def addresses(self, document: Document) -> set[Address]:
        """Return the addresses of the instance's NICs, including shared ones."""
        return {address for nic in self.nics(document) for address in (*addressing(nic, document).known, *nic.shared)}

    def balancers(self, document: Document) -> list[LoadBalancer]:
        """Return the load balancers that list the instance or one of its addresses."""
        addresses = self.addresses(document)
        balancers = [each for each in document.load_balancers_of(self.network) if isinstance(each, LoadBalancer)]
        return [each for each in balancers if self.instance in each.instances() or addresses.intersection(each.target_addresses)]

    def vips(self, document: Document) -> Iterator[tuple[LoadBalancer, Vip]]:
        """Yield the VIPs of which the instance is a backend."""
        addresses = self.addresses(document)
        for balancer in self.balancers(document):
            for vip in load_balancer_vips(balancer, document):
                if any(address in addresses for address, _port in vip.targets):
                    yield balancer, vip

    def probed(self, document: Document) -> set[Key]:
        """Return the instance's backends whose health check can succeed."""
        ports, network = _ports(self.nics(document), document), document.networks[self.network]
        for version in (4, 6):
            for address in unprobeable(network.name, version, document):
                ports.pop(address, None)
        return {key for _balancer, vip in self.vips(document) if can_drain(vip, document) for key in _keys(vip, ports)}

    def require_other_backends(self, document: Document) -> None:
        """Raise InvalidInput if a port that the instance serves has no other backend that is online."""
        if self.statuses is None:
            return
        own = _ports(self.nics(document), document)
        others = _ports([nic for nic in document.nics_of(self.network) if nic.identity not in document.drained], document)
        last = [
            (balancer, vip)
            for balancer, vip in self.vips(document)
            if can_drain(vip, document)
            and any(self.statuses.get(key) != "offline" for key in _keys(vip, own))
            and not any(self.statuses.get(key) == "online" for key in _keys(vip, others))
        ]
        if last:
            ports = first_few(f"{vip.protocol} port {vip.port} of {balancer.title}" for balancer, vip in last)
            problem = f"{self.instance!r} is the last usable backend of {ports}, which would then drop all new connections."
            raise InvalidInput([Fault("instance", f"{problem} {self._remedy(last, document)}")])

    def _remedy(self, vips: list[tuple[LoadBalancer, Vip]], document: Document) -> str:
        """Return how to get another backend for these VIPs. Waiting does not help for a drained one."""
        targets = {address for _balancer, vip in vips for address, _port in vip.targets}
        nics = [nic for nic in document.nics_of(self.network) if nic.identity in document.drained and nic.instance != self.instance]
        if drained := sorted({nic.instance for nic in nics if targets.intersection(addressing(nic, document).known)}):
            return f"These backends are drained: {first_few(drained)}. Return one with state: active, or set force: true."
        return "Wait until another backend is online, or set force: true."

    def port_rows(self, document: Document) -> list[Row]:
        """Return the change to the instance's ports."""
        columns = {"external_ids": Merge({DRAINED_MARK: "true" if self.is_drained else None})}
        return [Row(Ref(nb.LOGICAL_SWITCH_PORT, (nic.port,)), dict(columns)) for nic in self.nics(document)]


def can_drain(vip: Vip, document: Document) -> bool:
    """Return whether OVN stops selecting the drained backends of a VIP."""
    oldest = IPV6_PROBES if vip.targets[0][0].version == 6 else SKIPS_UNMAPPED
    return vip.probe is not None and not () < northd_release(document.observed.northd) < oldest


def _ports(nics: list[Nic], document: Document) -> dict[Address, str]:
    """Return the logical port of each address of the enabled NICs."""
    return {address: nic.port for nic in nics if nic.enabled and nic.connected for address in addressing(nic, document).known}


def _keys(vip: Vip, ports: Mapping[Address, str]) -> list[Key]:
    return [(ports[address], str(address), str(port), vip.protocol) for address, port in vip.targets if address in ports]


def drained_nics(homes: Mapping[Resource, list[Remembered]], drain: Drain | None = None) -> frozenset[tuple[Any, ...]]:
    """Return the identities of the stored NICs that are drained after a request."""
    found = {identity for (kind, identity), rows in homes.items() if kind == NICS and rows[0].marks.get(DRAINED_MARK) == "true"}
    if drain is None:
        return frozenset(found)
    own = {identity for kind, identity in homes if kind == NICS and identity[:2] == (drain.network, drain.instance)}
    return frozenset(found | own if drain.is_drained else found - own)
