# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the southbound database knows of the chassis: reading them, waiting for one, removing one that is gone."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from ...connect import Connection
from ...errors import Fault, InvalidInput, NotReached, OvnError
from ...model.bindings import active_additional_chassis, attached_chassis
from ...model.rows import Want, row
from ...model.southbound import CHASSIS, CHASSIS_PRIVATE, TABLES
from ...ovsdb import operations as op
from ...ovsdb.endpoint import parse_endpoints
from ...ovsdb.session import Session
from ...ovsdb.watch import watch_until
from ...reconcile.engine import reconcile
from .release import installed_version

# Before the host database's own timeout: the southbound one may well not run yet, and need not for what is written here.
ASK = 5
PORT = ["logical_port", "type", "chassis", "up", "options"]


@dataclass(frozen=True)
class Known:
    """A chassis that is registered."""

    name: str
    hostname: str
    ips: tuple[str, ...]


@dataclass(frozen=True)
class Bound:
    """A port as the southbound database has it."""

    type: str
    chassis: str | None
    up: bool | None


@dataclass(frozen=True)
class Registered:
    """A chassis as the southbound database has it, with the ports that are bound there or were asked for."""

    found: bool
    hostname: str | None
    encaps: list[dict]
    nb_cfg: int | None
    ports: dict[str, Bound]


def registered(connection: Connection, name: str | None, ports: list[str]) -> Registered:
    """The chassis of that name, and the ports that are bound to it or named in C(ports)."""
    with connection.southbound() as session:
        return _read_registered(session, name, ports)


def _read_registered(session: Session, name: str | None, ports: list[str]) -> Registered:
    chassis = {row["_uuid"]: row for row in session.read([op.select("Chassis", [], ["_uuid", "name", "hostname", "encaps", "nb_cfg"])])[0]}
    own = next((row for row in chassis.values() if row["name"] == name), None)
    private, encaps, bound = _belongings(session, own) if own else ([], [], [])
    missing = [lsp for lsp in ports if lsp not in {row["logical_port"] for row in bound}]
    elsewhere = [op.select("Port_Binding", [["logical_port", "==", lsp]], _port_columns(session)) for lsp in missing]
    rows = [*bound, *(row for found in session.read(elsewhere) for row in found)]
    return Registered(
        found=own is not None,
        hostname=own["hostname"] if own else None,
        encaps=sorted(({"type": row["type"], "ip": row["ip"]} for row in encaps), key=lambda encap: (encap["type"], encap["ip"])),
        nb_cfg=max(row["nb_cfg"] for row in [own, *private]) if own else None,
        ports={row["logical_port"]: _bound(row, chassis, name) for row in rows},
    )


def _port_columns(session: Session) -> list[str]:
    return [*PORT, "additional_chassis"] if session.schema.column("Port_Binding", "additional_chassis") else PORT


def _bound(binding: dict, chassis: dict[str, dict], own: str | None) -> Bound:
    """Describe a port binding. If it has several chassis, prefer the one named C(own)."""
    names = [chassis[each]["name"] for each in attached_chassis(binding) if each in chassis]
    return Bound(binding["type"], own if own in names else next(iter(names), None), bool(active_additional_chassis(binding)) or binding["up"])


def _belongings(session: Session, chassis: dict) -> list[list[dict]]:
    """What a chassis says of how far it is, its tunnel addresses, and the ports that are bound there."""
    is_own = [["chassis_name", "==", chassis["name"]]]
    queries = [
        op.select("Chassis_Private", [["name", "==", chassis["name"]]], ["nb_cfg"]),
        op.select("Encap", is_own, ["type", "ip"]),
        op.select("Port_Binding", [["chassis", "==", ["uuid", chassis["_uuid"]]]], _port_columns(session)),
    ]
    return session.read(queries)


def require_endpoints(option: str, remote: list[str], remedy: str) -> None:
    """Raises InvalidInput when what the host's row names as southbound database cannot be asked."""
    try:
        parse_endpoints(remote, "")
    except InvalidInput as exc:
        faults = "; ".join(fault.message for fault in exc.faults)
        raise InvalidInput([Fault(option, (
            f"this host's ovn-remote is {','.join(remote)!r}, which is not a usable endpoint ({faults}). "
            f"The southbound database is needed {remedy}"
        ))]) from exc


def known_chassis(connection: Connection) -> list[Known]:
    with connection.southbound() as session:
        return _read(session)


def by_remote(connection: Connection, remote: Iterable[str]) -> Connection:
    """The southbound database that the task names, else the one that the host has."""
    return connection if connection.sb else replace(connection, sb=tuple(remote))


def at_a_glance(connection: Connection, remote: Iterable[str]) -> Connection:
    """The same; one that the task does not name has less time to answer."""
    return connection if connection.sb else replace(connection, sb=tuple(remote), timeout=min(connection.timeout, ASK))


def _read(session: Session) -> list[Known]:
    rows, encaps = session.read([
        op.select("Chassis", [], ["name", "hostname", "encaps"]), op.select("Encap", [], ["_uuid", "ip"])
    ])
    addresses = {encap["_uuid"]: encap["ip"] for encap in encaps}
    return [
        Known(each["name"], each["hostname"], tuple(sorted({addresses[uuid] for uuid in each["encaps"] if uuid in addresses})))
        for each in rows
    ]


def wait_for_chassis(connection: Connection, name: str, ips: tuple[str, ...], timeout: float, *, matches_northd: bool) -> None:
    """Wait until ovn-controller has registered the chassis with its tunnel addresses. Raises NotReached."""
    try:
        with connection.southbound() as session:
            if not is_registered(_read(session), name, ips) and not _watch(session, name, ips, timeout):
                raise NotReached(_not_registered(session, name, ips, timeout) + (_other_northd(session) if matches_northd else ""))
    except NotReached:
        raise
    except OvnError as exc:
        raise NotReached(
            f"The chassis settings were applied, but the registration of chassis {name} could not be verified. {exc.reason}"
        ) from exc


def is_registered(known: list[Known], name: str, ips: tuple[str, ...]) -> bool:
    return any(each.name == name and set(ips) <= set(each.ips) for each in known)


def _watch(session: Session, name: str, ips: tuple[str, ...], timeout: float):
    def ready(tables: dict) -> bool:
        return any(row.name == name and set(ips) <= {encap.ip for encap in row.encaps} for row in tables["Chassis"])

    return watch_until(session, {"Chassis": ["name", "encaps"], "Encap": ["ip"]}, ready, timeout)


def _not_registered(session: Session, name: str, ips: tuple[str, ...], timeout: float) -> str:
    found = next((each for each in _read(session) if each.name == name), None)
    what = f"lists the chassis {name} only with the tunnel address {', '.join(found.ips)}" if found else f"has no chassis {name}"
    return (
        f"after {timeout} s the southbound database at {session.endpoint} {what} (expected: {', '.join(ips)}). "
        "The chassis settings were applied. "
        "Check that ovn-controller is running on this host (systemctl status ovn-controller) and can reach the database, and read its "
        "log in /var/log/ovn. Then run the task again."
    )


def _other_northd(session: Session) -> str:
    """That ovn-controller waits for another ovn-northd, if it does (ovn-controller(8), ovn-match-northd-version)."""
    rows = session.read([op.select("SB_Global", [], ["options"])])[0]
    there = rows[0]["options"].get("northd_internal_version", "").rsplit("-", 2)[0] if rows else ""
    here = installed_version()
    if not there or not here or there == here:
        return ""
    return (
        f" ovn-controller is version {here} and ovn-northd is version {there}, but match_northd_version requires them to be equal. "
        "Upgrade the older one, or set match_northd_version to false (ovn_chassis_settings)."
    )


def remove_chassis(connection: Connection, owner: str, check_mode: bool, doomed: Callable[[list[Known]], set[str]]) -> dict:
    """Take the chassis that C(doomed) names, given all of them, out of the southbound database."""

    def program(database: Session) -> Want:
        names = sorted(doomed(_read(database)))
        tables = [table for table in (CHASSIS, CHASSIS_PRIVATE) if table.name in database.schema.tables]
        return Want([row(table, (name,), state="absent") for name in names for table in tables])

    with connection.southbound() as session:
        return reconcile(session, TABLES, program, owner=owner, check_mode=check_mode).result()
