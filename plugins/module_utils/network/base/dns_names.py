# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The DNS names that are valid in a network and its peers, and the option dns_names."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

# It does not follow dns_domain, so that a peer cannot hide a name of the upstream DNS server.
SUFFIX = "ovn"


def qualified_name(label: str, network: str) -> str:
    """Return the name of an instance, or of an item of dns_names, in its network and the peers."""
    return f"{label}.{network}.{SUFFIX}".lower()


def extra_labels(options: Mapping[str, Any]) -> list[str]:
    """Return the dns_names of a resource in lowercase, each once."""
    labels = options.get("dns_names")
    return list(dict.fromkeys(label.lower() for label in labels)) if labels else []
