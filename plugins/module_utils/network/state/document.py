# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""All that networks are compiled from: the entries of the task beside those that the database remembers, and live facts."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cached_property
from ipaddress import IPv4Network
from typing import Any, TypeVar

from ...model import northbound as nb
from ...model.rows import Guard, Ref
from ..base.addresses import Address as IpAddress
from ..base.addresses import Interface
from ..base.host_addresses import NO_HOSTS, HostAddresses
from ..base.memory import Remembered
from ..base.names import Names
from ..base.uses import Address
from .acl import Acl, AddressSet
from .derived import derived, grouped
from .evacuation import Left
from .listener import Listener
from .looks import ByName, Looks
from .nic import Nic
from .overrides import Overrides
from .peer import Peer
from .reserves import Reserves
from .settings import Settings
from .site_gateways import SiteGateways
from .switch_port import SwitchPort

Some = TypeVar("Some", bound=Listener)
# Up to so many NICs are read and proven one by one: the pass takes as long as some hundred questions, in a cloud of 50,000.
FEW_PORTS = 200


@dataclass(frozen=True)
class Group:
    """An HA chassis group as it was read: its UUID, and those of its members' rows."""

    uuid: str
    members: frozenset[str]
    marks: tuple[tuple[str, str], ...] = ()

    def unchanged(self) -> Guard:
        members = ("set", tuple(("uuid", each) for each in sorted(self.members)))
        where = ("_uuid", "==", ("uuid", self.uuid)), ("ha_chassis", "==", members), ("external_ids", "==", ("map", self.marks))
        return Guard(nb.HA_CHASSIS_GROUP.name, where, frozenset([self.uuid]))


@dataclass(frozen=True)
class Switch:
    """The internal switch of a network as it was read: its UUID, and those of its ports, among them all NICs of the network."""

    uuid: str
    ports: frozenset[str]
    is_trunk: bool = False
    # The stored source address of health checks, by IP version.
    probe_sources: dict[int, str] = field(default_factory=dict, compare=False)
    # The value of RESERVED_MARK.
    reserved_ranges: str = field(default="", compare=False)

    def unchanged(self) -> Guard:
        ports = ("set", tuple(("uuid", each) for each in sorted(self.ports)))
        return Guard(nb.LOGICAL_SWITCH.name, (("_uuid", "==", ("uuid", self.uuid)), ("ports", "==", ports)), frozenset([self.uuid]))


@dataclass(frozen=True)
class Notes:
    """The row of NB_Global with its external_ids as they were read: what was noted of evacuated chassis."""

    uuid: str
    marks: tuple[tuple[str, str], ...]

    def unchanged(self) -> Guard:
        return Guard(nb.NB_GLOBAL.name, (("external_ids", "==", ("map", self.marks)),), frozenset([self.uuid]))


@dataclass(frozen=True)
class Observed:
    """What OVN, and who else writes to the database, made of it."""

    # Networks of each router port, by the port's name.
    ports: dict[str, list[str]] = field(default_factory=dict)
    # Their Ethernet addresses.
    macs: dict[str, str] = field(default_factory=dict)
    # External addresses of all translations, and the router ports' networks above, are in use.
    translated: frozenset[str] = frozenset()
    # Priorities of the chassis in a group, by the group's name.
    members: dict[str, dict[str, int]] = field(default_factory=dict)
    # The temporary priorities that replace some of those after an uplink has failed.
    priority_overrides: dict[str, Overrides] = field(default_factory=dict)
    # The groups themselves.
    groups: dict[str, Group] = field(default_factory=dict)
    # The switches of networks whose NICs were read by it, by the networks' names.
    switches: dict[str, Switch] = field(default_factory=dict)
    # The external_ids of all switches that remember networks, by UUID, as they were when one was first searched for among them.
    census: dict[str, dict[str, str]] | None = None
    notes: Notes | None = None
    # The chassis that were taken out of their groups, and what of each.
    evacuated: dict[str, Left] = field(default_factory=dict)
    # The gateways that the site playbook has stored, by uplink.
    site_gateways: dict[str, SiteGateways] = field(default_factory=dict)
    # The internal switches and their ports, each by the name of its row.
    internal_switches: dict[str, Switch] = field(default_factory=dict)
    switch_ports: dict[str, SwitchPort] = field(default_factory=dict)
    # The release of ovn-northd, as it says itself: empty when none ever ran.
    northd: str = ""
    # The option keys that this release of OVN does not support.
    unsupported: frozenset[str] = frozenset()
    # Whether this release of OVN may have CVE-2025-0650 (nic/dns_bypass.py).
    has_dns_bypass: bool = False
    # Home rows that say of an entry what cannot be read.
    unread: tuple[Remembered, ...] = ()
    # By claimed listen address, the UUIDs and names of Load_Balancer rows that belong to no resource. Only a full read finds them.
    stray_listeners: dict[str, dict[str, str]] = field(default_factory=dict)
    # Rows that LXD or Incus made and that bear no name of ours: our way to name each, and the row.
    adopted: dict[Ref, Ref] = field(default_factory=dict)
    # All rules, where ACLs of LXD or Incus may be taken over.
    rules: list[dict] = field(default_factory=list)
    # The UUIDs of the switches and ports where rows of other tools need connection tracking. Read only with a provider network.
    custom_tracked: frozenset[str] = frozenset()
    # The low-level ACL rules whose rank the format update changes. Read only with a network of an older format.
    reordered_rules: tuple[str, ...] = ()
    rules_beside_senders: tuple[str, ...] = ()
    # By internal switch, the names in DNS rows of low-level tasks and other tools, each with a description of its row.
    # Read only for a network of an older format, or one in which the task lists dns_names.
    custom_names: dict[str, dict[str, str]] = field(default_factory=dict)

    def reserves(self, names: Names) -> Reserves:
        """Return the stored cold standbys and witness candidates of a network."""
        group = self.groups.get(names.chassis_group)
        return Reserves.stored(dict(group.marks)) if group else Reserves()

    def away(self, names: Names) -> list[str]:
        """Return the evacuated chassis that become gateways of a network when they return."""
        return [name for name, left in self.evacuated.items() if left.has(True, names.chassis_group)]

    def supported(self, options: dict[str, Any]) -> dict[str, Any]:
        """Return the options that this release of OVN supports."""
        return {key: value for key, value in options.items() if key not in self.unsupported}

    def ipv4_address(self, port: str) -> IpAddress | None:
        """Return the IPv4 address of a switch port, if the port exists and has one."""
        return self.switch_ports[port].ipv4_address if port in self.switch_ports else None

    @cached_property
    def switch_ports_by_uuid(self) -> dict[str, SwitchPort]:
        """Return the switch ports by UUID."""
        return {port.row["_uuid"]: port for port in self.switch_ports.values()}

    @cached_property
    def ports_with(self) -> dict[str, list[str]]:
        """The names of the router ports by each of their networks."""
        found: dict[str, list[str]] = {}
        for port, texts in sorted(self.ports.items()):
            for text in texts:
                found.setdefault(text, []).append(port)
        return found


@dataclass(frozen=True)
class Network:
    """A network with what is decided for it: its addresses on the uplink and the chassis in its group."""

    settings: Settings
    outer: dict[int, Interface] = field(default_factory=dict)
    members: dict[str, int] = field(default_factory=dict)

    @property
    def name(self) -> str:
        return self.settings.name

    @property
    def names(self) -> Names:
        return self.settings.names


@dataclass
class Document:
    """Entries by kind and identity. C(former) holds what the database remembered when the task began.

    C(looks) has what was looked at, if the entries are Entries: the methods here find users of an entry without a look at others.
    """

    entries: dict[str, dict[tuple, Any]] = field(default_factory=dict)
    former: dict[str, dict[tuple, Any]] = field(default_factory=dict)
    observed: Observed = Observed()
    networks: dict[str, Network] = field(default_factory=dict)
    # Who had which listen address when the task began, as conditions that leave out their rows.
    holders: dict[str, set[tuple]] = field(default_factory=dict)
    # The networks whose NICs had prefixes on an uplink then, as their switches say it: names, by the uplink's.
    publishing: dict[str, list[str]] = field(default_factory=dict)
    # What is found out once for many entries.
    cache: dict = field(default_factory=dict)
    looks: Looks = field(default_factory=Looks)
    # Of which entries one of a kind speaks.
    references_of: Callable[[str, object], list[Address]] = lambda kind, entry: []
    # The kinds whose entries are in a network.
    inside: tuple[str, ...] = ()
    # It goes on where it takes something from those who have it.
    force: bool = False
    # The IPv4 addresses that this task allocates, by port name; None if the range is exhausted (nic/allocate.py).
    allocated: dict[str, IpAddress | None] = field(default_factory=dict)
    # Warnings about the effects of valid input. The option strict does not turn them into errors.
    notices: list[str] = field(default_factory=list)
    hosts: HostAddresses = NO_HOSTS
    # The tunnel addresses of the chassis, as the site playbook stores them.
    tunnel_addresses: frozenset[IpAddress] = frozenset()
    # By network, the blocks from which a NIC gets an automatic address only if no other is free.
    reserved_ranges: dict[str, list[IPv4Network]] = field(default_factory=dict)
    # The network and instance of each NIC that the task lists as absent. Targets may keep naming it, even on a new site.
    absent_instances: frozenset[tuple[str, str]] = frozenset()
    # The identities of the NICs that get no new connections from load balancers with health checks (listener/drain.py).
    drained: frozenset[tuple] = frozenset()
    # The networks that have irregular DNS names after the change (nic/dns_claims.py).
    irregular: frozenset[str] = frozenset()
    # By network, the stored list of the kinds of peers that get its DNS names (document/dns_rows.py).
    audiences: dict[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self._users: dict[str, dict[Address, list[tuple]]] = {}
        # The results of the functions that state/derived.py caches. Code that replaces a resource or allocates an address clears them.
        self.derived: dict[tuple, Any] = {}

    def all(self, kind: str) -> list:
        return list(self.entries.get(kind, {}).values())

    def former_listener(self, listener: Some) -> Some | None:
        """As it was remembered; None when it is new. So do the next ones answer."""
        return self.former.get(listener.kind, {}).get(listener.identity)

    def former_network(self, identity: tuple) -> Settings | None:
        return self.former.get("networks", {}).get(identity)

    def former_acl(self, identity: tuple) -> Acl | None:
        return self.former.get("network_acls", {}).get(identity)

    def former_nic(self, identity: tuple) -> Nic | None:
        return self.former.get("network_nics", {}).get(identity)

    def using(self, kind: str, of: Address) -> list[tuple]:
        """Who of a kind speaks of an entry: their identities."""
        self.looks.at_users(kind, of)
        return self.known_users(kind, of)

    def known_users(self, kind: str, of: Address) -> list[tuple]:
        """Those of them that were read, where others do not matter: the caller says why."""
        if kind not in self._users:
            self._users[kind] = self._index(kind)
        return self._users[kind].get(of, [])

    def users(self, kind: str, of: Address) -> list:
        """Those of a kind that speak of an entry."""
        entries = self.entries.get(kind, {})
        return [dict.__getitem__(entries, identity) for identity in self.using(kind, of)]

    def _index(self, kind: str) -> dict[Address, list[tuple]]:
        index: dict[Address, list[tuple]] = {}
        for identity, entry in dict.items(self.entries.get(kind, {})):
            for address in self.references_of(kind, entry):
                index.setdefault(address, []).append(identity)
        return index

    @cached_property
    def former_nic_ports(self) -> set[str]:
        """Return the port names of the stored NICs that were read."""
        return {nic.port for nic in dict.values(self.former.get("network_nics", {}))}

    @property
    def acls(self) -> ByName[Acl]:
        return ByName(self.entries.get("network_acls", {}))

    @property
    def address_sets(self) -> ByName[AddressSet]:
        return ByName(self.entries.get("network_address_sets", {}))

    @property
    def nics(self) -> list[Nic]:
        return self.all("network_nics")

    def nics_of(self, network: str) -> list[Nic]:
        """The NICs of a network."""
        return self.users("network_nics", ("networks", (network,)))

    def has_publishers(self, network: str) -> bool:
        """Whether the outside has a prefix of a NIC of a network."""
        self.looks.at_users("network_nics", ("networks", (network,)))
        key = "publishers", network
        if key not in self.cache:
            self.cache[key] = any(nic.published for nic in self.nics_of(network))
        return self.cache[key]

    def forwards_of(self, network: str) -> list[Listener]:
        """The forwards of a network."""
        return self.users("network_forwards", ("networks", (network,)))

    def load_balancers_of(self, network: str) -> list[Listener]:
        """The load balancers of a network."""
        return self.users("network_load_balancers", ("networks", (network,)))

    def peers_of(self, network: str) -> list[tuple[Peer, Network]]:
        """The peerings of a network, each with the network on the other side, where that is known."""
        found = []
        for peer in self.users("network_peers", ("networks", (network,))):
            other = peer.target_network if peer.network == network else peer.network
            if other in self.networks:
                found.append((peer, self.networks[other]))
        return found

    def acls_of(self, nic: Nic) -> list[Acl]:
        """The ACLs of a NIC: its network's, then its own, each once."""
        network = self.networks.get(nic.network)
        names = dict.fromkeys([*(network.settings.acls if network else ()), *nic.acls])
        return [acl for name in names if (acl := self.acls.get(name))]

    def users_of(self, acl: str) -> list[Network]:
        """The networks that an ACL is in force on: by their own list, or by that of a NIC of theirs."""
        address = "network_acls", (acl,)
        names = [name for name, in self.using("networks", address)]
        names += [nic.network for nic in self.users("network_nics", address)]
        return [self.networks[name] for name in dict.fromkeys(names) if name in self.networks]

    def is_in_force(self, acl: str, network: str) -> bool:
        """Whether an ACL is in force on a network."""
        place = self.networks.get(network)
        return place is not None and (acl in place.settings.acls or acl in nics_by_acl(network, self))


@derived
def nics_by_acl(network: str, document: Document) -> dict[str, list[Nic]]:
    """Return the NICs of a network by the ACLs that they list themselves."""
    return grouped((name, nic) for nic in document.nics_of(network) for name in dict.fromkeys(nic.acls))
