# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The external interfaces and tunnels of networks."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import ABSENT, base_names
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.names import PREFIX, Names
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.uplinks import host_uplinks

from ..contract.feature import Feature
from ..contract.step import Context, Result, succeeded
from ..runtime import run_state
from ..runtime.survey import Check, checks
from ..settings.variables import UNKNOWN
from ..summary import journal

ASSIGNMENT: run_state.Key[dict[str, dict[str, Any]]] = run_state.Key("run/external_ports")


class ExternalPorts(Feature):
    """If any network has such ports, all chassis run the role, because only a host knows whether it has a tunnel's local address."""

    name = "external_ports"
    enabled_by = "the options tunnels and bridge_external_interfaces of ovn_networks"
    resource_list = "ovn_networks"
    tags = ("networks",)
    coordinated = True
    checks_offline = True
    depends_on = ("chassis", "uplink")

    @property
    def ports(self) -> dict[str, list[dict[str, Any]]]:
        """The interfaces and tunnels of this host."""
        return run_state.require(ASSIGNMENT)["hosts"].get(self.site.host.name, {"interfaces": [], "tunnels": []})

    @property
    def arguments(self) -> dict[str, Any]:
        return {**self.ports, "ovs_connection": self.site.host.ovs_connection}

    def hosts(self, among: Sequence[str]) -> list[str]:
        in_use = any(each.get("tunnels") or each.get("bridge_external_interfaces") for each in self.site.resources.networks)
        if in_use:
            self.assign()
        return [host for host in among if in_use and self.on(host).is_in("ovn_chassis")]

    def assign(self) -> None:
        """Record the ports of all hosts."""
        site = self.site
        run_state.save(
            ASSIGNMENT, external_ports(site.resources.networks, site.stored.networks, site.hosts.system_ids, site.hosts.gateways)
        )

    def reject_uplink_parents(self) -> None:
        """Raise InvalidInput if an uplink uses one of this host's external interfaces."""
        host = self.site.host
        uplinks = host_uplinks(self.site.resources.uplinks, host.uplink_parents, all_go=False) if host.is_gateway else []
        for each in self.ports["interfaces"]:
            if any(uplink.get("parent") == each["name"] for uplink in uplinks):
                raise InvalidInput(
                    [
                        Fault(
                            f"{each['label']}.name",
                            (
                                f"{each['name']} is the parent of an uplink on this host. Use another interface, or a VLAN (options parent and vlan)."
                            ),
                        )
                    ]
                )

    def validate_offline(self) -> None:
        self.reject_uplink_parents()
        chassis = self.site.hosts.chassis
        if self.site.host.name == chassis[0] and not any(
            "ovn_system_id" in self.site.hostvars[host].value(UNKNOWN, ()) for host in chassis
        ):
            assigned = run_state.require(ASSIGNMENT)["hosts"].values()
            _warn_unattached([{"attached": [each["iface_id"] for own in assigned for ports in own.values() for each in ports]}])

    def checks(self) -> list[Check]:
        self.reject_uplink_parents()
        return checks([self.arguments], self.name)

    def hosts_agree(self, results: Mapping[str, Mapping[str, Result]]) -> bool:
        """The role cannot repair a port that belongs to no host, so such a port only causes a warning."""
        _warn_unattached([results.get(host, {}).get(self.name, {}) for host in self.site.hosts.chassis])
        return True

    def health(self, context: Context) -> Result | None:
        result = context.try_module(self.name, self.arguments)
        lines = [f"external port {port} on {interface or 'no interface'}" for port, interface in result.get("attached", {}).items()]
        if not (result.get("changed") or result.get("failed")):
            return {"lines": lines, "findings": []}
        # The names of the ports depend on the database, and the site playbook does not update evacuated hosts.
        stored = self.site.stored.networks
        if "document" not in stored or self.site.host.system_id in stored.get("evacuated", ()):
            return None
        detail = " ".join(f"{each['path']}: {each['message']}" for each in result.get("faults", ())) or succeeded(result).get(
            "plan", {}
        ).get("text", "")
        finding = Finding(
            "external-port-drift",
            f"The external interfaces or tunnels differ from the inventory. {detail}".strip(),
            "Run the overlay.ovn.site playbook.",
            ERROR,
        )
        return {"lines": lines, "findings": [finding._asdict()]}

    def drift(self, context: Context) -> Iterator[str]:
        result = context.try_module("external_ports", self.arguments)
        if any(result.get("plan", {}).get(verb) for verb in ("add", "change", "destroy")):
            yield f"the external interfaces or tunnels differ from the inventory. {result['plan']['text']}"
        elif result.get("failed"):
            yield f"the external interfaces or tunnels cannot be configured: {result['msg']}"


def assign(context: Context) -> None:
    """Assign the ports to hosts if the role runs outside the site playbook."""
    ExternalPorts(context.site).assign()


def validate(context: Context) -> None:
    """Fail if the host cannot attach its ports."""
    feature = ExternalPorts(context.site)
    feature.reject_uplink_parents()
    if any(feature.ports.values()):
        context.module("external_ports", feature.arguments)


def report_unattached(context: Context) -> None:
    """Warn about the ports that the role attached on no host."""
    site = context.site
    _warn_unattached([site.hostvars[host].value("__external_ports_applied", {}) for host in site.hosts.chassis])


def _warn_unattached(results: Sequence[Result]) -> None:
    """The ports that no host attached are known only if every chassis has a result of the external_ports module."""
    attached = {port for each in results for port in each.get("attached", ())}
    paths = dict.fromkeys(path for port, path in run_state.require(ASSIGNMENT)["ports"].items() if port not in attached)
    if paths and all("attached" in each for each in results):
        journal.warn(
            f"No host of this inventory matches the chassis name or the local address of these external ports: {', '.join(paths)}. "
            "Correct the option chassis or local of each port, unless another inventory manages its host."
        )


def external_ports(
    networks: list[dict[str, Any]], stored: dict[str, Any], system_ids: Mapping[str, str], gateways: Sequence[str]
) -> dict[str, Any]:
    """Return the options of the external_ports module for each of the C(hosts), and the input path of each of the logical C(ports).

    A tunnel that has a local address but no chassis is offered to all hosts. One that has neither stays on the gateway that
    has it, and is otherwise created on the first.
    """
    hosts: dict[str, dict[str, list[dict[str, Any]]]] = {host: {"interfaces": [], "tunnels": []} for host in system_ids}
    by_chassis = {**{host: [host] for host in system_ids}, **{chassis: [host] for host, chassis in system_ids.items()}}
    bases, paths = base_names(networks, stored), {}

    def assign(option: str, targets: list[str], port: str, path: str, options: dict[str, Any]) -> None:
        paths[port] = path
        for host in targets:
            hosts[host][option].append({**options, "iface_id": port, "label": path})

    for number, network in enumerate(networks):
        if network.get("state") == ABSENT:
            continue
        names, path = Names(bases.get(network["name"], PREFIX + network["name"])), f"ovn_networks[{number}]"
        for index, each in enumerate(network.get("bridge_external_interfaces") or ()):
            assign(
                "interfaces",
                by_chassis.get(each["chassis"], []),
                names.external_port(each["chassis"], each["name"]),
                f"{path}.bridge_external_interfaces[{index}]",
                _without(each, "chassis"),
            )
        for index, each in enumerate(network.get("tunnels") or ()):
            if_local = bool(each.get("local") and not each.get("chassis"))
            deployed = {stored.get("tunnel_ports", {}).get(port) for port in names.tunnel_ports(each)}
            default_host = next((host for host in gateways if system_ids.get(host, "") in deployed), gateways[0])
            targets = list(hosts) if if_local else by_chassis.get(each.get("chassis") or system_ids.get(default_host, ""), [])
            for port, remotes in names.tunnel_ports(each).items():
                assign(
                    "tunnels",
                    targets,
                    port,
                    f"{path}.tunnels[{index}]",
                    {**_without(each, "chassis", "name"), "remote": remotes, "if_local": if_local, "mtu": network.get("bridge_mtu")},
                )
    return {"hosts": hosts, "ports": paths}


def _without(options: Mapping[str, Any], *keys: str) -> dict[str, Any]:
    """Return a copy of the options without some keys."""
    return {key: value for key, value in options.items() if key not in keys}
