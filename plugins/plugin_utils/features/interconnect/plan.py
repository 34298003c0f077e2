# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the inventory's interconnection settings, and plan the changes to the database hosts. No I/O."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.files import DAMAGED
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import IC_CLUSTER_PORTS, IC_PORTS
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.plan import ALONE, JOIN, host_steps
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.site import Site, looks_of, sites
from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect import peering
from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.service import UNMANAGED
from ansible_collections.overlay.ovn.plugins.module_utils.input.normalize import normalize
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import told
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.addresses import Prefix
from ansible_collections.overlay.ovn.plugins.module_utils.pki.openssl import certificates
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.checked import Checker
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import bracketed, central_databases
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import names as split_list

GROUP, SITE, PEERS = "ovn_interconnect", "ovn_interconnect_site", "ovn_interconnect_peers"
HostVars = Mapping[str, Mapping[str, Any]]


class DatabaseHosts:
    """The database hosts, from a loop over interconnect_database_info. Raises InvalidInput if they cannot be used."""

    def __init__(self, results: list[dict[str, Any]], hostvars: HostVars) -> None:
        everyone = looks_of(results)
        self.states = {host: state for host, state in sorted(everyone.items()) if state}
        self.unreachable = sorted(everyone.keys() - self.states.keys())
        _require([Fault(host, state["msg"]) for host, state in self.states.items() if state.get("failed")])
        # The address in use comes before the derived one, because the inventories of two sites may reach a host differently.
        self.addresses = {
            host: _ip(told(hostvars[host], "ovn_interconnect_address") or self.states.get(host, {}).get("address") or derived)
            for host, derived in central_databases(hostvars, sorted(everyone), True)["addresses"].items()
        }
        _require(
            [
                Fault(
                    "ovn_interconnect_address",
                    f"the IP address of {host} is unknown or invalid. Set this variable to an IP address for that host.",
                )
                for host, address in self.addresses.items()
                if not address
            ]
        )
        places = {host: bracketed(address) for host, address in self.addresses.items()}
        self.endpoints = [[f"ssl:{place}:{port}" for place in places.values()] for port in IC_PORTS.values()]
        self.clusters = sites(everyone, places, list(self.states), True, IC_CLUSTER_PORTS) if everyone else []

    def merged(self, key: str) -> dict[str, Any]:
        """Return the union of a dictionary that every host reports."""
        return {name: value for state in self.states.values() for name, value in state[key].items()}

    def members(self) -> dict[str, str]:
        """Return the CA certificate of each host by its address. That of an unreachable host comes from the others."""
        return {
            address: self.states[host]["ca_cert"] if host in self.states else self.merged("members").get(address, "")
            for host, address in self.addresses.items()
        }

    def faults(self, force: bool = False) -> Iterator[Fault]:
        """Yield the conditions under which the hosts cannot form one cluster without losing data. C(force) accepts unmanaged files."""
        if not force:
            yield from (Fault(path, UNMANAGED, host) for host, state in self.states.items() for path in state["unmanaged"])
        yield from (Fault(GROUP, f"{each.name}: {text}") for each in self.clusters for text in _cluster_problems(each))


def _ip(text: object) -> str:
    try:
        return str(ipaddress.ip_address(str(text)))
    except ValueError:
        return ""


def _require(faults: Iterable[Fault]) -> None:
    if found := list(faults):
        raise InvalidInput(found)


def _cluster_problems(cluster: Site) -> Iterator[str]:
    reset = "Run the overlay.ovn.interconnect_database module with state=absent force=true on"
    for host, state in cluster.seen.items():
        if state["model"] == DAMAGED:
            yield f"the database file on {host} is corrupt. {reset} that host."
        elif host in cluster.members and state["address"] != cluster.addresses[host]:
            yield (
                f"the RAFT address of {host} cannot change from {state['address']} to {cluster.addresses[host]}. Revert "
                "ovn_interconnect_address, or remove the host from the cluster first."
            )
    if len({state["cluster_id"] for state in cluster.members.values()} - {""}) + len(cluster.filled) > 1:
        yield f"{first_few([*cluster.members, *cluster.filled])} have separate databases, which cannot be merged. {reset} the hosts whose data is obsolete."
    for server in cluster.counted or {each["id"]: each for state in cluster.members.values() for each in state["servers"]}.values():
        if not cluster.host_of(server):
            yield (
                f"the cluster has the member {server['id']} at {server['address']}, which is not in this group. List the same hosts in all sites. "
                "If the host is permanently lost, remove the member with the overlay.ovn.cluster_member module."
            )
    if cluster.members and cluster.joining and not cluster.leader and all(state["running"] for state in cluster.members.values()):
        yield f"{first_few(cluster.joining)} cannot join, because the cluster has no leader. Start the other members first."


@dataclass(frozen=True)
class Request:
    """What a site's run wants of the database hosts. Without a C(site) name, the site with these CAs is removed."""

    site: str
    # The site's central CAs that are in use, and those that a rotation has retired.
    ca_certs: Sequence[str]
    retired: Sequence[str] = ()
    other_sites: Mapping[str, str | None] = field(default_factory=dict)
    renew: bool = False
    convert: bool = False
    force: bool = False
    renew_early: bool = False
    certificate_days: int | None = None


def plan_databases(hosts: DatabaseHosts, request: Request) -> dict[str, Any]:
    """Return the C(calls) of interconnect_database in order, and the C(endpoints) and C(ca_certs) for clients. Raises InvalidInput."""
    registered, own = hosts.merged("sites"), {*certificates(*request.ca_certs, *request.retired)}
    names = sorted(name for name, pem in registered.items() if own.intersection(certificates(pem)))
    if not request.site:
        return {"calls": _removal_calls(hosts, names, request)}
    # Not part of validate_inventory(): a site that is cut off from the others must still be able to change its own networks.
    if hosts.unreachable and not any(each.members for each in hosts.clusters):
        raise InvalidInput(
            [Fault(GROUP, f"cannot reach {first_few(hosts.unreachable)}. Run the playbook again when the database hosts are reachable.")]
        )
    _require([*hosts.faults(request.force), *_trust_faults(request, registered, names, own)])
    changes = {**request.other_sites, request.site: "".join(certificates(*request.ca_certs))}
    members = hosts.members()
    steps, joining = _cluster_steps(hosts)
    calls = []
    # The members must trust a new host before it joins.
    for host, state in sorted(hosts.states.items(), key=lambda item: item[0] in joining):
        trusted = changes if state["address"] else {**registered, **changes}
        arguments = {"address": hosts.addresses[host], "members": members}
        differs = any(state[key] != value for key, value in arguments.items()) or any(
            state["sites"].get(key) != pem for key, pem in trusted.items()
        )
        outdated = state["outdated"] or request.renew_early and state.get("renewal_due")
        if differs or steps[host] or outdated or request.renew or request.convert:
            options: dict[str, Any] = {"renew": request.renew, "convert": request.convert, "force": request.force}
            if request.certificate_days:
                options["certificate_days"] = request.certificate_days
            calls.append({"host": host, "args": {**arguments, **options, "sites": trusted, "cluster": steps[host]}})
    return {"calls": calls, "endpoints": hosts.endpoints, "ca_certs": list(members.values())}


def _trust_faults(request: Request, registered: Mapping[str, str], names: list[str], own: set[str]) -> Iterator[Fault]:
    sharing = {*names, *(name for name, pem in request.other_sites.items() if own.intersection(certificates(pem or "")))}
    for name in sorted(sharing - {request.site}):
        yield Fault(
            SITE,
            (
                f"site {name} has the same central CA as {request.site}, so each could modify the other's northbound database. Give each site "
                "its own CA. To rename a site, remove it from the interconnection first."
            ),
        )
    if request.site in registered and request.site not in names and not request.force:
        yield Fault(
            SITE,
            (
                f"a site with another CA is already named {request.site}. Choose another name. If this site replaces that one, add "
                "-e ovn_interconnect_force=true."
            ),
        )


def _cluster_steps(hosts: DatabaseHosts) -> tuple[dict[str, list[dict[str, Any]]], set[str]]:
    """Return the cluster_member options for each host, and the hosts that join."""
    steps: dict[str, list[dict[str, Any]]] = {host: [] for host in hosts.states}
    joining = set()
    for host, step in ((name, each) for cluster in hosts.clusters for name in hosts.states for each in host_steps(cluster, name)):
        for server in step["ghosts"]:
            steps[step["member"]].append({"name": step["name"], "server_id": server, "state": "absent"})
        if step["action"] == ALONE:
            steps[host].append({"name": step["name"], "state": "standalone"})
        elif step["action"]:
            steps[host].append({key: step.get(key) for key in ("name", "address", "remotes", "cluster_id", "discard")})
        if step["action"] == JOIN:
            joining.add(host)
    return steps, joining


def _removal_calls(hosts: DatabaseHosts, names: list[str], request: Request) -> list[dict[str, Any]]:
    """Return the calls that revoke the site's access. The databases are removed with the last site."""
    if hosts.unreachable and not request.force:
        raise InvalidInput(
            [
                Fault(
                    GROUP,
                    f"cannot reach {first_few(hosts.unreachable)}, so this site's access cannot be revoked there. Run the playbook "
                    "again when all database hosts are reachable, or add -e ovn_interconnect_force=true.",
                )
            ]
        )
    if hosts.merged("sites").keys() <= set(names):
        return [{"host": host, "args": {"state": "absent", "force": True}} for host, state in hosts.states.items() if state["ca_cert"]]
    return [
        {"host": host, "args": {"address": state["address"], "sites": dict.fromkeys(names)}}
        for host, state in hosts.states.items()
        if state["sites"].keys() & set(names)
    ]


def validate_inventory(hosts: DatabaseHosts, hostvars: HostVars, settings: Mapping[str, Any]) -> None:
    """Validate the role variables against each other and against what the other sites have published. Raises InvalidInput."""
    site = settings["site"]
    _require([*peering.site_name_faults(SITE, site), *_setting_faults(hosts, hostvars, settings)])
    present = peering.parse_peerings(site, _entries(settings["peers"]), PEERS)[0]
    listed = {each["name"]: each for each in settings["networks"]}
    # The module validates automatic subnets after they are allocated.
    subnets = {name: _prefixes(each, "address") for name, each in listed.items() if each.get("state") != "absent"}
    known = {*subnets, *(name for name in settings["existing_networks"] if name not in listed)}
    pairs = [(each["network"], each["target_network"]) for each in settings["local_peers"] if each.get("state") != "absent"]
    uplinks = {each["name"]: _prefixes(each, "gateway") for each in settings["uplinks"]}
    networks = {
        name: peering.Routing(
            (*own, *_nic_routes(name, settings["instances"])),
            (
                *(
                    (prefix, f"{other}, another peer of {name}")
                    for pair in pairs
                    if name in pair
                    for other in pair
                    if other != name
                    for prefix in subnets.get(other, ())
                ),
                *(
                    (prefix, f"the uplink of {name}")
                    for prefix in uplinks.get(listed[name].get("network"), ())
                    if any(prefix.version == each.version for each in own)
                ),
            ),
        )
        for name, own in subnets.items()
        if any(each.network == name for each in present)
    }
    _require(
        [
            *hosts.faults(settings["force"]),
            *peering.chassis_faults(SITE, site, settings["chassis"].values(), hosts.merged("gateways")),
            *(
                Fault(f"{each.path}.network", f"there is no network {each.network}. Add it to ovn_networks, or delete the peering.")
                for each in present
                if known and each.network not in known
            ),
            *(
                Fault(f"{each.path}.network", f"{each.network} is a provider network, which has no router to peer. Use another network.")
                for each in present
                if listed.get(each.network, {}).get("provider")
            ),
            *peering.overlap_faults(present, networks, hosts.merged("transit_switches")),
        ]
    )


def _setting_faults(hosts: DatabaseHosts, hostvars: HostVars, settings: Mapping[str, Any]) -> Iterator[Fault]:
    external = list(map(bool, settings["connections"]))
    if external != [not hosts.addresses] * 2:
        yield Fault(
            GROUP,
            "either list the hosts of the interconnection databases in this group, or set both ovn_interconnect_northbound_connection "
            "and ovn_interconnect_southbound_connection.",
        )
    external_tls = "ssl:" in str(settings["connections"])
    if not settings["tls"] and (hosts.addresses or external_tls):
        yield Fault(
            "ovn_tls", "this site uses plain TCP, but the interconnection databases require a client certificate. Set ovn_tls: true."
        )
    bundles = {f"ovn_interconnect_trusted_sites.{name}": pem for name, pem in settings["other_sites"].items() if pem is not None}
    for path, pem in {**bundles, **({"ovn_interconnect_ca_cert": settings["ca_cert"]} if external_tls else {})}.items():
        if not certificates(str(pem)):
            yield Fault(path, "the value contains no PEM certificate. Set it to the content of the CA file.")
    if settings["ipsec"]:
        yield Fault(
            "ovn_ipsec",
            "tunnels to other sites cannot be encrypted, because each site has its own CA. Unset ovn_ipsec or ovn_interconnect_site.",
        )
    if not settings["manages_services"]:
        yield Fault(
            "ovn_manage_services", "the value is false, but the interconnect role must start ovn-ic. Use the interconnect module instead."
        )
    if unknown := [host for host in settings["gateways"] if host not in settings["chassis"]]:
        yield Fault("ovn_interconnect_gateways", f"{first_few(unknown)} is not in the group ovn_chassis. List only chassis of this site.")
    values = {host: str(told(hostvars[host], SITE, "")) for host in (*settings["central"], *settings["gateways"])}
    if len(set(values.values())) > 1:
        yield Fault(
            SITE,
            f"the value is not {settings['site']} on {first_few(host for host in values if values[host] != settings['site'])}. "
            "Set the variable for all hosts of the site.",
        )


def _entries(value: Any) -> list[dict[str, Any]]:
    """Return the entries of ovn_interconnect_peers as the module would receive them. Raises InvalidInput."""
    entries = normalize({PEERS: {"type": "list", "elements": "dict", "options": peering.OPTIONS}}, {PEERS: value}).get(PEERS) or []
    if not (isinstance(entries, list) and all(isinstance(each, dict) for each in entries)):
        raise InvalidInput(
            [Fault(PEERS, f"{value!r} is not a list of dictionaries. Give each peering the keys network, target_site and target_network.")]
        )
    checked = list(map(Checker(peering.OPTIONS).check, entries))
    _require(Fault(f"{PEERS}[{index}]", message) for index, (_entry, messages) in enumerate(checked) for message in messages)
    return [entry for entry, _messages in checked]


def _prefixes(resource: Mapping[str, Any], option: str) -> tuple[Prefix, ...]:
    """Return the prefixes in the options ipv4_OPTION and ipv6_OPTION, ignoring values such as auto and none."""
    found: list[Prefix] = []
    for version in (4, 6):
        with suppress(ValueError):
            found += peering.prefixes(split_list(resource.get(f"ipv{version}_{option}")))
    return tuple(found)


def _nic_routes(network: str, instances: Iterable[Mapping[str, Any]]) -> Iterator[Prefix]:
    """Yield the prefixes that are routed to the enabled NICs of a network."""
    for nic in (nic for each in instances if each.get("state") != "absent" for nic in each.get("nics") or ()):
        if nic.get("network") == network and nic.get("state") != "absent" and boolean(nic.get("enabled", True), strict=False):
            yield from (prefix for option in ("routes", "routes_external") for prefix in _prefixes(nic, option) if prefix.prefixlen)
