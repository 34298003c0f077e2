# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The NIC resource type: what a NIC references, and which resources are recomputed when it changes."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Mapping
from typing import Any

from ...model import northbound as nb
from ..acl.default_actions import has_filters, is_filtered
from ..acl.dependents import member_dependents, usage_dependents
from ..acl.log_meter import enables_logging, has_own_meter
from ..base.reading import Reading
from ..base.uses import Address
from ..listener.addresses import listeners_by_address
from ..listener.kinds import LISTENERS
from ..listener.shared_rows import resolver_listeners
from ..listener.uplink_use import listeners
from ..state.document import Document
from ..state.kind import Kind, acls_of, its_network, network_of
from ..state.nic import Nic
from ..state.random_addresses import port_security_dependents
from ..state.settings import Settings
from .check import check_nic
from .dhcp import nic_dhcp_rows
from .dns_bypass import exposed_nics
from .dns_claims import has_irregular_name
from .guest_routes import route_dependents
from .host_witnesses import additional_chassis
from .port_security import has_secured_nics, uses_port_security
from .read import network_around, read_nic
from .resolvers import diverted_servers
from .route_nat import translated_routes
from .rows import nic_absent, nic_rows, nic_scopes
from .tunnel_guard import tunnel_address_guards


def _nic(options: dict) -> tuple:
    return options["network"], options["instance"], options.get("name") or "eth0"


def _network_around(reading: Reading, entries: Mapping) -> Hashable:
    settings = entries["networks"].get((reading.get("network"),))
    return network_around(settings) if settings else None


def _of_nic(identity: tuple, document: Document, former: Document) -> list[Address]:
    """Return the resources to recompute when a NIC changes.

    They include the network, if its active ACLs, port security filters, shared addresses, promiscuous NICs, or external or translated
    routes change, the peerings that route to the NIC, the NICs that lose or gain random addresses, and the forwards and load balancers
    whose targets are derived from NICs.
    """
    nics = [side.entries["network_nics"].get(identity) for side in (document, former)]
    network = identity[0]
    own_network: Address = ("networks", (network,))
    acls = {acl for nic in nics if nic for acl in nic.acls}
    found: list[Address] = []
    changed_acls = {acl for acl in acls if document.is_in_force(acl, network) != former.is_in_force(acl, network)}
    if changed_acls:
        found += [own_network, *usage_dependents(changed_acls, network, document)]
    found += member_dependents(identity, document)
    found += port_security_dependents(network, document, former)
    changes_regularity = _changes_regularity(nics, network, document)
    if _affects_network(nics, network, document, former) or changes_regularity:
        found.append(own_network)
    if changed_acls or changes_regularity or any(nic and nic.has_prefixes for nic in nics):
        found += [("network_peers", each.identity) for each, _other in document.peers_of(network)]
    found += _route_dependents(nics, identity, document)
    # These are the same for all NICs of the network.
    if document.cache.setdefault(("NIC that rewrites the listeners", network), identity) == identity:
        found += [(each.kind, each.identity) for each in listeners(network, document) if each.follows_nics]
    return found


def _route_dependents(nics: list[Nic | None], identity: tuple, document: Document) -> list[Address]:
    """Return the resources whose rows for instances with several NICs depend on the change between two forms of a NIC."""
    network, instance, _device = identity
    changes_routes = len({tuple(nic.all_routes if nic and nic.enabled else ()) for nic in nics}) > 1
    changes_role = len({bool(nic and nic.other_nics) for nic in nics}) > 1
    now, before = nics
    changes_sibling = bool(now and before and now.other_nics and now.options != before.options)
    if not (changes_routes or changes_role or changes_sibling):
        return []
    networks = [network, *(peer.name for _peering, peer in document.peers_of(network))]
    own_network: list[Address] = [("networks", (network,))] if changes_role else []
    return own_network + route_dependents(networks, document, None if changes_routes else instance)


def _affects_network(nics: list[Nic | None], network: str, document: Document, former: Document) -> bool:
    """Return whether the change between two forms of a NIC changes its network's rows, apart from the ACLs.

    Every check runs, because what it reads becomes a precondition of the transaction.
    """
    reasons = [_may_be_unreadable(nics, document), _affects_port_security(nics, network, document, former)]
    if network in document.networks:
        settings = document.networks[network].settings
        reasons.append(_affects_nat(nics, settings))
        reasons.append(_affects_exemptions(nics, settings))
        reasons.append(_affects_resolvers(nics, settings, document))
        reasons.append(_affects_trunk(nics, settings))
        reasons.append(_affects_log_meter(nics, settings))
        reasons.append(_affects_witnesses(nics, settings))
        reasons.append(_affects_filters(nics, settings, document, former))
    reasons.append(bool(exposed_nics(network, document)) != bool(exposed_nics(network, former)))
    reasons.append(_affects_publishing(nics, network, document))
    return any(reasons)


def _changes_regularity(nics: list[Nic | None], network: str, document: Document) -> bool:
    """Return whether a NIC gets or loses a DNS name that can equal one of a peer."""
    if network not in document.networks:
        return False
    return len({bool(nic and has_irregular_name(nic, document.networks[network].settings)) for nic in nics}) > 1


def _may_be_unreadable(nics: list[Nic | None], document: Document) -> bool:
    """Return whether a deleted NIC may be one whose stored configuration is corrupt. The network's rules may still list it."""
    return not any(nics) and any(home.kind == "network_nics" for home in document.observed.unread)


def _affects_port_security(nics: list[Nic | None], network: str, document: Document, former: Document) -> bool:
    shared_addresses = {nic.shared if nic else () for nic in nics}
    loses_last = has_secured_nics(network, former) and not has_secured_nics(network, document)
    return loses_last or len(shared_addresses) > 1 or uses_port_security(network, document) != uses_port_security(network, former)


def _affects_filters(nics: list[Nic | None], settings: Settings, document: Document, former: Document) -> bool:
    """Return whether the network gets its first filtered NIC, or loses its last one."""
    if settings.acls or settings.name not in former.networks or len({bool(nic and is_filtered(nic, settings)) for nic in nics}) == 1:
        return False
    return len({has_filters(side.networks[settings.name], side) for side in (document, former)}) > 1


def _affects_nat(nics: list[Nic | None], settings: Settings) -> bool:
    routes = {translated_routes(nic, settings) for nic in nics}
    return len(routes) > 1


def _affects_exemptions(nics: list[Nic | None], settings: Settings) -> bool:
    """Return whether external routes change that may lie in a translated route (network/direct_routing.py)."""
    external_routes = {nic.published if nic else () for nic in nics}
    return len(external_routes) > 1 and settings.may_translate_public_routes


def _affects_trunk(nics: list[Nic | None], settings: Settings) -> bool:
    modes = {bool(nic and nic.promiscuous) for nic in nics}
    return bool(settings.provider) and len(modes) > 1


def _affects_log_meter(nics: list[Nic | None], settings: Settings) -> bool:
    modes = {bool(nic and enables_logging(nic)) for nic in nics}
    return len(modes) > 1 and not has_own_meter(settings)


def _affects_witnesses(nics: list[Nic | None], settings: Settings) -> bool:
    chassis = {additional_chassis(nic, settings) for nic in nics}
    return len(chassis) > 1


def _affects_publishing(nics: list[Nic | None], network: str, document: Document) -> bool:
    """Return whether the network starts or stops having NICs with addresses on an uplink."""
    uplinks = {nic.uplink for nic in nics if nic and nic.uplink and nic.published}
    return any(document.has_publishers(network) != (network in document.publishing.get(uplink, ())) for uplink in uplinks)


def _affects_resolvers(nics: list[Nic | None], settings: Settings, document: Document) -> bool:
    """Return whether the change between two forms of a NIC can change the rules for the network's DNS servers."""
    if len({diverted_servers(nic, settings) for nic in nics}) > 1:
        return True
    return any(nic.instance in each.instances() for each in resolver_listeners(settings, document) for nic in nics if nic)


def _published_by_nic(nic: Nic) -> list[tuple]:
    return [(nic.uplink,)] if nic.uplink and nic.published else []


def _dhcp_uplink(nic: Nic) -> list[tuple]:
    """Return the uplink whose DNS servers are in the NIC's own DHCP options."""
    return [(nic.uplink,)] if nic.uplink and nic.overrides_dhcp else []


def _nic_around(nic: Nic) -> list[tuple]:
    return [(nic.network, nic.instance, nic.nested)] if nic.nested else []


def _sources_of(kind: str) -> Callable[[Any, Document], list[tuple]]:
    """Return a function that finds the forwards or load balancers whose listen addresses a NIC uses for SNAT."""
    return lambda nic, document: [
        each.identity
        for address in nic.egress.values()
        for each in listeners_by_address(nic.network, document).get(address, ())
        if each.kind == kind
    ]


NICS = Kind(
    plural="network_nics",
    title="NIC",
    home=nb.LOGICAL_SWITCH_PORT,
    identity=_nic,
    read=read_nic,
    around=_network_around,
    check=check_nic,
    rows=nic_rows,
    scopes=nic_scopes,
    absent=nic_absent,
    guards=lambda nic, document: tunnel_address_guards(nic.network, document),
    followers=_of_nic,
    networks=its_network,
    neighbours=tuple(LISTENERS),
    publishes_on=_published_by_nic,
    as_user="NIC {1} {2} of network {0}".format,
    references={"networks": network_of, "network_acls": acls_of, "network_nics": _nic_around, "uplinks": _dhcp_uplink},
    told_rows=lambda nic, document: list(nic_dhcp_rows(nic, document).values()),
    draws_on={kind: _sources_of(kind) for kind in LISTENERS},
)
