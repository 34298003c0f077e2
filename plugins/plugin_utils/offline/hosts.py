# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the validation that the roles and their modules perform before they read a host."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import nics_to_attach
from ansible_collections.overlay.ovn.plugins.module_utils.runtime.nested import perform_nested
from ansible_collections.overlay.ovn.plugins.module_utils.survey.registry import LOADERS
from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import find_program

from ..contract.registry import features
from ..contract.step import Context
from ..features.dns_zone import plan as dns_zone
from ..plan import central
from ..settings.chassis import OVS_OBJECTS, Chassis
from ..settings.inventory_paths import option_path
from ..settings.pki import Pki
from ..settings.site import Site
from ..settings.uplinks import Uplinks
from ..summary import journal
from .networks import NewSite
from .report import faults_of
from .resources import located

# The options of the nics module that have another name in ovn_instances.
NIC_OPTIONS = {"name": "host_name", "guest_name": "name"}
HostFaults = Iterator[tuple[str, list[Fault]]]


def role_faults(context: Context) -> HostFaults:
    """Yield each host with the errors in the settings of its roles."""
    hosts, hostvars = context.site.hosts, context.site.hostvars
    for members, step in ((hosts.central, central.validate), (hosts.dns, dns_zone.validate)):
        for host in members:
            yield host, faults_of(partial(step, replace(context, site=Site(hostvars[host]), lines=[])))
    for host in Pki(context.site).ca_hosts:
        if host in hostvars:
            yield host, faults_of(Pki(Site(hostvars[host])).certificate_days)
    for host in hosts.chassis:
        site = Site(hostvars[host])
        calls = [
            ("chassis", Chassis(site).arguments),
            *(("uplink", each) for each in Uplinks(site).arguments),
            *(
                (module, each)
                for module, variable in OVS_OBJECTS.items()
                for each in site.variables.value(variable) or ()
                if isinstance(each, dict)
            ),
        ]
        for module, arguments in calls:
            yield host, [replace(each, path=option_path(site, module, arguments, each.path)) for each in _module_faults(module, arguments)]
        if managed := Uplinks(site).managed:
            yield (
                host,
                [
                    replace(each, path=option_path(site, "uplink", {"name": each.about}, each.path), about=f"uplink {each.about}")
                    for each in _module_faults("managed_bridges", {"uplinks": managed})
                ],
            )


def feature_faults(site: Site, among: list[str]) -> HostFaults:
    """Yield each host with the errors in the settings of its optional features."""
    for feature in features(site):
        for host in feature.hosts(among)[: 1 if feature.site_wide else None]:
            own = feature.on(host)
            yield "" if feature.site_wide else host, (faults := faults_of(own.validate_offline))
            for check in (own.checks() or ()) if own.checks_offline and not faults else ():
                yield host, [replace(each, about=f"role {feature.name}") for each in _module_faults(check["type"], check["args"])]


def nic_faults(compiled: NewSite) -> HostFaults:
    """Yield each host with the errors in the interfaces of its NICs."""
    entries = compiled.networks.nics.entries
    paths = {each["lsp"]: path for each, path in zip(entries, compiled.nic_paths)}
    for host, share in nics_to_attach(entries, compiled.result["network_nics"], False).items():
        faults = [
            replace(each, path=".".join(NIC_OPTIONS.get(step, step) for step in each.path.split(".", 1)))
            for each in _module_faults("nics", {"nics": share["here"]})
        ]
        yield host, located(faults, {"nics": [paths[each["iface_id"]] for each in share["here"]]})


def _module_faults(module: str, arguments: Mapping[str, Any]) -> list[Fault]:
    task = replace(LOADERS[module]()[module], work=partial(_read_input, module))
    return faults_of(partial(perform_nested, task, dict(arguments), True))


def _read_input(module: str, params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Perform only the first step of a module. The imports are local, because the other playbooks do not need them on the controller."""
    from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.keys import unknown_key_warnings
    from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.spec import read_chassis
    from ansible_collections.overlay.ovn.plugins.module_utils.host.external.spec import read_ports
    from ansible_collections.overlay.ovn.plugins.module_utils.host.nic.spec import read_nics, require_unique_guest_names
    from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.spec import input_faults, read_uplink

    if module == "chassis":
        for warning in unknown_key_warnings(params, read_chassis(params).system_id):
            journal.warn(f"ovn_chassis_settings.{warning}")
    elif module == "managed_bridges":
        _read_managed_bridges(params["uplinks"])
    elif module == "external_ports":
        read_ports(params)
    elif module in OVS_OBJECTS:
        _read_ovs_object(module, params)
    elif module == "nics":
        # Only the host knows its users and groups.
        entries = [(f"nics[{index}]", {**each, "user": None, "group": None}) for index, each in enumerate(params["nics"])]
        require_unique_guest_names(read_nics(entries, params["owner"]))
    elif module == "uplink" and (faults := input_faults(read_uplink(params))):
        raise InvalidInput(faults)
    elif module.endswith("_timer"):
        _read_timer(module, params)
    return {"changed": False}


def _read_timer(module: str, params: dict[str, Any]) -> None:
    from ansible_collections.overlay.ovn.plugins.module_utils.features.timers import backup, metrics

    if module == "metrics_timer":
        metrics.validate(params)
    elif find_program("systemd-analyze"):
        backup.validate(backup.completed(params, {}))


def _read_managed_bridges(uplinks: list[dict[str, Any]]) -> None:
    from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.managed_bridge import read_bridges

    read_bridges(uplinks, lambda _bridge: [])


def _read_ovs_object(module: str, params: dict[str, Any]) -> None:
    from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import link_faults
    from ansible_collections.overlay.ovn.plugins.module_utils.host.ovs.bridges import require
    from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host import bonds, patches

    if module == "ovs_patch":
        require(patches.input_faults(params))
    elif module != "ovs_manager":
        require(
            bonds.input_faults(params) if module == "ovs_bond" and params["state"] == "present" else link_faults("name", params["name"])
        )
