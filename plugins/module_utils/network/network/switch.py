# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The switches of a network: the internal one with its address management and baseline rules, and the one to the uplink."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ...errors import never, sure
from ...model import northbound as nb
from ...model.edits import Merge, defaults
from ...model.marks import NETWORK_MARK
from ...model.rows import Ref, Row, row
from ..base.addresses import Address, excluded, last_usable
from ..base.memory import remembered
from ..base.refs import Refs, derived_marks, flag, network_marks
from ..state.document import Network
from ..state.nic_addresses import pools
from ..state.settings import Settings
from .baseline import baseline_rows
from .error_meter import error_meter
from .shared_switch import localnet_port

# Query sources that lose the election against any other querier (RFC 4541, section 2.1.1; RFC 3810, section 7.6.2).
PROXY_QUERIER = {4: "0.0.0.0", 6: "fe80::ffff:ffff:ffff:ffff"}


def switch_rows(network: Network, refs: Refs, reserved: Collection[Address], former: Settings | None) -> list[Row]:
    """Both switches with their router ports; the one to the uplink only when the router has an address there.

    C(reserved) are addresses that no instance may be given.
    """
    settings, names = network.settings, network.names
    rows = [_internal(settings, refs, reserved, former), *_external_ports(settings, refs), *baseline_rows(settings, refs)]
    rows.append(error_meter(refs.internal_switch, network_marks(names)))
    if settings.has_router:
        rows.append(_router_port(network_marks(names), refs.internal_switch, names.internal_switch_port, names.internal_router_port))
    return [*rows, *_external(settings, refs)] if network.outer else rows


def _internal(settings: Settings, refs: Refs, reserved: Iterable[Address], former: Settings | None) -> Row:
    multicast = {"mcast_snoop": flag(_snoops(settings)), **defaults(_querier(settings), _querier(former))}
    return row(nb.LOGICAL_SWITCH, refs.internal_switch.key, {
        "other_config": Merge({**_address_management(settings, reserved), **multicast}),
        "external_ids": Merge({NETWORK_MARK: settings.names.base, **remembered("networks", settings.options)}),
    })


def _snoops(settings: Settings) -> bool | None:
    return settings.snooping if settings.snooping is not None or not settings.is_incus else True


def _querier(settings: Settings | None) -> dict[str, str]:
    """Return the source addresses without which OVN sends no IGMP and MLD queries, so that memberships expire."""
    if not (settings and _snoops(settings)):
        return {}
    router = None if settings.host_ports() else settings.sides[4].router
    return {"mcast_eth_src": settings.mac, "mcast_ip4_src": str(router or PROXY_QUERIER[4]), "mcast_ip6_src": PROXY_QUERIER[6]}


def _address_management(settings: Settings, reserved: Iterable[Address]) -> dict:
    four, six = settings.sides[4], settings.sides[6]
    return {
        "subnet": str(four.subnet) if four.subnet else None,
        "exclude_ips": _excluded(settings, reserved) or None if four.subnet else None,
        # Of another length northd says that it must be /64.
        "ipv6_prefix": str(six.subnet) if six.subnet in pools(settings) else None,
    }


def _excluded(settings: Settings, reserved: Iterable[Address]) -> str:
    side = settings.sides[4]
    subnet = side.subnet or never()
    last = last_usable(subnet) if settings.is_incus else None
    return excluded(subnet, side.router or never(), list(side.ranges), last, [each for each in reserved if each in subnet])


def _external_ports(settings: Settings, refs: Refs) -> list[Row]:
    """The ports of interfaces that the hosts join to the network."""
    return [
        row(nb.LOGICAL_SWITCH_PORT, (name,), {
            "addresses": ["unknown"],
            "external_ids": network_marks(settings.names),
        }, parent=refs.internal_switch)
        for name in settings.host_ports()
    ]


def _external(settings: Settings, refs: Refs) -> list[Row]:
    names = settings.names
    if settings.shared_switch:
        # The task that changes the uplink creates this port, and may have another owner than the network.
        return [_router_port(derived_marks(names), Ref(nb.LOGICAL_SWITCH, (settings.shared_switch,)), settings.external_switch_port,
                             names.external_router_port)]
    return [
        external_switch(settings, refs),
        _router_port(network_marks(names), refs.external_switch, names.external_switch_port, names.external_router_port),
        localnet_port(refs.external_switch, sure(settings.uplink), network_marks(names)),
        error_meter(refs.external_switch, network_marks(names)),
    ]


def external_switch(settings: Settings, refs: Refs) -> Row:
    """The switch to the uplink, which remembers that too."""
    return row(nb.LOGICAL_SWITCH, refs.external_switch.key, {
        "external_ids": Merge({NETWORK_MARK: settings.names.base, **remembered("uplinks", sure(settings.uplink).options)}),
    })


def _router_port(marks: Merge, switch: Ref, port: str, router_port: str) -> Row:
    return row(nb.LOGICAL_SWITCH_PORT, (port,), {
        "type": "router",
        "addresses": ["router"],
        # The gateway chassis announces the router's addresses when it takes over.
        "options": Merge({"router-port": router_port, "nat-addresses": "router"}),
        "external_ids": marks,
    }, parent=switch)
