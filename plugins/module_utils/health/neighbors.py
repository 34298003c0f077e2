# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ask the devices or the logical routers on an uplink which of them have an address."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import cycle

from .capture import Capture
from .packets import ADVERTISEMENT, ARP, ICMP6, IPV6, advertised, solicitation

LABEL, ATTEMPTS, SECONDS = 31, 3, 0.4
# Each batch of requests to routers waits for its answers, because ovn-controller drops what it cannot process in time.
BATCH = 50
# A patch port clears the registers, so a provider bridge can use one to mark the packets that it has captured.
MARKER = "reg14"


@dataclass(frozen=True)
class ProviderBridge:
    """The bridge of an uplink. `ports` has the OpenFlow ports that lead to the external network, each with an unused MAC address."""

    capture: Capture
    ports: Mapping[int, int]
    # Whether a packet socket sees what leaves through these ports.
    is_observable: bool = False
    # The IP and MAC addresses in all answers so far.
    heard: set[tuple[str, str]] = field(default_factory=set)

    def ask(self, addresses: Collection[str]) -> None:
        """Ask who has these addresses, without waiting. No router of this host sees the requests or the answers."""
        for port, mac in self.ports.items():
            self.capture.consume(LABEL, 0, {"eth_dst": mac})
            for address in addresses:
                self.capture.bridge.transmit(port, solicitation(mac, address))

    def collect(self) -> Iterator[tuple[int, bytes]]:
        """Yield the captured packets, and remember the answers among them."""
        for label, frame in self.capture.collect():
            if label == LABEL and (answer := advertised(frame)):
                self.heard.add(answer)
            yield label, frame

    def owners(self, address: str) -> set[str]:
        return {mac for each, mac in self.heard if each == address}

    def probe(self, addresses: Collection[str]) -> set[tuple[str, str]]:
        """Like ask(), but wait for the answers and return their IP and MAC addresses."""
        answers: set[tuple[str, str]] = set()
        for _attempt in range(ATTEMPTS):
            self.ask(addresses)
            answers |= self._answers()
        return answers

    def resolve(self, address: str, router_address: str, router_mac: int) -> set[tuple[str, str]]:
        """Like probe(), but send the request that a logical router would send. Some gateways answer no others."""
        match = {"eth_type": IPV6, "ip_proto": ICMP6, "icmpv6_type": ADVERTISEMENT} if ":" in address else {"eth_type": ARP}
        self.capture.copy(LABEL, 0, {**match, "eth_dst": router_mac}, MARKER)
        for _attempt in range(ATTEMPTS):
            self.capture.inject(0, {}, solicitation(router_mac, address, router_address))
            if answers := {each for each in self._answers() if each[0] == address}:
                return answers
        return set()

    def unanswered(self, sources: Mapping[str, str], macs: Collection[str], wait: float) -> set[str]:
        """Return the addresses for which no router with one of `macs` answers a request. `sources` has the sender for each address.

        The requests seem to arrive from the external network, so they take the same path as real ones. A bond accepts them on only one
        of its ports, so the ports take turns.
        """
        for mac in self.ports.values():
            self.capture.consume(LABEL, 0, {"eth_dst": mac})
        missing, idle, deadline = set(sources), 0, time.monotonic() + wait
        for port, mac in cycle(sorted(self.ports.items())):
            asked = sorted(missing)
            for batch in (asked[start : start + BATCH] for start in range(0, len(asked), BATCH)):
                for address in batch:
                    self.capture.inject(0, {}, solicitation(mac, address, sources[address]), port)
                for _poll in range(20):
                    missing -= {address for address, sender in self._answers(SECONDS / 20) if sender in macs}
                    if missing.isdisjoint(batch):
                        break
            idle = idle + 1 if len(missing) == len(asked) else 0
            if not missing or idle > ATTEMPTS and time.monotonic() > deadline:
                break
        return missing

    def _answers(self, seconds: float = SECONDS) -> set[tuple[str, str]]:
        time.sleep(seconds)
        return {answer for label, frame in self.capture.collect() if label == LABEL and (answer := advertised(frame))}
