# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tell from unparsed options whether the packets of a NIC are filtered."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

BLOCKING = ("drop", "reject")
DEFAULT_ACTION_OPTIONS = ("security_acls_default_ingress_action", "security_acls_default_egress_action")


def sets_filters(*levels: Mapping[str, Any]) -> bool:
    """Return whether options assign an ACL or a default action that blocks. Each level inherits from the next."""
    for option in DEFAULT_ACTION_OPTIONS:
        actions = [each[option] for each in levels if each.get(option)]
        if actions and actions[0] in BLOCKING:
            return True
    return any(each.get("security_acls") for each in levels)
