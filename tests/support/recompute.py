# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the southbound database that ovn-northd built incrementally with the result of a full recomputation."""

from __future__ import annotations

import subprocess

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from .servers import Server

COLUMNS = {
    "Datapath_Binding": ["_uuid", "external_ids"],
    "Logical_DP_Group": ["_uuid", "datapaths"],
    "Logical_Flow": ["logical_datapath", "logical_dp_group", "pipeline", "table_id", "priority", "match", "actions", "controller_meter"],
    "Port_Binding": ["_uuid", "logical_port", "mac", "port_security", "nat_addresses", "options"],
    "Multicast_Group": ["datapath", "name", "ports"],
    "Port_Group": ["name", "ports"],
    "Address_Set": ["name", "addresses"],
}


def recompute_differences(northbound: Server, southbound: Server) -> list[str]:
    """Force a recomputation, and describe what it changed. `southbound` belongs to a Northd."""
    health = _health(southbound)
    before = _snapshot(northbound, southbound)
    subprocess.run(["ovs-appctl", "-t", southbound.folder / "northd.ctl", "inc-engine/recompute"], check=True, capture_output=True)
    after = _snapshot(northbound, southbound)
    if health != _health(southbound):  # a health check changed the flows meanwhile
        return recompute_differences(northbound, southbound)
    return sorted([*(f"stale {each}" for each in before - after), *(f"missing {each}" for each in after - before)])


def settle(northbound: Server) -> None:
    """Wait until ovn-northd has processed the last change, and then its own writes."""
    for dummy in range(2):
        subprocess.run(["ovn-nbctl", f"--db={northbound.endpoint}", "--timeout=120", "--wait=sb", "sync"], check=True)


def _snapshot(northbound: Server, southbound: Server) -> set[str]:
    settle(northbound)
    with southbound.session() as session:
        tables = dict(zip(COLUMNS, session.read([op.select(table, [], columns) for table, columns in COLUMNS.items()])))
    names = {row["_uuid"]: row["external_ids"]["name"] for row in tables["Datapath_Binding"]}
    names |= {row["_uuid"]: row["logical_port"] for row in tables["Port_Binding"]}
    groups = {row["_uuid"]: row["datapaths"] for row in tables["Logical_DP_Group"]}
    found = set()
    for row in tables["Logical_Flow"]:
        flow = [row[column] for column in COLUMNS["Logical_Flow"][2:]]
        found |= {f"flow of {names.get(each)}: {flow}" for each in groups.get(row["logical_dp_group"], [row["logical_datapath"]])}
    for row in tables["Multicast_Group"]:  # ovsdb-server can keep a reference to a port that was replaced in one transaction
        found |= {f"member of {row['name']} on {names[row['datapath']]}: {names[port]}" for port in row["ports"] if port in names}
    for row in tables["Port_Binding"]:
        found |= {f"option of {row['logical_port']}: {key}={value}" for key, value in row["options"].items()}
        for column in ("mac", "port_security", "nat_addresses"):
            found |= {f"{column} of {row['logical_port']}: {sorted(each.split())}" for each in row[column]}
    for table, column in (("Port_Group", "ports"), ("Address_Set", "addresses")):
        found |= {f"member of {table} {row['name']}: {each}" for row in tables[table] for each in row[column]}
    return found


def _health(southbound: Server) -> dict[str, str]:
    with southbound.session() as session:
        return {row["_uuid"]: row["status"] for row in session.read([op.select("Service_Monitor", [], ["_uuid", "status"])])[0]}
