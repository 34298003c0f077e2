# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The desired state of the chassis role on one host."""

from __future__ import annotations

from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis import encapsulation

from ..inventory.addresses import tunnel_addresses
from ..runtime.survey import Check, checks, without_nulls
from . import contributions
from .exports import exported
from .pki import Pki
from .run import PKI_DIR
from .site import RoleSettings

CERTIFICATES = {
    option: f"{PKI_DIR}/chassis/current/{name}.pem" for option, name in (("private_key", "key"), ("certificate", "cert"), ("ca_cert", "ca"))
}
# The variable that lists the arguments of each module.
OVS_OBJECTS = {
    "ovs_bridge": "ovn_ovs_bridges",
    "ovs_bond": "ovn_ovs_bonds",
    "ovs_patch": "ovn_ovs_patches",
    "ovs_manager": "ovn_ovs_managers",
}


class Chassis(RoleSettings):
    """Open vSwitch and ovn-controller."""

    @exported
    def services(self) -> list[dict[str, Any]]:
        """The units in start order. Debian's ovn-host starts ovn-controller, but does not notice when that stops."""
        host = self.site.host
        return [
            {"name": host.ovs_service, "enabled": True},
            {"name": host.controller_services[0], "enabled": True},
            {"name": host.controller_services[-1]},
        ]

    @exported
    def ssl(self) -> dict[str, Any]:
        """The TLS files that the inventory names, or else those of the pki role."""
        return self.variables.value("ovn_ovs_ssl", CERTIFICATES if self.site.db.rbac else {})

    @exported
    def unsigned(self) -> bool:
        """Whether the host lacks a certificate, because check mode issues none."""
        return Pki(self.site).unsigned

    @exported
    def service_key(self) -> str:
        """The private key that must belong to the service user, who does not exist yet when the first key is created."""
        return CERTIFICATES["private_key"] if self.site.db.rbac and self.site.host.service_user != "root" else ""

    @exported
    def installed(self) -> bool:
        needed = [name for name in self.site.host.chassis_packages if name != "logrotate"]
        return not (self.site.run.check_mode and self.site.host.lacks(needed))

    @exported
    def has_ovs_objects(self) -> bool:
        return any(map(self.variables.value, OVS_OBJECTS.values()))

    @cached_property
    def arguments(self) -> dict[str, Any]:
        """The arguments of the chassis module. Without sb_connection, the module only warns if the database does not answer."""
        site, value = self.site, self.variables.value
        encap_type = value("ovn_encap_type", "geneve")
        return {
            **(value("ovn_chassis_settings") or {}),
            **without_nulls(
                {
                    "ovs_connection": site.host.ovs_connection,
                    "system_id": site.host.system_id,
                    "remote": site.db.southbound,
                    "encap_type": encap_type if isinstance(encap_type, list) else [encap_type],
                    "encap_ip": tunnel_addresses(site.host.name, self.variables),
                    "integration_bridge": value("ovn_integration_bridge", "br-int"),
                    "datapath_type": site.host.datapath_type or None,
                    "force": value("ovn_chassis_force"),
                    "sb_connection": None if site.db.missing or self.unsigned else site.db.southbound,
                    **contributions.chassis_options(site),
                    "rbac": site.db.rbac,
                    **{option: self.ssl.get(option) for option in CERTIFICATES},
                    "verify_host": value("ovn_verify_host"),
                }
            ),
        }

    def uses_vxlan(self) -> bool:
        """Return whether the inventory gives the chassis VXLAN without Geneve. Templates that fail are ignored."""
        settings = self.variables.optional("ovn_chassis_settings")
        given = settings.get("external_ids") if isinstance(settings, dict) else None
        external_ids = {**(given if isinstance(given, dict) else {}), encapsulation.KEY: self.variables.optional("ovn_encap_type")}
        system_id = str(self.variables.optional("ovn_system_id", self.site.host.name))
        return encapsulation.uses_vxlan(encapsulation.configured_types(external_ids, system_id))

    def checks(self) -> list[Check]:
        """Return the checks that the survey runs. The site playbook skips the role on a host that passes them."""
        host = self.site.host
        found = checks([{"names": host.chassis_packages}], "packages", absent=host.unwanted_packages) if host.manages_packages else []
        if host.manages_services:
            found += checks([{"component": "chassis"}], "host_integration") + checks([{"units": self.services}], "services")
        if self.service_key:  # pylint: disable=using-constant-test
            found += checks([{"path": self.service_key, "owner": host.service_user}], "file")
        if self.ssl:  # pylint: disable=using-constant-test
            found += checks([self.ssl], "ovs_ssl", ovs_connection=host.ovs_connection)
        found += checks([self.arguments], "chassis")
        for module, variable in OVS_OBJECTS.items():
            options = {"require_bridge": True} if module in ("ovs_bond", "ovs_patch") else {}
            found += checks(self.variables.value(variable) or (), module, ovs_connection=host.ovs_connection, **options)
        return found
