# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What playbooks of users ask of instances. Each filter has its documentation in a file of its name."""

from __future__ import annotations

from ansible.errors import AnsibleFilterError

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import ETH0, base_names, port


def instance_addresses(info: dict, instance: str, name: str | None = None) -> list[str]:
    nics = [each for each in info["nics"] if each["instance"] == instance and name in (None, each["name"])]
    if not nics:
        raise AnsibleFilterError(f"No network has a NIC {f'{name} ' if name else ''}of the instance {instance}.")
    return sorted((address for each in nics for address in each["addresses"]), key=lambda address: ":" in address)


def port_name(instance: str, network: str, name: str = ETH0, networks: list[dict] | None = None) -> str:
    return port(base_names(networks or [], {}), network, instance, name)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict:
        return {"instance_addresses": instance_addresses, "port_name": port_name}
