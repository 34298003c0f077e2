# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send probes through a Fabric and trace them with the reachability code, and list where either disagrees with the model."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from ipaddress import ip_address, ip_network

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.reach.endpoints import Spot
from ansible_collections.overlay.ovn.plugins.module_utils.reach.expectations import DNS_BYPASS, in_words
from ansible_collections.overlay.ovn.plugins.module_utils.reach.packet import Service
from ansible_collections.overlay.ovn.plugins.module_utils.reach.paths import Path
from ansible_collections.overlay.ovn.plugins.module_utils.reach.survey import Survey
from ansible_collections.overlay.ovn.plugins.module_utils.reach.verdicts import Pair

from ...support.fabric import TIMEOUT, Fabric
from ...support.frames import ACK, RST, SYN, Segment
from ...support.probes import link_local
from ...support.tenants import network
from .model import DIRECT, FLOODED, ROUTED, Model, Probe, Resource, owns

PORTS = (80, 81)
# Small enough for the queues of the dummy datapath and of ovn-controller, which sends the resets.
BATCH = 40
# The seconds to wait for a batch in each attempt. Only an expected packet that is missing makes a test wait.
ATTEMPTS = (0.5, 3, 15)
GROUP_MACS = {
    "224.0.0.251": "01:00:5e:00:00:fb",
    "239.1.1.1": "01:00:5e:01:01:01",
    "ff02::1": "33:33:00:00:00:01",
    "ff05::3": "33:33:00:00:00:03",
}
# One probe in this many also becomes a whole negative expectation, which takes dozens of traces.
EXPECTATION_RATE = 10


def own_addresses(nic: Resource, version: int) -> list[str]:
    """Return the assigned, link-local and shared addresses of a NIC, and one from each routed prefix."""
    found = [
        nic[f"ipv{version}_address"],
        *([link_local(nic)] if nic["network"] else []),
        *nic.get("shared_addresses", ()),
        *(str(ip_network(prefix)[5]) for prefix in nic.get(f"ipv{version}_routes", ())),
    ]
    return [each for each in found if (":" in each) == (version == 6)]


def destinations(sender: Resource, receiver: Resource, version: int, protocol: str) -> list[tuple[str, str]]:
    """Return each address and way by which a packet can get to the receiver."""
    unicast = own_addresses(receiver, version)
    if sender["network"] != receiver["network"]:
        return [(each, ROUTED) for each in unicast if not each.startswith("fe80")]
    groups = [] if protocol == "tcp" else [*GROUP_MACS, "255.255.255.255", f"10.0.{sender['network'][1]}.255"]
    return [
        *((each, way) for each in unicast for way in (DIRECT, ROUTED)),
        *((each, FLOODED) for each in groups if (":" in each) == (version == 6)),
    ]


def plain(model: Model, sender: Resource, receiver: Resource, version: int) -> Probe:
    """Return the packet that a well-behaved instance sends."""
    is_direct = sender["network"] == receiver["network"] and not model.named("networks", sender["network"]).get("ipv4_l3only")
    return Probe(sender, receiver, sender[f"ipv{version}_address"], receiver[f"ipv{version}_address"], DIRECT if is_direct else ROUTED)


def snapshot(fabric: Fabric) -> Survey:
    return Survey.of(Connection(nb=(fabric.northbound.endpoint,), sb=(fabric.southbound.endpoint,), timeout=TIMEOUT))


def _segment(probe: Probe) -> Segment:
    next_hops = {
        DIRECT: probe.receiver["hwaddr"],
        ROUTED: network(probe.sender["network"] or "a1")["bridge_hwaddr"],
        FLOODED: GROUP_MACS.get(probe.destination, "ff:ff:ff:ff:ff:ff"),
    }
    return Segment(
        probe.forged_mac or probe.sender["hwaddr"],
        next_hops[probe.way],
        probe.source,
        probe.destination,
        0,
        probe.port,
        protocol=probe.protocol,
    )


@dataclass
class Case:
    """A probe with the outcomes that the model accepts: drop, reject, allow (delivered), or answered (the reply is delivered too)."""

    probe: Probe
    accepted: set[str]
    has_reply: bool
    number: int = 0


class Comparison:
    """Attaches the NICs of an applied configuration, and compares packets and traces with the model."""

    def __init__(self, fabric: Fabric, model: Model) -> None:
        self.fabric, self.model = fabric, model
        nics = model.config["network_nics"]
        # The last NIC that lists a shared address holds it.
        self.holders = {(nic["network"], address): nic for nic in nics for version in (4, 6) for address in own_addresses(nic, version)}
        self._learn()
        fabric.attach(nics)

    def _learn(self) -> None:
        self.fabric.learn((nic, address) for (_network, address), nic in self.holders.items())

    def case(self, probe: Probe) -> Case:
        """Return the model's prediction. A routed packet for a shared address goes to the NIC that holds it."""
        if probe.way == ROUTED:
            probe = replace(probe, receiver=self.holders.get((probe.receiver["network"], probe.destination), probe.receiver))
        ends = (probe.sender, probe.source), (probe.receiver, probe.destination)
        has_reply = (
            not probe.forged_mac
            and all(owns(nic, address) for nic, address in ends)
            and (
                probe.way == DIRECT
                or all(self.holders.get((nic["network"], address), nic) is nic and not address.startswith("fe80") for nic, address in ends)
            )
        )
        verdict = self.model.verdict(probe)
        if verdict == "reject" and (probe.protocol != "tcp" or not has_reply or self.model.may_lose_reset(probe)):
            return Case(probe, {"reject", "drop"}, False)
        has_reply = has_reply and probe.sender is not probe.receiver
        return Case(probe, {"answered" if verdict == "allow" and has_reply and self.model.is_answered(probe) else verdict}, has_reply)

    def disagreements(self, probes: list[Probe]) -> list[str]:
        """Describe each probe for which the model, the packets and the traces do not all agree."""
        cases = list(map(self.case, probes))
        self._send(cases)
        survey = snapshot(self.fabric)
        traced = [*self._wrong_traces(cases, survey), *self._wrong_expectations(probes[::EXPECTATION_RATE], survey)]
        self.fabric.wait(lambda: False, 0.2)  # a packet that should have been dropped may still be under way
        return [
            f"{each.probe}: packets {self._outcome(each)}, model {' or '.join(sorted(each.accepted))}" for each in self._unexpected(cases)
        ] + traced

    def _send(self, cases: list[Case]) -> None:
        """Send all requests and replies. Missing packets are retried, but a packet that should not have arrived stays on record."""
        for seconds in ATTEMPTS:
            for start in range(0, len(cases), BATCH):
                self._exchange(cases[start : start + BATCH], seconds)
            cases = self._unexpected(cases)[: BATCH * 5]

    def _exchange(self, batch: list[Case], seconds: float) -> None:
        fabric = self.fabric
        for each in batch:
            if each.number:
                fabric.send(each.probe.sender["instance"], _segment(each.probe)._replace(source_port=each.number, sequence=each.number))
            else:
                each.number = fabric.connect(each.probe.sender["instance"], _segment(each.probe))
        fabric.wait(lambda: all("drop" in each.accepted or self._outcome(each) != "drop" for each in batch), seconds)
        for each in batch:
            received = [found for found in fabric.seen(each.number, SYN) if found[0] == each.probe.receiver["instance"]]
            for interface, request in received[:1] if each.has_reply else ():
                fabric.send(interface, request.accepted())
        fabric.wait(lambda: all(self._outcome(each) != "allow" for each in batch if "answered" in each.accepted), seconds)

    def _unexpected(self, cases: list[Case]) -> list[Case]:
        return [each for each in cases if self._outcome(each) not in each.accepted]

    def _audience(self, probe: Probe) -> list[Resource]:
        return self.model.nics(probe.sender["network"]) if probe.way == FLOODED else [probe.receiver]

    def _outcome(self, case: Case) -> str:
        probe = case.probe
        requests, replies, resets = (
            {name for name, _frame in self.fabric.seen(case.number, flags)} for flags in (SYN, SYN | ACK, RST | ACK)
        )
        if strays := requests - {nic["instance"] for nic in self._audience(probe)}:
            return f"delivered to {sorted(strays)}"
        if probe.receiver["instance"] in requests:
            return "answered" if case.has_reply and probe.sender["instance"] in replies else "allow"
        return "reject" if resets else "drop"

    def _wrong_traces(self, cases: list[Case], survey: Survey) -> Iterator[str]:
        """Compare the delivery of each request, and for well-behaved senders that of the reply. No expectation forges a MAC address."""
        pairs = [(each, self._pair(each.probe, survey)) for each in cases if not each.probe.forged_mac]
        verdicts = survey.verdicts(list({pair for _case, pair in pairs}))
        for each, pair in pairs:
            verdict, is_blocked = verdicts[pair], bool(each.accepted & {"drop", "reject"})
            if (verdict.is_as(False), verdict.is_as(True)) != (is_blocked, not is_blocked if pair.via else "answered" in each.accepted):
                yield f"{each.probe}: trace {verdict.reason or 'reached'}, model {' or '.join(sorted(each.accepted))}"

    def _pair(self, probe: Probe, survey: Survey) -> Pair:
        usual = replace(plain(self.model, probe.sender, probe.receiver, probe.version), protocol=probe.protocol, port=probe.port)
        ports = {port.instance: port for port in survey.topology.ports.values()}
        source, target = (
            Spot(ip_address(nic[f"ipv{probe.version}_address"]), ports.get(nic["instance"])) for nic in (probe.sender, probe.receiver)
        )
        service = Service(probe.protocol, None if probe.protocol == "icmp" else probe.port)
        hop = _segment(probe).destination_mac if source.port else survey.topology.doors[0]
        path = Path("probe", ip_address(probe.destination), service, hop=hop, source=ip_address(probe.source))
        is_usual = probe == usual and (source.port or probe.receiver["network"] == "a1")
        return Pair(source, target, service, None if is_usual else path)

    def _wrong_expectations(self, probes: list[Probe], survey: Survey) -> Iterator[str]:
        """A negative expectation must pass exactly if the model blocks all packets from the sender's own addresses."""

        def names(end: Resource) -> list[str]:
            return [end["instance"]] if end["network"] else [end["ipv4_address"], end["ipv6_address"]]

        findings = survey.evaluate(
            [
                {
                    "from": names(each.sender),
                    "to": names(each.receiver),
                    "protocol": each.protocol,
                    "reachable": False,
                    "port": None if each.protocol == "icmp" else each.port,
                }
                for each in probes
            ]
        )
        for each, finding in zip(probes, findings):
            variants = (
                replace(each, source=source, destination=destination, way=way, forged_mac="", client_port=client_port)
                for client_port in (0, *PORTS)
                for version in (4, 6)
                for source in own_addresses(each.sender, version)
                for destination, way in destinations(each.sender, each.receiver, version, each.protocol)
            )
            leak = next((variant for variant in variants if self.model.verdict(variant) == "allow"), None)
            is_known_bug = finding.is_advisory and all(DNS_BYPASS in in_words(verdict) for verdict in finding.broken)
            if (finding.is_met or is_known_bug) == bool(leak):
                yield f"{finding.expectation.text}: open paths {[verdict.via for verdict in finding.broken]}, model {leak}"
