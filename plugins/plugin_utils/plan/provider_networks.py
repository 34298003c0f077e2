# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep the instances of provider networks on hosts that have the uplink. Without it, their ports are up but cut off."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress

from jinja2 import UndefinedError

from ...module_utils.errors import UNTOUCHED, Fault, InvalidInput, first_few
from ...module_utils.inventory.hosts import told
from ...module_utils.inventory.nics import ABSENT, ETH0
from ...module_utils.inventory.places import instance_hosts, nic_hosts, place_chassis, stored_place
from ...module_utils.model.vlans import vlan_range
from ..contract.step import PlanError
from ..inventory.lists import names
from ..inventory.uplinks import host_uplinks
from ..settings.networks import Networks
from ..settings.nics import Nics
from ..settings.resources import Resource, Resources
from ..settings.scale import Scale
from ..settings.site import Site

KEEP_UPLINK = "List the host in ovn_gateways with a parent for that uplink"


def placement_faults(site: Site) -> Iterator[Fault]:
    """Yield an error for each instance or pool whose hosts cannot serve its provider network."""
    resources, providers = site.resources, _providers(site.resources.networks)
    if not providers or site.run.removing:
        return
    users = [(pool.path, pool.options, pool.network["name"]) for pool in resources.pools if pool.present]
    for index, instance in enumerate(resources.canonical("ovn_instances")):
        nics = [nic for nic in instance["nics"] if nic.get("state", instance.get("state")) != ABSENT]
        users += [(f"ovn_instances[{index}]", instance, nic["network"]) for nic in nics]
    attached = Scale(site).gateways
    defined = {each["name"] for each in resources.uplinks}.difference(resources.absent_uplinks)
    for path, user, network in users:
        if (uplink := providers.get(network, "")) not in defined:
            continue
        for option, host in (*(("host", each) for each in instance_hosts(user)), ("migrate_to", user.get("migrate_to"))):
            if host in site.hosts.system_ids and site.hosts.system_ids[host] not in attached.get(uplink, ()):
                yield Fault(
                    f"{path}.{option}",
                    f"{host} lacks the uplink {uplink}, which {user['name']} needs in the provider network {network}. "
                    f"{KEEP_UPLINK}, or use another host.",
                )


def trunk_warnings(site: Site) -> Iterator[str]:
    """Warn about promiscuous NICs whose host has other tagged VLANs than the uplink, from which OVN takes them."""
    for host, name in _trunk_hosts(site):
        # Other checks report invalid values, and a host outside the run may lack the facts for its variables.
        with suppress(InvalidInput, UndefinedError, ValueError):
            variables = site.hostvars[host]
            on_host = host_uplinks(Resources(variables).uplinks, told(variables, "ovn_uplink_parents"), all_go=False)
            own, shared = _tagged_vlans(on_host, name), _tagged_vlans(site.resources.uplinks, name)
            if extra := own - shared:
                yield (
                    f"The promiscuous NICs on {host} do not get these VLANs, which only that host lists for uplink {name}: "
                    f"{first_few(map(str, sorted(extra)))}. Add them to vlan_tagged in the ovn_uplinks of all hosts."
                )
            if missing := shared - own:
                yield (
                    f"{host} has promiscuous NICs, but its own vlan_tagged lacks these VLANs of uplink {name}: "
                    f"{first_few(map(str, sorted(missing)))}. If the NICs need them, give that host the uplink's list."
                )


def _trunk_hosts(site: Site) -> list[tuple[str, str]]:
    """Return each gateway host and uplink with a promiscuous NIC of a provider network."""
    providers = _providers(site.resources.networks)
    found: set[tuple[str, str]] = set()
    for instance in site.resources.canonical("ovn_instances") if providers else ():
        for nic in instance["nics"]:
            is_present = nic.get("state", instance.get("state")) != ABSENT
            if is_present and nic.get("security_promiscuous") and nic["network"] in providers:
                hosts = [*instance_hosts(instance), instance.get("migrate_to", "")]
                found.update((host, providers[nic["network"]]) for host in hosts if host in site.hosts.gateways)
    return sorted(found)


def _tagged_vlans(uplinks: Iterable[Resource], name: str) -> set[int]:
    items = [text for each in uplinks if each["name"] == name for text in names(each.get("vlan_tagged"))]
    return {vlan for text in items for vlan in vlan_range(text)}


def adds_provider_hosts(nics: Nics) -> bool:
    """Return whether an existing NIC of a provider network gets migrate_to or a host list."""
    providers = _providers([*nics.site.stored.document.get("networks", ()), *nics.site.resources.networks])
    return any(each["named"]["network"] in providers and len(nic_hosts(each)) > 1 for each in nics.relocated)


def require_uplinks_kept(networks: Networks, orphans: Iterable[Resource], tags: set[str]) -> None:
    """Fail if the run would detach an uplink from a host whose stored NICs need it. A NIC that moves counts, because the move can fail."""
    site = networks.site
    providers = _providers(site.stored.document.get("networks", ()))
    if not providers or not {"uplinks", "networks"} <= tags or site.run.removing:
        return
    deleted = {each["label"] for each in orphans if each["status"] == "deleted"}
    deleted.update(f"network {each['name']}" for each in site.resources.networks if each.get("state") == ABSENT)
    deleted.update(_label(each) for each in networks.resources["network_nics"] if each.get("state") == ABSENT)
    nics = [nic for nic in site.stored.document["network_nics"] if deleted.isdisjoint([_label(nic), f"network {nic['network']}"])]
    for host, uplink in _detached_uplinks(networks):
        on_host = [nic for nic in nics if site.hosts.system_ids[host] in place_chassis(stored_place(nic))]
        if instances := [nic["instance"] for nic in on_host if providers.get(nic["network"]) == uplink]:
            raise PlanError(
                f"Removing the uplink {uplink} from {host} would disconnect these instances of its provider network: "
                f"{first_few(instances)}. {KEEP_UPLINK} until a run has moved or deleted them. "
                f"To delete an instance, list it with state: absent. {UNTOUCHED}"
            )


def _detached_uplinks(networks: Networks) -> Iterator[tuple[str, str]]:
    """Yield each host and uplink that the run detaches by force. On other hosts, the uplink module keeps an uplink that is in use."""
    site = networks.site
    wanted, members = Scale(site).gateways, site.stored.gateway_chassis
    defined = {each["name"] for each in site.resources.uplinks}
    for host, chassis in site.hosts.system_ids.items():
        if host in networks.work.selected and (host in site.hosts.gateways or chassis in members):
            current = site.stored.membership.get("attached_uplinks", {}).get(chassis, defined)
            yield from ((host, uplink) for uplink in sorted(defined.intersection(current)) if chassis not in wanted.get(uplink, ()))


def _providers(networks: Iterable[Resource]) -> dict[str, str]:
    return {each["name"]: each["provider"] for each in networks if each.get("provider")}


def _label(nic: Resource) -> str:
    return f"NIC {nic['network']} {nic['instance']} {nic.get('name', ETH0)}"
