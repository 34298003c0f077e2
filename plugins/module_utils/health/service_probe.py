# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Test DHCP, DNS, full-size packets and inbound connections on behalf of a NIC, without entering its instance.

A request enters the integration bridge as if the NIC had sent it. Temporary flows take the DHCP and DNS replies just before their delivery.
OpenFlow cannot tell ICMP messages from the instance's own, so those are only copied.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import ip_address
from pathlib import Path
from typing import Any

from ..ovsdb.transport import RpcError
from .capture import Capture, exclusive, open_capture
from .daemons import find_daemon
from .exchanges import LABEL, Query, SizeTest, echo_ids, exchange, request_numbers
from .forwarding import Switch
from .inbound_probe import Connections, await_repetitions
from .packets import DHCP4, DHCP6, DHCP_TTL, DNS_PORT, ICMP4, ICMP6, IPV4, IPV6, UDP, Endpoints, Match, mac_number

LIFETIME = 120
Row = dict[str, Any]


@dataclass(frozen=True)
class NicTests:
    """What to test for one NIC."""

    port: str
    # The `datapath`, `key` and `cookie` of the logical port.
    keys: Mapping[str, int]
    mac: str
    addresses: Sequence[str]
    # Each has a `service`, a `target` address and the `mac` of the next hop. The services are dhcp, name and resolver with a `name`, size,
    # and inbound with a `protocol`, a `port` and the keys of the `router` port.
    tests: Sequence[Row]


def probe_services(switch: Switch, params: Row) -> list[list[Row] | None]:
    """Return the subset `services` of health_info: the results of each NIC's tests, or None if it has no unique interface or no flows."""
    folder, numbers, ports = Path(params["ovs_run_folder"]), request_numbers(), switch.port_numbers()
    nics = [NicTests(**each) for each in params["services"]]
    ids = echo_ids()
    probes = {}
    with exclusive(folder, LIFETIME), open_capture(folder / f"{switch.name}.mgmt", params["timeout"], LIFETIME) as capture:
        for index, nic in enumerate(nics):
            if len(ports.get(nic.port, ())) == 1 and (tables := capture.tables(nic.keys["cookie"], _outport(nic), ports[nic.port][0])):
                probes[index] = NicProbe(capture, nic, ports[nic.port][0], max(tables), numbers, ids)
        tests = [each for probe in probes.values() for each in (*probe.tests, *probe.controls.values())]
        exchange(capture, tests, params["wait_timeout"])
        await_repetitions(each for each in tests if isinstance(each, Query))
    return [list(probes[index].results(switch.name, params)) if index in probes else None for index in range(len(nics))]


def _outport(nic: NicTests) -> Match:
    return {"metadata": nic.keys["datapath"], "reg15": nic.keys["key"]}


class NicProbe:
    """The requests and temporary flows of one NIC. `table` is the one that delivers packets to it."""

    def __init__(self, capture: Capture, nic: NicTests, ofport: int, table: int, numbers: Iterator[int], ids: Iterator[int]) -> None:
        self._capture, self._nic, self._ofport, self._table, self._numbers = capture, nic, ofport, table, numbers
        self._echo_ids = ids
        # For each resolver, a query that it can answer without any other server.
        self.controls: dict[str, Query] = {}
        self.tests = [self._prepare(each) for each in nic.tests]

    def results(self, bridge: str, params: Row) -> Iterator[Row]:
        for planned, test in zip(self._nic.tests, self.tests):
            if isinstance(test, SizeTest):
                yield {"works": test.passes, "size": test.size, "answered": test.is_answered}
            elif planned["service"] == "inbound":
                yield {"works": bool(test.reply)}
            elif planned["service"] == "resolver":
                yield {
                    "works": bool(test.reply or self.controls[planned["target"]].reply),
                    "rcode": test.reply.rcode if test.reply else None,
                }
            elif test.reply and (planned["service"] == "dhcp" or test.reply.records):
                yield {"works": True}
            else:
                yield {"works": False, "flows": self._trace(test.frame, bridge, params)}

    def _prepare(self, test: Row) -> Query | SizeTest:
        if test["service"] == "inbound":
            packets = Connections(self._capture, self._table, self._numbers, test)
            return packets.through_switch(test["router"], mac_number(test["mac"]), self._nic.keys, mac_number(self._nic.mac))
        is_ipv6 = ":" in test["target"]
        source = next(each for each in self._nic.addresses if (":" in each) == is_ipv6)
        endpoints = Endpoints(mac_number(self._nic.mac), mac_number(test["mac"]), source, test["target"])
        match = {**_outport(self._nic), "eth_type": IPV6 if is_ipv6 else IPV4, "ip_proto": UDP}
        if test["service"] == "size":
            self._capture.copy(LABEL, self._table, {**match, "ip_proto": ICMP6 if is_ipv6 else ICMP4}, "reg14")
            return SizeTest(self._send, endpoints, test["size"], self._echo_ids, test.get("essential", False))
        if test["service"] == "dhcp":
            self._capture.consume(LABEL, self._table, {**match, "udp_dst": (DHCP6 if is_ipv6 else DHCP4)[0], "nw_ttl": DHCP_TTL})
            number = next(self._numbers)
            return Query(self._send, number, endpoints.dhcp(number))

        def query(name: str, recursive: bool, essential: bool) -> Query:
            port = next(self._numbers)
            self._capture.consume(
                LABEL,
                self._table,
                {**match, "ipv6_src" if is_ipv6 else "ip_src": int(ip_address(test["target"])), "udp_src": DNS_PORT, "udp_dst": port},
            )
            return Query(self._send, port, endpoints.query(port, name, recursive), essential)

        if test["service"] == "name":
            return query(test["name"], True, True)
        lookup = query(f"{test['name']}.example.com", True, test["essential"])
        control = self.controls[test["target"]] = query(f"{test['name']}.invalid", False, test["essential"])
        control.unless = lookup
        return lookup

    def _send(self, frame: bytes) -> None:
        self._capture.inject(0, {}, frame, self._ofport)

    def _trace(self, frame: bytes, bridge: str, params: Row) -> list[str]:
        """Return the cookies of the flows that a request passes."""
        with suppress(RpcError):
            if vswitchd := find_daemon(str(params["ovs_run_folder"]), "ovs-vswitchd", params["timeout"]):
                trace = vswitchd.ask("ofproto/trace", bridge, f"in_port={self._ofport}", frame.hex())
                return [each.zfill(8) for each in re.findall(r"cookie 0x([0-9a-f]{1,8})$", trace, re.MULTILINE)]
        return []
