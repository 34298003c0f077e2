# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The desired state of the site, from which both the inventory and the expected traffic are derived. No I/O."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, NamedTuple

from lab import CHASSIS, underlay

ROUTER, FORWARD, SECOND_FORWARD = "198.18.1.1", "198.19.0.2", "198.19.0.3"
MTU = 1442
# The NICs of a decommissioned host are not pruned.
LOST_INSTANCE = {"name": "a3", "host": "host3", "state": "absent", "nics": [{"network": "net1", "netns": "a3"}]}
MACHINE = {"name": "vm", "host": "host1", "nics": [{"network": "net1", "type": "tap", "host_name": "tap-vm"}]}
IPV6_UPLINK = {"ipv6_gateway": "fd42:18:1::1/64", "ipv6_ovn_ranges": ["fd42:18:1::100-fd42:18:1::1ff"]}
BALANCER = "10.173.2.1"
# A managed bridge with two networks. The first has a load balancer, and the second denies all traffic.
BRIDGE_RESOURCES = {
    "ovn_uplinks": [
        {
            "name": "ovnbr0",
            "type": "bridge",
            "managed": True,
            "ipv4_address": "10.173.0.1/24",
            "ipv4_nat": True,
            "ipv4_ovn_ranges": ["10.173.0.100-10.173.0.199"],
            "ipv4_routes": ["10.173.2.0/24"],
        }
    ],
    "ovn_network_acls": [{"name": "closed"}],
    "ovn_networks": [
        {
            "name": f"net{number}",
            "network": "ovnbr0",
            "ipv4_address": f"10.10.{number}.1/24",
            "ipv4_nat": True,
            "ipv6_address": "none",
            "chassis_order": ["host2", "host1"],
            "security_acls": acls,
        }
        for number, acls in ((4, []), (5, ["closed"]))
    ],
    "ovn_instances": [
        {
            "name": name,
            "host": "host3",
            "nics": [{"network": f"net{number}", "netns": name, "configure_netns": True, "ipv4_address": f"10.10.{number}.10"}],
        }
        for number, name in ((4, "app"), (5, "locked"))
    ],
    "ovn_network_load_balancers": [
        {
            "network": "net4",
            "listen_address": BALANCER,
            "healthcheck": True,
            "healthcheck_interval": 1,
            "healthcheck_timeout": 2,
            "backends": [{"name": "app", "target_address": "10.10.4.10"}],
            "ports": [{"protocol": "tcp", "listen_port": "80", "target_backend": ["app"]}],
        }
    ],
}


class Guest(NamedTuple):
    """An instance with one NIC."""

    host: str
    network: str
    address: str


class Flow(NamedTuple):
    """Full-size pings, or a TCP connection if there is a port. An empty namespace stands for the host itself."""

    host: str
    netns: str
    address: str
    port: int = 0


@dataclass(frozen=True)
class Model:
    """The parts of the inventory that the steps change. The active gateway is host2."""

    port_8080_open: bool = False
    second_forward: bool = False
    third_network: bool = False
    guest_host: str = ""
    metrics_interval: int = 300
    standby_gateway: bool = True
    # Besides being a central host, host3 is a "chassis", a "gateway" or only "central".
    host3: str = "chassis"
    managed_bridge: bool = False
    machine: bool = False
    ipv6: bool = False

    @property
    def chassis(self) -> tuple[str, ...]:
        return CHASSIS[:2] if self.host3 == "central" else CHASSIS

    @property
    def gateways(self) -> tuple[str, ...]:
        return ("host2", *(["host1"] if self.standby_gateway else []), *(["host3"] if self.host3 == "gateway" else []))

    @property
    def guests(self) -> dict[str, Guest]:
        guests = {f"a{name[-1]}": Guest(name, "net1", f"10.10.1.1{name[-1]}") for name in self.chassis}
        guests["web"] = Guest("host1", "net2", "10.10.2.10")
        return {**guests, "guest": Guest(self.guest_host, "net1", "10.10.1.20")} if self.guest_host else guests

    def flows(self) -> dict[Flow, bool]:
        """Return the test traffic, and whether each flow must arrive."""
        flows = {Flow(guest.host, name, ROUTER): True for name, guest in self.guests.items()}
        flows.update(
            {
                Flow(guest.host, name, other.address): True
                for name, guest in self.guests.items()
                for other in self.guests.values()
                if guest.network == other.network and guest.address < other.address
            }
        )
        return {
            **flows,
            Flow("outside", "", FORWARD, 80): True,
            Flow("outside", "", FORWARD, 8080): self.port_8080_open,
            Flow("outside", "", SECOND_FORWARD, 80): self.second_forward,
        }

    def inventory(self) -> dict[str, Any]:
        groups = {"ovn_central": CHASSIS, "ovn_chassis": self.chassis, "ovn_gateways": self.gateways}
        return {
            "all": {
                "hosts": {name: {"ansible_host": underlay(name), "ovn_encap_ip": underlay(name)} for name in CHASSIS},
                "children": {group: {"hosts": dict.fromkeys(names)} for group, names in groups.items()},
                "vars": {
                    "ansible_user": "deploy",
                    "ansible_become": True,
                    "ansible_pipelining": True,
                    "ansible_python_interpreter": "/usr/bin/python3",
                    "ovn_bridge_datapath_type": "netdev",
                    "ovn_prune": True,
                    "ovn_bgp_asn": 65000,
                    "ovn_central_backup_schedule": "daily",  # the update starts from a release in which this is no default
                    "ovn_metrics": True,
                    "ovn_metrics_interval": self.metrics_interval,
                    **{
                        name: own + (BRIDGE_RESOURCES.get(name, []) if self.managed_bridge else [])
                        for name, own in self._resources().items()
                    },
                },
            }
        }

    def _resources(self) -> dict[str, Any]:
        return {
            "ovn_uplinks": [
                {
                    "name": "UPLINK",
                    "parent": "eth1",
                    "ovn_ingress_mode": "routed",
                    "ipv4_gateway": f"{ROUTER}/24",
                    "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.199"],
                    "ipv4_routes": ["198.19.0.0/24"],
                    "dns_nameservers": [ROUTER],
                    "bgp_peers": [{"address": underlay("outside"), "asn": 65001, "holdtime": 15}],
                    **(IPV6_UPLINK if self.ipv6 else {}),
                }
            ],
            "ovn_network_acls": [
                {
                    "name": "www",
                    "egress": [{"action": "allow"}],
                    "ingress": [
                        {"action": "allow", "protocol": "tcp", "destination_port": "80,7000,8080" if self.port_8080_open else "80,7000"}
                    ],
                }
            ],
            "ovn_networks": [
                {
                    "name": f"net{number}",
                    "network": "UPLINK",
                    "ipv4_address": f"10.10.{number}.1/24",
                    "ipv4_nat": True,
                    **({"ipv6_address": f"fd42:10:{number}::1/64", "ipv6_nat": True} if self.ipv6 else {"ipv6_address": "none"}),
                    "chassis_order": self.gateways,
                    "security_acls": ["www"] if number == 2 else [],
                }
                for number in range(1, 3 + self.third_network)
            ],
            "ovn_network_load_balancers": [],
            "ovn_network_forwards": [
                {"network": "net2", "listen_address": address, "target_address": self.guests["web"].address}
                for address in (FORWARD, SECOND_FORWARD)[: 1 + self.second_forward]
            ],
            "ovn_instances": [
                {"name": name, "host": guest.host, "nics": [{"network": guest.network, "netns": name, "ipv4_address": guest.address}]}
                for name, guest in self.guests.items()
            ]
            + ([MACHINE] if self.machine else [])
            + ([LOST_INSTANCE] if self.host3 == "central" else []),
        }
