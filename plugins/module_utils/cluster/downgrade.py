# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rewrite the collection's own rows that an older schema would reject."""

from __future__ import annotations

import json
from typing import Any

from ..model.meters import NEVER_REFILLED, PACKET_MARK


def without_packet_marks(current: dict[str, Any], target: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the operations that replace the marks on OVN's own DNS answers with meters, if the target schema has no such marks."""
    has_marks, allows_marks = ('"mark"' in json.dumps(each.get("tables", {}).get("QoS")) for each in (current, target))
    if allows_marks or not has_marks:
        return []
    meter = {"action": ["map", []], "bandwidth": ["map", list(NEVER_REFILLED.items())]}
    return [{"op": "update", "table": "QoS", "where": [["action", "==", ["map", [["mark", PACKET_MARK]]]]], "row": meter}]
