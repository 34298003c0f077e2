# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""How tasks reach the OVN databases: transport, endpoints, credentials and the host that they run on."""

from __future__ import annotations

import os
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import ACCEPT_FORMAT, ALLOW_DOWNGRADE
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import central_databases, northbound_hosts
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.distributions import manages

from ..inventory.addresses import connection_address
from ..runtime import run_state
from .exports import exported
from .hosts import Hosts
from .run import PKI_DIR, Run
from .variables import Variables, require_resolved

# The hosts whose listeners or client certificate only check mode predicted. They stay unusable in later playbooks of the process.
UNUSABLE: run_state.Log[str] = run_state.Log("detected/unusable")
CENTRAL_FILES = f"{PKI_DIR}/central/current/"
CREDENTIAL_FILES = {"OVN_CA_CERT": "authority.pem", "OVN_CERTIFICATE": "cert.pem", "OVN_PRIVATE_KEY": "key.pem"}
DETECTED: run_state.Key[dict[str, Any]] = run_state.Key("detected/site")


class Databases:
    """The connection settings of a site."""

    def __init__(self, variables: Variables, hosts: Hosts, run: Run) -> None:
        self._variables, self._hosts, self._run = variables, hosts, run

    @cached_property
    def detection_key(self) -> run_state.Key[dict[str, Any]]:
        """The key of `detected` in the run state."""
        return DETECTED.of(self._hosts.site_id)

    @exported
    def detected(self) -> dict[str, Any]:
        """The result of detect_site(), or an empty dictionary until the central hosts have been inspected."""
        return run_state.load(self.detection_key, {})

    @property
    def options_files(self) -> dict[str, str]:
        """The central hosts whose services the roles manage, each with its ovn_central_options_file or an empty string."""
        hostvars, name = self._variables.hostvars, "ovn_central_options_file"
        return {
            host: hostvars[host].optional(name) or self._variables.optional(name, "")
            for host in self._hosts.central
            if manages(hostvars[host], "services")
        }

    @property
    def connection_addresses(self) -> dict[str, str]:
        """The managed central hosts whose address is derived from an IPv4 address in ansible_host, each with that address."""
        return {
            host: found
            for host in self.options_files
            if (found := connection_address(host, self._variables.hostvars[host], "ovn_central_address"))
        }

    @exported
    def external(self) -> bool:
        """Whether northbound tasks work without access to the central hosts."""
        return self._variables.is_set("ovn_northbound_host") and self._variables.is_set("ovn_northbound_connection")

    @cached_property
    def new_site_tls(self) -> bool:
        """A new site uses TLS, unless the inventory names TCP endpoints, or its own certificates for external databases."""
        tcp = any("tcp:" in str(self._given(name)) for name in ("northbound", "southbound"))
        return not tcp and (bool(self._hosts.central) or "ovn_ovs_ssl" not in self._variables)

    @exported
    def tls(self) -> bool:
        return self._variables.flag("ovn_tls", self.detected.get("tls", self.new_site_tls))

    @exported
    def rbac(self) -> bool:
        """Whether chassis connect with the certificates of the pki role."""
        return self.tls and "ssl:" in str(self._given("southbound", "ssl:"))

    @exported
    def central(self) -> dict[str, Any]:
        """The addresses and endpoints of the central hosts, as central_databases() returns them.

        The endpoints keep their deployed order, so that reordering the inventory restarts nothing.
        """
        found = central_databases(self._variables.hostvars, self._hosts.central, self.tls)
        deployed = self.detected.get("members", [])
        hosts = sorted(found["places"], key=lambda host: [*deployed, found["places"][host]].index(found["places"][host]))
        return central_databases(self._variables.hostvars, hosts, self.tls) if hosts != self._hosts.central else found

    @exported
    def northbound(self) -> list[str] | str:
        return self._given("northbound", self.central["northbound"])

    @exported
    def southbound(self) -> list[str] | str:
        return self._given("southbound", self.central["southbound"])

    @cached_property
    def connections(self) -> dict[str, Any]:
        """The endpoints as module arguments."""
        return {"nb_connection": self.northbound, "sb_connection": self.southbound}

    @cached_property
    def candidates(self) -> dict[str, Any]:
        return northbound_hosts(
            self._variables.hostvars,
            self._hosts.central,
            self._hosts.lost,
            self.detected.get("host"),
            unusable=run_state.items(UNUSABLE) if self._run.check_mode else (),
        )

    @exported
    def central_host(self) -> str:
        """A central host that is reachable and has the databases, as far as this run knows."""
        return next(iter(self.candidates["hosts"]), "")

    @exported
    def host(self) -> str:
        """The host that northbound tasks are delegated to."""
        return str(self._variables.value("ovn_northbound_host") or self.central_host)

    def require_host(self) -> None:
        """Raise InvalidInput if no host can run the northbound tasks."""
        if not self.host:
            problem = (
                f"the inventory has no host in the group {self._hosts.central_group}. Add the central hosts to it, set this variable to the "
                "name of their group, or set ovn_northbound_host and ovn_northbound_connection for external databases."
            )
            raise InvalidInput([Fault("ovn_central_group", problem)])

    @exported
    def missing(self) -> bool:
        """Whether the databases do not exist, and this run will not create them."""
        return self._run.installs_nothing and self.candidates["missing"]

    @exported
    def central_files(self) -> str:
        return CENTRAL_FILES

    @exported
    def client_files(self) -> str:
        """The directory of the client certificate, or an empty string. On the controller, the credentials of AWX take precedence."""
        from_awx = self._variables.value("ovn_northbound_host") == "localhost" and os.environ.get("OVN_CA_CERT")
        return CENTRAL_FILES if self.tls and "ssl:" in str(self._given("northbound", "ssl:")) and not from_awx else ""

    @property
    def allows_downgrade(self) -> bool:
        return self._variables.flag("ovn_allow_downgrade")

    @property
    def accepted_format(self) -> str:
        return str(self._variables.value("ovn_accept_format") or "")

    @exported
    def credentials(self) -> dict[str, str]:
        """The environment of northbound tasks."""
        values = {
            name: self._variables.value(name.lower(), self.client_files and self.client_files + file)
            for name, file in CREDENTIAL_FILES.items()
        }
        values["OVN_VERIFY_HOST"] = str(self._variables.value("ovn_verify_host", "")).lower()
        values[ALLOW_DOWNGRADE] = "true" if self.allows_downgrade else ""
        values[ACCEPT_FORMAT] = self.accepted_format
        return {name: value for name, value in values.items() if value}

    @property
    def current(self) -> Databases:
        """The settings that work now. They differ while the databases have not yet been switched to a new value of ovn_tls."""
        databases = Databases(self._variables, self._hosts, self._run)
        # Endpoints in the inventory already name the new transport, and need its credentials.
        if self.detected.get("host") and not (self._given("northbound") or self._given("southbound")):
            databases.tls = self.detected["tls"]
        return databases

    @exported
    def admin_credentials(self) -> dict[str, str]:
        return {name: CENTRAL_FILES + file for name, file in CREDENTIAL_FILES.items()}

    def _given(self, database: str, default: Any = None) -> Any:
        """Return the endpoints in the inventory. A playbook that contacts no host neither uses them nor has facts."""
        read = self._variables.optional if self._variables.flag("common_offline") else self._variables.value
        return require_resolved(read(f"ovn_{database}_connection", default))
