# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The topology_graph task: a picture of what a northbound database describes, and of where it is."""

from __future__ import annotations

from ..arguments import CONNECTION, endpoints, merge
from ..connect import Connection, read_only
from ..ovsdb import operations as op
from ..picture.mermaid import mermaid
from ..picture.page import page
from ..picture.svg import svg
from ..picture.views import logical, physical
from ..reach.wiring import COLUMNS, wiring

HTML, SVG, MERMAID = "html", "svg", "mermaid"
ARGUMENTS = merge(
    {
        "format": {"type": "str", "choices": [HTML, SVG, MERMAID], "default": HTML},
        "title": {"type": "str", "default": "OVN"},
        "sb_connection": endpoints("OVN_SB_DB", None),
    },
    CONNECTION,
)


@read_only
def run_topology_graph(params: dict, connection: Connection) -> dict:
    """The result of the module."""
    with connection.northbound() as session:
        there = session.schema.tables
        tables = {table: columns for table, columns in COLUMNS.items() if table in there}
        wires = wiring(dict(zip(tables, session.read([op.select(table, [], columns) for table, columns in tables.items()]))))
    places, hosts = _placed(connection)
    networks = logical(wires, places)
    drawn = {
        HTML: lambda: page(params["title"], [networks, *([physical(wires, places, hosts)] if hosts else [])]),
        SVG: lambda: svg(networks),
        MERMAID: lambda: mermaid(networks),
    }
    return {"changed": False, "graph": drawn[params["format"]]()}


def _placed(connection: Connection) -> tuple[dict[str, str], dict[str, str]]:
    """The chassis of each port that is on one, and how each chassis is reached; nothing without a southbound database."""
    if not connection.sb:
        return {}, {}
    with connection.southbound() as session:
        ports, chassis, tunnels = session.read([
            op.select("Port_Binding", [], ["logical_port", "chassis"]),
            op.select("Chassis", [], ["_uuid", "name"]),
            op.select("Encap", [], ["chassis_name", "type", "ip"]),
        ])
    names = {row["_uuid"]: row["name"] for row in chassis}
    reached = {name: " ".join(sorted(f"{row['type']} {row['ip']}" for row in tunnels if row["chassis_name"] == name)) for name in names.values()}
    return {row["logical_port"]: names[row["chassis"]] for row in ports if row["chassis"] in names}, reached
