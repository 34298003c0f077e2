# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of a central host, without Ansible."""

from __future__ import annotations

from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.central import Central
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables


def central_site(count: int = 3, **variables: Any) -> Site:
    """Return a site with `count` central hosts, as host1 sees it."""
    hostvars = {f"host{number}": {"ansible_host": f"198.18.0.1{number}"} for number in range(1, count + 1)}
    return Site(
        Variables(
            {
                "inventory_hostname": "host1",
                "groups": {"ovn_central": list(hostvars), "ovn_chassis": ["host1"]},
                "hostvars": hostvars,
                "ansible_play_hosts": list(hostvars),
                "ansible_facts": {"os_family": "Debian"},
                **variables,
            }
        )
    )


def central_settings(**variables: Any) -> Central:
    """Return the settings of host1 in a cluster of three that needs no membership change."""
    central = Central(central_site(**variables))
    central.cluster = {"members": [], "plan": {"sources": [], "moves": False}}
    return central
