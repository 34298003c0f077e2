# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The desired state of a managed bridge, and the names of its files, units and nftables table."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from ...firewall.nftables import OwnTable
from ...network.base.addresses import Address
from ...network.state.managed_bridge import ManagedBridge
from ...network.state.uplink import Uplink
from ..links.config_files import etc, read_record
from ..links.ip_config import IpConfig, Route
from ..links.names import uplink_bridge


@dataclass(frozen=True)
class Names:
    """Everything that belongs to the bridge of an uplink can be found from the uplink's name alone."""

    uplink: str

    @property
    def key(self) -> str:
        return uplink_bridge(self.uplink).removeprefix("ovn")

    @property
    def table(self) -> OwnTable:
        return OwnTable(f"overlay_ovn_bridge_{self.key}", self.file("nft"), self.boot_unit)

    @property
    def boot_unit(self) -> str:
        return f"overlay-ovn-bridge-{self.key}"

    @property
    def dnsmasq_unit(self) -> str:
        return f"overlay-ovn-dnsmasq-{self.key}"

    def file(self, extension: str) -> Path:
        return etc("overlay-ovn", "bridges", f"{self.key}.{extension}")


@dataclass(frozen=True)
class DockerRules:
    """The IP versions whose traffic passes Docker's firewall, and whether the unpublished ports of containers are kept closed."""

    versions: tuple[int, ...] = ()
    isolates: bool = False


@dataclass(frozen=True)
class Bridge:
    """A managed bridge and its uplink."""

    uplink: Uplink
    settings: ManagedBridge
    bgp_peers: tuple[Address, ...] = ()
    docker: DockerRules = DockerRules()

    @property
    def name(self) -> str:
        return self.settings.name

    @property
    def names(self) -> Names:
        return Names(self.uplink.name)

    @property
    def is_new(self) -> bool:
        return read_record(self.names.file("json")).get("name") != self.name

    @property
    def ip_config(self) -> IpConfig:
        families = self.settings.families
        routes = dict.fromkeys(Route(str(prefix)) for version in families for prefix in self.uplink.sides[version].routes)
        return IpConfig(tuple(str(family.address) for family in families.values()), tuple(routes))

    @property
    def routed_versions(self) -> list[int]:
        return [version for version, family in self.settings.families.items() if family.routing]

    @property
    def serves_dns(self) -> bool:
        return any(family.address.ip in self.uplink.resolvers() for family in self.settings.families.values())

    @property
    def needs_dnsmasq(self) -> bool:
        """Whether the bridge serves DNS, DHCP or router advertisements."""
        return self.serves_dns or any(version == 6 or family.dhcp for version, family in self.settings.families.items())
