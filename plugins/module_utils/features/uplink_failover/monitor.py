# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The service on a gateway. It reports uplinks without carrier, and chassis that have stopped answering BFD.

It also fences the routers while the gateway is isolated. The report is in ovn-cms-options, which ovn-controller copies to the southbound database.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Any, Optional

from ...connect import Connection
from ...host.links.names import MARK, uplink_pair
from ...model.edits import Entries
from ...model.marks import FAILED_UPLINKS, LOST_CHASSIS
from ...network.base.names import ROUTER_LOCALNETS
from ...network.gateway.demotion import CMS_OPTIONS, failed_uplinks
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from .daemon import TICK, Watch, log, report_working, run_forever
from .damping import Damper
from .fence import Fence
from .linux_bridges import LinuxBridges
from .peers import LostPeers, encoded, lost_chassis, read_peers

COLUMNS = {
    "Open_vSwitch": ["external_ids"],
    "Bridge": ["name", "ports"],
    "Port": ["interfaces", "external_ids"],
    "Interface": ["name", "type", "ofport", "link_state", "error", "bfd", "bfd_status"],
}
# The types of Open vSwitch interfaces that have a carrier. The dummy datapath simulates one.
PHYSICAL = ("", "system", "dpdk", "afxdp", "afxdp-nonpmd", "dummy")
OVS_RUN_FOLDER, RUN_FOLDER = Path("/var/run/openvswitch"), "/var/run/ovn"
# Whether each interface has a carrier, or None until ovs-vswitchd has reported it.
Carriers = Mapping[str, Optional[bool]]


def serve(settings: dict[str, Any]) -> None:
    """Run the service."""
    sockets = [Path(each.removeprefix("unix:")) for each in settings["ovs_connection"] or () if each.startswith("unix:")]
    fence = Fence(sockets[0].parent if sockets else OVS_RUN_FOLDER, settings.get("run_folder", RUN_FOLDER))
    run_forever(partial(_watch, settings, LinuxBridges(), fence, {}))


def withdraw(settings: dict[str, Any]) -> None:
    """Delete the report, which nothing would keep current."""
    with Connection.of(settings).open_vswitch() as session:
        _report(session, frozenset(), frozenset())


def watched_interfaces(watch: Watch, linux: LinuxBridges, routed: Collection[str]) -> dict[str, Carriers]:
    """Return the interfaces that connect each uplink to its network. There are none if their carrier does not show a failure.

    This host is the upstream router of the `routed` uplinks, so their networks need no cable here.
    """
    bridges = {bridge.name: bridge for bridge in watch.rows("Bridge")}
    found: dict[str, Carriers] = {}
    for uplink, bridge in _mappings(watch):
        if bridge in bridges:
            interfaces = [
                each
                for port in bridges[bridge].ports
                if "ovn-localnet-port" not in port.external_ids
                for each in port.interfaces
                if each.type != "internal"
            ]
            hidden = any(each.type not in PHYSICAL or _is_vlan_of(each.name, bridges) for each in interfaces)
            cables = [] if hidden or uplink in routed else [_cables(linux, uplink, each) for each in interfaces]
            found[uplink] = {name: carrier for each in cables for name, carrier in each.items()} if all(cables) else {}
    return found


def _router_ports(watch: Watch, routed: Collection[str]) -> dict[str, list[int]]:
    """Return the OpenFlow numbers of the routers' patch ports by bridge, for the uplinks on which another gateway can take over.

    The ports of provider networks are left out, because their instances need no gateway.
    """
    bridges = {bridge.name: bridge for bridge in watch.rows("Bridge")}
    found: dict[str, list[int]] = {}
    for uplink, bridge in _mappings(watch):
        if bridge in bridges and uplink not in routed and not _is_managed_bridge(uplink):
            for port in bridges[bridge].ports:
                if port.external_ids.get("ovn-localnet-port", "").endswith(ROUTER_LOCALNETS):
                    found.setdefault(bridge, []).extend(number for each in port.interfaces for number in each.ofport if number > 0)
    return found


def _mappings(watch: Watch) -> Iterator[tuple[str, str]]:
    """Yield each uplink with its bridge."""
    for mapping in _external_ids(watch).get("ovn-bridge-mappings", "").split(","):
        uplink, _colon, bridge = mapping.strip().partition(":")
        yield uplink, bridge


def _is_managed_bridge(uplink: str) -> bool:
    alias = Path("/sys/class/net", uplink_pair(uplink)[0], "master/ifalias")
    return alias.exists() and alias.read_bytes().startswith(f"{MARK} bridge ".encode())


def _is_vlan_of(interface: str, bridges: Iterable[str]) -> bool:
    return any(Path("/sys/class/net", interface, f"lower_{bridge}").exists() for bridge in bridges)


def _cables(linux: LinuxBridges, uplink: str, interface: Any) -> Carriers:
    """Return the cables of the Linux bridge that an Interface row leads to, or else the interface itself."""
    inner, outer = uplink_pair(uplink)
    if interface.name == outer:
        bridge = linux.master(inner)
        return linux.carriers(bridge) if bridge else {}
    # A missing device has only an error.
    carrier = interface.link_state == ["up"] if interface.link_state or interface.error else None
    lower = next(Path("/sys/class/net", interface.name).glob("lower_*/bridge"), None)
    cables = linux.carriers(lower.parent.name.removeprefix("lower_")) if lower else {}
    return cables if carrier and cables else {interface.name: carrier}


def _carrier(interfaces: Carriers) -> bool | None:
    """Return whether any interface has a carrier, or None if that is not known yet."""
    if any(interfaces.values()):
        return True
    return None if None in interfaces.values() else False


def _external_ids(watch: Watch) -> dict[str, str]:
    return next((row.external_ids for row in watch.rows("Open_vSwitch")), {})


def _watch(settings: dict[str, Any], linux: LinuxBridges, fence: Fence, dampers: dict[str, Damper]) -> None:
    hold_time, routed = settings["hold_time"], settings.get("routed", ())
    with Connection.of(settings).open_vswitch() as session, closing(Watch(session, COLUMNS)) as watch:
        lost_peers, peers = LostPeers(lost_chassis(_external_ids(watch))), read_peers(watch.rows("Port"))
        while True:
            fence.follow(peers)
            if fence.is_closed:
                fence.renew(_router_ports(watch, routed))
            else:
                fence.release()
            watched = watched_interfaces(watch, linux, routed)
            reported, now = failed_uplinks(_external_ids(watch)), time.monotonic()
            carriers = {uplink: _carrier(interfaces) for uplink, interfaces in watched.items() if interfaces}
            for uplink in dampers.keys() - carriers.keys():
                del dampers[uplink]
            for uplink, carrier in carriers.items():
                dampers.setdefault(uplink, Damper(hold_time, uplink in reported)).update(carrier, now, peers.detection_time)
            failed, lost = frozenset(uplink for uplink, damper in dampers.items() if damper.failed), lost_peers.update(peers, now)
            if (failed, lost) != (reported, lost_chassis(_external_ids(watch))):
                _report(session, failed, lost)
            report_working()
            if watch.changed(min([TICK, lost_peers.deadline(now) - now, *(damper.deadline - now for damper in dampers.values())])):
                peers = read_peers(watch.rows("Port"))


def _report(session: Session, uplinks: frozenset[str], chassis: frozenset[str]) -> None:
    """Replace this service's items of ovn-cms-options. Raise Conflict if another client changes external_ids at the same time."""
    for row in session.read([op.select("Open_vSwitch", [], ["external_ids"])])[0]:
        before = row["external_ids"]
        if (failed_uplinks(before), lost_chassis(before)) != (uplinks, chassis):
            items = {FAILED_UPLINKS: ":".join(sorted(uplinks)) or None, LOST_CHASSIS: ":".join(sorted(encoded(chassis))) or None}
            options = Entries(items, pair="=").apply(before.get(CMS_OPTIONS))
            session.commit(
                [
                    op.expect("Open_vSwitch", [], ["external_ids"], [{"external_ids": ["map", list(before.items())]}]),
                    op.set_external_id("Open_vSwitch", [], CMS_OPTIONS, options),
                ]
            )
            log(f"Failed uplinks: {', '.join(sorted(uplinks)) or 'none'}. Lost chassis: {', '.join(sorted(chassis)) or 'none'}.")
