# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send packets through the logical routers of a gateway chassis to the uplink's gateway, and report how far they get.

A packet enters its router as if the internal switch had delivered it. Temporary flows copy it at each stage, and drop the reply before it
leaves the router. All routers are probed together.
"""

from __future__ import annotations

import fcntl
import os
import random
import re
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from enum import IntEnum
from ipaddress import ip_address
from pathlib import Path
from typing import Any

from ..ovsdb.transport import RpcError
from .capture import Capture, open_capture
from .daemons import Daemon, find_daemon
from .forwarding import Switch
from .neighbors import MARKER, ProviderBridge
from .packets import ARP, Match, Request, request_index, source_address

ROUND_SECONDS, MIN_ROUNDS, MAX_SECONDS = 1, 3, 60
# ovs-vswitchd drops captured packets that are not read in time, and gateways limit the rate of their replies.
BATCH, PAUSE = 10, 0.02
# Each search for a duplicate address is a broadcast.
MAX_SEARCHES = 20
SENDER_MAC = 0x020000000001
Row = dict[str, Any]


class Stage(IntEnum):
    """The last point at which a request or its reply was seen."""

    NOT_SENT = 0
    ENTERED = 1
    ROUTED = 2
    DIVERTED = 3  # passed the policies, but not toward the uplink
    ALLOWED = 4
    SENT = 5
    RETURNED = 6
    TRANSLATED = 7
    REPLY_ROUTED = 8
    ANSWERED = 9


@dataclass(frozen=True)
class RouterPath:
    """One address family of one router. No instance has `ping_source`. Either source can be empty."""

    uplink: str
    gateway: str
    address: str
    mac: str
    ping_source: str
    tcp_source: str
    # Whether the router discards packets to unused addresses.
    l3only: bool
    # The `datapath`, `key` and `cookie` of the internal switch's router port, and of the router's own ports.
    entry: Mapping[str, int]
    internal: Mapping[str, int]
    external: Mapping[str, int]
    # The addresses for which the router must answer ARP or NDP. It answers ARP only to a source in the uplink's subnet.
    answers: Sequence[str] = ()
    arp_source: str = ""

    @property
    def mac_number(self) -> int:
        return int(self.mac.replace(":", ""), 16)

    @property
    def entry_fields(self) -> Match:
        return {"metadata": self.entry["datapath"], "reg15": self.entry["key"]}

    def match(self, request: Request, reply: bool) -> Match:
        port = self.external if reply else self.internal
        return {"metadata": port["datapath"], "reg14": port["key"], **request.match(reply)}


@dataclass
class Progress:
    """What has been sent and seen on a path."""

    path: RouterPath
    requests: list[Request] = field(default_factory=list)
    stage: Stage = Stage.NOT_SENT
    details: Row = field(default_factory=dict)


def probe_routers(switch: Switch, params: Row) -> list[Row]:
    """Return the subset `routers` of health_info: the `stage` of each path, and what is known about the cause of a loss."""
    plan, folder = params["routers"], Path(params["ovs_run_folder"])
    paths = [Progress(RouterPath(**each)) for each in plan["paths"]]
    with _exclusive(folder), ExitStack() as stack:
        def connect(bridge: str) -> Capture:
            return stack.enter_context(open_capture(folder / f"{bridge}.mgmt", params["timeout"], 2 * MAX_SECONDS))

        integration = connect(switch.name)
        if tables := _find_tables(integration, plan["pipeline"], paths):
            names = {each.path.uplink: name for each in paths if (name := switch.mapped_bridge(each.path.uplink))}
            bridges = {name: ProviderBridge(connect(name), switch.external_ports(name)) for name in set(names.values())}
            probe = Probe(integration, {uplink: bridges[name] for uplink, name in names.items()}, tables, paths)
            probe.run(params["wait_timeout"])
            probe.ask_neighbors()
            probe.ask_routers(params["wait_timeout"])
            with suppress(RpcError):
                if probe.pending and (vswitchd := find_daemon(str(folder), "ovs-vswitchd", params["timeout"])):
                    probe.trace_policies(vswitchd, switch.name)
    return [{"stage": each.stage.name, **each.details} for each in paths]


@contextmanager
def _exclusive(folder: Path) -> Iterator[None]:
    """Wait for other probes on this host, which would replace and delete the same flows."""
    descriptor, deadline = os.open(folder, os.O_RDONLY), time.monotonic() + 2 * MAX_SECONDS
    try:
        while True:
            with suppress(BlockingIOError):
                fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            if time.monotonic() > deadline:
                raise TimeoutError(f"another process keeps {folder} locked")
            time.sleep(0.1)
        yield
    finally:
        os.close(descriptor)


def _find_tables(bridge: Capture, pipeline: Row, paths: Sequence[Progress]) -> dict[str, int]:
    """Return the OpenFlow table of each stage, or nothing for an unknown pipeline. The numbers differ between OVN releases."""
    policy: set[int] = next(filter(None, (bridge.tables(cookie, {}) for cookie in pipeline["default_policies"])), set())
    output: set[int] = next(filter(None, (bridge.tables(each.path.entry["cookie"], each.path.entry_fields) for each in paths)), set())
    if len(policy) != 1 or not output or not pipeline["stages"]:
        return {}
    first = policy.pop() - pipeline["stages"]["policy"]
    return {"output": max(output), "admission": first, **{name: first + number for name, number in pipeline["stages"].items()}}


class Probe:
    """The packets and flows of one run."""

    def __init__(self, integration: Capture, uplinks: Mapping[str, ProviderBridge], tables: Mapping[str, int], paths: Sequence[Progress]) -> None:
        self._integration, self._uplinks, self._tables, self._paths = integration, uplinks, tables, paths
        # With a new ICMP ID and TCP port, the packets need new conntrack entries, as an instance's would.
        self._identifier = random.randrange(1024, 32768)

    @property
    def pending(self) -> list[Progress]:
        return [each for each in self._paths if each.stage != Stage.ANSWERED]

    def run(self, wait: float) -> None:
        """Repeat the unanswered requests for `wait` seconds, and beyond that for as long as they get further."""
        started, idle = time.monotonic(), 0
        self._add_requests(tcp=False)
        self._round()
        if self.pending:
            self._add_requests(tcp=True)
            self._watch_uplinks()
            time.sleep(0.2)  # for the datapath to revalidate its cached flows
        while self.pending and (elapsed := time.monotonic() - started) < MAX_SECONDS:
            if idle >= MIN_ROUNDS and (elapsed >= wait or all(each.stage in (Stage.SENT, Stage.NOT_SENT) for each in self.pending)):
                break
            before = [each.stage for each in self._paths]
            self._round()
            idle = idle + 1 if before == [each.stage for each in self._paths] else 0

    def ask_neighbors(self) -> None:
        """Find out who has the addresses of the gateway and of each router whose packets got no reply."""
        for uplink, bridge in self._uplinks.items():
            lost = [each for each in self._paths if each.path.uplink == uplink and each.stage in (Stage.ALLOWED, Stage.SENT)]
            gateways = {each.path.gateway: each.path for each in lost}
            answers = bridge.probe({*gateways, *(each.path.address for each in lost[:MAX_SEARCHES])}) if lost else set()
            for gateway in gateways.keys() - dict(answers):
                answers |= bridge.resolve(gateway, gateways[gateway].address, gateways[gateway].mac_number)
            for each in lost:
                each.details["gateway_macs"] = sorted(mac for address, mac in answers if address == each.path.gateway)
                each.details["conflicts"] = sorted(mac for address, mac in answers if address == each.path.address and mac != each.path.mac)

    def ask_routers(self, wait: float) -> None:
        """Find the addresses that do not answer ARP or NDP, although their router reaches the uplink."""
        for uplink, bridge in self._uplinks.items():
            attached = [each for each in self._paths if each.path.uplink == uplink and each.stage >= Stage.SENT and bridge.ports]
            for path in (each.path for each in attached if each.path.arp_source):
                # Otherwise the router would store a MAC binding for the sender.
                self._integration.skip(self._tables["learn_neighbor"], {
                    "metadata": path.external["datapath"], "eth_type": ARP,
                    "arp_spa": int(ip_address(path.arp_source)), "arp_tpa": int(ip_address(path.address))})
            self._collect()
            sources = {address: each.path.arp_source for each in attached for address in each.path.answers}
            missing = bridge.unanswered(sources, {each.path.mac for each in attached}, wait)
            for each in attached:
                each.details["unanswered"] = sorted(missing.intersection(each.path.answers))

    def trace_policies(self, vswitchd: Daemon, bridge: str) -> None:
        """Record the cookie of the router policy that applies to each lost packet."""
        table = self._tables["policy"]
        for each in self.pending:
            reply = each.stage > Stage.SENT
            fields = {**each.path.match(each.requests[0], reply), "reg15": (each.path.internal if reply else each.path.external)["key"]}
            flow = ",".join(f"{name}={ip_address(value) if re.fullmatch('ip(v6)?_(src|dst)', name) else value}" for name, value in fields.items())
            trace = vswitchd.ask("ofproto/trace-packet-out", bridge, flow, f"resubmit(,{table})")
            if found := re.search(rf"^ *{table}\. .*cookie 0x([0-9a-f]{{1,8}})$", trace, re.MULTILINE):
                each.details["policy"] = found[1].zfill(8)

    def _add_requests(self, tcp: bool) -> None:
        for index, each in enumerate(self._paths):
            if each.stage != Stage.ANSWERED and (source := each.path.tcp_source if tcp else each.path.ping_source):
                each.requests.append(Request(source, each.path.gateway, self._identifier << 16 | index, self._identifier if tcp else 0))
                self._watch_router(each.path, each.requests[-1])
        self._collect()

    def _watch_router(self, path: RouterPath, request: Request) -> None:
        bridge, tables, marker = self._integration, self._tables, "tun_id"
        outbound, inbound = path.match(request, reply=False), path.match(request, reply=True)
        bridge.copy(Stage.ENTERED, tables["admission"], outbound, marker)
        bridge.copy(Stage.ROUTED, tables["policy"], outbound, marker)
        bridge.copy(Stage.ALLOWED, tables["arp_resolve"], {**outbound, "reg15": path.external["key"]}, marker)
        bridge.consume(Stage.DIVERTED, tables["arp_resolve"], outbound, unless=(marker, Stage.ALLOWED))
        if path.l3only and request.source == path.ping_source:
            bridge.consume(Stage.ANSWERED, tables["ip_routing"], inbound)
        else:
            bridge.copy(Stage.TRANSLATED, tables["ip_routing"], inbound, marker)
            bridge.copy(Stage.REPLY_ROUTED, tables["policy"], inbound, marker)
            bridge.consume(Stage.ANSWERED, tables["arp_resolve"], inbound)

    def _watch_uplinks(self) -> None:
        for each in self.pending:
            if bridge := self._uplinks.get(each.path.uplink):
                for request in each.requests:
                    bridge.capture.copy(Stage.SENT, 0, {**request.match(reply=False, translated=True), "eth_src": each.path.mac_number}, MARKER)
                    bridge.capture.copy(Stage.RETURNED, 0, {**request.match(reply=True, translated=True), "eth_dst": each.path.mac_number}, MARKER)
        self._collect()

    def _round(self) -> None:
        for count, each in enumerate(self.pending, 1):
            for request in each.requests:
                self._integration.inject(self._tables["output"], each.path.entry_fields, request.frame(SENDER_MAC, each.path.mac_number))
            if count % BATCH == 0:
                self._collect()
        deadline = time.monotonic() + ROUND_SECONDS
        while self.pending and time.monotonic() < deadline:
            self._collect()

    def _collect(self) -> None:
        time.sleep(PAUSE)
        for capture in (self._integration, *(each.capture for each in self._uplinks.values())):
            for label, frame in capture.collect():
                if label <= Stage.ANSWERED and (index := request_index(frame)) is not None and index < len(self._paths):
                    progress = self._paths[index]
                    progress.stage = max(progress.stage, Stage(label))
                    if label == Stage.SENT:
                        progress.details.update(sent_to=frame[:6].hex(":"), sent_from=source_address(frame))
