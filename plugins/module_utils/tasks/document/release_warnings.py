# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about known bugs of the running OVN release that affect a task's resources. Working sites have them, so they pass with strict."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from shlex import quote

from ...connect import Connection
from ...errors import OvnError, first_few
from ...model import northbound as nb
from ...model.marks import MAC_AGING
from ...network.document.compiler import Compiled
from ...network.gateway.member_changes import member_changes
from ...network.listener.addresses import is_internal
from ...network.listener.health import northd_release
from ...network.listener.kinds import LISTENERS
from ...network.state.document import Document, Network
from ...network.state.uplink import BRIDGE
from ...ovsdb import operations as op
from ...prerequisites.releases import includes

# The first releases that add a port's additional chassis to HA_Chassis_Group:ref_chassis, so that they run BFD with the gateways.
FAILOVER_FIXED = "24.03.5 24.09.2"
# The first releases that refresh MAC bindings with ARP, and the first that do so only on the active gateway (ovn-org/ovn commit 215b0a1e3).
STANDBY_ARP_SINCE, STANDBY_ARP_FIXED = "24.03.6 24.09.3", "24.03.8 25.03.3 25.09.3"


def release_warnings(connection: Connection, compiled: Compiled) -> Iterator[str]:
    """Yield at most one warning for each bug. The release is unknown until ovn-northd has run."""
    document = compiled.document
    release, version = northd_release(document.observed.northd), document.observed.northd.partition("-")[0]
    if includes(release, STANDBY_ARP_SINCE) and not includes(release, STANDBY_ARP_FIXED):
        yield from _standby_arp(connection, compiled, version)
    if not release or includes(release, FAILOVER_FIXED):
        return
    nics = [document.entries[kind][identity] for kind, identity in compiled.given if kind == "network_nics"]
    mobile = sorted({nic.instance for nic in nics if nic.has_chassis_list and document.networks[nic.network].settings.uplink})
    if mobile:
        yield (
            f"In OVN {version}, these instances can lose external traffic in a gateway failover unless they run on their first host: "
            f"{first_few(mobile)}. Upgrade OVN to {_newer(release, FAILOVER_FIXED)} or newer, or list their current host first."
        )


def _standby_arp(connection: Connection, compiled: Compiled, version: str) -> Iterator[str]:
    """Yield a warning if a standby gateway's ARP requests can redirect the inbound traffic of the task's networks."""
    document = compiled.document
    networks = [document.networks[name] for name in sorted(_accepting_connections(compiled))]
    gateways = _gateways_by_switch(document)
    exposed = _with_aging(connection, [each for each in networks if len(gateways.get(_external_switch(each), ())) > 1])
    if exposed:
        first, names = exposed[0], first_few(each.name for each in exposed)
        yield (
            f"In OVN {version}, a gateway that is not active for these networks ({names}) can attract and drop their inbound traffic "
            f"while they are quiet. Upgrade OVN to {_newer(northd_release(version), STANDBY_ARP_FIXED)} or newer, "
            "or turn off the aging of MAC bindings for each network, as the guide to uplinks describes. "
            f"For {first.name}, use this command on a central host: "
            f"ovn-nbctl --no-leader-only set Logical_Router {quote(first.names.router)} options:{MAC_AGING[0]}=0"
        )


def _accepting_connections(compiled: Compiled) -> set[str]:
    """Return the networks to which the task's resources admit connections from an uplink."""
    document = compiled.document
    names = set()
    for kind, identity in compiled.given:
        entry = document.entries[kind][identity]
        if kind == "networks":
            accepts = _has_routed_subnet(document.networks[entry.name])
        elif kind == "network_nics":
            accepts = bool(entry.published)
        elif kind in LISTENERS:
            accepts = not is_internal(entry.address, document.networks[entry.network])
        else:
            continue
        if accepts:
            names.add(identity[0])
    return names


def _has_routed_subnet(network: Network) -> bool:
    sides = [network.settings.sides[version] for version in network.outer]
    return any(side.subnet and not side.nat for side in sides)


def _gateways_by_switch(document: Document) -> dict[str, set[str]]:
    """Return the gateways of each external switch after the task, for the networks that it read. Cold standbys cannot send on it."""
    gateways: dict[str, set[str]] = {}
    for network in dict.values(document.networks):
        uplink = network.settings.uplink
        # With an uplink of the type bridge, each host has a link of its own.
        if uplink and uplink.options.get("type") != BRIDGE:
            joining, leaving = member_changes(network, document.former_network(network.settings.identity), document.observed.evacuated)
            members = {*network.members, *joining}.difference(leaving)
            gateways.setdefault(_external_switch(network), set()).update(members)
    return gateways


def _external_switch(network: Network) -> str:
    return network.settings.shared_switch or network.names.external_switch


def _with_aging(connection: Connection, networks: list[Network]) -> list[Network]:
    """Return the networks whose MAC bindings expire, or none if the database cannot be read."""
    if networks:
        with suppress(OvnError), connection.northbound() as session:
            disabled = ["options", "includes", ["map", [[MAC_AGING[0], "0"]]]]
            routers = {row["name"] for row in session.read([op.select(nb.LOGICAL_ROUTER.name, [disabled], ["name"])])[0]}
            return [each for each in networks if each.names.router not in routers]
    return []


def _newer(release: tuple[int, ...], fixed: str) -> str:
    return ", ".join(each for each in fixed.split() if northd_release(each) > release)
