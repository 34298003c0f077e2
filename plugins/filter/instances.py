# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Public filters for instance addresses and port names. Each filter is documented in the YAML file of its name."""

from __future__ import annotations

from ansible.errors import AnsibleError

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import ETH0, base_names, port
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.untrusted import text_filters


def instance_addresses(info: dict, instance: str, name: str | None = None) -> list[str]:
    nics = [each for each in info["nics"] if each["instance"] == str(instance) and (name is None or str(name) == each["name"])]
    if not nics:
        raise AnsibleError(f"Instance {instance} has no NIC {f'{name} ' if name else ''}in any network.")
    return sorted((address for each in nics for address in each["addresses"]), key=lambda address: ":" in address)


def port_name(instance: str, network: str, name: str = ETH0, networks: list[dict] | None = None) -> str:
    named = [
        {key: str(value) for key, value in each.items() if key in ("name", "base_name", "renamed_from") and value is not None}
        for each in networks or []
    ]
    return port(base_names(named, {}), str(network), instance, name)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict:
        return text_filters({"instance_addresses": instance_addresses, "port_name": port_name})
