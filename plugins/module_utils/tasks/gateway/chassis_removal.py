# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The task chassis_removal: a chassis whose host is gone leaves the southbound database."""

from __future__ import annotations

from ...arguments import NORTHBOUND, merge
from ...connect import Connection
from ...errors import Fault, InvalidInput, NotReached, having_done
from ...model.rows import Want, row
from ...model.southbound import CHASSIS, CHASSIS_PRIVATE, TABLES
from ...network.gateway.membership import Gateways, unknown
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from ...ovsdb.watch import require_library, watch_until
from ...reconcile.engine import reconcile
from .chassis_membership import SOUTHBOUND
from .gateways import read_gateways, read_local_chassis, read_southbound

ARGUMENTS = merge(
    {
        "name": {"type": "str", "required": True},
        "force": {"type": "bool", "default": False},
        "missing_ok": {"type": "bool", "default": False},
        "settle": {"type": "int", "default": 5},
    },
    SOUTHBOUND,
    NORTHBOUND,
)


def run_chassis_removal(params: dict, check_mode: bool) -> dict:
    """The result of the module: what is removed, and the ports that were meant for the chassis."""
    name, connection = params["name"], Connection.of(params)
    registered = read_southbound(connection)[0] if params["force"] else read_local_chassis(connection, name)
    gateways, requested = _northbound(connection, name, registered)
    faults = [] if params["force"] else _faults(name, gateways)
    if faults:
        raise InvalidInput(faults)
    if params["settle"]:
        require_library()
    with connection.southbound() as session:
        outcome = reconcile(session, TABLES, lambda database: _want(database, name), owner=params["owner"], check_mode=check_mode)
        result = outcome.result()
        if result["changed"] and params["settle"] and not check_mode:
            with having_done("The chassis was removed."):
                _stay_away(session, name, params["settle"])
    expected = params["missing_ok"] or name in gateways.known()
    return {**result, "ports": requested, "warnings": [] if expected else [str(unknown("name", name, gateways))]}


def _northbound(connection: Connection, name: str, registered: frozenset[str]) -> tuple[Gateways, list[str]]:
    with connection.northbound() as session:
        gateways = read_gateways(session, registered)
        (ports,) = session.read([op.select("Logical_Switch_Port", [], ["name", "options"])])
    return gateways, sorted(port["name"] for port in ports if name in port["options"].get("requested-chassis", "").split(","))


def _faults(name: str, gateways: Gateways) -> list[Fault]:
    places = gateways.of(name)
    if not places:
        return []
    return [Fault("name", (
        f"chassis {name} cannot be deleted, because it is still a gateway of {', '.join(map(str, places))}. "
        "First run the overlay.ovn.chassis_membership module with state: absent for this chassis. "
        "In that task, list any groups and ports that this collection did not create in ha_chassis_groups and router_ports. "
        "To delete the chassis anyway, set force: true."
    ))]


def _want(database: Session, name: str) -> Want:
    """The tunnel addresses go with the row of Chassis, which alone holds them."""
    tables = [table for table in (CHASSIS, CHASSIS_PRIVATE) if table.name in database.schema.tables]
    return Want([row(table, (name,), state="absent") for table in tables])


def _stay_away(session: Session, name: str, seconds: int) -> None:
    """An ovn-controller that still runs registers its chassis at once."""
    if watch_until(session, {"Chassis": ["name"]}, lambda tables: any(each.name == name for each in tables["Chassis"]), seconds):
        raise NotReached(f"Chassis {name} was removed from the southbound database, but registered again immediately: ovn-controller still runs on "
                         "its host. Run systemctl disable --now ovn-controller on that host, then run the task again.")
