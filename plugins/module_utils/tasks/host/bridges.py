# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks that change bridges, ports and bridge mappings of a host's Open vSwitch."""

from __future__ import annotations

from ansible.module_utils.common.validation import check_type_int

from ...arguments import OPEN_VSWITCH, REPLACE, STATE, merge, option_argument
from ...errors import Fault, InvalidInput
from ...host.links.links import Links
from ...host.links.names import link_faults
from ...host.ovs.apply import apply_host, host_database, interface_trouble, require_interface
from ...host.ovs.bridges import (
    bridge_faults,
    bridges,
    fake_bridge_faults,
    mapping,
    mapping_faults,
    mapping_warnings,
    mappings,
    ports_of,
    read_port,
    require,
    taken,
)
from ...host.ovs.host_interfaces import interface_faults, up_steps
from ...model import open_vswitch as model
from ...model.edits import Merge, Replace
from ...model.marks import OUR_KEYS
from ...model.rows import UNSET, Want
from ...model.table import Table
from ...model.vlans import vlan_range
from ...ovsdb.session import Session

# What can be unset: where a module leaves what it is not told, a value has no way back by itself.
BRIDGE_UNSET = ("datapath_type", "fail_mode", "protocols")
PORT_UNSET = ("tag", "trunks", "vlan_mode", "mac", "mtu_request")
BOND_UNSET = ("tag", "trunks", "vlan_mode", "bond_mode", "lacp", "bond_updelay", "bond_downdelay", "mtu_request")
REQUIRE_BRIDGE = {"require_bridge": {"type": "bool", "default": False}}
# Notes of ovn-controller beside ours; replacing a map spares them.
KEPT = (*OUR_KEYS, "ovn-", "ct-zone-")


def unset_argument(names: tuple[str, ...]) -> dict:
    """The option that takes back what others of a module have set."""
    return {"unset": {"type": "list", "elements": "str", "choices": list(names)}}


def _options(table: Table, *names: str) -> dict:
    return {option.name: option_argument(option) for option in table.options if option.name in names}


BRIDGE_ARGUMENTS = merge(
    {option.name: option_argument(option) for option in model.BRIDGE.options},
    unset_argument(BRIDGE_UNSET), STATE, REPLACE, OPEN_VSWITCH,
)
PORT_ARGUMENTS = merge(
    {option.name: option_argument(option) for option in model.PORT.options if option not in model.BOND_OPTIONS},
    _options(model.INTERFACE, "type", "mac", "mtu_request", "options"),
    {"bridge": {"type": "str"}, "interface_external_ids": {"type": "dict"}},
    unset_argument(PORT_UNSET),
    STATE,
    REPLACE,
    OPEN_VSWITCH,
)
PORT_ARGUMENTS["type"]["aliases"] = ["interface_type"]
PORT_ARGUMENTS["trunks"]["elements"] = "raw"
PORT_RULES = {"required_if": [("state", "present", ["bridge"])]}
MAPPING_ARGUMENTS = merge(
    {"network": {"type": "str", "required": True}, "bridge": {"type": "str"}, "force": {"type": "bool", "default": False}},
    STATE,
    OPEN_VSWITCH,
)
MAPPING_RULES = {"required_if": [("state", "present", ["bridge"])]}


def run_bridge(params: dict, check_mode: bool) -> dict:
    """The result of the module ovs_bridge."""
    with host_database(params) as session:
        result = apply_host(session, params, check_mode, lambda database: bridge_want(database, params))
        if params["state"] == "present" and not check_mode:
            require_interface(session, params["name"])
    return result


def bridge_want(database: Session, params: dict) -> Want:
    require(link_faults("name", params["name"]) or fake_bridge_faults(database, "name", params["name"]))
    if params["state"] == "absent":
        return Want([model.absent_bridge(params["name"])])
    require(bridge_faults(database, "name", params["name"]))
    return Want(model.bridge(params["name"], columns_of(model.BRIDGE, params)))


def run_port(params: dict, check_mode: bool) -> dict:
    """The result of the module ovs_port. A link that is not there yet is worth a warning: it may come later."""
    require(link_faults("name", params["name"]))
    with host_database(params) as session:
        up = up_steps([params["name"]]) if params["state"] == "present" and _is_link(session, params) else []
        result = apply_host(session, params, check_mode, lambda database: port_want(database, params), after=up, foresee=True)
        if params["state"] == "present" and not check_mode:
            error = interface_trouble(session, params["name"], patience=0)
            result.setdefault("warnings", [])
            result["warnings"] += [f"ovs-vswitchd cannot use the interface {params['name']} yet: {error}"] if error else []
    return result


def _is_link(session: Session, params: dict) -> bool:
    """Whether the port is a link of the host, and none that Open vSwitch makes."""
    port = read_port(session, params["name"]) if params["type"] is None else None
    return not any(port.types if port else [params["type"]])


def port_want(database: Session, params: dict) -> Want:
    name, bridge = params["name"], params["bridge"]
    require(fake_bridge_faults(database, "bridge", bridge))
    if params["state"] == "absent":
        return _absent_port(database, name, bridge)
    port = read_port(database, name)
    if port and len(port.names) > 1:
        raise InvalidInput([Fault("name", (
            f"{name} is {port.what}, and this module does not manage bonds. Use overlay.ovn.ovs_bond, or delete the bond first."
        ))])
    if port is None and params["type"] in (None, ""):
        require(_faults_of_link(name))
    columns = port_columns(params)
    interface = columns_of(model.INTERFACE, {**params, "external_ids": params["interface_external_ids"], "other_config": None})
    return Want(model.port(bridge, name, columns, interface))


def _faults_of_link(name: str) -> list[Fault]:
    with Links() as links:
        link = links.get(name)
        return interface_faults(links, "name", link) if link else []


def _absent_port(database: Session, name: str, bridge: str | None) -> Want:
    if name == bridge or name in bridges(database):
        raise InvalidInput([Fault("name", (
            f"{name} is the local port of the bridge {name} and cannot be deleted separately. "
            "Use overlay.ovn.ovs_bridge to delete the bridge."
        ))])
    if bridge and name not in ports_of(database, bridge):
        return Want()
    return Want([model.absent_port(name)])


def port_columns(params: dict) -> dict:
    """Return the columns of a port or bond, with the ranges in trunks expanded. Raises InvalidInput."""
    vlans: list[int] = []
    for index, item in enumerate(params["trunks"] or ()):
        try:
            vlans += _trunk_vlans(item)
        except ValueError as exc:
            raise InvalidInput([Fault(f"trunks[{index}]", str(exc))]) from exc
    return columns_of(model.PORT, {**params, "trunks": list(dict.fromkeys(vlans))} if vlans else params)


def _trunk_vlans(item: object) -> list[int]:
    try:
        return [check_type_int(item)]
    except (TypeError, OverflowError):
        return list(vlan_range(str(item).strip(), 0, 4095))


def columns_of(table: Table, params: dict) -> dict:
    """The columns that a module's options of the same names give."""
    unset = params.get("unset") or []
    both = [name for name in unset if params.get(name) is not None]
    require([Fault("unset", (
        f"the option {name} has a value and is also listed in the option unset. Either set it or unset it."
    )) for name in both])
    given = {
        option.target: _wish(option.type, params[option.name], params["replace"])
        for option in table.options
        if params.get(option.name) is not None and option.target not in table.key
    }
    return given | {option.target: UNSET for option in table.options if option.name in unset}


def _wish(kind: str, value, replace: bool):
    if kind != "dict":
        return value
    return Replace(value, KEPT) if replace else Merge(value)


def run_mapping(params: dict, check_mode: bool) -> dict:
    """The result of the module bridge_mapping."""
    with host_database(params) as session:
        result = apply_host(session, params, check_mode, lambda database: mapping_want(database, params))
        result["warnings"] = mapping_warnings(session)
        if params["state"] == "present" and params["bridge"] not in bridges(session):
            fake = [fault.message for fault in fake_bridge_faults(session, "bridge", params["bridge"])]
            result["warnings"] += fake or [f"The physical network {params['network']} is mapped to the bridge {params['bridge']}, which does not exist (yet)."]
    return result


def mapping_want(database: Session, params: dict) -> Want:
    network, bridge = params["network"], params["bridge"]
    require(mapping_faults("network", network) + mapping_faults("bridge", bridge))
    now = mappings(database).get(network)
    if params["state"] == "absent":
        gone = now is not None and bridge in (None, now)
        return Want([mapping(network, None)] if gone else [])
    if now not in (None, bridge) and not params["force"]:
        raise InvalidInput([taken("network", network, now)])
    return Want([mapping(network, bridge)])
