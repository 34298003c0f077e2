# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The userspace datapath sends and receives tunnel packets only through its own bridges."""

from __future__ import annotations

import json
from collections.abc import Collection

from ...ovsdb import operations as op
from ...ovsdb.database import Database
from ...system.commands import command_output

USERSPACE = "netdev"
PROBLEM = "the userspace datapath cannot use the tunnel address {address}, because its interface {interface} is not part of a netdev bridge"
REMEDY = (
    "Add the interface to an Open vSwitch bridge with datapath_type=netdev and move the address to that bridge, as described in "
    "the troubleshooting guide, or use the kernel datapath."
)


def uses_userspace(database: Database) -> bool:
    """Return whether the host's integration bridge has the userspace datapath."""
    settings, bridges = database.read(
        [op.select("Open_vSwitch", [], ["external_ids"]), op.select("Bridge", [["datapath_type", "==", USERSPACE]], ["name"])]
    )
    return any(bridge["name"] == row["external_ids"].get("ovn-bridge", "br-int") for row in settings for bridge in bridges)


def unbridged_addresses(
    database: Database, integration_bridge: str, addresses: Collection[str], datapath_type: str | None = None
) -> dict[str, str]:
    """Return the interface of each tunnel address that the userspace datapath cannot use. `datapath_type` overrides the current one."""
    (bridges,) = database.read([op.select("Bridge", [["datapath_type", "==", USERSPACE]], ["name", "ports"])])
    if not (datapath_type == USERSPACE if datapath_type else any(row["name"] == integration_bridge for row in bridges)):
        return {}
    (ports,) = database.read([op.select("Port", [], ["_uuid", "name"])])
    bridged = {port["name"] for port in ports if any(port["_uuid"] in row["ports"] for row in bridges)}
    found = [
        (each["local"], link["ifname"])
        for link in json.loads(command_output("ip", "-json", "address", "show") or "[]")
        for each in link.get("addr_info", ())
        if each.get("local") in addresses
    ]
    usable = {address for address, interface in found if interface in bridged}
    return {address: interface for address, interface in found if address not in usable}
