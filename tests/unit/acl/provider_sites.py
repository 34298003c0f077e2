# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The model, random sites and packet comparison for a provider network."""

from __future__ import annotations

from dataclasses import replace
from ipaddress import ip_address
from itertools import permutations

from ansible_collections.overlay.ovn.plugins.module_utils.reach.endpoints import Spot
from ansible_collections.overlay.ovn.plugins.module_utils.reach.packet import Service
from ansible_collections.overlay.ovn.plugins.module_utils.reach.paths import Path
from ansible_collections.overlay.ovn.plugins.module_utils.reach.verdicts import Pair

from ...support.fabric import OUTSIDE, UPLINK
from ...support.frames import ACK, SYN
from ...support.tenants import nic, syn
from .comparison import GROUP_MACS, PORTS, Case, Comparison, _segment, own_addresses, plain
from .model import DIRECT, FLOODED, STATELESS, Check, Model, Probe, owns
from .random_sites import ACLS, RandomSite

LAN = {"name": UPLINK, "ipv4_gateway": "10.0.1.1/24", "ipv4_ovn_ranges": ["10.0.1.100-10.0.1.109"], "ipv6_gateway": "fd42:10:1::1/64"}
NETWORK = {"name": "a1", "provider": UPLINK}
MACHINE = nic("a1", 2, instance=OUTSIDE, port_security=False)
HOSTS = range(10, 18)


class ProviderModel(Model):
    """The sender must allow a packet, and so must the receiver. The model does not know their hosts."""

    def nics(self, network):
        return [*super().nics(network), MACHINE]

    def _acls(self, nic):
        return set() if nic is MACHINE else super()._acls(nic)

    def _default(self, nic, direction):
        return "allow" if nic is MACHINE else super()._default(nic, direction)

    def _steps(self, probe):
        if probe.forged_mac or self._option(probe.sender, "port_security") and not owns(probe.sender, probe.source):
            yield "drop"
        for end, direction in ((probe.sender, "egress"), (probe.receiver, "ingress")):
            # The name of an ACL is not the destination of a multicast.
            check = Check(probe, "a1", probe.sender, MACHINE if probe.way == FLOODED else probe.receiver)
            yield self._strongest(self._matching(check, end, direction, self._acls(end))) or self._default(end, direction)


class ProviderSite(RandomSite):
    def __init__(self, seed):
        super().__init__(seed, ("lxd", "incus"))
        self.config |= {
            "uplinks": [LAN],
            "networks": [self._network("a1")],
            "network_peers": [],
            "network_acls": list(map(self._acl, ACLS)),
            # The first two NICs, one on each chassis, never have ACLs of their own.
            "network_nics": [{**self._nic("a1", host), **({"security_acls": []} if host in HOSTS[:2] else {})} for host in HOSTS[:6]],
        }

    def change(self):
        choice = self.random.choice
        changes = [
            ("network_acls", "name", self._acl(choice(ACLS)), 0),
            ("networks", "name", self._network("a1"), 0),
            ("network_nics", "instance", self._nic("a1", choice(HOSTS[2:6])), 0.3),
            ("network_nics", "instance", self._nic("a1", choice(HOSTS[6:])), 0),
        ]
        return self._apply(*choice(changes))

    def probe(self):
        choice, chance = self.random.choice, self.random.random
        sender, receiver, other = self.random.sample([*self.config["network_nics"], MACHINE], 3)
        version, protocol = choice((4, 6)), choice(("tcp", "udp", "icmp"))
        source = choice(own_addresses(other if chance() < 0.1 else sender, version))
        destination, way = choice(own_addresses(receiver, version)), DIRECT
        if protocol != "tcp" and chance() < 0.3:
            groups = [each for each in (*GROUP_MACS, "255.255.255.255", "10.0.1.255") if ip_address(each).version == version]
            destination, way = choice(groups), FLOODED
        forged_mac = other["hwaddr"] if sender is not MACHINE and chance() < 0.05 else ""
        return Probe(sender, receiver, source, destination, way, protocol, choice(PORTS), forged_mac)

    def _network(self, name):
        return {**NETWORK, **self._security("a1", 0.1)}

    def _nic(self, name, host):
        shared = [f"10.0.1.{host + 40}"] if self.random.random() < 0.3 else []
        return nic("a1", host, shared_addresses=shared, **self._security("a1", 0.35))

    def _rules(self, remote, own, selectors):
        rules = [{**rule, "action": rule["action"].replace(STATELESS, "allow")} for rule in super()._rules(remote, own, list(ACLS))]
        return [rule for rule in rules if rule["action"] == "allow" or set(ACLS).isdisjoint(rule.get(remote, ()))]


class ProviderComparison(Comparison):
    def _learn(self):
        """There is no router."""

    def case(self, probe):
        has_reply = probe.way == DIRECT and owns(probe.sender, probe.source)
        verdict = self.model.verdict(probe)
        if verdict == "reject" and not (has_reply and probe.protocol == "tcp"):
            return Case(probe, {"reject", "drop"}, False)
        return Case(probe, {"answered" if verdict == "allow" and has_reply else verdict}, has_reply)

    def wrong_one_way_segments(self):
        """Send a SYN-ACK whose SYN took another path between all ends. Only filtered NICs may drop it."""
        pairs = list(permutations(self.model.nics("a1"), 2))
        numbers = [
            self.fabric.connect(sender["instance"], syn(sender, receiver, 6 if index % 2 else 4, 81)._replace(flags=SYN | ACK))
            for index, (sender, receiver) in enumerate(pairs)
        ]

        def wrong():
            return [
                f"one-way segment from {sender['instance']} to {receiver['instance']}"
                for number, (sender, receiver) in zip(numbers, pairs)
                if (receiver["instance"] in dict(self.fabric.seen(number, SYN | ACK)))
                == any(map(self.model.is_filtered, (sender, receiver)))
            ]

        self.fabric.wait(lambda: not wrong())
        self.fabric.wait(lambda: False, 0.2)  # a segment that should have been dropped may still be under way
        return wrong()

    def _audience(self, probe):
        """The physical network floods what a sender may send to a MAC address that it has not learned yet."""
        return [*super()._audience(probe), *([MACHINE] if next(self.model._steps(probe)) == "allow" else [])]

    def _pair(self, probe, survey):
        usual = replace(plain(self.model, probe.sender, probe.receiver, probe.version), protocol=probe.protocol, port=probe.port)
        ports = {port.instance: port for port in survey.topology.ports.values()}
        source = Spot(ip_address(usual.source), ports.get(probe.sender["instance"]))
        target = Spot(ip_address(usual.destination), ports.get(probe.receiver["instance"]))
        service = Service(probe.protocol, None if probe.protocol == "icmp" else probe.port)
        path = Path("probe", ip_address(probe.destination), service, hop=_segment(probe).destination_mac, source=ip_address(probe.source))
        return Pair(source, target, service, None if probe == usual else path)

    def _wrong_expectations(self, probes, survey):
        return super()._wrong_expectations([each for each in probes if MACHINE not in (each.sender, each.receiver)], survey)
