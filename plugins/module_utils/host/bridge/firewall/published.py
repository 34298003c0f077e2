# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Translate ports of the host's own addresses to OVN routers on its managed bridges."""

from __future__ import annotations

import json
import socket
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from ipaddress import ip_address
from itertools import groupby

from ....errors import Fault
from ....network.base.addresses import Address
from ....system.commands import run
from ...links.actions import Step
from ...links.boot import Unit, enabling_link, unit_steps
from ...links.config_files import read_record, record_steps
from ...links.programs import Run
from ..sockets import listening_sockets
from ..spec import Names
from ..systemd import unit_removal_steps
from .conntrack import DeleteStaleUdp
from .tables import nftables_steps, table_script


class PublishedNames(Names):
    """The published ports of all bridges share one table, unit and record."""

    @property
    def key(self) -> str:
        return "published"


NAMES = PublishedNames("")
# With the usual prefix, it would inherit drop-ins such as those in overlay-ovn-.service.d, which may order it after the network.
EARLY_UNIT = f"early-{NAMES.boot_unit}"
EXEMPTION_SECONDS = 120


@dataclass(frozen=True)
class Publication:
    """The ports of one protocol that go to one router. C(path) is their option, and C(router) is None if it does not exist yet."""

    path: str
    address: Address
    protocol: str
    ports: frozenset[int]
    bridge: str
    router: Address | None

    @property
    def key(self) -> str:
        return f"{self.address} {self.protocol}"

    def __str__(self) -> str:
        return f"{self.key} port {_ranges(self.ports)}"


def _ranges(ports: Iterable[int]) -> str:
    """Return a list of ports, with consecutive ones as FIRST-LAST."""
    runs = ([port for _index, port in run] for _offset, run in groupby(enumerate(sorted(ports)), lambda item: item[1] - item[0]))
    return ",".join(f"{run[0]}-{run[-1]}" if run[1:] else str(run[0]) for run in runs)


def _record(publications: Sequence[Publication]) -> dict[str, list[int]]:
    record: dict[str, list[int]] = {}
    for each in publications:
        record[each.key] = sorted(each.ports.union(record.get(each.key, ())))
    return record


def port_changes(publications: Sequence[Publication]) -> list[str]:
    """Describe the ports that are added and removed."""
    before, after = read_record(NAMES.file("json")), _record(publications)
    return [
        f"{verb} {key} port {_ranges(ports)}"
        for verb, one, other in (("publish", after, before), ("stop publishing", before, after))
        for key in one
        if (ports := set(one[key]).difference(other.get(key, ())))
    ]


def port_conflicts(publications: Sequence[Publication], timeout: float) -> tuple[list[Fault], list[str]]:
    """Return errors and warnings. A conflict that arose after a port was published is only a warning."""
    applied, host = read_record(NAMES.file("json")), socket.gethostname()
    links = json.loads(run("ip", "-json", "address", "show", timeout=timeout))
    local = [info["local"] for link in links for info in link.get("addr_info", ()) if info.get("scope") == "global"]
    found: dict[Fault, bool] = {}
    for each in publications:
        if str(each.address) not in local:
            message = f"{each.address} is not an address of {host}. Set listen_address to one of its addresses: {', '.join(local)}."
            found[Fault(f"{each.path}.listen_address", message)] = each.key in applied
        for port in sorted(each.ports.intersection(_used_ports(each))):
            message = (
                f"{host} itself listens on {each.protocol} port {port} of {each.address} (see ss -lntup), and publishing that port "
                "makes the service unreachable. Choose another listen_port, or stop the service."
            )
            found[Fault(f"{each.path}.ports", message)] = port in applied.get(each.key, ())
    return [fault for fault, is_old in found.items() if not is_old], [fault.message for fault, is_old in found.items() if is_old]


def _used_ports(publication: Publication) -> Iterator[int]:
    for address, port in listening_sockets(publication.protocol):
        # An IPv6 wildcard socket also accepts IPv4 by default.
        if address == publication.address or address.is_unspecified and address.version >= publication.address.version:
            yield port


def publication_steps(publications: Sequence[Publication]) -> list[Step]:
    """Return the steps that publish exactly these ports. The record is deleted last, so that the next run completes an interrupted removal."""
    recording, rules = record_steps(NAMES.file("json"), _record(publications)), nftables_steps(NAMES.table, _ruleset(publications))
    if rules:
        rules[-1] = replace(rules[-1], actions=(*rules[-1].actions, *_udp_cleanup(publications)))
    if not publications:
        return [*unit_removal_steps(NAMES.boot_unit), *unit_removal_steps(EARLY_UNIT), *rules, *recording]
    unit = Unit(NAMES.boot_unit, "Published ports of OVN instances", (Run(NAMES.table.load),), after="network.target nftables.service")
    return [*recording, *rules, *unit_steps(unit), *_early_unit_steps(publications)]


def _early_unit_steps(publications: Sequence[Publication]) -> list[Step]:
    """Return the steps that exempt the UDP ports from connection tracking during a boot, until the NAT rules replace the table.

    A stream that is tracked before the NAT rules exist stays untranslated. Loading those rules early instead would bypass the drop-ins
    of the main unit, and would cause the same problem for the host's other NAT rules.
    """
    matches = [
        f"{'ip' if each.address.version == 4 else 'ip6'} daddr {each.address} udp dport {{ {_ranges(each.ports)} }}"
        for each in publications
        if each.protocol == "udp"
    ]
    if not matches:
        return unit_removal_steps(EARLY_UNIT)
    table = f"inet {NAMES.table.name}"
    script = [
        # This fails the whole transaction if the NAT rules are already loaded.
        f"create table {table}",
        # The exemption also suspends the NAT of other software, so it expires in case the main unit never runs.
        f"add set {table} boot {{ type inet_proto; flags timeout; elements = {{ udp timeout {EXEMPTION_SECONDS}s }}; }}",
        f"add chain {table} boot {{ type filter hook prerouting priority raw; }}",
        # A published range can include the source ports of the host's own DNS and NTP queries, whose replies its firewall must recognize.
        f"add rule {table} boot udp sport 0-1023 udp dport 1024-65535 accept",
        *(f"add rule {table} boot {match} meta l4proto @boot notrack" for match in matches),
    ]
    # An administrator or an older release can disable the main unit alone.
    commands = (Run(("test", "-e", enabling_link(NAMES.boot_unit))), Run(("nft", "; ".join(script))))
    title = "Keep published UDP ports untracked during the boot"
    return unit_steps(Unit(EARLY_UNIT, title, (commands,), after="systemd-journald.socket", early=True))


def _udp_cleanup(publications: Sequence[Publication]) -> list[DeleteStaleUdp]:
    """Return the actions that make running UDP streams follow the new rules. A port that is no longer published belongs to the host."""
    receivers: dict[Address, dict[int, Address | None]] = {}
    for key, ports in read_record(NAMES.file("json")).items():
        address, protocol = key.split()
        if protocol == "udp":
            receivers[ip_address(address)] = dict.fromkeys(ports, ip_address(address))
    for each in publications:
        if each.protocol == "udp":
            receivers.setdefault(each.address, {}).update(dict.fromkeys(each.ports, each.router))
    return [DeleteStaleUdp(address, ports) for address, ports in receivers.items()]


def _ruleset(publications: Sequence[Publication]) -> str:
    dnat, hairpin = [], []
    for each in publications:
        ip, ports = "ip" if each.address.version == 4 else "ip6", f"{each.protocol} dport {{ {_ranges(each.ports)} }}"
        dnat.append(f"{ip} daddr {each.address} {ports} dnat {ip} to {each.router}")
        # The reply to a client on the bridge would otherwise bypass the host.
        hairpin.append(f'iifname "{each.bridge}" {ip} daddr {each.router} {ports} ct status dnat masquerade')
    return table_script(NAMES.table, {"prerouting": dnat, "output": dnat, "postrouting": hairpin} if dnat else {})
