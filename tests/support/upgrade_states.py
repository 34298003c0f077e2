# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sample host states and gateway memberships for planning an upgrade."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.system import Progress

States = dict[str, dict[str, Any]]
DAEMONS = {
    "controllers": ["ovn-controller"],
    "northd": ["ovn-northd"],
    "databases": ["ovnnb_db", "ovnsb_db"],
    "hosts": ["ovsdb-server", "ovs-vswitchd"],
}


def site(old: str = "23.03.1", new: str = "25.03.0", central: str = "abc", chassis: str = "abcde") -> States:
    """Return a healthy site with one letter per host. Host a leads the databases."""
    states = {}
    for host in dict.fromkeys(central + chassis):
        steps = ["northd", "databases"] * (host in central) + ["controllers", "hosts"] * (host in chassis)
        database = {
            "schema": "1.0.0",
            "target_schema": "2.0.0",
            "convert": True,
            "leader": host == "a",
            "members": len(central),
            "conversion_problems": [],
        }
        states[host] = {
            "installed": {"ovn-common": old},
            "changes": {"ovn-common": new, "openvswitch-common": "3.10.0"},
            "removals": ["libssl3"],
            "target_ovn": new,
            "target_ovs": "3.10.0",
            "outdated": [],
            "problems": [],
            "progress": asdict(Progress()),
            "maintained_by": "",
            "registered": list(chassis),
            "disks": [],
            "certificates": [],
            "running": {name: old if name.startswith("ovn-") else "3.9.0" for step in steps for name in DAEMONS[step]},
            "settings": {"system-id": host} if host in chassis else {},
            "databases": {"OVN_Northbound": database} if host in central else {},
        }
    return states


def membership(states: States, gateways: str = "de", evacuated: str = "", unmanaged: str = "") -> dict[str, Any]:
    """Return the gateways of the groups net1, net2 and so on, one per word, and those of the unmanaged group lxd."""
    groups = {**{f"net{number}": hosts for number, hosts in enumerate(gateways.split(), 1)}, **({"lxd": unmanaged} if unmanaged else {})}
    return {
        "chassis": [
            {
                "name": host,
                "registered": True,
                "left": ["net1"] * (host in evacuated),
                "member_of": [name for name in groups if host in groups[name]],
            }
            for host in states
        ],
        "gateways": [
            {"port": f"cr-{name}-port", "group": name, "managed": name != "lxd", "chassis": [{"name": host} for host in hosts]}
            for name, hosts in groups.items()
        ],
        "evacuated": list(evacuated),
    }
