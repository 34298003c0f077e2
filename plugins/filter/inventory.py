# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What the roles derive from an inventory, as filters. Each has its documentation in a file of its name."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.inventory import faults, hosts, nics
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.untrusted import text_filters
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster import closed_listeners
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory import central, distributions, networks, uplinks, zones
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.addresses import chassis_identities
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import (
    host_values,
    names,
    texts_for_lists,
    with_extra,
    without_key,
)
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.nics import selected_nics
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.work import with_surveyed


def host_nics(
    instances: list[dict], networks: list[dict], system_ids: dict[str, str], state: str | None = None, only: list[str] | None = None,
    remembered: dict | None = None, leave: bool = True,
) -> dict:
    """All NICs, or those of some instances C(only), and for each host those of its own."""
    every = selected_nics(instances, networks, system_ids, state, only, remembered or {}, leave)
    return {"nics": every, "hosts": nics.host_halves(every), "present": any(each["state"] == nics.PRESENT for each in every)}


def nics_that_moved(every: list[dict], hostvars: Mapping[str, Mapping], running: Iterable[str], places: dict[str, str]) -> dict:
    variables = with_surveyed(hostvars, running)
    return nics.nics_that_moved(every, nics.attached_nics(variables, variables), places)


def wired_gateways(hostvars: Mapping[str, Mapping], hosts: Iterable[str]) -> dict[str, list[str]]:  # pylint: disable=redefined-outer-name
    variables = with_surveyed(hostvars, hosts)
    return uplinks.attached_gateways(variables, variables)


def told(found: list[faults.Fault]) -> str:
    """What the operator reads; nothing where nothing is wrong."""
    return str(InvalidInput(found)) if found else ""


def inventory_faults(lists: dict, chassis: list[str], gateways: list[str], identities: list[dict], southbound: bool) -> str:
    return told([*faults.inventory_faults(lists, chassis, gateways, identities, southbound), *central.tls_faults(lists.get("tls") or {})])


def distribution_faults(hostvars: Mapping[str, Mapping], running: list[str], central_hosts: list[str], known: list[str]) -> str:
    return told(list(distributions.distribution_faults(hostvars, running, central_hosts, known)))


def chassis_faults(identities: list[dict], southbound: bool) -> str:
    return told(faults.chassis_faults(identities, southbound))


def extra_lists(hostvars: Mapping[str, Mapping], host: str, extra: str | Mapping, only: str | None = None) -> dict:
    """C(lists), or C(faults) as the operator reads them."""
    try:
        return {"lists": with_extra(hostvars, host, extra, only), "faults": ""}
    except InvalidInput as exc:
        return {"lists": {}, "faults": str(exc)}


class FilterModule:
    """The filters of this collection."""

    def filters(self) -> dict:
        return text_filters({
            "anonymous_peers": zones.anonymous_peers,
            "central_arguments": central.central_arguments,
            "central_databases": central.central_databases,
            "central_faults": central.central_faults,
            "central_listeners": central.central_listeners,
            "change_keeper": networks.rollback_host,
            "chassis_faults": chassis_faults,
            "chassis_identities": chassis_identities,
            "chassis_left": closed_listeners.chassis_left,
            "distribution_faults": distribution_faults,
            "extra_lists": extra_lists,
            "free_uplinks": uplinks.free_uplinks,
            "gateway_members": uplinks.gateway_members,
            "host_nics": host_nics,
            "host_values": host_values,
            "hosts_of_nics": nics.hosts_of_nics,
            "instances_on": nics.instances_on,
            "inventory_faults": inventory_faults,
            "listeners_lost": closed_listeners.southbound_lost,
            "names": names,
            "network_entries": networks.network_entries,
            "nic_places": nics.nic_places,
            "nic_ports": nics.nic_ports,
            "nics_that_moved": nics_that_moved,
            "nics_to_attach": nics.nics_to_attach,
            "northbound_hosts": central.northbound_hosts,
            "system_ids": hosts.system_ids,
            "texts_for_lists": texts_for_lists,
            "tunnel_underlay": networks.tunnel_underlay,
            "unwired_gateways": uplinks.detached_gateways,
            "uplink_lessons": uplinks.warm_up_pings,
            "uplink_wishes": uplinks.host_uplinks,
            "wired_gateways": wired_gateways,
            "without_key": without_key,
        }, returning_templates=("extra_lists",))
