# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The connection from LXD or Incus to OVN, and the import of their networks."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding

from ...contract.feature import Event, Feature
from ...contract.record import lines_of, recorded
from ...contract.step import Context, PlanError, Result
from ...runtime.awx_output import warn_if_discarded
from ...runtime.survey import Check, checks, without_nulls
from .files import lxd_import

GROUP = "ovn_lxd"
# The seconds that the status playbook waits for the daemon, which may start on its first request.
STATUS_TIMEOUT = 30


class Lxd(Feature):
    """The hosts in the group ovn_lxd."""

    name = "lxd"
    enabled_by = "the settings for the group ovn_lxd"
    tags = ("central", "chassis")
    early = True
    while_evacuated = True
    blocks_removal = True
    coordinated = True
    depends_on = ("pki", "chassis")
    events = {Event.CERTIFICATES_ROTATED: "main", Event.BEFORE_DECOMMISSION: "require_unused"}

    @property
    def arguments(self) -> dict[str, Any]:
        """The options of the lxd_connection module. Incus reads the southbound endpoints from Open vSwitch."""
        site = self.site
        return without_nulls(
            {
                "socket": self.setting("ovn_lxd_socket") or None,
                "endpoints": site.db.northbound,
                "integration_bridge": self.variables.value("ovn_integration_bridge"),
                "certificate_dir": site.db.central_files if site.db.tls else None,
                "restart": self.setting("ovn_lxd_restart"),
                "force": self.setting("ovn_lxd_force"),
                "skip_if_stopped": site.host.name in site.stored.evacuated,
            }
        )

    def enabled(self) -> bool:
        return self.is_in(GROUP)

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        if event is Event.BEFORE_DECOMMISSION:
            return [host for host in among if lines_of(self.name, recorded(self.site, host))]
        return [host for host in among if host in self.northbound_clients()]

    def validate_offline(self) -> None:
        host, hosts = self.site.host, self.site.hosts
        if not (host.is_chassis and host.name in hosts.group(GROUP)):
            group = hosts.group_name(GROUP)
            raise InvalidInput(
                [
                    Fault(
                        group,
                        "LXD and Incus need a local ovn-controller and a client certificate. "
                        f"Put {host.name} in both of the groups {hosts.chassis_group} and {group}.",
                    )
                ]
            )

    def checks(self) -> list[Check] | None:
        return checks([self.arguments], "lxd_connection") if self.site.host.is_chassis else None

    def hosts_agree(self, results: Mapping[str, Mapping[str, Result]]) -> bool:
        daemons = {host: own["lxd_connection"] for host, own in results.items()}
        return not any(cluster_error(daemons, host, force=False) for host in daemons)

    def health(self, context: Context) -> Result:
        """With restart enabled, the module also reports a restart that ovn_lxd_restart has left to the operator."""
        evacuated = self.site.host.system_id in self.site.stored.networks.get("evacuated", ())
        result = context.module(
            "lxd_connection", {**self.arguments, "restart": True, "force": True, "skip_if_stopped": evacuated, "timeout": STATUS_TIMEOUT}
        )
        if "server" not in result:
            return {"lines": ["LXD or Incus is stopped on this evacuated host"], "findings": []}
        product, findings = result["server"]["product"], []
        differing = sorted(
            key
            for each in result.get("diff", ())
            for key in {*each["before"], *each["after"]} - {"incus.service"}
            if each["before"].get(key) != each["after"].get(key)
        )
        if differing:
            findings.append(
                Finding(
                    "lxd-connection",
                    f"The OVN connection of {product} differs from the inventory: {', '.join(differing)}.",
                    "Run the overlay.ovn.site playbook.",
                    ERROR,
                )
            )
        elif result["restarted"]:
            findings.append(
                Finding(
                    "lxd-restart",
                    "Unless you restarted Incus yourself, it still uses its previous OVN endpoints or certificate.",
                    "Run the overlay.ovn.site playbook with -e ovn_lxd_restart=true.",
                    WARNING,
                )
            )
        return {
            "lines": [f"{product}: OVN connection {'outdated' if findings else 'configured'}"],
            "findings": [each._asdict() for each in findings],
        }

    def northbound_clients(self) -> list[str]:
        return self.site.hosts.group(GROUP)

    def missing_input(self) -> str:
        group = self.site.hosts.group_name(GROUP)
        return "" if group in self.variables["groups"] else f"the group {group} is no longer defined"


def require_cluster(context: Context) -> None:
    """Fail unless the host is a chassis, and the hosts of the play form one complete cluster."""
    site = context.site
    group, members = site.hosts.group_name(GROUP), site.hosts.group(GROUP)
    Lxd(site).validate_offline()
    results = {host: site.hostvars[host].value("__lxd_prepared", {}) for host in site.hosts.active if host in members}
    if error := cluster_error(results, site.host.name, site.variables.flag("ovn_lxd_force")):
        raise PlanError(f"{group}: {error} The daemon's configuration was not changed.")


def allow_restart(context: Context) -> None:
    """Fail if lxd_connection with the option `arguments` could restart several Incus members at once."""
    if context.concurrent_strategy and context.module("lxd_connection", context.options["arguments"]).get("restarted"):
        context.require_linear("restart Incus", context.site.hosts.selected)


def cluster_error(results: Mapping[str, Result], host: str, force: bool) -> str:
    """Return why a host's daemon must not be connected in this run, or an empty string. `results` come from lxd_connection."""
    servers = {name: result["server"] for name, result in results.items() if "server" in result}
    if host not in servers:
        return ""
    product = servers[host]["product"]
    peers = {name: server for name, server in servers.items() if server["product"] == product}
    if separate := [name for name, server in peers.items() if server["fingerprint"] != servers[host]["fingerprint"]]:
        return (
            f"{host} is not in the same {product} cluster as {', '.join(separate)}. Separate daemons use the same names for OVN objects "
            "and would overwrite each other's networks. Form one cluster from these hosts, or keep only one of them in the group."
        )
    missing = sorted(set(results[host]["required_members"]) - {server["name"] for server in peers.values()})
    if missing and not force:
        return (
            f"all members of the {product} cluster of {host} must first connect to OVN in the same run, but these members are missing: "
            f"{', '.join(missing)}. Add their hosts to the group, fix any earlier failure on them, and run the playbook without --limit. "
            "To continue without a member that is offline, set ovn_lxd_force to true."
        )
    return ""


def convert(context: Context) -> Result:
    """Return the result of lxd_import() and its `directory`. The files can contain secrets, so the task needs no_log."""
    site = context.site
    directory = os.path.join(os.path.realpath("."), os.path.expanduser(str(Lxd(site).setting("ovn_lxd_import_dir"))))
    warn_if_discarded("ovn_lxd_import_dir", directory)
    try:
        managed_bridges = site.variables.flag("ovn_lxd_import_managed_bridges")
    except InvalidInput as exc:
        return {"error": str(exc)}
    return {**lxd_import(site.hostvars.source, site.hosts.active, site.hosts.chassis, managed_bridges, directory), "directory": directory}
