# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Convert the resources of an LXD or Incus deployment to inventory variables."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import Json
from ansible_collections.overlay.ovn.plugins.module_utils.input.lxd_keys import FILTERING_KEYS
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.forms import is_none
from ansible_collections.overlay.ovn.plugins.module_utils.network.state.managed_bridge import MANAGED_ONLY
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.network_zone import RECORD_OPTIONS

from ...inventory.booleans import is_enabled, to_bool
from ...inventory.role_input import declared_variables, item_options
from ...inventory.zones import zone_errors
from ..bgp.settings import bridge_prefixes
from .default_actions import doubtful_overrides, limit_default_actions
from .deployment import Deployment, interface, key_of, unique_names
from .options import Mapper, split, without
from .validation import validation_errors

# Uplink keys that can differ between cluster members, besides the parent.
NEXT_HOPS = ("bgp.ipv4.nexthop", "bgp.ipv6.nexthop")


class Converter(Mapper):
    """Converts one deployment. `blockers` are the resources that would stop working if the daemon released its networks."""

    def __init__(self, deployment: Deployment, managed_bridges: bool) -> None:
        super().__init__()
        self.source, self.managed_bridges = deployment, managed_bridges
        self.blockers: list[str] = []
        # The settings whose equivalent is stricter.
        self.notes: list[str] = []
        self.names = {
            "network": unique_names([*deployment.uplinks, *deployment.networks.values()]),
            "ACL": unique_names(deployment.info["acls"]),
            "address set": unique_names(deployment.info["address_sets"]),
            "instance": unique_names(deployment.instances),
        }

    def shared_variables(self) -> Json:
        """Return the variables for all hosts."""
        source, networks = self.source, self.source.networks.values()
        self._report_omissions()
        self._report_settings()
        config = source.info["server"]["config"]
        variables: Json = {
            "ovn_integration_bridge": config.get("network.ovn.integration_bridge"),
            "ovn_bgp_asn": int(config.get("core.bgp_asn") or 0),
            "ovn_uplinks": [self._uplink(each) for each in source.uplinks],
            "ovn_networks": [self._network(each) for each in networks],
            "ovn_network_address_sets": [self._address_set(each) for each in source.info["address_sets"]],
            "ovn_network_acls": [self._acl(each) for each in source.info["acls"]],
            "ovn_network_forwards": [self._listener("forward", network, each) for network in networks for each in network["forwards"]],
            "ovn_network_load_balancers": [each for network in networks for each in self._load_balancers(network)],
            "ovn_network_peers": self._peers(),
            "ovn_dns_zones": [self._zone(each) for each in source.info["zones"]],
            "ovn_instances": [self._instance(each) for each in source.instances],
        }
        limit_default_actions(variables["ovn_networks"], variables["ovn_instances"])
        variables = {name: value for name, value in variables.items() if value}
        self._validate(variables)
        return variables

    def _validate(self, variables: Json) -> None:
        """Report what the playbooks would reject, and block a takeover that would fail or change which packets are allowed."""
        # The daemon keeps enforcing the keys of a bridge that it still manages.
        kept = {_label("uplink", each) for each in self.source.uplinks if each["type"] == "bridge" and not self.managed_bridges}
        self.blockers += [
            each["resource"] for each in self.unmapped if each["key"].startswith("security.") and each["resource"] not in kept
        ]
        faults = dict.fromkeys(validation_errors(variables, list(self.source.hosts)))
        for fault in faults:
            self.skip(fault.about or "inventory", fault.path, fault.message)
        for fault in zone_errors(variables.get("ovn_dns_zones", ())):
            self.skip(f"zone {fault.about}", fault.path, fault.message)
        self.blockers = list(dict.fromkeys(self.blockers or (fault.about or fault.path for fault in faults)))

    def host_variables(self, host: str) -> Json:
        """Return the variables of a chassis, which need not run the daemon."""
        variables: Json = {}
        if info := self.source.hosts.get(host):
            addresses = split(info["chassis"]["encap_ip"])
            variables = {
                "ovn_system_id": info["chassis"]["system_id"],
                "ovn_encap_ip": addresses[0] if len(addresses) == 1 else addresses,
                "ovn_bgp_router_id": info["server"]["config"].get("core.bgp_routerid"),
            }
        variables["ovn_uplink_parents"] = {each["name"]: self._parent(host, each) for each in self.source.uplinks}
        return {name: value for name, value in variables.items() if value}

    def _report_omissions(self) -> None:
        for kind, names in self.names.items():
            for (project, old), new in names.items():
                if old != new:
                    self.skip(f"{kind} {project}/{old}", "name", f"imported as {new}, because another project uses the same name")
        for network in self.source.info["networks"]:
            if key_of(network) not in self.names["network"]:
                if network["type"] == "ovn":
                    self._block(_label("network", network), "*", f"the network has the status {network['status']}")
                else:
                    self.skip(_label("network", network), "*", "the network is neither an OVN network nor the uplink of one")
        for instance in self.source.info["instances"]:
            for name in sorted(instance["nics"].keys() - {name for name, _device, _network in self.source.nics(instance)}):
                self.skip(f"{_label('NIC', instance)}/{name}", "*", "the NIC is not on an OVN network")

    def _report_settings(self) -> None:
        """Report the network settings of servers and projects, and the network integrations."""
        for key in sorted({key for info in self.source.hosts.values() for key in info["server"]["other_keys"]}):
            self.skip("server", key, "the collection has no equivalent option")
        for project in self.source.info["projects"]:
            for key in project["network_keys"]:
                self.skip(f"project {project['name']}", key, "the collection has no projects")
        for name in self.source.info["integrations"]:
            self.skip(f"integration {name}", "*", "connections to other OVN deployments are not imported (see ovn_interconnect_site)")

    def _block(self, resource: str, key: str, reason: str) -> None:
        self.skip(resource, key, reason)
        self.blockers.append(resource)

    def _name(self, kind: str, project: str, name: str) -> str:
        return self.names[kind].get((project, name), name)

    def _acl_names(self, project: str, config: Json) -> list[str]:
        return [self._name("ACL", project, name) for name in split(config.get("security.acls"))]

    def _parent(self, host: str, uplink: Json) -> str | Json:
        if not self.source.is_gateway(host):
            return "none"
        parent = self.source.config_on(host, uplink).get("parent") or uplink["name"]
        bridge, has_veth = self.source.uplink_bridge(host, uplink)
        if not bridge:
            return parent
        # A second veth pair between the daemon's bridge and the Linux bridge would form a loop, so the mapping moves to a new bridge.
        return {"parent": parent, "force": True} if has_veth else {"parent": parent, "bridge": bridge}

    def _uplink(self, uplink: Json) -> Json:
        label, config = _label("uplink", uplink), without(uplink["config"], "volatile.last_state.created")
        for key in NEXT_HOPS:
            if len({self.source.config_on(host, uplink).get(key) for host in self.source.hosts}) > 1:
                config.pop(key, None)
                self.skip(label, key, "the value differs between cluster members")
        if uplink["type"] == "bridge":
            config = {"ipv4.address": "none", "ipv6.address": "none", **config}
        if uplink["type"] == "bridge" and self.managed_bridges:
            # LXD applies NAT only if the key is set.
            nat = {f"{ip}.nat": "false" for ip in ("ipv4", "ipv6") if config[f"{ip}.address"] != "none"}
            config = {"managed": True, **nat, **config, "dns.domain": self._domain(label, config)}
        elif uplink["type"] == "bridge":
            bridge = Mapper().options(label, item_options("ovn_uplinks"), config)
            if "bgp_peers" in bridge and (prefixes := ", ".join(bridge_prefixes(bridge))):
                self.skip(
                    label,
                    "bgp.peers.*",
                    f"the collection does not announce {prefixes}, because it does not manage this bridge; "
                    "add a static route on the BGP peers before you stop the daemon's BGP speaker",
                )
            config["mtu"] = config.pop("bridge.mtu", None)
            for key in [key for key in config if key.replace(".", "_") in MANAGED_ONLY]:
                del config[key]
                self.skip(label, key, "LXD or Incus keeps managing this bridge (see ovn_lxd_import_managed_bridges)")
        given = {"name": uplink["name"], "type": uplink["type"], "description": uplink["description"], "config": config}
        return self.options(label, item_options("ovn_uplinks"), given)

    def _network(self, network: Json) -> Json:
        product, config, label = self.source.product, network["config"], _label("network", network)
        routes = split(config.get("ipv4.dhcp.routes"))
        given = {
            "name": self._name("network", *key_of(network)),
            "base_name": self.source.base_name(network),
            "flavor": product,
            "description": network["description"],
            "bridge.hwaddr": network["hwaddr"],
            "ipv4.address": "none",
            "ipv6.address": "none",
            **self._disabled_nat(config),
            **config,
            "dns.domain": self._domain(label, config),
            **self._untranslated_routes(network),
            "security.acls": self._acl_names(network["project"], config),
            "ipv4.dhcp.routes": [f"{prefix},{gateway}" for prefix, gateway in zip(routes[::2], routes[1::2])],
            "bridge.external_interfaces": [
                {"chassis": info["chassis"]["system_id"], **dict(zip(("name", "parent", "vlan"), entry.split("/")))}
                for host, info in self.source.hosts.items()
                for entry in split(self.source.config_on(host, network).get("bridge.external_interfaces"))
            ],
        }
        if given.pop("parent", None):
            self._block(label, "parent", "the network shares the router of another network, but the collection gives each its own")
        options = self.options(label, item_options("ovn_networks"), given)
        # The daemon's logical ports and host interfaces for these options have other names than the collection's.
        if "tunnels" in options or "bridge_external_interfaces" in options:
            self._block(
                label,
                "tunnel.*, bridge.external_interfaces",
                "the keys were imported, but you must unset them in LXD or Incus before a takeover",
            )
        return options

    def _domain(self, label: str, config: Json) -> str:
        """Return the DNS domain of a network or a bridge. With the value none, Incus advertises no domain."""
        domain, default = config.get("dns.domain", self.source.product), self.source.product
        if isinstance(domain, str) and is_none(domain):
            self.skip(label, "dns.domain", f"the collection has no equivalent of none, and uses the default domain {default}")
            return default
        return domain

    @staticmethod
    def _disabled_nat(config: Json) -> dict[str, bool]:
        """Return the daemon's default for each subnet of a network with an uplink."""
        has_uplink = config.get("network", "none") != "none"
        return {f"{ip}.nat": False for ip in ("ipv4", "ipv6") if has_uplink and config.get(f"{ip}.address", "none") != "none"}

    def _untranslated_routes(self, network: Json) -> dict[str, bool]:
        """Return the options that keep the routes of NICs outside the network's NAT, as they are in the daemon."""
        devices = [device for each in self.source.instances for _name, device, its in self.source.nics(each) if its is network]
        routed = [ip for ip in ("ipv4", "ipv6") if any(device.get(f"{ip}.routes") for device in devices)]
        return {f"{ip}.nat_routes": False for ip in routed if to_bool(network["config"].get(f"{ip}.nat") or False, f"{ip}.nat")}

    def _address_set(self, address_set: Json) -> Json:
        given = {
            **address_set,
            "name": self._name("address set", *key_of(address_set)),
            "base_name": f"{self.source.product}_set{address_set['id']}",
        }
        return self.options(_label("address set", address_set), item_options("ovn_network_address_sets"), given)

    def _acl(self, acl: Json) -> Json:
        product, version = self.source.product, self.source.version
        # Earlier Incus releases have one port group per ACL, like LXD.
        several_groups = product == "incus" and (version >= (6, 16) or (6, 0, 6) <= version < (6, 1))
        given = {
            "name": self._name("ACL", *key_of(acl)),
            "base_name": f"{product}_acl{acl['id']}",
            "flavor": "incus" if several_groups else "lxd",
            **without(acl, "name"),
        }
        for direction in ("ingress", "egress"):
            given[direction] = [
                rule | {end: [self._subject(acl["project"], each) for each in split(rule.get(end))] for end in ("source", "destination")}
                for rule in acl[direction] or ()
            ]
        label, reported = _label("ACL", acl), len(self.unmapped)
        options = self.options(label, item_options("ovn_network_acls"), given)
        # A rule that lacks a condition would match more traffic. The condition is kept, so that the site playbook rejects the rule.
        for each in self.unmapped[reported:]:
            if found := re.fullmatch(r"(ingress|egress)\[(\d+)\]\.(.+)", each["key"]):
                direction, index, key = found[1], int(found[2]), found[3]
                options[direction][index][key] = given[direction][index][key]
                each["reason"] += "; the site playbook rejects the imported rule until you change or delete it"
                self.blockers.append(label)
        return options

    def _subject(self, project: str, subject: str) -> str:
        """Return the source or destination of an ACL rule with the imported names."""
        if subject.startswith("$"):
            return "$" + self._name("address set", project, subject[1:])
        if subject.startswith("@"):
            network, _slash, name = subject[1:].partition("/")
            for peer in self.source.networks.get((project, network), {}).get("peers", ()):
                if peer["name"] == name and peer.get("target_network"):
                    return f"@{self._name('network', project, network)}/{self._name('network', peer['target_project'], peer['target_network'])}"
        return self._name("ACL", project, subject)

    def _listener(self, kind: str, network: Json, listener: Json) -> Json:
        spec = item_options(f"ovn_network_{kind.replace(' ', '_')}s")
        given = {"network": self._name("network", *key_of(network)), "listen_address": listener["listen_address"], **listener}
        return self.options(f"{_label(kind, network)}/{listener['listen_address']}", spec, given)

    def _load_balancers(self, network: Json) -> Iterator[Json]:
        names = {
            each["name"]: self._name("instance", *key_of(each))
            for each in self.source.instances
            if any(its is network for _name, _device, its in self.source.nics(each))
        }
        pools = {
            pool["name"]: pool | {"instances": [each | {"name": names.get(each["name"], each["name"])} for each in pool["instances"] or ()]}
            for pool in network["load_balancer_pools"]
        }
        unused = set(pools)
        for balancer in network["load_balancers"]:
            used = {port.get("target_pool") for port in balancer["ports"] or ()}
            unused -= used
            yield self._listener("load balancer", network, balancer | {"pools": [pool for name, pool in pools.items() if name in used]})
        for name in sorted(unused):
            self.skip(f"{_label('pool', network)}/{name}", "*", "no load balancer uses the pool")

    def _peers(self) -> list[Json]:
        """Return one peering for each pair of networks. The daemon has one on each side."""
        peerings: dict[frozenset[str], Json] = {}
        for key, network in self.source.networks.items():
            for peer in network["peers"]:
                label, target = f"{_label('peer', network)}/{peer['name']}", (peer.get("target_project"), peer.get("target_network"))
                if peer.get("target_integration"):
                    self._block(label, "target_integration", "peerings with other OVN deployments are not imported")
                elif peer["status"] != "Created" or target not in self.source.networks:
                    self.skip(label, "*", "the peering is not established")
                else:
                    ends = {"network": self._name("network", *key), "target_network": self._name("network", *target)}
                    options = self.options(label, item_options("ovn_network_peers"), without(peer, "name", "type", "target_project", *ends))
                    peering = peerings.setdefault(frozenset(ends.values()), ends)
                    for name, value in options.items():
                        if peering.setdefault(name, value) != value:
                            self.skip(label, name, "the value from the other side of the peering is used")
        return list(peerings.values())

    def _zone(self, zone: Json) -> Json:
        label, spec = _label("zone", zone), declared_variables()["ovn_dns_zones"]["options"]
        records = []
        for record in zone["records"]:
            entries = []
            for entry in record["entries"] or ():
                if entry["type"].upper() in RECORD_OPTIONS["entries"]["options"]["type"]["choices"]:  # type: ignore[index]
                    entries.append(entry | {"ttl": entry.get("ttl") or None})
                else:
                    self.skip(label, f"record {record['name']}", f"the record type {entry['type']} is not supported")
            if entries:
                records.append(record | {"entries": entries})
        return self.options(label, {**spec, "records": {"options": RECORD_OPTIONS}}, {"name": zone["name"], **zone, "records": records})

    def _instance(self, instance: Json) -> Json:
        return {
            "name": self._name("instance", *key_of(instance)),
            **({"id": instance["uuid"]} if instance["uuid"] else {}),
            "host": self.source.host_of(instance),
            "nics": [self._nic(instance, *each) for each in self.source.nics(instance)],
        }

    def _nic(self, instance: Json, name: str, device: Json, network: Json) -> Json:
        label = f"{_label('NIC', instance)}/{name}"
        if device.get("acceleration", "none") != "none":
            self._block(label, "acceleration", "the collection does not allocate SR-IOV virtual functions")
        inside = [key for key in ("ipv4.gateway", "ipv6.gateway", "name") if device.get(key, name) != name]
        for key in inside:
            self.skip(label, key, "the setting applies inside the instance, which LXD or Incus still configures")
        link = interface(instance, name)
        given = {
            "name": name,
            "network": self._name("network", *key_of(network)),
            **({"hwaddr": link["hwaddr"]} if device.get("nested") else {"type": "link", **link}),
            **without(self._secured(label, device, network), "type", "name", "network", "acceleration", "attached", *inside),
            "enabled": device.get("attached"),
            "security.acls": self._acl_names(network["project"], device),
        }
        return self.options(label, item_options("ovn_instances")["nics"]["options"], given)

    def _secured(self, label: str, device: Json, network: Json) -> Json:
        """Return the keys of a NIC, with security settings that are at least as strict as in any release of the daemon."""
        keys = without(device, *FILTERING_KEYS)
        if filters := [key for key in FILTERING_KEYS if is_enabled(device.get(key))]:
            keys["port_security"] = True
            self.notes.append(
                f"{label}: {', '.join(filters)} became port_security: true, which limits the NIC's MAC, IPv4 and IPv6 addresses "
                "together, and keeps it from serving DHCP or sending router advertisements."
            )
        elif reason := _unknown_addresses(device, network["config"]):
            keys["port_security"] = False
            self.notes.append(f"{label}: set port_security: false, because {reason}. The instance can send with any address.")
        for key in doubtful_overrides(device, network["config"]):
            self._block(
                label,
                key,
                "the network has ACLs and another default action, and only some releases of the daemon then apply the NIC's; "
                "unset the key, and add it to the imported NIC if you need it",
            )
            if keys[key] == "allow":
                del keys[key]
        return keys


def _unknown_addresses(device: Json, network: Json) -> str | None:
    """Return why a NIC uses addresses that its keys do not declare."""
    if is_enabled(device.get("security.promiscuous")):
        return "the NIC is promiscuous"
    lacks_dhcp = network.get("ipv4.address", "none") != "none" and not is_enabled(network.get("ipv4.dhcp") or "true")
    return "the NIC has neither DHCP nor ipv4.address" if lacks_dhcp and not device.get("ipv4.address") else None


def _label(kind: str, resource: Json) -> str:
    return f"{kind} {resource['project']}/{resource['name']}"
