# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follow the first packet of a connection to a forward or load balancer, without delivering it.

The path has three legs: the uplink's bridge and the router on the gateway, and the switch on the target's host. Each has a packet of its own,
which a temporary flow consumes on the host that sent it. None enters a tunnel, so no host depends on the flows of another.

After connection tracking, a packet can match a cached datapath flow that is older than the temporary one. Cached flows match the input port
exactly, so tracked packets have the controller as theirs, unlike any real connection. A new source port excludes the flows of earlier runs.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from ipaddress import ip_address
from itertools import cycle
from typing import Any

from .capture import Capture
from .exchanges import LABEL, ROUND_SECONDS, Query
from .neighbors import ProviderBridge
from .packets import CLIENTS, IPV4, IPV6, TCP, UDP, Endpoints, Match

SENDER_MAC = 0x020000000001
# The `datapath` and `key` of a logical port.
Port = Mapping[str, int]


@dataclass(frozen=True)
class Connections:
    """The test packets for the `target`, `protocol` and `port` in `test`. `output` is the table that delivers packets to logical ports.

    The flows are added again before each packet, because a restarted ovn-controller deletes them.
    """

    integration: Capture
    output: int
    numbers: Iterator[int]
    test: Mapping[str, Any]

    def through_bridge(self, bridge: ProviderBridge, router_mac: int) -> Query:
        """Return the leg from the external network to the integration bridge. The ports take turns, because a bond accepts only one."""
        number, ports = next(self.numbers), cycle(sorted(bridge.ports.items()))

        def send(frame: bytes) -> None:
            port, mac = next(ports)
            self.integration.consume(LABEL, 0, self._match(number))
            self.integration.wait()
            bridge.capture.inject(0, {}, frame[:6] + mac.to_bytes(6, "big") + frame[12:], port)

        return Query(send, number, self._frame(number, SENDER_MAC, router_mac))

    def through_router(self, patch_port: int, router_mac: int, internal: Port, last_table: int) -> Query:
        """Return the leg through the external switch and the router, up to the port `internal`."""
        number = next(self.numbers)
        match = {**self._match(number), "metadata": internal["datapath"]}

        def send(frame: bytes) -> None:
            self._drop_rejections(self.output)
            self._drop_rejections(last_table)
            self.integration.drop(last_table, match)
            self.integration.consume(LABEL, last_table, {**match, "reg15": internal["key"]})
            self.integration.inject(0, {}, frame, lookup_port=patch_port)

        return Query(send, number, self._frame(number, SENDER_MAC, router_mac))

    def through_switch(self, internal: Port, router_mac: int, nic: Port, nic_mac: int) -> Query:
        """Return the leg from the router's port `internal` to a NIC of this host."""
        number = next(self.numbers)
        match = {**self._match(number), "metadata": nic["datapath"]}

        def send(frame: bytes) -> None:
            self._drop_rejections(self.output)
            self.integration.drop(self.output, match)
            self.integration.consume(LABEL, self.output, {**match, "reg15": nic["key"]})
            self.integration.inject(self.output, {"metadata": internal["datapath"], "reg15": internal["key"]}, frame)

        return Query(send, number, self._frame(number, router_mac, nic_mac))

    @property
    def _client(self) -> str:
        return CLIENTS[ip_address(self.test["target"]).version]

    def _client_match(self, end: str) -> Match:
        ether_type, prefix = (IPV6, "ipv6") if ":" in self._client else (IPV4, "ip")
        return {"eth_type": ether_type, f"{prefix}_{end}": int(ip_address(self._client))}

    def _match(self, number: int) -> Match:
        protocol = self.test["protocol"]
        return {**self._client_match("src"), "ip_proto": UDP if protocol == "udp" else TCP, f"{protocol}_src": number}

    def _drop_rejections(self, table: int) -> None:
        self.integration.drop(table, self._client_match("dst"))

    def _frame(self, number: int, source_mac: int, target_mac: int) -> bytes:
        return Endpoints(source_mac, target_mac, self._client, self.test["target"]).connect(
            number, self.test["protocol"], self.test["port"]
        )


def await_repetitions(legs: Iterable[Query]) -> None:
    """Keep the temporary flows a little longer if a captured packet was repeated, because its copy can still be in the datapath."""
    if any(each.sent > 1 and each.reply and each.reply.destination for each in legs):
        time.sleep(ROUND_SECONDS)
