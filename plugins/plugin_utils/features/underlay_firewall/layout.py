# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses and ports of a site that the underlay firewall protects."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from ipaddress import ip_address
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import ADMIN_PORT, CLUSTER_PORTS, IC_CLUSTER_PORTS, PORTS
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.firewall.cluster import source_networks
from ansible_collections.overlay.ovn.plugins.module_utils.firewall.ports import TUNNEL_PORTS
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import ADDRESS, reached_by, told
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.endpoint import Endpoint, parse_endpoints

from ...contract.feature import SYNC
from ...inventory.addresses import tunnel_addresses
from ...inventory.lists import names
from ...runtime import run_state
from ...settings import contributions
from ...settings.central import Central
from ...settings.site import Site

# The addresses that each inspected host has.
Observed = Mapping[str, Sequence[str]]


@dataclass(frozen=True)
class Layout:
    """What the inventory and the southbound database show. The hosts report their other addresses themselves."""

    # The hosts that get the firewall.
    members: list[str]
    addresses: list[str]
    # The inventory host of each registered tunnel address, or an empty string for another chassis.
    registered: dict[str, str]
    # Whether the databases were read, and show no chassis or cluster member that the inventory lacks.
    knows_all_hosts: bool
    clients: list[str]
    ports: list[str]
    # Whether a database has a DNS name, which may resolve to either IP version.
    has_named_database: bool

    @cached_property
    def used(self) -> set[str]:
        """The addresses that the inventory or OVN uses."""
        return {*self.addresses, *self.registered}

    def protected(self, observed: Observed) -> set[str]:
        """Return the addresses to protect. The registered address of an inspected host may be the one that this run replaces."""
        return {
            *self.addresses,
            *(address for address, host in self.registered.items() if host not in observed),
            *(address for own in observed.values() for address in own if self.uses_family_of(address)),
        }

    def is_complete(self, observed: Observed) -> bool:
        """Return whether all hosts are known, so that any other address can leave the rules."""
        return self.knows_all_hosts and observed.keys() >= set(self.members)

    def uses_family_of(self, address: str) -> bool:
        """Return whether a tunnel or database of the site may use the IP version of an address."""
        return ":" not in address or self.has_named_database or any(":" in each for each in self.used)


def read_layout(site: Site, members: list[str]) -> Layout:
    """Read the variables of all hosts."""
    settings = [*site.db.connections.values(), *site.db.current.connections.values(), *contributions.database_endpoints(site)]
    endpoints = list(_endpoints(settings))
    plain_ports = _plain_ports(site, endpoints)
    return Layout(
        members=members,
        addresses=_inventory_addresses(site, endpoints),
        registered=_registered_addresses(site),
        knows_all_hosts=_knows_all_hosts(site),
        clients=[*_admitted_networks(site), *(_client_addresses(site) if plain_ports else ())],
        ports=_protected_ports(site, plain_ports),
        has_named_database=any(each.scheme != "unix" and not ADDRESS.fullmatch(each.host) for each in endpoints),
    )


def _plain_ports(site: Site, endpoints: Iterable[Endpoint]) -> set[int]:
    """Return the unencrypted database ports. While the site switches to TLS, the default ports count as unencrypted."""
    ports = {each.port for each in endpoints if each.scheme == "tcp"}
    is_encrypted = site.db.tls and site.db.current.tls
    if not is_encrypted and site.db.options_files:
        ports.update(PORTS.values())
    return ports


def _inventory_addresses(site: Site, endpoints: Iterable[Endpoint]) -> list[str]:
    """Return the connection, database and tunnel addresses of the hosts."""
    addresses = [reached_by(host, site.hostvars[host]) for host in (*site.hosts.central, *site.hosts.chassis)]
    addresses += site.db.central["addresses"].values()
    for host in site.hosts.chassis:
        addresses += names(tunnel_addresses(host, site.hostvars[host]))
    addresses += [each.host for each in endpoints]
    return _literal(addresses)


def _registered_addresses(site: Site) -> dict[str, str]:
    """Return the inventory host of each tunnel address in the southbound database, or an empty string for another chassis."""
    host_of = {name: host for host, name in site.hosts.system_ids.items()}
    southbound = run_state.load(SYNC, {}).get("diagnostics") or site.stored.membership
    registered = {}
    for text, chassis in southbound.get("tunnel_addresses", {}).items():
        for address in _literal([text]):
            registered[address] = host_of.get(chassis, "")
    return registered


def _knows_all_hosts(site: Site) -> bool:
    membership = site.stored.membership
    if "chassis" not in membership:
        return False
    known = set(site.hosts.system_ids.values())
    if not all(each["name"] in known or each["remote"] for each in membership["chassis"]):
        return False
    return not Central(site).cluster["plan"].get("faults")


def _admitted_networks(site: Site) -> list[str]:
    """Return the networks in ovn_central_admitted of all central hosts."""
    networks: set[str] = set()
    for host in site.hosts.central:
        for source in site.hostvars[host].optional("ovn_central_admitted", []):
            networks.update(map(str, source_networks(str(source)) or ()))
    return sorted(networks)


def _client_addresses(site: Site) -> list[str]:
    clients = (*site.hosts.clients, *site.hosts.dns, *contributions.northbound_clients(site))
    return _literal(reached_by(host, site.hostvars[host]) for host in clients)


def _protected_ports(site: Site, plain_ports: set[int]) -> list[str]:
    """Return the ports of the tunnels, the RAFT clusters and the unencrypted databases."""
    encapsulations = {"geneve"}
    for host in site.hosts.chassis:
        encapsulations.update(names(told(site.hostvars[host], "ovn_encap_type")))
    tunnel_ports = [port for name, port in TUNNEL_PORTS.items() if name in encapsulations]
    tcp_ports = sorted({*plain_ports, *CLUSTER_PORTS.values(), *IC_CLUSTER_PORTS.values(), ADMIN_PORT})
    return [*tunnel_ports, *(f"{port}/tcp" for port in tcp_ports)]


def _endpoints(settings: Iterable[Any]) -> Iterator[Endpoint]:
    """Yield the valid endpoints. The roles that use the settings report the others."""
    for text in (text for setting in settings for text in names(setting)):
        with suppress(InvalidInput):
            yield from parse_endpoints([text], "")


def _literal(values: Iterable[Any]) -> list[str]:
    """Return the values that are IP addresses of remote machines, in canonical form."""
    found = set()
    for value in values:
        with suppress(ValueError):
            found.add(ip_address(str(value).partition("%")[0]))
    return sorted(str(each) for each in found if not (each.is_loopback or each.is_unspecified or each.is_link_local and each.version == 6))
