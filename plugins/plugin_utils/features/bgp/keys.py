# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Separate the BGP options of an uplink from its other options.

Peers can have passwords, so only the bgp role reads them. All other roles get the uplinks without peers, which keeps the passwords out of
their module arguments, results and facts, and out of the northbound database.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import FAILURE
from ansible_collections.overlay.ovn.plugins.module_utils.model.spelling import fold

OPTION = "bgp_peers"
NEXT_HOPS = {4: "bgp_ipv4_nexthop", 6: "bgp_ipv6_nexthop"}


def bgp_keys(uplink: Mapping[str, Any], prefix: str = "") -> Iterator[tuple[Mapping[str, Any], str]]:
    """Yield the BGP keys whose option names begin with `prefix`, each with the dictionary that contains it."""
    for options in (uplink, uplink.get("config")):
        if isinstance(options, Mapping):
            yield from ((options, key) for key in options if _is_bgp(key) and fold(key).startswith(prefix))


def without_bgp(uplink: Any) -> Any:
    """Return an uplink without its BGP options."""
    if not isinstance(uplink, Mapping) or not any(bgp_keys(uplink)):
        return uplink
    return {key: without_bgp(uplink[key]) if key == "config" else uplink[key] for key in uplink if not _is_bgp(key)}


def _is_bgp(key: object) -> bool:
    """Return whether a key is a BGP option, including LXD's keys bgp.peers.NAME.OPTION."""
    return fold(key).startswith(OPTION) or fold(key) in NEXT_HOPS.values()


def is_speaker(variables: Mapping[str, Any]) -> bool:
    """Return whether a host is a gateway and one of its uplinks has BGP peers."""
    uplinks = variables.get("ovn_uplinks")
    try:
        has_peers = (
            bool(uplinks)
            and isinstance(uplinks, list)
            and any(
                options[key] and fold(uplink.get("state")) != "absent"
                for uplink in uplinks
                if isinstance(uplink, Mapping)
                for options, key in bgp_keys(uplink, OPTION)
            )
        )
    except FAILURE:  # The uplinks depend on facts that were not gathered.
        has_peers = "ovn_bgp_asn" in variables
    if not has_peers:
        return False
    gateways, chassis = (variables["groups"].get(variables.get(f"{group}_group", group)) for group in ("ovn_gateways", "ovn_chassis"))
    return variables["inventory_hostname"] in (gateways or chassis or ())
