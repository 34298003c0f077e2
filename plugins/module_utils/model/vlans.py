# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parse lists of VLAN IDs."""

from __future__ import annotations

import re

# How to get a trunk, for the messages about other attempts.
TRUNK_REMEDY = "For a trunk, set vlan_tagged on the uplink, and give a NIC security_promiscuous: true and a provider network of its own."
NO_TRUNK = "No NIC gets the tagged VLANs"


def vlan_range(text: str, lowest: int = 1, highest: int = 4094) -> range:
    """Return the VLAN IDs of a value such as 10 or 100-199. Raises ValueError if it is invalid."""
    match = re.fullmatch(r"([0-9]{1,4})(?:-([0-9]{1,4}))?", text)
    first, last = (int(match[1]), int(match[2] or match[1])) if match else (-1, -1)
    if not lowest <= first <= last <= highest:
        raise ValueError(
            f"{text!r} is not a VLAN ID or an ascending range of VLAN IDs. Use values from {lowest} to {highest}, such as 10 or 100-199."
        )
    return range(first, last + 1)
