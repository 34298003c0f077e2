# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""LXD and Incus store default actions that they ignore, whereas the collection enforces all of them."""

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


def doubtful_overrides(device: Json, config: Json) -> list[str]:
    """Return the keys of a NIC that reverse a default action of a network with ACLs. Only older daemons apply them."""
    if not config.get("security.acls"):
        return []
    keys = [option.replace("_", ".") for option in DEFAULT_ACTION_OPTIONS]
    return [key for key in keys if device.get(key) and (device[key] == "allow") != (config.get(key) == "allow")]


def _pop_blocking(options: Json) -> Json:
    return {option: options.pop(option) for option in DEFAULT_ACTION_OPTIONS if options.get(option) in BLOCKING}
