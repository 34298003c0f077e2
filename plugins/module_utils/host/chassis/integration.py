# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The integration bridge: made as ovn-controller makes it, and removed when it was made for OVN and nothing is left in it."""

from __future__ import annotations

from ...errors import Fault, first_few
from ...model import open_vswitch as model
from ...model.edits import Merge
from ...model.marks import OWNER_MARK
from ...model.rows import Guard, Row
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from ..nic.rows import IFACE_ID
from ..ovs.bridges import bridges, ports_of, read_port, unchanged_ports

# As ovn-controller makes its bridge where there is none (controller/ovn-controller.c, create_br_int).
BRIDGE_DEFAULTS = {"fail_mode": "secure", "other_config": Merge({"disable-in-band": "true"})}
# Notes on an integration bridge that this collection or ovn-controller made: it goes when nothing is left in it.
MADE_FOR_OVN = (OWNER_MARK, "ovn-startup-ts", "ovn-nb-cfg")
# How the notes begin on ports that ovn-controller makes: tunnels, and patches to the bridges of uplinks.
CONTROLLERS = "ovn-"


def bridge_rows(database: Session, name: str, datapath_type: str | None) -> list[Row]:
    """The bridge as it shall be: one that is there already keeps all but its datapath."""
    columns: dict = {}
    if name not in bridges(database):
        columns.update(BRIDGE_DEFAULTS)
    if datapath_type is not None:
        columns["datapath_type"] = datapath_type
    return model.bridge(name, columns)


def leaving_bridge(database: Session, name: str) -> tuple[list[Row], list[Guard]]:
    """What removes the bridge, if it may go, and what must still hold then."""
    if _was_made(database, name) and set(ports_of(database, name)) <= {name}:
        return [model.absent_bridge(name)], unchanged_ports(database, name)
    return [], []


def _was_made(database: Session, name: str) -> bool:
    return not set(MADE_FOR_OVN).isdisjoint(bridges(database).get(name, {}))


def former_bridge(database: Session, bridge: str) -> tuple[list[Row], list[Guard]]:
    """What ovn-controller leaves behind when C(bridge) becomes its own: it looks after the ports of one bridge only. With them the old one
    would go on answering for routers on the uplinks."""
    before = database.read([op.select("Open_vSwitch", [], ["external_ids"])])[0][0]["external_ids"].get("ovn-bridge")
    if before in (None, bridge) or before not in bridges(database):
        return [], []
    ports = ports_of(database, before)
    made = {name for name, marks in ports.items() if any(key.startswith(CONTROLLERS) for key in marks)}
    peers = {port.peer for name in made if (port := read_port(database, name)) and port.peer}
    goes = _was_made(database, before) and not ports.keys() - made - {before}
    rows = [model.absent_port(name) for name in sorted(peers if goes else peers | made)]
    return [*rows, *([model.absent_bridge(before)] if goes else [])], unchanged_ports(database, before)


def moving_faults(database: Session, now: dict, bridge: str) -> list[Fault]:
    """What would lose its traffic if ovn-controller left its bridge for another one. C(now) are the external_ids of the host's row."""
    before = now.get("ovn-bridge")
    if before in (None, bridge):
        return []
    here = _iface_ids(database, before)
    if not here:
        return []
    listed = first_few(here)
    return [Fault("integration_bridge", (
        f"this host's integration bridge is {before}, with {len(here)} NICs attached ({listed}). "
        f"Changing it to {bridge} would disconnect them. "
        "Detach them first, one host at a time: run evacuate.yml -e ovn_hosts=HOST -e ovn_evacuate_nics=stop -e "
        f"ovn_evacuate_services=stop, then return_to_service.yml. Alternatively, keep {before} (ovn_integration_bridge)."
    ))]


def _iface_ids(database: Session, bridge: str) -> list[str]:
    """The logical ports that are attached by a bridge."""
    names = ports_of(database, bridge)
    rows = database.read([op.select("Interface", [], ["name", "external_ids"])])[0]
    return sorted(row["external_ids"][IFACE_ID] for row in rows if row["name"] in names and IFACE_ID in row["external_ids"])
