# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rewrite the generated rows that an older schema would reject."""

from __future__ import annotations

import json
from typing import Any

from ..model.meters import NEVER_REFILLED, PACKET_MARK


def downgrade_operations(current: dict[str, Any], target: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the operations that must precede the conversion of a database from its current schema to the target schema."""

    def loses(table: str, value: str) -> bool:
        before, after = (f'"{value}"' in json.dumps(schema.get("tables", {}).get(table)) for schema in (current, target))
        return before and not after

    operations: list[dict[str, Any]] = []
    if loses("QoS", "mark"):
        # Meters replace the marks on OVN's own DNS answers.
        meter = {"action": ["map", []], "bandwidth": ["map", list(NEVER_REFILLED.items())]}
        operations.append({"op": "update", "table": "QoS", "where": [["action", "==", ["map", [["mark", PACKET_MARK]]]]], "row": meter})
    if loses("DHCPv6_Options", "domain"):
        # ovn-northd fills this southbound table with the options that it supports.
        operations.append({"op": "delete", "table": "DHCPv6_Options", "where": [["type", "==", "domain"]]})
    if "Logical_Flow" in current.get("tables", {}) and (last := _last_flow_table(target)) < _last_flow_table(current):
        # ovn-northd replaces the flows of another release.
        operations.append({"op": "delete", "table": "Logical_Flow", "where": [["table_id", ">", last]]})
    return operations


def _last_flow_table(schema: dict[str, Any]) -> int:
    return schema["tables"]["Logical_Flow"]["columns"]["table_id"]["type"]["key"]["maxInteger"]
