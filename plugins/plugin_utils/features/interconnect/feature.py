# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interconnection with other OVN sites."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.pki.openssl import without_keys

from ...contract import surveyed
from ...contract.feature import Event, Feature
from ...contract.step import Context, PlanError, Result
from ...runtime.survey import Check, checks
from ...settings.exports import exported
from ...settings.pki import Pki
from ...settings.scale import Scale
from ...settings.site import Site
from ...summary import journal
from ...summary.recorder import with_unreachable
from .plan import GROUP, PEERS, SITE, DatabaseHosts, Request, plan_databases, validate_inventory
from .status import interconnect_status

DEFAULT_OVS = "unix:/var/run/openvswitch/db.sock"


class Interconnect(Feature):
    """The role runs on the central hosts, and reaches the database hosts and the gateways by delegation."""

    name = "interconnect"
    switch = SITE
    tags = ("networks",)
    while_evacuated = True
    central_keeps_in = ("decommission",)
    coordinated = True
    depends_on = ("pki", "network")
    delegate_module = "interconnect_database_info"
    events = {
        Event.STATUS: "status",
        Event.BACKUP: "backup_and_fetch",
        Event.BEFORE_ROTATION: "require_reachable",
        Event.AFTER_ROTATION: "rotate",
        Event.UPGRADED: "upgrade",
        Event.CENTRAL_STOPPING: "stop",
    }

    @exported
    def site_name(self) -> str:
        return str(self.variables[SITE]) if self.switched_on else ""

    @exported
    def folder(self) -> str:
        return "/etc/overlay-ovn/interconnect"

    @exported
    def force(self) -> bool:
        return self.variables.flag("ovn_interconnect_force")

    @exported
    def prune(self) -> bool:
        return self.variables.flag("ovn_prune") and (self.variables.is_set(PEERS) or self.variables.flag("ovn_prune_allow_empty"))

    @exported
    def credentials(self) -> dict[str, str]:
        return self.site.db.admin_credentials if self.site.db.tls else {}

    @exported
    def database_hosts(self) -> list[str]:
        return self.site.hosts.group(GROUP)

    @cached_property
    def databases(self) -> list[Result]:
        """The result of interconnect_database_info for each database host."""
        if self.variables.value("__common_play") == "survey":
            return surveyed.delegate_results(self.name, self.database_hosts)
        return with_unreachable(self.variables.value("__interconnect_databases", {}).get("results", []))

    @exported
    def missed(self) -> list[str]:
        """The database hosts that could not be read."""
        return [each["item"] for each in self.databases if "databases" not in each]

    @exported
    def prepared(self) -> list[str]:
        """The database hosts that have their packages and their CA."""
        return [each["item"] for each in self.databases if each.get("installed") and each.get("ca_cert")]

    @exported
    def unprepared(self) -> list[Result]:
        """The state of the other reachable database hosts."""
        return [each for each in self.databases if each["item"] not in (*self.missed, *self.prepared)]

    @property
    def external_endpoints(self) -> list[Any]:
        return [self.setting(f"ovn_interconnect_{database}_connection") for database in ("northbound", "southbound")]

    @cached_property
    def gateways(self) -> list[str]:
        return self.site.hosts.group("ovn_interconnect_gateways") or self.site.hosts.gateways

    @property
    def gateway_chassis(self) -> list[str]:
        """The chassis that carry the peerings. One whose host is missing from the inventory stays until it is decommissioned."""
        names = self.site.hosts.system_ids
        return [*(names[host] for host in self.gateways), *sorted(self._current_gateways - set(names.values()))]

    @property
    def _current_gateways(self) -> set[str]:
        ports = [port for port in self.site.stored.membership.get("gateways", ()) if not port["network"]]
        members = {each["name"] for port in ports for each in port["chassis"]}
        return members.union(*(port.get("standby", ()) for port in ports))

    def _failover_arguments(self) -> dict[str, Any]:
        """Return the module's options for the witness and the cold standby. An inventory with one chassis may be incomplete, and sets none."""
        hosts, scale = self.site.hosts, Scale(self.site)
        if len(hosts.chassis) < 2:
            return {}
        lost = set(hosts.lost)
        witnesses = [hosts.system_ids[host] for host in sorted(hosts.chassis, key=lambda host: host in lost)]
        wants_both = scale.max_gateways != 1 and (len(hosts.gateways) == 2 or bool(scale.requested_limit))
        return {
            "witnesses": witnesses if self.variables.flag("ovn_gateway_witness", True) else [],
            "cold_standby": len(hosts.chassis) == len(self.gateways) == 2 and not wants_both,
            **({"central_chassis": scale.last_gateways[0]} if scale.last_gateways else {}),
        }

    def _require_gateways(self) -> None:
        """Raise InvalidInput if the site's gateways would take over only because all interconnection gateways left the inventory."""
        hosts, current, group = self.site.hosts, self._current_gateways, "ovn_interconnect_gateways"
        if hosts.is_empty(group) and current and current.isdisjoint(hosts.system_ids.values()):
            raise InvalidInput(
                [
                    Fault(
                        hosts.group_name(group),
                        (
                            f"the group has no hosts and the inventory lacks chassis {first_few(sorted(current))}, so every gateway would become an "
                            "interconnection gateway. Add the missing host again (in AWX, enable it), or list the new gateways in the group."
                        ),
                    )
                ]
            )

    @property
    def former_gateways(self) -> list[dict[str, str]]:
        return self._former_gateways(self.variables.value("__interconnect_applied", {}).get("enabled_gateways", ()))

    def _former_gateways(self, names: Sequence[str]) -> list[dict[str, str]]:
        """Return the `host` and `ovs_connection` of each gateway to disable. The old gateways stay until one of the new ones is enabled."""
        site = self.site
        hosts = [host for host, name in site.hosts.system_ids.items() if name in names]
        if self.variables.value("interconnect_action") != "leave":
            hosts = [host for host in hosts if host not in self.gateways] if set(hosts) & set(self.gateways) else []
        endpoints = {
            host: site.hostvars[host].value("ovn_ovs_connection", DEFAULT_OVS)
            for host in hosts
            if host not in site.hosts.lost and "is_interconn" not in site.hostvars[host].value("ovn_chassis_settings", {})
        }
        return [{"host": host, "ovs_connection": given if isinstance(given, str) else ",".join(given)} for host, given in endpoints.items()]

    @property
    def pending(self) -> bool:
        """Whether clients may be unable to connect, because check mode did not create the databases or install the CA certificates."""
        site = self.site
        results = (
            self.variables.value("__interconnect_servers", {}),
            site.hostvars[site.db.central_host].value("__interconnect_daemon", {}),
        )
        return site.run.check_mode and (site.db.missing or any(each.get("changed") for each in results))

    def enabled(self) -> bool:
        return self.switched_on and self.is_in("ovn_central")

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        if event is Event.STATUS:
            return self.hosts(among)
        return list(among) if self.switched_on else []

    def validate_offline(self) -> None:
        self.databases = [{"item": host, "unreachable": True} for host in self.database_hosts]
        self.validate()

    def validate(self) -> None:
        """Raise InvalidInput if the settings are invalid, or conflict with what the other sites have published."""
        site = self.site
        self._require_gateways()
        validate_inventory(
            DatabaseHosts(self.databases, site.hostvars),
            site.hostvars,
            {
                "site": self.site_name,
                "peers": site.resources.given(PEERS) or [],
                "connections": self.external_endpoints,
                "ca_cert": self.setting("ovn_interconnect_ca_cert"),
                "other_sites": self.setting("ovn_interconnect_trusted_sites"),
                "tls": site.db.tls,
                "ipsec": site.variables.flag("ovn_ipsec"),
                "manages_services": site.host.manages_services,
                "central": site.hosts.central,
                "chassis": site.hosts.system_ids,
                "gateways": self.gateways,
                "networks": site.resources.networks,
                "uplinks": site.resources.uplinks,
                "instances": site.resources.instances,
                "force": self.force,
                "existing_networks": [each["name"] for each in site.stored.document.get("networks", ())],
                "local_peers": site.resources.canonical("ovn_network_peers"),
            },
        )

    def plan(self, pki: Result, action: str | None = None) -> Result:
        """Return the result of plan_databases() for the CAs in a result of pki_info."""
        return plan_databases(
            DatabaseHosts(self.databases, self.site.hostvars),
            Request(
                site="" if action == "leave" else self.site_name,
                ca_certs=pki["trusted"]["central"],
                retired=pki["retired"],
                other_sites={name: pem and without_keys(str(pem)) for name, pem in self.setting("ovn_interconnect_trusted_sites").items()},
                renew=action == "renew",
                convert=action == "convert",
                force=self.force,
                renew_early=not self.site.run.verifies_plan,
                certificate_days=Pki(self.site).certificate_days(),
            ),
        )

    def daemon_arguments(self, clients: Result) -> dict[str, Any]:
        """Return the options of the interconnect_daemon module. `clients` has the `endpoints` and `ca_certs` of the databases."""
        return {
            **self.site.db.central["admin"],
            "ic_northbound": clients["endpoints"][0],
            "ic_southbound": clients["endpoints"][1],
            "ca_certs": [*clients["ca_certs"], without_keys(str(self.setting("ovn_interconnect_ca_cert")))],
            "force": self.force,
        }

    def site_arguments(self, clients: Result) -> dict[str, Any]:
        """Return the options of the interconnect module, except for the client certificate."""
        site, admin = self.site, self.site.db.central["admin"]
        return {
            "site": self.site_name,
            "peers": site.resources.given(PEERS) or [],
            "gateways": self.gateway_chassis,
            **self._failover_arguments(),
            "origin": site.run.origin,
            "prune": self.prune,
            "force": self.force,
            "nb_connection": admin["northbound"],
            "sb_connection": admin["southbound"],
            "ic_nb_connection": clients["endpoints"][0],
            "ic_sb_connection": clients["endpoints"][1],
            "ic_ca_cert": f"{self.folder}/ca.pem",
        }

    @property
    def planned_daemon(self) -> dict[str, Any]:
        return self.daemon_arguments(self.variables["__interconnect_plan"])

    @property
    def planned_site(self) -> dict[str, Any]:
        return self.site_arguments(self.variables["__interconnect_plan"])

    def delegates(self) -> list[str]:
        return self.database_hosts

    def packages(self) -> list[str]:
        return ["ovn-ic"] if self.site.host.distribution.package_manager == "apt" else []

    def checks(self) -> list[Check] | None:
        """The central host for database tasks also checks what the whole site shares."""
        site, host = self.site, self.site.host
        if site.db.central_host not in site.hosts.active:
            return None
        if self.unprepared or self.missed and not self.prepared:
            return []
        hosts = DatabaseHosts(self.databases, site.hostvars)
        clients = {"endpoints": hosts.endpoints if hosts.addresses else self.external_endpoints, "ca_certs": list(hosts.members().values())}
        own = [
            *checks([{"names": self.packages()}] if host.manages_packages and self.packages() else [], "packages"),
            *checks([self.daemon_arguments(clients)], "interconnect_daemon"),
        ]
        if host.name != site.db.central_host:
            return own
        self.validate()
        files = {name.removeprefix("OVN_").lower(): path for name, path in self.credentials.items()}
        return [
            *checks([{"authorities_folder": site.run.ca_dir}], "pki_info"),
            *own,
            *checks([self.site_arguments(clients)], self.name, **files),
        ]

    def differences(self, results: Mapping[str, Result]) -> Iterator[str]:
        yield from (
            f"the interconnection database host {host} {'cannot be read' if host in self.missed else 'is not set up'}"
            for host in sorted(set(self.database_hosts) - set(self.prepared))
        )
        try:
            calls = self.plan(results["pki_info"])["calls"] if "pki_info" in results else []
        except InvalidInput:
            yield "the interconnection databases conflict with the inventory"
        else:
            yield from (f"the interconnection database host {each['host']} differs from the inventory" for each in calls)
        if self.name in results:
            enabled = results[self.name]["enabled_gateways"]
            yield from sorted(f"{each['host']} is no longer a gateway to other sites" for each in self._former_gateways(enabled))
            if not enabled:
                yield "no running chassis is a gateway to other sites"

    def chassis_options(self) -> dict[str, Any]:
        return {"is_interconn": True} if self.switched_on and self.site.host.name in self.gateways else {}

    def database_endpoints(self) -> list[Any]:
        endpoints = [
            each for host in self.hosts(self.site.hosts.central) for each in Interconnect(Site(self.site.hostvars[host])).external_endpoints
        ]
        if hosts := self.database_hosts:
            with suppress(InvalidInput):
                endpoints += DatabaseHosts([{"item": host, "unreachable": True} for host in hosts], self.site.hostvars).endpoints
        return endpoints

    def upgraded_hosts(self) -> list[str]:
        return self.database_hosts

    def health(self, context: Context) -> Result:
        daemons = {host: self.site.hostvars[host].value("__interconnect_running", {}) for host in self.site.hosts.central}
        outputs = {host: result["stdout"] for host, result in daemons.items() if "stdout" in result}
        info = self.variables["__interconnect_info"]
        return info if info.get("unreachable") else interconnect_status(self.databases, daemons[self.site.host.name], info, outputs)

    def reason_to_keep(self) -> str:
        if self.is_in("ovn_central") and not self.variables.is_set(SITE) and not self.variables.flag("ovn_prune_allow_empty"):
            return f"{SITE} is not defined. To disconnect this site from the others, set {SITE}: ''"
        return ""


def validate(context: Context) -> None:
    """Fail if the settings are invalid, or conflict with what the other sites have published."""
    Interconnect(context.site).validate()


def plan_changes(context: Context) -> Result:
    """Return the result of plan_databases(). The task is delegated to a central host, which has the site's CA certificates."""
    site, feature = context.site, Interconnect(context.site)
    pki, action = context.module("pki_info", {"authorities_folder": site.run.ca_dir}), site.variables.value("interconnect_action")
    try:
        plan = feature.plan(pki, action)
    except InvalidInput as exc:
        raise PlanError(f"{exc.reason} The interconnection was not changed.") from None
    if plan["calls"]:
        context.require_linear("change the interconnection databases", site.hosts.selected)
        if action in ("renew", "convert"):
            journal.warn(
                "The interconnection databases may restart. Afterwards, wait a minute before you move a gateway in any site, or its "
                "peerings are interrupted until ovn-ic has reconnected."
            )
    return plan if feature.database_hosts else {**plan, "endpoints": feature.external_endpoints}  # pylint: disable=using-constant-test
