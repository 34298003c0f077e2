# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Allocate IPv4 addresses to NICs that have no static one. IPv6 addresses are derived from MAC addresses."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from ...errors import first_few, never
from ...model.rows import Guard
from ..base.addresses import Address, handed_out
from ..base.reading import Reading
from ..listener.addresses import reserved
from ..state.document import Document
from ..state.nic import KIND, Nic
from ..state.nic_addresses import is_assignable, is_dynamic
from ..state.nic_addressing import addressing, former_addressing
from ..state.settings import Settings
from ..state.switch_port import SwitchPort
from .references import Reference, all_references, service_references
from .reserved_ranges import reserved_ranges
from .shared_addresses import shared_addresses

# A resource's type and identity.
Resource = tuple[str, tuple]


def allocate_nics(
    document: Document,
    touched: Iterable[Resource],
    readings: Mapping[Resource, Reading],
    preferred: Mapping[str, Address | None],
    former: Document | None = None,
) -> list[Guard]:
    """Store new addresses for the NICs among C(touched) in C(document.allocated), and return the transaction's preconditions.

    C(preferred) maps port names to the addresses that a rollback restores; None releases the current one. C(former) is the stored
    configuration. An exhausted range is recorded as an error in C(readings).
    """
    by_network: dict[str, list[Nic]] = {}
    for kind, identity in touched:
        if kind == KIND and identity[0] in document.networks:
            by_network.setdefault(identity[0], []).append(document.entries[KIND][identity])
    guards: list[Guard] = []
    for name, nics in by_network.items():
        settings = document.networks[name].settings
        dynamic = [nic for nic in nics if is_dynamic(nic, settings)] if settings.sides[4].subnet else []
        pending = [nic for nic in dynamic if nic.port in preferred or not _keeps_address(nic, document)]
        if pending:
            rewritten = {nic.port for nic in nics}
            used = _used_addresses(settings, pending, rewritten, document)
            _reuse(pending, settings, used, preferred, document)
            withheld = _allocate([nic for nic in pending if nic.port not in document.allocated], settings, used, document, former)
            _report_exhaustion([nic for nic in pending if document.allocated[nic.port] is None], settings, readings, document, withheld)
            guards += _preconditions(settings, document)
        else:
            # ovn-northd must not reassign an address between reading it and making it permanent.
            guards += [port.unchanged() for nic in dynamic if (port := document.observed.switch_ports[nic.port]).is_dynamic]
    document.derived.clear()
    return guards


def released_addresses(document: Document, changed: Iterable[Resource]) -> dict[str, str]:
    """Return the allocated IPv4 addresses that the NICs among C(changed) lose or make static, by port name."""
    released = {}
    for kind, identity in changed:
        former = document.former_nic(identity) if kind == KIND else None
        if former and (address := _former_allocation(former, document)):
            nic = document.entries[KIND].get(identity)
            if nic is None or 4 in nic.fixed or address not in addressing(nic, document).known:
                released[former.port] = str(address)
    return released


def report_abandoned(document: Document, changed: Iterable[Resource]) -> None:
    """Warn about addresses that the NICs among C(changed) lose while the network still sends traffic to them."""
    lost: dict[str, dict[Address, Nic]] = {}
    for kind, identity in changed:
        former = document.former_nic(identity) if kind == KIND and identity[0] in document.networks else None
        if former and (before := former_addressing(former, document)):
            nic = document.entries[KIND].get(identity)
            kept = [*addressing(nic, document).known, *nic.shared] if nic else []
            for address in (each for each in (*before.known, *former.shared) if each not in kept):
                lost.setdefault(former.network, {})[address] = former
    for network, holders in lost.items():
        references = [each for each in dict.fromkeys(service_references(network, document)) if each.address in holders]
        held = (
            {address for nic in document.nics_of(network) for address in (*addressing(nic, document).known, *nic.shared)}
            if references
            else set()
        )
        document.notices += [
            f"{_label(holders[each.address])} no longer has the address {each.address}, which is still used by {each.user}. "
            "Update that resource, or give the address to another NIC."
            for each in references
            if each.address not in held
        ]


def _label(nic: Nic) -> str:
    return f"NIC {nic.instance} {nic.device} of network {nic.network}"


def check_kept(settings: Settings, document: Document, reading: Reading) -> None:
    """Record an error if a change within a subnet revokes allocated addresses, unless it is forced.

    Instances keep using such addresses until their leases expire.
    """
    former = document.former_network(settings.identity)
    if reading.is_remembered or document.force or former is None or former.addressing == settings.addressing:
        return
    nics = document.nics_of(settings.name) if former.sides[4].subnet == settings.sides[4].subnet else []
    losing = [
        (nic, address)
        for nic in nics
        if is_dynamic(nic, settings) and (address := _former_allocation(nic, document)) and not is_assignable(address, settings)
    ]
    if losing:
        option = "ipv4_address" if settings.sides[4].router in [address for _nic, address in losing] else "ipv4_dhcp_ranges"
        names = first_few(f"{nic.instance} {nic.device} ({address})" for nic, address in losing)
        reading.fault(
            option,
            (
                f"this change revokes the dynamic addresses of {len(losing)} NIC(s): {names}. "
                "The instances would keep using them until their leases expire. "
                "Set ipv4_address on these NICs to keep their addresses, or set force: true (-e ovn_networks_force=true)."
            ),
        )


def _former_allocation(nic: Nic, document: Document) -> Address | None:
    """Return the IPv4 address that was allocated to a NIC before this task."""
    before = former_addressing(nic, document)
    if before is None or not is_dynamic(before.nic, before.settings):
        return None
    return next((address for address in before.known if address.version == 4), None)


def _keeps_address(nic: Nic, document: Document) -> bool:
    """Return whether a NIC's port has a usable address. A formerly static one does not count, because the task may give it to another NIC."""
    former = document.former_nic(nic.identity)
    return addressing(nic, document).addresses is not None and not (former and 4 in former.fixed)


def _ports(settings: Settings, document: Document) -> list[SwitchPort]:
    """Return all ports of a network's internal switch."""
    switch, ports = document.observed.internal_switches.get(settings.names.internal_switch), document.observed.switch_ports_by_uuid
    return [ports[uuid] for uuid in sorted(switch.ports) if uuid in ports] if switch else []


def _used_addresses(settings: Settings, pending: list[Nic], rewritten: set[str], document: Document) -> set[Address]:
    """Return the addresses that are unavailable to the C(pending) NICs. C(rewritten) names the ports that this task writes."""
    nics, waiting = document.nics_of(settings.name), {nic.port for nic in pending}
    stored = {port.name: port for port in _ports(settings, document)}
    deleted = (stored.keys() & document.former_nic_ports) - {nic.port for nic in nics}
    return {
        *reserved(settings.name, document),
        *shared_addresses(settings.name, document),
        *(address for nic in nics if nic.port not in waiting for address in addressing(nic, document).known),
        *(address for name in stored.keys() - rewritten - deleted for address in stored[name].ipv4_addresses()),
    }


def _reuse(nics: list[Nic], settings: Settings, used: set[Address], preferred: Mapping[str, Address | None], document: Document) -> None:
    """Give each NIC its preferred address, else its current one, if that is available. Add these addresses to C(used)."""
    current = {
        nic.port: document.observed.ipv4_address((document.former_nic(nic.identity) or nic).port)
        for nic in nics
        if nic.port not in preferred or preferred[nic.port]
    }
    for candidates in (preferred, current):
        for nic in nics:
            address = candidates.get(nic.port)
            if address and nic.port not in document.allocated and address not in used and is_assignable(address, settings):
                document.allocated[nic.port] = address
                used.add(address)


def _allocate(nics: list[Nic], settings: Settings, used: set[Address], document: Document, former: Document | None) -> str:
    """Give each NIC the lowest free address, else None. Return a description of the free addresses that were skipped.

    An address that a stored resource refers to belongs to some other host. A reference that this task adds may be meant for a new NIC.
    """
    if not nics:
        return ""
    references = list(all_references(settings.name, document))
    stored = {each.address for each in all_references(settings.name, former) if each.grants} if former and references else set()
    withheld = {each.address: each for each in references if each.grants and each.address in stored}
    users = {each.address: each.user for each in references}
    blocks = reserved_ranges(settings, document)
    free = (
        each
        for is_reserved in (False, True)
        for each in _free_addresses(settings, used)
        if each not in document.hosts.names and any(each in block for block in blocks) == is_reserved
    )
    skipped: list[Reference] = []
    for nic in nics:
        while (address := next(free, None)) and address in withheld:
            skipped.append(withheld[address])
        document.allocated[nic.port] = address
        document.notices += [
            f"{_label(nic)} gets {address} from the reserved range {block}, because no other address is free. "
            "A container pool cannot grow beyond that address. Extend the network's subnet or ipv4_dhcp_ranges."
            for block in blocks
            if address and address in block
        ]
        if address and address in users:
            document.notices.append(
                f"{_label(nic)} gets the automatic address {address}, which is used by {users[address]}. "
                "Set ipv4_address on the intended NIC, because automatic addresses depend on the order of creation."
            )
    description = first_few(f"{each.address} ({each.user})" for each in skipped)
    if skipped:
        document.notices.append(
            f"New NICs of network {settings.name} do not get these addresses, because other resources refer to them: "
            f"{description}. If a NIC should have one of them, set its ipv4_address."
        )
    return description


def _free_addresses(settings: Settings, used: set[Address]) -> Iterator[Address]:
    """Yield the free IPv4 addresses of a network in ascending order."""
    side = settings.sides[4]
    addresses = (part.first + offset for part in handed_out(side.subnet or never(), side.ranges) for offset in range(part.size))
    return (address for address in addresses if address not in used and is_assignable(address, settings))


def _preconditions(settings: Settings, document: Document) -> list[Guard]:
    """Return the preconditions that no port has taken an address since the switch was read.

    Managed ports need none here: document/guards.py covers their configuration and their recorded addresses.
    """
    switch = document.observed.internal_switches.get(settings.names.internal_switch)
    return [switch.unchanged(), *(port.unchanged() for port in _ports(settings, document) if not port.is_managed)] if switch else []


def _report_exhaustion(
    nics: list[Nic], settings: Settings, readings: Mapping[Resource, Reading], document: Document, withheld: str
) -> None:
    """Record one error for all NICs that got no address, except unlisted ones that an earlier release already left without one."""
    listed = [reading for nic in nics if not (reading := readings[KIND, nic.identity]).is_remembered]
    if not listed and not any((before := former_addressing(nic, document)) and before.addresses is not None for nic in nics):
        return
    side, names = settings.sides[4], first_few(f"{nic.instance} {nic.device}" for nic in nics)
    reading = listed[0] if listed else readings["networks", settings.identity]
    reading.fault(
        "ipv4_dhcp_ranges" if side.ranges and not listed else "ipv4_address",
        (
            f"no free IPv4 address is left in {', '.join(map(str, side.ranges)) or side.subnet} of network {settings.name} "
            f"for {len(nics)} NIC(s): {names}. Extend the network's subnet or ipv4_dhcp_ranges, or delete unused NICs or ports."
            + (f" Other resources refer to these addresses, so a NIC gets them only through ipv4_address: {withheld}." if withheld else "")
        ),
    )
