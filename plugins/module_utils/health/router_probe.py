# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send packets through the logical routers of a gateway chassis to the uplink's gateway, and report how far they get.

A packet enters its router as if the internal switch had delivered it. Temporary flows copy it at each stage, and drop the reply before it
leaves the router. All routers are probed together. Where the gateway is a managed bridge, a second packet goes on through the host.
"""

from __future__ import annotations

import random
import re
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass, field, replace
from enum import IntEnum
from functools import cache, partial
from ipaddress import ip_address
from pathlib import Path
from typing import Any

from ..ovsdb.transport import RpcError
from .capture import Capture, exclusive, open_capture
from .daemons import Daemon, find_daemon
from .egress import Egress, has_default_route, next_hop
from .exchanges import BATCH, LABEL, PAUSE, SizeTest, echo_ids, exchange, request_numbers
from .forwarding import Switch
from .inbound_probe import SENDER_MAC, Connections, await_repetitions
from .neighbors import MARKER, ProviderBridge
from .packets import ARP, PAYLOAD, Endpoints, Match, Request, mac_number, request_index, source_address

ROUND_SECONDS, MIN_ROUNDS, MAX_SECONDS = 1, 3, 60
# Each search for a duplicate address is a broadcast.
MAX_SEARCHES = 20
# The least time that other devices get to claim a listen address. The other tests run meanwhile.
SEARCH_SECONDS = 0.25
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
    # The size of the largest packet that must pass.
    size: int = 0
    # If the host routes the uplink's packets: a target beyond it, or an empty string for its default gateway.
    beyond: str | None = None
    # The `target`, `protocol` and `port` of connections from the uplink, and the logical port through which they enter.
    inbound: Sequence[Row] = ()
    localnet: str = ""

    @property
    def mac_number(self) -> int:
        return mac_number(self.mac)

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
    # Whether the target is beyond the gateway.
    is_onward: bool = False
    ping_sent: bool = False

    @property
    def result(self) -> Row:
        return {"stage": self.stage.name, **self.details}


def probe_routers(switch: Switch, params: Row) -> list[Row]:
    """Return the subset `routers` of health_info: the `stage` of each path, and what is known about the cause of a loss."""
    plan, folder = params["routers"], Path(params["ovs_run_folder"])
    paths = [Progress(RouterPath(**each)) for each in plan["paths"]]
    default_gateway = cache(next_hop)
    onward = {
        index: Progress(
            replace(each.path, gateway=target, answers=(), arp_source="", inbound=()), details={"gateway": target}, is_onward=True
        )
        for index, each in enumerate(paths)
        if each.path.beyond is not None and (target := each.path.beyond or default_gateway(ip_address(each.path.gateway).version))
    }
    is_routed = cache(has_default_route)
    for index, each in enumerate(paths):
        if each.path.beyond == "" and index not in onward:
            each.details["default_route"] = is_routed(ip_address(each.path.gateway).version)
    with exclusive(folder, 2 * MAX_SECONDS), ExitStack() as stack:

        def connect(bridge: str) -> Capture:
            return stack.enter_context(open_capture(folder / f"{bridge}.mgmt", params["timeout"], 2 * MAX_SECONDS))

        integration = connect(switch.name)
        if tables := _find_tables(integration, plan["pipeline"], paths):
            names = {each.path.uplink: name for each in paths if (name := switch.mapped_bridge(each.path.uplink))}
            bridges = {
                name: ProviderBridge(connect(name), switch.external_ports(name), switch.sends_through_kernel(name))
                for name in set(names.values())
            }
            probe = Probe(integration, {uplink: bridges[name] for uplink, name in names.items()}, tables, [*paths, *onward.values()])
            probe.ask_for_listen_addresses()
            probe.run(params["wait_timeout"])
            probe.ask_for_listen_addresses()
            probe.test_sizes(params["wait_timeout"])
            probe.test_inbound(switch.patch_ports, params["wait_timeout"])
            probe.record_duplicates()
            probe.ask_neighbors()
            probe.ask_routers(params["wait_timeout"])
            with suppress(RpcError):
                if probe.pending and (vswitchd := find_daemon(str(folder), "ovs-vswitchd", params["timeout"])):
                    probe.trace_policies(vswitchd, switch.name)
    return [{**each.result, **({"onward": onward[index].result} if index in onward else {})} for index, each in enumerate(paths)]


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

    def __init__(
        self, integration: Capture, uplinks: Mapping[str, ProviderBridge], tables: Mapping[str, int], paths: Sequence[Progress]
    ) -> None:
        self._integration, self._uplinks, self._tables, self._paths = integration, uplinks, tables, paths
        # With a new ICMP ID and TCP port, the packets need new conntrack entries, as an instance's would.
        self._identifier = random.randrange(1024, 11000)
        self._egress: Egress | None = None
        self._started = time.monotonic()
        listening = [
            (each, address)
            for each in paths
            for address in each.path.answers
            if address != each.path.address and each.path.uplink in uplinks
        ]
        self._searches = random.sample(listening, min(len(listening), MAX_SEARCHES))

    @property
    def pending(self) -> list[Progress]:
        return [each for each in self._paths if each.stage != Stage.ANSWERED]

    def run(self, wait: float) -> None:
        """Send the requests. Those without a prompt reply are repeated, and followed until they leave the host."""
        self._add_requests(tcp=False)
        self._round()
        if not self.pending:
            return
        with ExitStack() as stack:
            with suppress(PermissionError):
                self._egress = stack.enter_context(closing(Egress()))
            self._add_requests(tcp=True)
            self._watch_uplinks()
            time.sleep(0.2)  # for the datapath to revalidate its cached flows
            self._repeat(wait)
            for index, each in enumerate(self._paths):
                if (
                    self._egress
                    and each.stage == Stage.SENT
                    and each.ping_sent
                    and (each.is_onward or self._uplinks[each.path.uplink].is_observable)
                ):
                    each.details.update(self._egress.outcome(index, each.path.uplink, each.path.gateway))
            self._egress = None

    def test_sizes(self, wait: float) -> None:
        """Repeat the answered pings at full size."""
        ids, tests = echo_ids(), []
        answered = [each for each in self._paths if each.stage == Stage.ANSWERED and each.path.ping_source and each.path.size]
        for path in (each.path for each in answered):
            # Any router on the way can send "packet too big".
            reply = path.match(Request(path.ping_source, path.gateway, 0), reply=True)
            self._integration.consume(
                LABEL, self._tables["ip_routing"], {key: value for key, value in reply.items() if not re.match("icmp|.*_src", key)}
            )
            tests.append(
                SizeTest(
                    partial(self._integration.inject, self._tables["output"], path.entry_fields),
                    Endpoints(SENDER_MAC, path.mac_number, path.ping_source, path.gateway),
                    path.size,
                    ids,
                    min_rounds=2,
                )
            )
        exchange(self._integration, tests, wait)
        for each, test in zip(answered, tests):
            each.details.update(size=test.size, size_passes=test.passes, answers_pings=test.is_answered)

    def test_inbound(self, patch_ports: Mapping[str, int], wait: float) -> None:
        """Record whether each connection from the uplink `entered` OVN, and the `destination` to which the router sent it."""
        numbers, legs = request_numbers(), []
        for each in self._paths:
            path, bridge = each.path, self._uplinks.get(each.path.uplink)
            if not (bridge and bridge.ports and path.localnet in patch_ports and each.stage):
                continue
            for test in path.inbound:
                packets = Connections(self._integration, self._tables["output"], numbers, test)
                routed = packets.through_router(patch_ports[path.localnet], path.mac_number, path.internal, self._tables["arp_resolve"])
                legs.append((each, packets.through_bridge(bridge, path.mac_number), routed))
        exchange(self._integration, [query for leg in legs for query in leg[1:]], wait)
        await_repetitions(leg[2] for leg in legs)
        for each, bridged, routed in legs:
            result = {"entered": bool(bridged.reply), "destination": routed.reply.destination if routed.reply else None}
            each.details.setdefault("connections", []).append(result)

    def ask_for_listen_addresses(self) -> None:
        for uplink in {each.path.uplink for each, _address in self._searches}:
            self._uplinks[uplink].ask(
                {
                    asked
                    for each, address in self._searches
                    if each.path.uplink == uplink
                    for asked in (address, each.path.address, each.path.gateway)
                }
            )

    def record_duplicates(self) -> None:
        """Record the devices that claimed each listen address. One that also answers for the router or the gateway may be an ARP proxy."""
        if self._searches:
            time.sleep(max(0, self._started + SEARCH_SECONDS - time.monotonic()))
            self._collect()
        for each, address in self._searches:
            owners = self._uplinks[each.path.uplink].owners
            others = owners(address) - owners(each.path.address) - owners(each.path.gateway) - {each.path.mac}
            each.details.setdefault("duplicates", {})[address] = sorted(others)

    def _repeat(self, wait: float) -> None:
        """Repeat the unanswered requests for `wait` seconds, and beyond that for as long as they get further."""
        idle = 0
        while self.pending and (elapsed := time.monotonic() - self._started) < MAX_SECONDS:
            if idle >= MIN_ROUNDS and (elapsed >= wait or all(each.stage in (Stage.SENT, Stage.NOT_SENT) for each in self.pending)):
                break
            before = [each.stage for each in self._paths]
            self._round()
            idle = idle + 1 if before == [each.stage for each in self._paths] else 0

    def ask_neighbors(self) -> None:
        """Find out who has the addresses of the gateway and of each router whose packets got no reply."""
        for uplink, bridge in self._uplinks.items():
            lost = [
                each
                for each in self._paths
                if each.path.uplink == uplink and each.stage in (Stage.ALLOWED, Stage.SENT) and not each.is_onward
            ]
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
                self._integration.skip(
                    self._tables["learn_neighbor"],
                    {
                        "metadata": path.external["datapath"],
                        "eth_type": ARP,
                        "arp_spa": int(ip_address(path.arp_source)),
                        "arp_tpa": int(ip_address(path.address)),
                    },
                )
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
            flow = ",".join(
                f"{name}={ip_address(value) if re.fullmatch('ip(v6)?_(src|dst)', name) else value}" for name, value in fields.items()
            )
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
                    bridge.capture.copy(
                        Stage.SENT, 0, {**request.match(reply=False, translated=True), "eth_src": each.path.mac_number}, MARKER
                    )
                    bridge.capture.copy(
                        Stage.RETURNED, 0, {**request.match(reply=True, translated=True), "eth_dst": each.path.mac_number}, MARKER
                    )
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
        if self._egress:
            self._egress.collect()
        for captured in (self._integration.collect(), *(each.collect() for each in self._uplinks.values())):
            for label, frame in captured:
                if label <= Stage.ANSWERED and (index := request_index(frame)) is not None and index < len(self._paths):
                    progress = self._paths[index]
                    progress.stage = max(progress.stage, Stage(label))
                    if label == Stage.SENT:
                        progress.ping_sent |= frame.endswith(PAYLOAD)
                        progress.details.update(sent_to=frame[:6].hex(":"), sent_from=source_address(frame))
