# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ask the devices on an uplink which of them have an address."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping
from dataclasses import dataclass

from .capture import Capture
from .packets import ADVERTISEMENT, ARP, ICMP6, IPV6, advertised, solicitation

LABEL, ATTEMPTS, SECONDS = 31, 3, 0.4
# A patch port clears the registers, so a provider bridge can use one to mark the packets that it has captured.
MARKER = "reg14"


@dataclass(frozen=True)
class ProviderBridge:
    """The bridge of an uplink. `ports` has the OpenFlow ports that lead to the external network, each with an unused MAC address."""

    capture: Capture
    ports: Mapping[int, int]

    def probe(self, addresses: Collection[str]) -> set[tuple[str, str]]:
        """Return the IP and MAC addresses in the answers. No router of this host sees the requests or the answers."""
        for mac in self.ports.values():
            self.capture.consume(LABEL, 0, {"eth_dst": mac})
        answers: set[tuple[str, str]] = set()
        for _attempt in range(ATTEMPTS):
            for port, mac in self.ports.items():
                for address in addresses:
                    self.capture.bridge.transmit(port, solicitation(mac, address))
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

    def _answers(self) -> set[tuple[str, str]]:
        time.sleep(SECONDS)
        return {answer for label, frame in self.capture.collect() if label == LABEL and (answer := advertised(frame))}
