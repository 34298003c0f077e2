# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reject a configuration in which port security or health checks would cut off an address.

A problem that is deployed already only causes a warning, unless the task lists the resource that has it. A rollback or a recovery always
only warns.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from ...errors import Lack
from ...model.marks import NETWORK_MARK, NIC_MARK
from ..base.addresses import Address as IpAddress
from ..base.addresses import Prefix, lies_in
from ..base.reading import Reading
from ..base.uses import Address
from ..listener.addresses import reserved
from ..listener.health import probed_versions, reserved_source
from ..listener.kinds import LISTENERS
from ..state.derived import derived, grouped
from ..state.document import Document
from ..state.nic import KIND as NICS
from ..state.nic import Nic
from ..state.nic_addresses import has_default_security, has_port_security, security_obstacle
from ..state.nic_addressing import addressing
from ..state.random_addresses import MOST_BLOCKS, assigned_blocks
from ..state.settings import Settings
from .guest_routes import ANYWHERE
from .port_security import can_use, own_addresses

NETWORKS, LOAD_BALANCERS = "networks", "network_load_balancers"
# The option that declares a route, its destination and its next hop.
Route = tuple[str, Prefix, IpAddress]


@dataclass(frozen=True)
class Conflict:
    """A problem, and the options that cause it. The error appears at the first one whose resource the task lists."""

    message: str
    causes: tuple[tuple[Address, str], ...]


def check_port_security_conflicts(
    touched: Collection[Address], readings: Mapping[Address, Reading], document: Document, former: Document, *, may_reject: bool
) -> None:
    """Record an error or a warning for each conflict that involves a resource which the task rewrites."""
    rewritten = set(touched)
    for name in sorted({identity[0] for kind, identity in touched if kind in (NETWORKS, NICS)}):
        conflicts = [each for each in _network_conflicts(name, document) if not rewritten.isdisjoint(dict(each.causes))]
        deployed = {each.message for each in _network_conflicts(name, former)} if conflicts else set()
        for conflict in conflicts:
            causes = [cause for cause in conflict.causes if cause[0] in rewritten]
            listed = [cause for cause in causes if not readings[cause[0]].is_remembered]
            resource, option = (listed or causes)[0]
            if may_reject and (listed or conflict.message not in deployed):
                readings[resource].fault(option, _clause(conflict.message))
            else:
                document.notices.append(conflict.message)
    for resource in (each for each in touched if not readings[each].is_remembered):
        for option, address in _new_references(resource, document, former):
            _check_reference(resource, option, address, readings[resource], document, may_reject=may_reject)


def _network_conflicts(name: str, document: Document) -> Iterator[Conflict]:
    """Yield the conflicts of a network and its NICs."""
    if name not in document.networks or document.networks[name].settings.provider:
        return
    settings, nics = document.networks[name].settings, document.nics_of(name)
    defaulted = [nic for nic in nics if has_default_security(nic, settings)]
    for nic in defaulted:
        if obstacle := security_obstacle(nic, settings):
            yield Conflict(f"Port security cannot limit {_label(nic)} to its own addresses, because {obstacle}", (_option_of(nic),))
    if defaulted and len(assigned_blocks(name, document)) > MOST_BLOCKS:
        yield Conflict(
            f"The MAC and IPv6 addresses in network {name} have more than {MOST_BLOCKS} different prefixes, which is too many for port "
            "security to permit random IPv6 addresses between them. Use MAC addresses that share their first three bytes, or set "
            "port_security: true or ipv6_dhcp_stateful: true on the network.",
            (((NETWORKS, (name,)), "port_security"), *(((NICS, nic.identity), "hwaddr") for nic in nics)),
        )
    yield from gateway_conflicts(settings, document)
    yield from _probe_conflicts(settings, document)


def gateway_conflicts(settings: Settings, document: Document) -> Iterator[Conflict]:
    """Yield a conflict for each NIC with port security that is the next hop to addresses which it does not declare."""
    for (option, prefix, hop), users in _route_users(settings, document).items():
        for nic in _holders(settings.name, document).get(hop, ()):
            is_only_user = users == [(NICS, nic.identity)]  # which is another error
            if has_port_security(nic, settings) and not (_is_routed_to(prefix, nic) or is_only_user):
                alternative = f", or add {prefix} to its ipv4_routes" if prefix.prefixlen > 1 else ""
                yield Conflict(
                    f"Port security drops the packets that {_label(nic)} routes as the gateway {hop} ({option}). "
                    f"Set port_security: false on that NIC{alternative}.",
                    (_option_of(nic), *((user, option) for user in users)),
                )


def _probe_conflicts(settings: Settings, document: Document) -> Iterator[Conflict]:
    """Yield a conflict for each next hop whose address OVN answers for, because health checks use it as their source."""
    name = settings.name
    for version in probed_versions(name, document):
        source = reserved_source(document.networks[name], version, document)
        balancers = [each for each in document.load_balancers_of(name) if each.is_probed and each.address.version == version]
        for (option, _prefix, hop), users in _route_users(settings, document).items():
            if hop == source:
                yield Conflict(
                    f"The health checks of network {name} need {hop} as their source address, but it is a gateway ({option}). "
                    "Give the gateway another address, or set healthcheck: false on the network's load balancers and pools.",
                    (*((user, option) for user in users), *(((LOAD_BALANCERS, each.identity), "healthcheck") for each in balancers)),
                )


def _route_users(settings: Settings, document: Document) -> dict[Route, list[Address]]:
    """Return the network and its NICs by the routes that they declare."""
    uses = [(route, (NETWORKS, settings.identity)) for route in _network_routes(settings)]
    uses += [(route, (NICS, nic.identity)) for nic in document.nics_of(settings.name) for route in _nic_routes(nic)]
    return grouped(uses)


def _network_routes(settings: Settings) -> list[Route]:
    """Return the routes that DHCP offers, except those through the router."""
    routes: list[Route] = [("ipv4_dhcp_routes", prefix, hop) for prefix, hop in settings.lease.routes]
    if settings.lease.gateway:
        routes.append(("ipv4_dhcp_gateway", ANYWHERE[4], settings.lease.gateway))
    return [(option, prefix, hop) for option, prefix, hop in routes if hop != settings.sides[4].router]


def _nic_routes(nic: Nic) -> list[Route]:
    return [(f"ipv{version}_gateway", ANYWHERE[version], hop) for version, hop in nic.gateways.items() if hop]


def _is_routed_to(prefix: Prefix, nic: Nic) -> bool:
    return any(lies_in(prefix, route) for route in nic.all_routes)


def _new_references(resource: Address, document: Document, former: Document) -> list[tuple[str, IpAddress]]:
    """Return the targets and gateways that a task adds to a resource, with their options."""
    stored = {address for _option, address in _references(resource, former)}
    return [(option, address) for option, address in _references(resource, document) if address not in stored]


def _references(resource: Address, document: Document) -> list[tuple[str, IpAddress]]:
    kind, identity = resource
    if kind not in (NETWORKS, NICS, *LISTENERS) or (entry := document.entries[kind].get(identity)) is None:
        return []
    if kind in LISTENERS:
        return entry.target_options
    routes = _network_routes(entry) if kind == NETWORKS else _nic_routes(entry)
    return [(option, hop) for option, _prefix, hop in routes]


def _check_reference(resource: Address, option: str, address: IpAddress, reading: Reading, document: Document, *, may_reject: bool) -> None:
    name = resource[1][0]
    if reading.faults or name not in document.networks or not is_undeclared(address, document.networks[name].settings, document):
        return
    if all((NICS, nic.identity) == resource for nic in document.nics_of(name)):
        return
    message = (
        f"No NIC of network {name} declares {address}, so port security would drop its traffic. Create that NIC first, add the address to "
        "the shared_addresses of the NICs that use it, or set port_security: false on them."
    )
    # The address may be that of an instance which the task lists as absent.
    if may_reject and name not in dict(document.absent_instances):
        reading.fault(option, Lack(_clause(message)))
    else:
        document.notices.append(message)


def is_undeclared(address: IpAddress, settings: Settings, document: Document) -> bool:
    """Return whether a network has NICs, and port security keeps an address of its subnet from all its ports."""
    side = settings.sides[address.version]
    if side.subnet is None or address not in side.subnet or address == side.router or not _is_closed(settings.name, document):
        return False
    if address in _holders(settings.name, document) or address in reserved(settings.name, document):
        return False
    return not any(can_use(addressing(nic, document), address, document) for nic in document.nics_of(settings.name))


@derived
def _is_closed(name: str, document: Document) -> bool:
    """Return whether a network has NICs, and no other guests or NICs without port security."""
    settings, nics = document.networks[name].settings, document.nics_of(name)
    if not nics or settings.host_ports() or not all(has_port_security(nic, settings) for nic in nics):
        return False
    switch, ports = document.observed.internal_switches.get(settings.names.internal_switch), document.observed.switch_ports_by_uuid
    stored = [ports[uuid] for uuid in switch.ports if uuid in ports] if switch else []
    # These are the ports of low-level tasks, LXD and Incus. The task may take some of them over.
    unmanaged = {port.name for port in stored if port.row["external_ids"].keys().isdisjoint((NETWORK_MARK, NIC_MARK))}
    return unmanaged <= {settings.names.internal_switch_port, *(nic.port for nic in nics)}


@derived
def _holders(name: str, document: Document) -> dict[IpAddress, list[Nic]]:
    """Return the NICs of a network by each of their own addresses."""
    return grouped((address, nic) for nic in document.nics_of(name) for address in own_addresses(addressing(nic, document)))


def _option_of(nic: Nic) -> tuple[Address, str]:
    return (NICS, nic.identity), "port_security"


def _label(nic: Nic) -> str:
    return f"NIC {nic.instance} {nic.device} of network {nic.network}"


def _clause(sentence: str) -> str:
    """Return a message in the form that follows the path of an option."""
    return sentence[0].lower() + sentence[1:]
