# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deviations that span several rows: port security, the guards against leaks and standby gateways, and the narrower rule for DHCP."""

from __future__ import annotations

import re

from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.broadcast_queries import BROADCAST_QUERY
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.monitor_mac import FROM_MONITOR
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.dns_replies import OWN_ANSWER
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.error_meter import UNADDRESSED_ERRORS
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.standby_filter import ON_STANDBY
from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.dns_bypass import FROM_PORT_53, is_dns_bypass_row
from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.port_security import ADVERTISEMENTS, DHCP_REPLIES

METERS = ADVERTISEMENTS, ON_STANDBY, OWN_ANSWER, UNADDRESSED_ERRORS
DHCP_SERVERS = re.compile(r"(ip[46])\.dst == \{[^}]*\}(?= && udp\.dst == (?:67|547)\))")


def unguarded(tables: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """Return our rows without the guards and the log meters, and with any destination for DHCP."""
    rules = {row["_uuid"] for row in tables["ACL"] if _is_guard(row)}
    meters = {row["_uuid"] for row in tables["QoS"] if is_dns_bypass_row(row["match"]) or any(each in row["match"] for each in METERS)}
    policies = {row["_uuid"] for row in tables["Logical_Router_Policy"] if row["match"].endswith(("eth.mcast", FROM_PORT_53))}
    return {
        **tables,
        "ACL": [_unlimited(row) for row in tables["ACL"] if row["_uuid"] not in rules],
        "Meter": [],
        "Meter_Band": [],
        "QoS": [row for row in tables["QoS"] if row["_uuid"] not in meters],
        "Logical_Router_Policy": [row for row in tables["Logical_Router_Policy"] if row["_uuid"] not in policies],
        "Logical_Router": [{**row, "policies": row["policies"] - policies} for row in tables["Logical_Router"]],
        "Logical_Switch_Port": [{**row, "port_security": frozenset()} for row in tables["Logical_Switch_Port"]],
        "Port_Group": [{**row, "acls": row["acls"] - rules} for row in tables["Port_Group"] if not _is_guard_group(row["name"])],
        "Logical_Switch": [
            {**row, "acls": row["acls"] - rules, "qos_rules": row["qos_rules"] - meters} for row in tables["Logical_Switch"]
        ],
    }


def _unlimited(rule: dict) -> dict:
    return {**rule, "match": DHCP_SERVERS.sub(r"\1", rule["match"]), "meter": None}


def _is_guard(rule: dict) -> bool:
    match = rule["match"]
    return any(each in match for each in (FROM_MONITOR, BROADCAST_QUERY, ON_STANDBY, DHCP_REPLIES)) or is_dns_bypass_row(match)


def _is_guard_group(name: str) -> bool:
    return is_dns_bypass_row(name) or name.startswith("port_security_")
