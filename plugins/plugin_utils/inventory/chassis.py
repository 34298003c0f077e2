# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Convert southbound Chassis rows to inventory hosts."""

from __future__ import annotations

from collections.abc import Iterable

COLUMNS = {"Chassis": ["name", "hostname", "other_config", "external_ids"], "Encap": ["chassis_name", "type", "ip"]}


def hosts(chassis: Iterable[dict], tunnels: Iterable[dict]) -> dict[str, dict]:
    """Return the host variables of each local chassis, by system ID."""
    tunnels = sorted(tunnels, key=lambda row: row["ip"])
    found = {}
    for row in sorted(chassis, key=lambda row: row["name"]):
        # The column that stores the chassis settings depends on the OVN release.
        settings = {**row["external_ids"], **row["other_config"]}
        if settings.get("is-remote") == "true":
            continue
        addresses = list(dict.fromkeys(each["ip"] for each in tunnels if each["chassis_name"] == row["name"]))
        found[row["name"]] = {
            **({"ansible_host": addresses[0]} if addresses else {}),
            "ovn_system_id": row["name"],
            "ovn_hostname": row["hostname"],
            "ovn_encap_ip": addresses,
            "ovn_bridge_mappings": dict(pair.split(":", 1) for pair in settings.get("ovn-bridge-mappings", "").split(",") if ":" in pair),
        }
    return found
