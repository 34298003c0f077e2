# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The northbound rows of a peering between sites. No I/O.

    network's router --- transit router --- transit switch --- the other site's transit router

The network's router is not attached to the transit switch itself. A second gateway port would disable its load balancers in OVN 23.03 and
make its NAT rules ambiguous, and ovn-ic would advertise its uplink and its local peers to the other site.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ...model import northbound as nb
from ...model import values
from ...model.edits import Merge
from ...model.marks import INTERCONNECT_MARK, SITE_MARK
from ...model.rows import Ref, Row, Scope, row
from ...network.base.addresses import Prefix
from ...network.base.names import Names
from ...network.gateway.witness import group_and_port, witness_member_rows
from .layout import Layout
from .peering import TRANSIT_ADDRESSES, Peering
from .state import Network

# The transit router's port towards the network. ovn-ic does not advertise link-local addresses. OVN derives the IPv6 one from the MAC address.
LINK_MAC, LINK_ADDRESSES = "02:00:00:1c:00:03", {4: "169.254.100.5", 6: "fe80::ff:fe1c:3"}
ALLOW_PRIORITY, DROP_PRIORITY = 600, 500


def peering_rows(peering: Peering, network: Network, remote: Sequence[Prefix], layout: Layout) -> list[Row]:
    """Return all rows except the port on the transit switch."""
    rows = [
        *_transit_router(peering, network, layout),
        *_witness(peering, network, layout),
        *_network_router(peering, network, [prefix for prefix in remote if prefix.version in network.addresses]),
    ]
    for each in rows:
        each.columns.setdefault("external_ids", Merge({INTERCONNECT_MARK: peering.switch}))
    return rows


def switch_port(peering: Peering) -> Row:
    """Return the port on the transit switch, which ovn-ic creates in the site's northbound database."""
    return row(
        nb.LOGICAL_SWITCH_PORT,
        (peering.base,),
        {
            "type": "router",
            "addresses": ["router"],
            "options": Merge({"router-port": f"{peering.base}-lrp-transit"}),
            "external_ids": Merge({INTERCONNECT_MARK: peering.switch}),
        },
        parent=Ref(nb.LOGICAL_SWITCH, (peering.switch,)),
    )


def absent_rows(peering: Peering) -> list[Row]:
    """Return the deletions that the scopes do not cover. The learned routes are deleted with the transit router."""
    return [row(nb.LOGICAL_ROUTER, (f"{peering.base}-lr",), state="absent")]


def scopes(peering: Peering) -> list[Scope]:
    """Return the scopes in which the peering's obsolete rows are deleted."""
    tables = (nb.LOGICAL_SWITCH_PORT, nb.LOGICAL_ROUTER_PORT, nb.STATIC_ROUTE, nb.ROUTER_POLICY, nb.HA_CHASSIS, nb.HA_CHASSIS_GROUP)
    return [Scope(table, ((INTERCONNECT_MARK, peering.switch),)) for table in tables]


def _witness(peering: Peering, network: Network, layout: Layout) -> Iterator[Row]:
    """The port is on the network's switch, because ovn-ic assigns the tunnel keys of the transit switch."""
    if layout.witnessed_by is not None:
        names, marks = Names(peering.base), Merge({INTERCONNECT_MARK: peering.switch})
        yield from group_and_port(network.names, names, marks)
        yield from witness_member_rows(names, min(layout.witnessed_by, default=None), (), marks)


def _transit_router(peering: Peering, network: Network, layout: Layout) -> Iterator[Row]:
    marks = {INTERCONNECT_MARK: peering.switch, SITE_MARK + peering.site: peering.stored()}
    router, group = (
        row(nb.LOGICAL_ROUTER, (f"{peering.base}-lr",), {"external_ids": Merge(marks)}),
        row(nb.HA_CHASSIS_GROUP, (peering.base,), {"external_ids": Merge({INTERCONNECT_MARK: peering.switch, **layout.reserves.marks()})}),
    )
    yield from (router, group)
    for name, priority in sorted(layout.members.items()):
        yield row(nb.HA_CHASSIS, (name,), {"priority": priority}, parent=group.ref)
    yield row(
        nb.LOGICAL_ROUTER_PORT,
        (f"{peering.base}-lrp-transit",),
        {
            "mac": f"02:00:00:1c:00:0{peering.number}",
            "networks": [each.format(peering.number) for each in TRANSIT_ADDRESSES],
            "ha_chassis_group": group.ref,
        },
        parent=router.ref,
    )
    port = f"{peering.base}-lrp-network"
    yield row(
        nb.LOGICAL_ROUTER_PORT,
        (port,),
        {"mac": LINK_MAC, "networks": [f"{LINK_ADDRESSES[4]}/32"], "peer": f"{peering.base}-lrp-peer"},
        parent=router.ref,
    )
    for prefix in network.routing.subnets:
        yield row(
            nb.STATIC_ROUTE, (values.prefix(str(prefix)), network.addresses[prefix.version]), {"output_port": port}, parent=router.ref
        )


def _network_router(peering: Peering, network: Network, remote: Sequence[Prefix]) -> Iterator[Row]:
    router, port = Ref(nb.LOGICAL_ROUTER, (network.names.router,)), f"{peering.base}-lrp-peer"
    yield row(
        nb.LOGICAL_ROUTER_PORT,
        (port,),
        {
            "mac": network.mac,
            "networks": [f"{address}/{32 if version == 4 else 128}" for version, address in network.addresses.items()],
            "peer": f"{peering.base}-lrp-network",
        },
        parent=router,
    )
    for prefix in remote:
        yield row(nb.STATIC_ROUTE, (values.prefix(str(prefix)), LINK_ADDRESSES[prefix.version]), {"output_port": port}, parent=router)
    # ACLs identify the other site by address. Accept only its addresses from the peering, and accept none of them from the uplink.
    from_uplink = f'inport == "{network.names.external_router_port}"'
    policies = [
        (DROP_PRIORITY, f'inport == "{port}"', "drop"),
        # With a source address of the network, a packet from the uplink would pass the other site's policies.
        (DROP_PRIORITY, f'{from_uplink} && outport == "{port}"', "drop"),
    ]
    for version in sorted({prefix.version for prefix in remote}):
        source = f"ip{version}.src == {{{', '.join(str(prefix) for prefix in remote if prefix.version == version)}}}"
        policies += [
            (ALLOW_PRIORITY, f'inport == "{port}" && {source}', "allow"),
            (DROP_PRIORITY, f"{from_uplink} && {source}", "drop"),
        ]
    for priority, match, action in policies:
        yield row(nb.ROUTER_POLICY, (priority, match), {"action": action}, parent=router)
