# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""LXD and Incus ignore default actions on a NIC without ACLs, whereas the collection enforces them."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import Json
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.filters import BLOCKING, DEFAULT_ACTION_OPTIONS


def limit_default_actions(networks: list[Json], instances: list[Json]) -> None:
    """Move the default actions that block to the NICs that have ACLs, so that other NICs stay open."""
    inherited = {network["name"]: _pop_blocking(network) for network in networks if not network.get("security_acls")}
    for nic in (nic for instance in instances for nic in instance["nics"] if nic["network"] in inherited):
        if nic.get("security_acls"):
            for option, action in inherited[nic["network"]].items():
                nic.setdefault(option, action)
        else:
            _pop_blocking(nic)


def _pop_blocking(options: Json) -> Json:
    return {option: options.pop(option) for option in DEFAULT_ACTION_OPTIONS if options.get(option) in BLOCKING}
