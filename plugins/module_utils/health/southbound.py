# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read what the health checks need from the southbound database."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import Any

from ..ovsdb import operations as op
from ..ovsdb.database import Database

# The stages of a router's ingress pipeline that the router probe uses, in the order on which it relies.
STAGES = ("learn_neighbor", "ip_routing", "policy", "arp_resolve")
# ovn-northd adds this to the priority of an ACL.
ACL_OFFSET = 1000
SAMPLES, PAUSE = 40, 0.05
Encaps = set[tuple[str, str, str]]


def read_routing(southbound: Database) -> dict[str, Any]:
    """Return the ports, MAC bindings and router pipeline. The OpenFlow cookie of a row is the first part of its UUID."""
    datapaths, ports, patches, bindings, policies, *stages = southbound.read(
        [
            op.select("Datapath_Binding", [], ["_uuid", "tunnel_key"]),
            op.select("Port_Binding", [], ["_uuid", "logical_port", "type", "datapath", "tunnel_key"]),
            op.select("Port_Binding", [["type", "==", "patch"]], ["datapath", "options"]),
            op.select("MAC_Binding", [], ["_uuid", "logical_port", "ip", "mac"]),
            _flows("policy", ["_uuid", "priority", "match"]),
            *(_flows(name, ["table_id"]) for name in STAGES),
        ]
    )
    keys = {row["_uuid"]: row["tunnel_key"] for row in datapaths}
    localnets = {row["datapath"]: row["logical_port"] for row in ports if row["type"] == "localnet"}
    tables = [number for rows in stages for number in {row["table_id"] for row in rows}]
    is_known = all(stages) and len(tables) == len(STAGES) and tables == sorted(tables)
    return {
        "ports": sorted(row["logical_port"] for row in ports),
        **{
            name: {
                row["logical_port"]: {"datapath": keys[row["datapath"]], "key": row["tunnel_key"], "cookie": int(row["_uuid"][:8], 16)}
                for row in ports
                if row["type"] == kind
            }
            for name, kind in (("patch_ports", "patch"), ("nic_ports", ""))
        },
        # The localnet port of the switch to which each router port is attached.
        "localnets": {row["options"].get("peer", ""): localnets[row["datapath"]] for row in patches if row["datapath"] in localnets},
        "mac_bindings": {f"{row['logical_port']} {row['ip']} {row['mac']}": row["_uuid"] for row in bindings},
        "policy_flows": {
            row["_uuid"][:8]: {"stage": "lr_in_policy", "priority": row["priority"], "match": row["match"]} for row in policies
        },
        "pipeline": {
            "stages": dict(zip(STAGES, tables)) if is_known else {},
            "default_policies": [int(row["_uuid"][:8], 16) for row in policies if row["priority"] == 0],
        },
    }


def read_acl_flows(southbound: Database, rules: Sequence[dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Return the logical flows, by cookie, with which these rules might keep a request from OVN's DHCP and DNS."""
    priorities = {
        row["priority"]
        for rule in rules
        for row in [rule["columns"]]
        if row.get("direction") == "from-lport" and row.get("action") in ("drop", "reject")
    }
    queries = [
        op.select("Logical_Flow", [["pipeline", "==", "ingress"], ["priority", "==", each + ACL_OFFSET]], ["_uuid", "priority", "match"])
        for each in priorities
    ]
    return {
        row["_uuid"][:8]: {"stage": "ls_in_acl", "priority": row["priority"], "match": row["match"]}
        for rows in (southbound.read(queries) if queries else ())
        for row in rows
    }


def _flows(stage: str, columns: list[str]) -> dict[str, Any]:
    return op.select("Logical_Flow", [["external_ids", "includes", ["map", [["stage-name", f"lr_in_{stage}"]]]]], columns)


def read_encaps(southbound: Database) -> Encaps:
    return {
        (row["chassis_name"], row["ip"], row["_uuid"])
        for row in southbound.read([op.select("Encap", [], ["_uuid", "chassis_name", "ip"])])[0]
    }


def contested_chassis(southbound: Database, earlier: Encaps) -> dict[str, list[str]]:
    """Return the tunnel addresses of each chassis whose record keeps being rewritten, as happens if two hosts have its name."""
    time.sleep(4 * PAUSE)
    samples = [earlier, read_encaps(southbound)]
    while samples[0] != samples[1] and len(samples) < SAMPLES:
        time.sleep(PAUSE)
        samples.append(read_encaps(southbound))
    changes = [name for old, new in zip(samples, samples[1:]) for name in {row[0] for row in new - old}]
    return {
        name: sorted({row[1] for sample in samples for row in sample if row[0] == name}) for name in set(changes) if changes.count(name) > 2
    }
