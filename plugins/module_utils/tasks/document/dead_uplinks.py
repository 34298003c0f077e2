# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reject the move of a working network to an uplink on which one of its gateways has no carrier.

A module knows what uplink failover reports in the southbound database, and the interfaces of its own host.
"""

from __future__ import annotations

import time
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from ...connect import Connection
from ...errors import Fault, InvalidInput, OvnError, first_few
from ...health.carrier import FAILED, POLL, uplink_state
from ...health.forwarding import Switch
from ...host.links.cables import read_devices
from ...model import northbound as nb
from ...network.document.compiler import Compiled, DocumentChange
from ...network.gateway.demotion import failed_uplinks
from ...network.state.uplink import Uplink
from ...ovsdb import operations as op


def require_carrier(connection: Connection, timeout: float, change: DocumentChange, compiled: Compiled) -> None:
    """Raise InvalidInput unless the gateways of each moved network get a carrier in time. A rollback or a recovery is exempt."""
    if change.in_place or change.force or change.accepts_deployed:
        return
    document, deadline = compiled.document, time.monotonic() + timeout
    for kind, options, path in change.present:
        former = document.former_network((options["name"],)) if kind == "networks" else None
        if not (former and former.uplink) or former.uplink.name == options.get("network"):
            continue
        settings = document.networks[options["name"]].settings
        if not settings.uplink or settings.uplink.name == former.uplink.name:
            continue
        group = settings.names.chassis_group
        before = set(document.observed.members.get(group, ()))
        if before <= _failed_chassis(connection, former.uplink):
            continue
        members = [row for row in compiled.want.rows if row.ref.table is nb.HA_CHASSIS and row.state == "present"]
        gateways = {row.ref.key[0] for row in members if row.place.parent.key[0] == group}
        while dead := sorted(gateways & _failed_chassis(connection, settings.uplink)):
            if time.monotonic() >= deadline:
                problem = (
                    f"the uplink {settings.uplink.name} has no carrier on {first_few(dead)}, so {options['name']} would lose its external "
                    "traffic. Check the cable and the switch port, or set force: true (-e ovn_networks_force=true for site)."
                )
                raise InvalidInput([Fault(f"{path}.network".lstrip("."), problem)])
            time.sleep(POLL)


def _failed_chassis(connection: Connection, uplink: Uplink) -> set[str]:
    """Return the chassis on which an uplink is known to have no carrier. What cannot be read is unknown."""
    failed: set[str] = set()
    connection = connection.with_local_southbound()
    if connection.sb:
        with suppress(OvnError), connection.optional_southbound() as session:
            (chassis,) = session.read([op.select("Chassis", [], ["name", "other_config"])])
            failed.update(row["name"] for row in chassis if uplink.name in failed_uplinks(row["other_config"]))
    if local := _local_switch(connection):
        gateways = [str(side.gateway.ip) for side in uplink.sides.values() if side.gateway]
        with suppress(OvnError), replace(connection, ovs=local, timeout=5).open_vswitch() as session:
            switch = Switch(session, {})
            if uplink_state(switch, read_devices(), {"name": uplink.name, "gateways": gateways})["state"] == FAILED:
                failed.add(switch.system_id)
    return failed


def _local_switch(connection: Connection) -> tuple[str, ...]:
    """Return the socket of Open vSwitch, if its directory is beside that of a local northbound socket."""
    directories = [Path(each.removeprefix("unix:")).parent.parent for each in connection.nb if each.startswith("unix:")]
    sockets = [each / "openvswitch" / "db.sock" for each in directories]
    return tuple(f"unix:{each}" for each in sockets if each.exists())
