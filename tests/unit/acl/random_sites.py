# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Random multi-tenant configurations, and random changes to a single resource."""

from __future__ import annotations

from random import Random

from ...support.tenants import WAN, network, nic, uplinked

# Tenants a and b use the same subnets. Only a1 has an uplink.
NETWORKS = ("a1", "a2", "a3", "b1", "b2")
PEERINGS = (("a1", "a2"), ("a2", "a3"), ("b1", "b2"))
HOSTS = (10, 11, 12)
ACLS = ("web", "db", "2nd-tier")
PORTS = (80, 81)
ADDRESSES = ("10.0.1.10", "10.0.2.0/24", "fd42:10:1::/64", "$some")
ACTIONS = ("allow", "allow", "allow", "reject", "drop")


class RandomSite:
    """`config` holds the arguments of the networks module that describe the whole site."""

    def __init__(self, seed: int, flavors: tuple[str, ...]):
        self.random, self.flavors = Random(f"{seed} {flavors}"), flavors
        self.config = {
            "uplinks": [WAN],
            "network_address_sets": [{"name": "some", "addresses": ["10.0.1.11", "10.0.2.10", "fd42:10:2::11", "198.18.1.1"]}],
            "network_acls": [self._acl(name) for name in ACLS],
            "networks": [self._network(name) for name in NETWORKS],
            "network_peers": [{"network": one, "target_network": two} for one, two in self.random.sample(PEERINGS, 2)],
            "network_nics": [nic(name, host, **self._security(0.35)) for name in NETWORKS for host in HOSTS],
        }

    def change(self) -> dict:
        """Create, change or delete one resource in `config`, and return the arguments of the task that does the same."""
        choice = self.random.choice
        kind, key, resource, deletion_rate = choice([
            ("network_acls", "name", self._acl(choice(ACLS)), 0),
            ("networks", "name", self._network(choice(NETWORKS)), 0),
            ("network_peers", "network", dict(zip(("network", "target_network"), choice(PEERINGS))), 0.6),
            *2 * [("network_nics", "instance", nic(choice(NETWORKS), choice(HOSTS), **self._security(0.35)), 0.3)],
        ])
        self.config[kind] = [each for each in self.config[kind] if each[key] != resource[key]]
        if self.random.random() < deletion_rate:
            return {kind: [resource], "state": "absent"}
        self.config[kind].append(resource)
        return {kind: [resource]}

    def _network(self, name: str) -> dict:
        return network(name, flavor=self.flavors[0], **self._security(0.1), **(uplinked(nat=False) if name == "a1" else {}))

    def _security(self, rate: float) -> dict:
        defaults = {f"security_acls_default_{side}_action": self.random.choice(ACTIONS) for side in ("ingress", "egress") if self.random.random() < 0.4}
        return {"security_acls": [name for name in ACLS if self.random.random() < rate], **defaults}

    def _acl(self, name: str) -> dict:
        return {"name": name, "flavor": self.random.choice(self.flavors),
                "ingress": self._rules("source", "destination"), "egress": self._rules("destination", "source")}

    def _rules(self, remote: str, own: str) -> list[dict]:
        choice, rules = self.random.choice, []
        for dummy in range(self.random.randrange(4)):
            rule = {"action": choice(ACTIONS), remote: self.random.sample([*ACLS, "@internal", "@external", choice(ADDRESSES)], choice((0, 1, 1, 2)))}
            rule |= choice([{}, {}, {own: ["$some"]}, *({"protocol": "tcp", "destination_port": [str(port)]} for port in PORTS)])
            if rule not in rules:
                rules.append(rule)
        return [{**rule, "state": choice(8 * ["enabled"] + ["logged", "disabled"])} for rule in rules]
