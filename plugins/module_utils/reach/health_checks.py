# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copy the databases without health checks, so that the logical flows include the backends that are out of service."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ..connect import Connection, current_endpoints
from ..errors import Refused
from ..model.marks import DERIVED_MARK
from ..network.base.names import PROBE_MATCH
from ..ovsdb import operations as op
from ..ovsdb.session import Session
from .database_copies import LOOK, DatabaseCopies
from .programs import PATIENCE

COLUMNS = {
    "Load_Balancer": ["_uuid", "vips", "health_check", "ip_port_mappings"],
    "Load_Balancer_Health_Check": ["_uuid", "vip"],
    "Logical_Switch": ["ports", "acls"],
    "Logical_Switch_Port": ["_uuid", "name"],
    "Port_Group": ["ports", "acls"],
    "ACL": ["_uuid", "priority", "match", "action", "external_ids"],
}
Tables = dict[str, list[dict[str, Any]]]


@contextmanager
def without_health_checks(connection: Connection) -> Iterator[Connection]:
    """Yield a connection to the copies. They keep each health check that the configuration may keep from succeeding."""
    sources = current_endpoints(connection.northbound()), current_endpoints(connection.southbound())
    with DatabaseCopies(*sources, connection.program_tls) as copies:
        copied = Connection(nb=(copies.endpoint,), sb=(copies.endpoint,), timeout=connection.timeout)
        with copied.northbound() as session:
            tables = dict(zip(COLUMNS, session.read([op.select(table, [], columns) for table, columns in COLUMNS.items()])))
            session.commit([*_removals(tables), op.mutate("NB_Global", [], [["nb_cfg", "+=", 1]])])
            _await_northd(session)
        yield copied


def _removals(tables: Tables) -> Iterator[dict[str, Any]]:
    """Yield an operation for each health check whose probes reach a backend. A backend without a mapping is never probed."""
    vips = {row["_uuid"]: row["vip"] for row in tables["Load_Balancer_Health_Check"]}
    filtered = _ports_with_filtered_probes(tables)
    for row in tables["Load_Balancer"]:
        ports = {address: mapping.partition(":")[0] for address, mapping in row["ip_port_mappings"].items()}
        for check in row["health_check"]:
            addresses = (each.strip().rpartition(":")[0] for each in row["vips"].get(vips[check], "").split(","))
            if any(address in ports and ports[address] not in filtered for address in addresses):
                yield op.mutate("Load_Balancer", [op.by_uuid(row["_uuid"])], [["health_check", "delete", ["uuid", check]]])


def _ports_with_filtered_probes(tables: Tables) -> set[str]:
    """Return the ports of the switches on which a low-level ACL outranks the rule that allows probes, which ovn-trace cannot follow.

    Only probes from a router's address have that rule. The others bypass all ACLs.
    """
    acls = {row["_uuid"]: row for row in tables["ACL"]}
    blocking = {
        uuid: row["priority"]
        for uuid, row in acls.items()
        if row["action"] in ("drop", "reject") and DERIVED_MARK not in row["external_ids"]
    }
    # The highest priority of a blocking ACL in the groups of each port. Such an ACL applies to the port's whole switch.
    highest: dict[str, int] = {}
    for group in tables["Port_Group"]:
        priority = max((blocking.get(each, -1) for each in group["acls"]), default=-1)
        highest.update((port, priority) for port in group["ports"] if priority > highest.get(port, -1))
    filtered: set[str] = set()
    for switch in tables["Logical_Switch"]:
        allowing = [acls[each]["priority"] for each in switch["acls"] if acls[each]["match"].startswith(PROBE_MATCH)]
        priorities = [*(blocking.get(each, -1) for each in switch["acls"]), *(highest.get(port, -1) for port in switch["ports"])]
        if allowing and max(priorities) >= min(allowing):
            filtered.update(switch["ports"])
    return {row["name"] for row in tables["Logical_Switch_Port"] if row["_uuid"] in filtered}


def _await_northd(session: Session) -> None:
    deadline = time.monotonic() + PATIENCE
    while any(row["sb_cfg"] < row["nb_cfg"] for row in session.read([op.select("NB_Global", [], ["nb_cfg", "sb_cfg"])])[0]):
        if time.monotonic() > deadline:
            raise Refused("ovn-northd did not process the temporary copies of the OVN databases.")
        time.sleep(LOOK)
