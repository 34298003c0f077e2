# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Seeded random sites with NAT, forwards, load balancers and health checks, and random changes to them."""

from __future__ import annotations

from itertools import product
from random import Random

from ...support.fabric import OUTSIDE
from ...support.tenants import WAN, network, nic, uplinked
from .model import REMOTE, Model, Request

# Routers must learn the gateway's MAC address, and some listen addresses are outside the uplink's subnet.
UPLINK = {
    **WAN,
    "ipv4_gateway_hwaddr": None,
    "ipv6_gateway_hwaddr": None,
    "ipv4_routes": [*WAN["ipv4_routes"], "198.18.7.0/24"],
    "ipv6_routes": [*WAN["ipv6_routes"], "fd42:18:7::/64"],
}
FAST_CHECKS = {
    "healthcheck": True,
    "healthcheck_interval": 2,
    "healthcheck_timeout": 3,
    "healthcheck_success_count": 1,
    "healthcheck_failure_count": 2,
}
# Only backends with a health check use this port, so that its service can be stopped.
CHECKED_PORT = 9090
PROTOCOLS = ("tcp", "udp")
GUARD = {
    "name": "guard",
    "egress": [{"action": "allow", "destination": ["@external"]}],
    "ingress": [
        {"action": "allow", "protocol": protocol, "destination_port": ["8080", "9090"], "source": ["@external"]} for protocol in PROTOCOLS
    ],
}
# Listen addresses of network a1: on the uplink's subnet, outside it, the router's own, and internal.
ADDRESSES = {
    4: ("198.18.1.200", "198.18.7.1", "198.18.1.100", "10.0.1.200"),
    6: ("fd42:18:1::200", "fd42:18:7::1", "fd42:18:1::100", "fd42:10:1::200"),
}


class RandomSite:
    """Network a1 has the listen addresses. The instance in a2 is a client on the same uplink, and may be a peer."""

    def __init__(self, seed: str, flavor: str):
        self.random = random = Random(seed)
        self.l3only = random.random() < 0.25
        options = {"flavor": flavor, "port_security": random.random() < 0.5 or None}
        self.nics = [nic("a1", host, *["guard"] * (host > 11 and random.random() < 0.5)) for host in (10, 11, 12, 13)]
        self.kinds = {
            address: random.choice(["network_forwards"] * 3 + ["network_load_balancers"] * 2)
            for each in ADDRESSES.values()
            for address in each
        }
        self.nat = random.random() < 0.75
        self.config = {
            "uplinks": [UPLINK],
            "network_acls": [{**GUARD, "flavor": flavor}],
            "networks": [
                network("a1", **uplinked(nat=self.nat), **options, ipv4_l3only=self.l3only, ipv6_l3only=self.l3only),
                network("a2", **uplinked(nat=True), **options),
            ],
            "network_peers": [{"network": "a1", "target_network": "a2"}] * random.randrange(2),
            "network_nics": [*map(self._nic, self.nics), nic("a2", 11)],
            **self._listeners(list(self.kinds)),
        }

    def change(self) -> dict[str, list[dict]]:
        """Return a task that replaces some forwards and load balancers, and the external addresses of a NIC."""
        return {**self._listeners(self.random.sample(list(self.kinds), 4)), "network_nics": [self._nic(self.random.choice(self.nics))]}

    def stopped(self) -> set[tuple[str, int]]:
        """Return the services to stop. Older releases have no health checks with l3only."""
        return {(each["instance"], CHECKED_PORT) for each in self.random.sample(self.nics, 0 if self.l3only else self.random.randrange(2))}

    def requests(self, model: Model, count: int) -> list[Request]:
        """Return different requests: all outbound ones, and a sample of the others."""
        outbound = [Request(*each, 80) for each in product(model.nics, PROTOCOLS, REMOTE.values())]
        senders = [OUTSIDE, *model.nics]
        others = [Request(*each) for each in product(senders, PROTOCOLS, self.kinds, (80, 81))]
        others += [
            Request(sender, protocol, each[f"ipv{version}_address"], 8080)
            for sender, protocol, each, version in product(senders, PROTOCOLS, self.nics[1:3], (4, 6))
            if sender != each["instance"]
        ]
        return outbound + self.random.sample(others, count - len(outbound))

    def _nic(self, base: dict) -> dict:
        """An external address needs NAT."""
        external = {f"ipv{version}_address_external": self.random.choice([None, *ADDRESSES[version][:2]]) for version in (4, 6)}
        return {**base, **external} if self.nat else base

    def _listeners(self, addresses: list[str]) -> dict[str, list[dict]]:
        return {
            kind: [
                {"network": "a1", "listen_address": address, **make(f"ipv{6 if ':' in address else 4}_address")}
                for address in addresses
                if self.kinds[address] == kind
            ]
            for kind, make in (("network_forwards", self._forward), ("network_load_balancers", self._load_balancer))
        }

    def _ports(self, least: int) -> list[dict]:
        return [
            {"protocol": protocol, "listen_port": self.random.choice(["80", "80-81"])}
            for protocol in self.random.sample(PROTOCOLS, self.random.choice([least, 1, 2, 2]))
        ]

    def _forward(self, family: str) -> dict:
        def target() -> dict:
            chosen = self.random.choice(self.nics)
            return self.random.choice([{"target_instance": chosen["instance"]}, {"target_address": chosen[family]}])

        ports = [{**each, **target(), **self.random.choice([{}, {"target_port": "8080"}])} for each in self._ports(0)]
        return {**(target() if self.random.random() < 0.6 else {}), "ports": ports}

    def _load_balancer(self, family: str) -> dict:
        members = self.random.sample(self.nics, self.random.randint(1, 3))
        checks, port = self.random.choice([(FAST_CHECKS, CHECKED_PORT), (FAST_CHECKS, CHECKED_PORT), ({"healthcheck": False}, 8080)])
        if self.random.randrange(2):
            return {
                "backends": [{"name": each["instance"], "target_address": each[family], "target_port": str(port)} for each in members],
                **checks,
                "ports": [{**each, "target_backend": [member["instance"] for member in members]} for each in self._ports(1)],
            }
        return {
            "pools": [
                {
                    "name": protocol,
                    "protocol": protocol,
                    "target_port": port,
                    "instances": [{"name": each["instance"]} for each in members],
                    **checks,
                }
                for protocol in PROTOCOLS
            ],
            "ports": [{**each, "target_pool": each["protocol"]} for each in self._ports(1)],
        }
