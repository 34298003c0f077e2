# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Resolve reachability expectations to connections, and describe verdicts. No I/O."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace

from ..errors import Fault, InvalidInput, first_few
from .connections import Connections
from .endpoints import EndpointResolver, Spot
from .packet import HIGHEST_PORT, ICMP, Service
from .reasons import UNDECIDED
from .verdicts import Verdict

MAX_NAMED_PATHS = 5
DNS_FLOW = ("udp.src == 53", 34000)
DNS_BYPASS = " (CVE-2025-0650: set dns_mode: none on the networks with ACLs)"


@dataclass(frozen=True)
class Expectation:
    """An expectation resolved to connections.

    C(wanted) are the connections that it names, and C(others) those that C(only) forbids. C(lack) explains why a positive expectation
    has no connections, and C(gap) which forbidden connections cannot be traced.
    """

    text: str
    options: dict
    wanted: Connections
    others: Connections
    lack: str = ""
    gap: str = ""


def read_expectations(entries: Iterable[dict], resolver: EndpointResolver, *, partly: bool = False) -> list[Expectation]:
    """Resolve each expectation. Raises InvalidInput with all errors; C(partly) skips unknown names instead."""
    faults: list[Fault] = []
    found = [_read(entry, f"expectations[{index}]", resolver, faults, [] if partly else faults) for index, entry in enumerate(entries)]
    if faults:
        raise InvalidInput(faults)
    return found


def _read(entry: dict, path: str, resolver: EndpointResolver, faults: list[Fault], unknown: list[Fault]) -> Expectation:
    service = _service(entry, path, faults)
    sources, targets = (_ends(entry[option], f"{path}.{option}", resolver, unknown) for option in ("from", "to"))
    is_negative = entry.get("reachable") is False
    wanted = Connections(sources, targets, service, resolver.may_speak, is_negative)
    if not is_negative:  # the outside only has to be reachable in the address families of the uplink
        wanted = replace(wanted, accepts=lambda *ends: resolver.may_speak(*ends) and resolver.has_uplink(*ends)) or wanted
    if sources and targets and not wanted:
        unknown.append(
            Fault(path, ("the source and the target are the same, or have no address family in common. Change the 'from' or 'to' option."))
        )
    named = {end.port for end in (*sources, *targets)}
    everybody = [Spot(address, port) for port in resolver.ports if port.instance for address in port.addresses] if entry.get("only") else []
    others = Connections(
        [end for end in dict.fromkeys(everybody) if end.port not in named], targets, service, resolver.may_speak, is_forbidden=True, rank=1
    )
    empty = ", ".join(entry["to" if sources else "from"])
    lack = f"there is no NIC in {empty}" if not is_negative and not (sources and targets) else ""
    return Expectation(_text(entry, service), entry, wanted, others, lack, _gap(entry, targets, resolver))


def _gap(entry: dict, targets: list[Spot], resolver: EndpointResolver) -> str:
    named = {port for word in (*entry["from"], *entry["to"]) for port in resolver.unaddressed(word)}
    omitted = named if entry.get("reachable") is False else set()
    if entry.get("only"):
        networks = {end.port.network for end in targets if end.port}
        omitted |= {port for name in networks for port in resolver.unaddressed(f"network {name}")} - named
    if not omitted:
        return ""
    return (
        f"{first_few(sorted(map(str, omitted)))} cannot be checked without an IP address, so set one or forbid the other instances by name"
    )


def _service(entry: dict, path: str, faults: list[Fault]) -> Service:
    port = entry.get("port")
    protocol = entry.get("protocol") or (ICMP if port is None else "tcp")
    if protocol == ICMP and port is not None:
        faults.append(Fault(f"{path}.port", "a port cannot be used with protocol icmp. Remove the port, or set another protocol."))
    elif protocol != ICMP and port is None:
        faults.append(Fault(f"{path}.port", f"is required with protocol {protocol}."))
    elif port is not None and not 0 < port <= HIGHEST_PORT:
        faults.append(Fault(f"{path}.port", f"{port} is not a valid port. Use a number from 1 to {HIGHEST_PORT}."))
    return Service(protocol, port)


def _ends(words: list[str], path: str, resolver: EndpointResolver, faults: list[Fault]) -> list[Spot]:
    found: list[Spot] = []
    for index, word in enumerate(words):
        try:
            found += resolver.find(word, is_source=path.endswith(".from"))
        except ValueError as exc:
            faults.append(Fault(f"{path}[{index}]" if len(words) > 1 else path, str(exc)))
    return list(dict.fromkeys(found))


def _text(entry: dict, service: Service) -> str:
    sources, targets = (", ".join(entry[option]) for option in ("from", "to"))
    if entry.get("reachable") is False:
        return f"{sources} does not reach {targets} ({service})"
    return f"{'only ' if entry.get('only') else ''}{sources} reaches {targets} ({service})"


def in_words(verdict: Verdict, *, with_service: bool = False) -> str:
    """Describe a verdict in one sentence."""
    pair, caveat = verdict.pair, ""
    if verdict.is_reached or verdict.is_partial:
        does = "reaches"
    elif verdict.caveat == UNDECIDED:
        does, caveat = "may reach", f", but {UNDECIDED}"
    elif verdict.caveat and verdict.is_forbidden:
        does, caveat = "is not blocked from reaching", f", because {verdict.caveat}"
    else:
        does = "does not reach"
    return "".join(
        (
            f"{pair.source} {does} {pair.target}",
            f" on {pair.service}" if with_service else "",
            f" through {', '.join(verdict.via[:MAX_NAMED_PATHS])}" if verdict.via else "",
            f" and {len(verdict.via) - MAX_NAMED_PATHS} more paths" if verdict.via[MAX_NAMED_PATHS:] else "",
            " for only some backends or ECMP next hops" if verdict.is_partial else caveat,
            f": {verdict.reason}" if verdict.reason else "",
            DNS_BYPASS if any((flow.match, flow.priority) == DNS_FLOW for flow in verdict.flows) else "",
        )
    )
