# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the dns_zone role."""

from __future__ import annotations

from typing import Any

from .exports import exported
from .site import RoleSettings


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
        return "/etc/nsd/overlay-ovn"

    @property
    def zones(self) -> list[dict[str, Any]]:
        """The zones, each with the `path` of its file."""
        given = self.site.resources.given("ovn_dns_zones") or []
        return [{**zone, "path": f"{self.folder}/{str(zone['name']).replace('/', '_')}.zone"} for zone in given]

    @property
    def may_delete(self) -> bool:
        """An undefined list is not a request to delete all zones."""
        defined = self.variables.is_set("ovn_dns_zones") and "ovn_dns_zones" not in self.variables.value("__common_empty_variables", ())
        return defined or self.variables.flag("ovn_prune_allow_empty")
