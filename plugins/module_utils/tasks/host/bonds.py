# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Bonds of Open vSwitch: ports of a bridge with several links."""

from __future__ import annotations

from ...arguments import OPEN_VSWITCH, REPLACE, STATE, merge, option_argument
from ...errors import Fault, InvalidInput
from ...host.links.links import Links
from ...host.links.names import link_faults
from ...host.ovs.apply import apply_host, host_database, require_interface
from ...host.ovs.bridges import bridges, fake_bridge_faults, ports_of, read_port, require
from ...host.ovs.host_interfaces import interface_faults, up_steps
from ...model import open_vswitch as model
from ...model.edits import Merge
from ...model.rows import UNSET, Want
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from .bridges import BOND_UNSET, REQUIRE_BRIDGE, port_columns, unset_argument

ARGUMENTS = merge(
    {option.name: option_argument(option) for option in model.PORT.options},
    {"bridge": {"type": "str"}, "interfaces": {"type": "list", "elements": "str"}},
    {"interface_type": {"type": "str"}, "interface_options": {"type": "dict"}, "mtu_request": {"type": "int"}},
    REQUIRE_BRIDGE,
    unset_argument(BOND_UNSET),
    STATE,
    REPLACE,
    OPEN_VSWITCH,
)
ARGUMENTS["trunks"]["elements"] = "raw"
RULES = {"required_if": [("state", "present", ["bridge", "interfaces"])]}


def run_bond(params: dict, check_mode: bool) -> dict:
    """The result of the module ovs_bond."""
    present = params["state"] == "present"
    with host_database(params) as session:
        require(_faults(session, params) if present else link_faults("name", params["name"]))
        up = up_steps(name for _index, name in _links_among(session, params)) if present else []
        result = apply_host(session, params, check_mode, lambda database: bond_want(database, params), after=up, foresee=not params["require_bridge"])
        if present and not check_mode:
            for member in params["interfaces"]:
                require_interface(session, member)
    return result


def bond_want(database: Session, params: dict) -> Want:
    """The bond with exactly its members: one that stays keeps its row, and the port its own."""
    name, bridge = params["name"], params["bridge"]
    require(fake_bridge_faults(database, "bridge", bridge))
    _require_bond(database, name)
    if params["state"] == "absent":
        gone = bridge is None or name in ports_of(database, bridge)
        return Want([model.absent_port(name)] if gone else [])
    rows, place = model.bond(bridge, name, port_columns(params), _members(params))
    return Want(rows, exact=[place])


def _members(params: dict) -> dict[str, dict]:
    """The columns of each member's interface."""
    options = params["interface_options"] or {}
    mtu = UNSET if "mtu_request" in (params["unset"] or ()) else params["mtu_request"]
    shared = {column: value for column, value in (("type", params["interface_type"]), ("mtu_request", mtu)) if value is not None}
    return {name: {**shared, **({"options": Merge(options[name])} if name in options else {})} for name in params["interfaces"]}


def _faults(session: Session, params: dict) -> list[Fault]:
    return input_faults(params) + _link_faults([(index, name) for index, name in _links_among(session, params) if not link_faults("", name)])


def input_faults(params: dict) -> list[Fault]:
    """Return the errors that do not depend on the host."""
    members = params["interfaces"]
    faults = link_faults("name", params["name"])
    try:
        port_columns(params)
    except InvalidInput as exc:
        faults += exc.faults
    if len(set(members)) < 2:
        faults.append(Fault("interfaces", (
            f"a bond needs at least two interfaces (got {', '.join(members) or 'none'}). Use overlay.ovn.ovs_port for a single interface."
        )))
    for name, options in (params["interface_options"] or {}).items():
        if name not in members or not isinstance(options, dict):
            faults.append(Fault(f"interface_options.{name}", (
                "each key must be the name of an interface in the bond, and each value must be a dictionary of options."
            )))
    return faults + [fault for index, member in enumerate(members) for fault in link_faults(f"interfaces[{index}]", member)]


def _links_among(session: Session, params: dict) -> list[tuple[int, str]]:
    """The members that are links of the host, with their places."""
    if params["interface_type"]:
        return []
    port = read_port(session, params["name"])
    virtual = {name for name, kind in zip(port.names, port.types) if kind} if port else set()
    return [(index, name) for index, name in enumerate(params["interfaces"]) if name not in virtual]


def _link_faults(members: list[tuple[int, str]]) -> list[Fault]:
    """Members that are no links of this host, one link by two names, or one that somebody else would lose."""
    faults: list[Fault] = []
    first: dict = {}
    with Links() as links:
        for index, member in members:
            path, link = f"interfaces[{index}]", links.get(member)
            if link is None:
                faults.append(Fault(path, (
                    f"there is no interface {member} on this host. "
                    "Correct the name (see ip link), create the interface first, or set interface_type if it is not a kernel interface."
                )))
            elif first.setdefault(link.index, member) != member:
                faults.append(Fault(path, f"{member} and {first[link.index]} are names of the same interface. List each interface only once."))
            else:
                faults += interface_faults(links, path, link)
    return faults


def _require_bond(database: Session, name: str) -> None:
    """A port with one interface is somebody else's plan, and a bridge's local port is the bridge."""
    if name in bridges(database):
        raise InvalidInput([Fault("name", f"{name} is the local port of the bridge {name}. Give the bond another name.")])
    rows = database.read([op.select("Port", [["name", "==", name]], ["interfaces"])])[0]
    if rows and len(rows[0]["interfaces"]) < 2:
        raise InvalidInput([Fault("name", f"{name} is a port with one interface, not a bond. Remove it first (overlay.ovn.ovs_port "
                                          "with state absent), or give the bond another name.")])
