# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the validation that the roles and their modules perform before they read a host."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, path_to
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import nics_to_attach
from ansible_collections.overlay.ovn.plugins.module_utils.runtime.nested import perform_nested
from ansible_collections.overlay.ovn.plugins.module_utils.survey.registry import LOADERS
from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import find_program

from ..contract.registry import features
from ..contract.step import Context
from ..features.lxd.validation import zone_errors
from ..plan import central, dns_zone
from ..settings.chassis import Chassis
from ..settings.site import Site
from ..settings.uplinks import Uplinks
from .networks import NewSite
from .report import faults_of
from .resources import located

CHASSIS_VARIABLES = {"remote": "ovn_southbound_connection", "datapath_type": "ovn_bridge_datapath_type",
                     **{name: f"ovn_{name}" for name in ("system_id", "encap_ip", "encap_type", "integration_bridge", "ovs_connection")}}
HostFaults = Iterator[tuple[str, list[Fault]]]


def role_faults(context: Context) -> HostFaults:
    """Yield each host with the errors in the settings of its roles."""
    hosts, hostvars = context.site.hosts, context.site.hostvars
    for members, step in ((hosts.central, central.validate), (hosts.dns, dns_zone.validate)):
        for host in members:
            yield host, faults_of(partial(step, replace(context, site=Site(hostvars[host]), lines=[])))
    for host in hosts.dns:
        yield host, list(zone_errors({"ovn_dns_zones": hostvars[host].value("ovn_dns_zones", [])}))
    for host in hosts.chassis:
        site = Site(hostvars[host])
        yield host, [replace(each, path=CHASSIS_VARIABLES.get(each.path.partition("[")[0], path_to("ovn_chassis_settings", each.path)))
                     for each in _module_faults("chassis", Chassis(site).arguments)]
        for uplink in Uplinks(site).arguments:
            yield host, [replace(each, about=f"uplink {uplink['name']}") for each in _module_faults("uplink", uplink)]


def feature_faults(site: Site, among: list[str]) -> HostFaults:
    """Yield each host with the errors in the settings of its optional features."""
    for feature in features(site):
        for host in feature.hosts(among)[:1 if feature.site_wide else None]:
            own = feature.on(host)
            yield "" if feature.site_wide else host, faults_of(own.validate_offline)
            for check in (own.checks() or ()) if own.checks_offline else ():
                yield host, [replace(each, about=f"role {feature.name}") for each in _module_faults(check["type"], check["args"])]


def nic_faults(compiled: NewSite) -> HostFaults:
    """Yield each host with the errors in the interfaces of its NICs."""
    entries = compiled.networks.nics.entries
    paths = {each["lsp"]: path for each, path in zip(entries, compiled.nic_paths)}
    for host, share in nics_to_attach(entries, compiled.result["network_nics"], False).items():
        yield host, located(_module_faults("nics", {"nics": share["here"]}), {"nics": [paths[each["iface_id"]] for each in share["here"]]})


def _module_faults(module: str, arguments: Mapping[str, Any]) -> list[Fault]:
    task = replace(LOADERS[module]()[module], work=partial(_read_input, module))
    return faults_of(partial(perform_nested, task, dict(arguments), True))


def _read_input(module: str, params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Perform only the first step of a module. The imports are local, because the other playbooks do not need them on the controller."""
    from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.spec import read_chassis
    from ansible_collections.overlay.ovn.plugins.module_utils.host.nic.spec import read_nics
    from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.spec import input_faults, read_uplink

    if module == "chassis":
        read_chassis(params)
    elif module == "nics":
        # Only the host knows its users and groups.
        read_nics([(f"nics[{index}]", {**each, "user": None, "group": None}) for index, each in enumerate(params["nics"])], params["owner"])
    elif module == "uplink" and (faults := input_faults(read_uplink(params))):
        raise InvalidInput(faults)
    elif module.endswith("_timer"):
        from ansible_collections.overlay.ovn.plugins.module_utils.features.timers import backup, metrics

        if module == "metrics_timer":
            metrics.validate(params)
        elif find_program("systemd-analyze"):
            backup.validate(params, params["schedule"])
    return {"changed": False}
