# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Bridges, ports and bridge mappings of a host's Open vSwitch."""

from __future__ import annotations

import socket
from dataclasses import dataclass

from ...errors import Fault, InvalidInput
from ...model import open_vswitch as model
from ...model.edits import Entries, Merge
from ...model.rows import Guard
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from ..links.links import OVS_LINK, Links

MAPPINGS = "ovn-bridge-mappings"

# ovn-controller's mark on both ends of the patch that binds a localnet port to its bridge.
LOCALNET = "ovn-localnet-port"


def mapping(network: str, bridge: str | None):
    """The host's row with one entry among its bridge mappings; None takes it out, the others stay."""
    return model.root({"external_ids": Merge({MAPPINGS: Entries({network: bridge})})})


def mapping_warnings(database: Session) -> list[str]:
    """Entries of others that keep ovn-controller from reading on (controller/patch.c, add_ovs_bridge_mappings)."""
    text = external_ids(database).get(MAPPINGS, "")
    junk = [part for part in text.split(",") if part.strip() and not all(part.strip().partition(":"))]
    return [(
        f"ovn-bridge-mappings contains the invalid entry {junk[0]!r}. ovn-controller ignores it and all later entries. "
        "Correct the value (show it with ovs-vsctl get open . external_ids:ovn-bridge-mappings)."
    )] if junk else []


def taken(path: str, network: str, bridge: str) -> Fault:
    return Fault(path, (
        f"{network} is already mapped to the bridge {bridge} on this host. "
        "Use overlay.ovn.bridge_mapping to remove that mapping (state: absent) or to replace it (force: true)."
    ))


def mapping_faults(path: str, text: str | None) -> list[Fault]:
    if text is None or text and not set(text) & set(",: \t\n"):
        return []
    return [Fault(path, f"{text!r} is not valid in a bridge mapping. It must not be empty or contain commas, colons or spaces.")]


def external_ids(database: Session) -> dict:
    """What the host's row holds in external_ids."""
    rows = database.read([op.select("Open_vSwitch", [], ["external_ids"])])[0]
    return rows[0]["external_ids"] if rows else {}


def mappings(database: Session) -> dict[str, str]:
    """Which bridge carries which physical network on this host."""
    return split_mappings(external_ids(database).get(MAPPINGS, ""))


def split_mappings(text: str) -> dict[str, str]:
    """Bridges by physical network, of a text that is written as C(ovn-bridge-mappings) is."""
    return dict(part.strip().split(":", 1) for part in text.split(",") if ":" in part)


def bridges(database: Session) -> dict[str, dict]:
    """The bridges of this host: their external_ids by name."""
    return {row["name"]: row["external_ids"] for row in database.read([op.select("Bridge", [], ["name", "external_ids"])])[0]}


def fake_bridge_faults(database: Session, path: str, name: str | None) -> list[Fault]:
    """Return an error if `name` is a fake bridge (ovs-vsctl add-br NAME PARENT VLAN), which has no Bridge row."""
    ports = database.read([op.select("Port", [["name", "==", name], ["fake_bridge", "==", True]], ["tag"])])[0] if name else []
    if not ports:
        return []
    (parent, _external_ids), vlan = bridge_with(database, str(name)) or ("its parent bridge", {}), ports[0]["tag"] or 0
    return [Fault(path, f"{name} is an Open vSwitch fake bridge (VLAN {vlan} on {parent}), which this collection does not manage. "
                        f"Use {parent} with VLAN tag {vlan} instead, or delete the fake bridge with ovs-vsctl del-br.")]


def bridge_faults(database: Session, path: str, name: str) -> list[Fault]:
    """A link of others that has the name of a bridge which is to be made. It is looked for first: a bridge has its row before its link."""
    if not _is_link(name) or name in bridges(database):
        return []
    if fake := fake_bridge_faults(database, path, name):
        return fake
    with Links() as links:
        link = links.get(name)
    if link is None or link.kind == OVS_LINK:
        return []
    return [Fault(path, (
        f"cannot create the Open vSwitch bridge {name}: an interface with that name already exists ({link.kind or 'physical interface'}). "
        "Choose another name, or delete that interface first."
    ))]


def _is_link(name: str) -> bool:
    """Without the library for links, which takes long to load."""
    try:
        return bool(socket.if_nametoindex(name))
    except OSError:
        return False


def ports_of(database: Session, bridge: str) -> dict[str, dict]:
    """The ports of a bridge: their external_ids by name."""
    rows = database.read([op.select("Bridge", [["name", "==", bridge]], ["ports"])])[0]
    queries = [op.select("Port", [op.by_uuid(uuid)], ["name", "external_ids"]) for row in rows for uuid in sorted(row["ports"])]
    return {row["name"]: row["external_ids"] for found in database.read(queries) for row in found}


@dataclass(frozen=True)
class Port:
    """A port as it is: its external_ids, and of its interfaces the names, the types, and the other end where it is a patch."""

    external_ids: dict
    names: list[str]
    types: list[str]
    peer: str | None

    @property
    def what(self) -> str:
        """What it is, for messages."""
        if len(self.names) > 1:
            return f"a bond of {', '.join(sorted(self.names))}"
        return f"a port of type {self.types[0]}" if any(self.types) else "a port with one interface"


def read_port(database: Session, name: str) -> Port | None:
    rows = database.read([op.select("Port", [["name", "==", name]], ["interfaces", "external_ids"])])[0]
    if not rows:
        return None
    columns = ["name", "type", "options"]
    found = database.read([op.select("Interface", [op.by_uuid(uuid)], columns) for uuid in sorted(rows[0]["interfaces"])])
    members = [member for members in found for member in members]
    peer = next((member["options"].get("peer") for member in members), None)
    return Port(rows[0]["external_ids"], [each["name"] for each in members], [each["type"] for each in members], peer)


def bridge_with(database: Session, interface: str) -> tuple[str, dict] | None:
    """The bridge that holds an interface, in a port of its own or in a bond, and the external_ids of that port."""
    for row in database.read([op.select("Interface", [["name", "==", interface]], ["_uuid"])])[0]:
        ports = database.read([op.select("Port", [["interfaces", "includes", ["uuid", row["_uuid"]]]], ["_uuid", "external_ids"])])[0]
        for port in ports:
            found = database.read([op.select("Bridge", [["ports", "includes", ["uuid", port["_uuid"]]]], ["name"])])[0]
            if found:
                return found[0]["name"], port["external_ids"]
    return None


def unchanged_ports(database: Session, bridge: str) -> list[Guard]:
    """That a bridge still has the ports it has now."""
    rows = database.read([op.select("Bridge", [["name", "==", bridge]], ["_uuid", "ports"])])[0]
    return [
        Guard("Bridge", (("name", "==", bridge), ("ports", "==", ["set", [["uuid", uuid] for uuid in sorted(row["ports"])]])),
              frozenset([row["_uuid"]]))
        for row in rows
    ]


def require(faults: list[Fault]) -> None:
    if faults:
        raise InvalidInput(faults)
