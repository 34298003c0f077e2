# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about input that takes a host's address. The host may have it on an unrelated link; host_conflicts.py rejects the certain cases."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from ..base.addresses import Address, Prefix
from ..listener.addresses import listen_address
from ..state.document import Document
from ..state.listener import Listener
from ..state.nic import Nic
from ..state.nic_addressing import addressing
from ..state.settings import Settings
from ..state.uplink import Uplink


def input_warnings(resources: Iterable[tuple[str, tuple]], document: Document) -> Iterator[str]:
    """Yield the warnings for the resources of a task, whose addresses have been allocated."""
    for kind, identity in resources:
        if document.hosts.names and kind in HOST_CHECKS:
            yield from HOST_CHECKS[kind](document.entries[kind][identity], document)


def _taken(subject: str, value: Address | Prefix | None, document: Document, remedy: str = "Choose another address.") -> Iterator[str]:
    if value and (found := document.hosts.within(value)):
        yield f"{subject} takes a host's own address ({document.hosts.describe(found)}), which can make that host unreachable. {remedy}"


def _uplink(uplink: Uplink, document: Document) -> Iterator[str]:
    for version, side in uplink.sides.items():
        for span in side.ranges:
            if found := [each for each in document.hosts.within(span) if side.gateway and each != side.gateway.ip]:
                yield (
                    f"Uplink {uplink.name}: ipv{version}_ovn_ranges {span} contains a host's own address ({document.hosts.describe(found)}). "
                    "New routers skip the host addresses that a run knows. Exclude all hosts from the range."
                )


def _network(settings: Settings, document: Document) -> Iterator[str]:
    for version, side in settings.sides.items():
        prefix = f"Network {settings.name}: ipv{version}"
        if outer := document.networks[settings.name].outer.get(version):
            remedy = (
                f"Change volatile_network_ipv{version}_address."
                if version in settings.fixed
                else f"To move the router, exclude the address from the uplink's ipv{version}_ovn_ranges."
            )
            yield from _taken(f"The router of network {settings.name}", outer.ip, document, remedy)
        yield from _taken(f"{prefix}_nat_address", side.nat_address if side.nat else None, document)
        if settings.options.get("bridge_external_interfaces") or settings.options.get("tunnels"):
            # Hosts can be members of a network that extends beyond OVN.
            yield from _taken(f"{prefix}_address", side.router, document)
        elif side.subnet and (found := document.hosts.within(side.subnet)):
            # A host can also be attached through a NIC of its own.
            attached = {each for nic in document.nics_of(settings.name) for each in (*addressing(nic, document).known, *nic.shared)}
            if found := [each for each in found if each not in attached]:
                yield (
                    f"{prefix}_address {side.interface} contains a host's own address ({document.hosts.describe(found)}), which instances "
                    "then cannot reach through the router. Choose a subnet that the hosts do not use."
                )


def _listener(listener: Listener, document: Document) -> Iterator[str]:
    if listener.host is None:
        yield from _taken(
            f"The listen_address of {listener.title}",
            listen_address(listener, document),
            document,
            "Choose another address. To publish ports of the host of a managed bridge, set the host option.",
        )


def _nic(nic: Nic, document: Document) -> Iterator[str]:
    for prefix in nic.published:
        yield from _taken(
            f"NIC {nic.instance} {nic.device} of network {nic.network}: ipv{prefix.version}_routes_external {prefix}", prefix, document
        )


HOST_CHECKS: dict[str, Callable[[Any, Document], Iterator[str]]] = {
    "uplinks": _uplink,
    "networks": _network,
    "network_forwards": _listener,
    "network_load_balancers": _listener,
    "network_nics": _nic,
}
