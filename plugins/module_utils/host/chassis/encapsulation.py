# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about a chassis without Geneve. VXLAN does not carry the sender's logical port, which ACLs match on the receiving chassis."""

from __future__ import annotations

import re
from collections.abc import Mapping

KEY = "ovn-encap-type"
ACL_LIMIT = "ACLs do not hold between hosts over VXLAN"


def encapsulation_warnings(external_ids: Mapping[str, object], system_id: str) -> list[str]:
    """Return a warning if these settings give a chassis no Geneve. The types can be a list or a comma-separated string."""
    # ovn-controller prefers the key that ends with its chassis name.
    key = f"{KEY}-{system_id}" if external_ids.get(f"{KEY}-{system_id}") else KEY
    types = re.findall(r"\w+", str(external_ids.get(key) or ""))
    if not types or "geneve" in types:
        return []
    remedy = "ovn_encap_type (module option encap_type)" if key == KEY else f"the external_ids key {key}"
    return [
        f"The chassis has no Geneve tunnels, only {', '.join(types)}. {ACL_LIMIT}: they can pass traffic that they should block, "
        f"and block traffic that they allow. If you use ACLs, add geneve to {remedy}."
    ]
