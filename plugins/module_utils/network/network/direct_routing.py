# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep machines on the uplink from using a router as their next hop to the private addresses behind it.

The rules are on the external switch, which sees packets before NAT. Replies and forwarded connections therefore never match, and the
rules need no connection tracking.
"""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_network

from ...errors import sure
from ...model import northbound as nb
from ...model.rows import Ref, Row, row
from ..acl.splitting import value_set
from ..base.addresses import Prefix
from ..base.refs import derived_marks
from ..listener.addresses import is_internal, listen_address
from ..listener.uplink_use import listeners
from ..nic.route_nat import translated_routes
from ..state.document import Document, Network

# Low priorities, so that a user's own rules on the switch take precedence.
PRIVATE_PRIORITY, EXEMPT_PRIORITY = 10, 11


def direct_routing_rows(network: Network, document: Document) -> list[Row]:
    """Return the ACLs that drop the packets for a network's private addresses before they get to its router."""
    settings, names = network.settings, network.names
    if settings.allows_direct_routing or not network.outer:
        return []
    # The rules are from-lport, because a sender could skip a to-lport rule by using the source MAC address of health checks.
    # The routers of OVN 23.03 and 25.03 also forward unicast packets that are sent to a multicast MAC address.
    to_router = f"eth.dst == {settings.mac}"
    rules = []
    for version in settings.sides:
        if private := private_prefixes(network, version, document):
            # Without an uplink address, the routes of all NICs are private too.
            destinations = value_set(private) if version in network.outer else f"${names.routes(version)}"
            rules.append((PRIVATE_PRIORITY, f"({to_router} || eth.mcast) && ip{version}.dst == {destinations}", "drop"))
            rules += [(EXEMPT_PRIORITY, f"{to_router} && {each}", "allow") for each in _exemptions(network, private, document)]
    switch = Ref(nb.LOGICAL_SWITCH, (settings.shared_switch or names.external_switch,))
    label, marks = f"/* {names.base} */", derived_marks(names)
    return [
        row(nb.ACL, ("from-lport", priority, f"{match} {label}", None), {"action": action, "external_ids": marks}, parent=switch)
        for priority, match, action in rules
    ]


def private_prefixes(network: Network, version: int, document: Document) -> list[Prefix]:
    """Return the subnet and the translated routes of a network, if it has NAT or no uplink address in this IP version."""
    side = network.settings.sides[version]
    if side.subnet is None or (version in network.outer and not side.nat):
        return []
    routes = {prefix for nic in document.nics_of(network.name) for prefix in translated_routes(nic, network.settings)}
    return [side.subnet, *sorted((prefix for prefix in routes if prefix.version == version), key=str)]


def _exemptions(network: Network, private: list[Prefix], document: Document) -> Iterator[str]:
    """Yield the matches for a managed bridge's own host, and for the public addresses that lie within the private prefixes."""
    uplink, version = sure(network.settings.uplink), private[0].version
    if version not in network.outer:
        return
    if uplink.bridge:
        yield f"ip{version}.src == {sure(uplink.sides[version].gateway).ip}"
    public = _public_prefixes(network, version, document)
    if enclosed := sorted({str(prefix) for prefix in public if any(map(prefix.overlaps, private))}):
        yield f"ip{version}.dst == {value_set(enclosed)}"


def _public_prefixes(network: Network, version: int, document: Document) -> list[Prefix]:
    """Return the destinations that the network has on the uplink. Only a NIC's route can overlap listen addresses and external routes."""
    addresses = [network.outer[version].ip, network.settings.sides[version].nat_address]
    external: list[Prefix] = []
    if network.settings.may_translate_public_routes:
        listening = [listen_address(each, document) for each in listeners(network.name, document) if not each.host]
        addresses += [each for each in listening if each and not is_internal(each, network)]
        external = [prefix for nic in document.nics_of(network.name) for prefix in nic.external[version]]
    return [*(ip_network(each) for each in addresses if each and each.version == version), *external]
