# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The kinds of entries of a document of networks, in the order in which they rest on each other, with the options of each."""

from __future__ import annotations

from ...arguments import STATE, merge
from . import acl, address_set, forward, load_balancer, network, nic, peer, uplink

ENTRIES = {
    "uplinks": uplink.OPTIONS,
    "networks": network.OPTIONS,
    "network_address_sets": address_set.OPTIONS,
    "network_acls": acl.OPTIONS,
    "network_forwards": forward.OPTIONS,
    "network_load_balancers": load_balancer.OPTIONS,
    "network_peers": peer.OPTIONS,
    "network_nics": nic.OPTIONS,
}
# The argument specification of a whole network configuration.
DOCUMENT: dict[str, dict] = {
    kind: {"type": "list", "elements": "dict", "options": merge(options, STATE, {"origin": {"type": "str"}})} for kind, options in ENTRIES.items()
}
