# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Random multi-tenant configurations, random changes to a single resource, and random packets."""

from __future__ import annotations

from dataclasses import replace
from random import Random

from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, uplinked
from .comparison import PORTS, destinations, own_addresses, plain
from .model import DIRECT, STATELESS, Model, Probe, Resource

# Tenants a and b use the same subnets. Only a1 has an uplink, a1 and a2 are always peers, and b2 is l3only.
NETWORKS = ("a1", "a2", "a3", "b1", "b2")
PEERINGS = (("a2", "a3"), ("b1", "b2"))
HOSTS = (10, 11, 12)
ACLS = ("web", "db", "2nd-tier")
# An ACL with a peer selector, which only one network can use.
A2_ONLY = "peer"
ADDRESSES = ("10.0.1.10", "10.0.2.0/24", "fd42:10:1::/64", "fe80::/10", "224.0.0.0/4", "$some")
ACTIONS = ("allow", "allow", "allow", "reject", "drop")
SERVICES: list[Resource] = [
    *(
        {"protocol": protocol, option: [str(port)]}
        for protocol in ("tcp", "udp")
        for option in ("destination_port", "source_port")
        for port in PORTS
    ),
    *({"protocol": protocol} for protocol in ("tcp", "udp", "icmp4", "icmp6")),
    {"protocol": "icmp4", "icmp_type": 8},
    {"protocol": "icmp6", "icmp_type": 129},
]


class RandomSite:
    """`config` holds the arguments of the networks module that describe the whole site."""

    def __init__(self, seed: int, flavors: tuple[str, ...]):
        self.random, self.flavors = Random(f"{seed} {flavors}"), flavors
        self.config: dict[str, list[Resource]] = {
            "uplinks": [WAN],
            "network_address_sets": [{"name": "some", "addresses": ["10.0.1.11", "10.0.2.10", "fd42:10:2::11", "198.18.1.1"]}],
            "network_acls": [self._acl(name) for name in (*ACLS, A2_ONLY)],
            "networks": [self._network(name) for name in NETWORKS],
            "network_peers": [{"network": one, "target_network": two} for one, two in (("a1", "a2"), self.random.choice(PEERINGS))],
            "network_nics": [self._nic(name, host) for name in NETWORKS for host in HOSTS],
        }

    def change(self) -> dict:
        """Create, change or delete one resource in `config`, and return the arguments of the task that does the same."""
        choice = self.random.choice
        change = choice(
            [
                ("network_acls", "name", self._acl(choice(ACLS)), 0),
                ("networks", "name", self._network(choice(NETWORKS)), 0),
                ("network_peers", "network", dict(zip(("network", "target_network"), choice(PEERINGS))), 0.6),
                *2 * [("network_nics", "instance", self._nic(choice(NETWORKS), choice(HOSTS)), 0.3)],
            ]
        )
        return self._apply(*change)

    def _apply(self, kind: str, key: str, resource: Resource, deletion_rate: float) -> dict:
        self.config[kind] = [each for each in self.config[kind] if each[key] != resource[key]]
        if self.random.random() < deletion_rate:
            return {kind: [resource], "state": "absent"}
        self.config[kind].append(resource)
        return {kind: [resource]}

    def probe(self) -> Probe:
        """Return a packet between two ends that have a router or a network in common. Two in five are those of a well-behaved sender."""
        choice, model = self.random.choice, Model(self.config)
        sender, receiver = self._ends(model)
        version, protocol, port = choice((4, 6)), choice(("tcp", "udp", "icmp")), choice(PORTS)
        if self.random.random() < 0.4:
            return replace(plain(model, sender, receiver, version), protocol=protocol, port=port)
        near = choice(model.nics(sender["network"] or receiver["network"]))
        unused = f"{near[f'ipv{version}_address'][:-2]}99"
        forged = [
            unused,
            {4: "198.19.0.9", 6: "fd42:19::9"}[version],
            *(choice(own_addresses(each, version)) for each in (near, near, choice(self.config["network_nics"]))),
        ]
        targets = destinations(sender, receiver, version, protocol)
        if sender["network"] == receiver["network"]:
            targets.append((f"{unused[:-1]}8", DIRECT))
        destination, way = choice(targets)
        source = choice(
            [each for each in (forged if self.random.random() < 0.4 else own_addresses(sender, version)) if each != destination]
        )
        forged_mac = choice((near["hwaddr"], "02:00:00:00:00:99")) if sender["network"] and self.random.random() < 0.1 else ""
        return Probe(sender, receiver, source, destination, way, protocol, port, "" if forged_mac == sender["hwaddr"] else forged_mac)

    def _ends(self, model: Model) -> tuple[Resource, Resource]:
        while True:
            sender, receiver = self.random.sample([*self.config["network_nics"], OUTSIDE_HOST], 2)
            networks = sender["network"], receiver["network"]
            if len(set(networks)) == 1 or networks in (("a1", None), (None, "a1")):
                return sender, receiver
            if (model.are_peers(*networks) or networks == (None, "a2")) and self.random.random() < 0.4:
                return sender, receiver

    def _network(self, name: str) -> Resource:
        special = {"a1": uplinked(nat=False), "b2": {"ipv4_l3only": True, "ipv6_l3only": True}}
        return network(name, flavor=self.flavors[0], **self._security(name, 0.1), **special.get(name, {}))

    def _nic(self, name: str, host: int) -> Resource:
        options = self._security(name, 0.35)
        if self.random.random() < 0.4:
            options |= {"ipv4_routes": [f"10.{name[1]}.{host}.0/24"], "ipv6_routes": [f"fd42:10:{name[1]}:{host}::/64"]}
        if self.random.random() < 0.4 and name != "b2":
            options["shared_addresses"] = [f"10.0.{name[1]}.50", f"fd42:10:{name[1]}::50"]
        return nic(name, host, **options)

    def _security(self, network_name: str, rate: float) -> Resource:
        options = {
            "port_security": self.random.random() < 0.3,
            **{f"security_acls_default_{side}_action": self.random.choice(ACTIONS) for side in ("ingress", "egress")},
        }
        acls = [name for name in ((*ACLS, A2_ONLY) if network_name == "a2" else ACLS) if self.random.random() < rate]
        return {"security_acls": acls, **{option: value for option, value in options.items() if self.random.random() < 0.4}}

    def _acl(self, name: str) -> Resource:
        selectors = ["@a2/a1"] if name == A2_ONLY else [*ACLS, "@internal", "@external"]
        return {
            "name": name,
            "flavor": self.random.choice(self.flavors),
            "ingress": self._rules("source", "destination", selectors),
            "egress": self._rules("destination", "source", selectors),
        }

    def _rules(self, remote: str, own: str, selectors: list[str]) -> list[Resource]:
        choice, rules = self.random.choice, {}
        for dummy in range(self.random.randrange(5)):
            subjects = sorted(self.random.sample([*selectors, choice(ADDRESSES)], choice((0, 1, 1, 2))))
            rule = {"action": choice((*ACTIONS, STATELESS, STATELESS)), remote: subjects}
            rule |= choice([{}, {}, {own: ["$some"]}, choice(SERVICES), choice(SERVICES)])
            if separator := {"icmp4": ":", "icmp6": "."}.get(str(rule.get("protocol"))):  # addresses of the other family are invalid
                rule[remote] = [each for each in subjects if separator not in each]
            if not rule[remote]:
                del rule[remote]
            rules[str(rule).replace(STATELESS, "allow")] = rule  # rules with the same match and precedence are duplicates
        return [{**rule, "state": choice(8 * ["enabled"] + ["logged", "disabled"])} for rule in rules.values()]
