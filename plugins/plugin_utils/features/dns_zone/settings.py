# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the dns_zone role."""

from __future__ import annotations

import json
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.tasks.dns_zones import MANIFEST

from ...settings.exports import exported
from ...settings.site import RoleSettings


class DnsZone(RoleSettings):
    """The exported settings contain no TSIG keys, so they may appear in logs."""

    @exported
    def packages(self) -> list[str]:
        return self.variables.value("ovn_dns_packages", ["nsd"])

    @exported
    def lacks_nsd(self) -> bool:
        return self.site.host.lacks(self.packages[:1])

    @exported
    def configuration(self) -> str:
        return f"{self.variables.value('ovn_dns_configuration_dir', self.site.host.distribution.nsd_folder)}/overlay-ovn.conf"

    @exported
    def folder(self) -> str:
        return str(MANIFEST.parent)

    @exported
    def manifest_path(self) -> str:
        return str(MANIFEST)

    @property
    def zones(self) -> list[dict[str, Any]]:
        """The zones, each with the `path` of its file."""
        given = self.site.resources.given("ovn_dns_zones") or []
        return [{**zone, "path": f"{self.folder}/{str(zone['name']).replace('/', '_')}.zone"} for zone in given]

    @property
    def zone_arguments(self) -> list[dict[str, Any]]:
        """The options of the network_zone module for each zone."""
        return [{key: value for key, value in zone.items() if key != "peers" and value is not None} for zone in self.zones]

    @property
    def manifest(self) -> dict[str, Any]:
        """The file from which other playbooks update the zones, so that they apply no edits of the inventory."""
        db = self.site.db
        tls = {
            option: value
            for option in ("ca_cert", "certificate", "private_key", "verify_host")
            if (value := db.credentials.get(f"OVN_{option.upper()}"))
        }
        content = json.dumps(
            [{**zone, **tls, "nb_connection": db.northbound} for zone in self.zone_arguments], indent=2, sort_keys=True, default=str
        )
        is_updated = self.variables.flag("ovn_dns_auto_update", self.site.host.name in self.site.hosts.updated_dns)
        return {"path": self.manifest_path, "content": f"{content}\n" if is_updated else None}

    @property
    def may_delete(self) -> bool:
        """An undefined list is not a request to delete all zones."""
        defined = self.variables.is_set("ovn_dns_zones") and "ovn_dns_zones" not in self.variables.value("__common_empty_variables", ())
        return defined or self.variables.flag("ovn_prune_allow_empty")
