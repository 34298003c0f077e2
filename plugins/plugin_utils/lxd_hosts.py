# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the LXD and Incus hosts of a play against each other."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any


def cluster_error(hostvars: Mapping[str, Mapping[str, Any]], host: str, play_hosts: Iterable[str], force: bool) -> str:
    """Return why a host's daemon must not be connected in this run, or an empty string."""
    results = {name: hostvars[name].get("__lxd_prepared", {}) for name in play_hosts}
    servers = {name: result["server"] for name, result in results.items() if "server" in result}
    if host not in servers:
        return ""
    product = servers[host]["product"]
    peers = {name: server for name, server in servers.items() if server["product"] == product}
    if separate := [name for name, server in peers.items() if server["fingerprint"] != servers[host]["fingerprint"]]:
        return (f"{host} is not in the same {product} cluster as {', '.join(separate)}. Separate daemons use the same names for OVN objects "
                "and would overwrite each other's networks. Form one cluster from these hosts, or keep only one of them in the group.")
    missing = sorted(set(results[host]["required_members"]) - {server["name"] for server in peers.values()})
    if missing and not force:
        return (f"all members of the {product} cluster of {host} must first connect to OVN in the same run, but these members are missing: "
                f"{', '.join(missing)}. Add their hosts to the group, fix any earlier failure on them, and run the playbook without --limit. "
                "To continue without a member that is offline, set ovn_lxd_force to true.")
    return ""
