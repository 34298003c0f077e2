# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One NIC of an instance as a document describes it."""

from __future__ import annotations

from dataclasses import dataclass, field

from ...slotted import SLOTS
from ..base.addresses import Address, Prefix
from ..base.names import Names

KIND = "network_nics"
ISOLATED, EXTERNAL = "isolated", "external"
PRIORITY = 100


@dataclass(frozen=True)
class Bandwidth:
    """Bandwidths in kbit/s, to the instance and from it; None is without limit."""

    ingress: int | None = None
    egress: int | None = None
    priority: int = PRIORITY


@dataclass(frozen=True, **SLOTS)
class Nic:
    """A NIC with every default filled in."""

    names: Names
    network: str
    instance: str
    device: str
    # What stands in its port's name for the instance.
    instance_id: str
    mac: str
    fixed: dict[int, Address]
    # The families in which it shall have no address.
    denied: frozenset[int] = frozenset()
    routes: dict[int, tuple[Prefix, ...]] = field(default_factory=dict)
    # Routes that the outside has too.
    external: dict[int, tuple[Prefix, ...]] = field(default_factory=dict)
    # What its connections to the outside come from, where that is not its network's address.
    egress: dict[int, Address] = field(default_factory=dict)
    acls: tuple[str, ...] = ()
    promiscuous: bool = False
    # None means the network's default.
    port_security: bool | None = None
    # Virtual addresses that other NICs may list too.
    shared: tuple[Address, ...] = ()
    # The NIC of the same instance inside which this one is a VLAN.
    nested: str | None = None
    vlan: int | None = None
    bandwidth: Bandwidth = Bandwidth()
    enabled: bool = True
    connected: bool = True
    mtu: int | None = None
    # The default gateways that override those of the network, by IP version. None means no default route.
    gateways: dict[int, Address | None] = field(default_factory=dict)
    # Where the instance's other NICs lead: ISOLATED or EXTERNAL. None if it has no others.
    other_nics: str | None = None
    chassis: str | None = None
    # The destination chassis of a live migration.
    migrate_to: str | None = None
    domain: str | None = None
    is_incus: bool = False
    has_hosts: bool = False
    # The uplink of its network.
    uplink: str | None = None
    options: dict = field(default_factory=dict, compare=False)
    # As its row remembers them.
    text: str = field(default="", compare=False)
    identity: tuple = field(init=False, compare=False)
    port: str = field(init=False, compare=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "identity", (self.network, self.instance, self.device))
        object.__setattr__(self, "port", self.names.nic(self.instance_id, self.device))

    @property
    def has_chassis_list(self) -> bool:
        """Whether the instance can run on any of several chassis."""
        return "," in (self.chassis or "")

    @property
    def can_migrate(self) -> bool:
        """Whether its port can be bound to several chassis."""
        return bool(self.migrate_to) or self.has_chassis_list

    @property
    def exclusive_feature(self) -> str | None:
        """The feature that would make this the only NIC of a provider network, if it has one."""
        features = {"security_promiscuous": self.promiscuous, "migrate_to": self.migrate_to, "a host list": self.has_chassis_list}
        return next(filter(features.get, features), None)

    @property
    def unaddressed(self) -> bool:
        """Without any address, in either family."""
        return self.denied == {4, 6}

    @property
    def is_known(self) -> bool:
        """Whether the NIC is in DNS, in its groups, and limited: while it runs; with Incus, once it was on a chassis."""
        return self.enabled or (self.is_incus and self.chassis is not None)

    @property
    def overrides_dhcp(self) -> bool:
        """Whether the NIC needs DHCPv4 options that differ from those of its network."""
        return self.mtu is not None or 4 in self.gateways or self.other_nics is not None

    @property
    def all_routes(self) -> list[Prefix]:
        return [*self.routes[4], *self.external[4], *self.routes[6], *self.external[6]]

    @property
    def published(self) -> tuple[Prefix, ...]:
        """The networks that it has on the uplink."""
        return (*self.external[4], *self.external[6])

    @property
    def has_prefixes(self) -> bool:
        """Whether other routers may need routes to what is behind it."""
        return bool(self.all_routes) or self.has_hosts
