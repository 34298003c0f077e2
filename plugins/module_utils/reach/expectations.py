# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Resolve reachability expectations to connections, and compare them with verdicts. No I/O."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from ..errors import Fault, InvalidInput
from .bypasses import bypasses, spoofed
from .judge import Pair, Verdict
from .packet import HIGHEST_PORT, ICMP, Service
from .paths import indirect_paths, published_services
from .places import Places, Spot
from .reasons import UNDECIDED
from .wiring import Wiring

# Forwarded ports of one target that are traced for a warning. A port range can have thousands.
MAX_PUBLISHED = 8
MAX_NAMED_PATHS = 5


@dataclass(frozen=True)
class Expectation:
    """An expectation resolved to connections.

    C(wanted) are the connections that it names, and C(others) those that C(only) forbids. C(indirect) are the other paths of all forbidden
    connections. C(published) are forwarded ports that an expectation without a protocol does not cover. C(spoofed) are forbidden connections
    from addresses that the sender does not own. C(lack) explains why a positive expectation has no connections.
    """

    text: str
    options: dict
    wanted: tuple[Pair, ...]
    others: tuple[Pair, ...] = ()
    lack: str = ""
    indirect: tuple[Pair, ...] = ()
    published: tuple[Pair, ...] = ()
    spoofed: tuple[Pair, ...] = ()

    @property
    def pairs(self) -> tuple[Pair, ...]:
        return (*self.wanted, *self.others, *self.indirect, *self.published, *self.spoofed)


@dataclass(frozen=True)
class Finding:
    """The result of an expectation: the verdicts that contradict it (C(broken)) and those that agree with it (C(kept))."""

    expectation: Expectation
    broken: tuple[Verdict, ...]
    kept: tuple[Verdict, ...]
    warning: str = ""

    @property
    def is_met(self) -> bool:
        return not (self.broken or self.expectation.lack)


def read_expectations(entries: Iterable[dict], places: Places, *, partly: bool = False) -> list[Expectation]:
    """Resolve each expectation. Raises InvalidInput with all errors; C(partly) skips unknown names instead."""
    faults: list[Fault] = []
    found = [_read(entry, f"expectations[{index}]", places, faults, [] if partly else faults) for index, entry in enumerate(entries)]
    if faults:
        raise InvalidInput(faults)
    return found


def _read(entry: dict, path: str, places: Places, faults: list[Fault], unknown: list[Fault]) -> Expectation:
    service = _service(entry, path, faults)
    sources, targets = (_ends(entry[option], f"{path}.{option}", places, unknown) for option in ("from", "to"))
    is_negative = entry.get("reachable") is False
    wanted = _pairs(sources, targets, service, places)
    if not is_negative:  # the outside only has to be reachable in the address families of the uplink
        wanted = [pair for pair in wanted if places.has_uplink(pair.source, pair.target)] or wanted
    if sources and targets and not wanted:
        unknown.append(Fault(path, (
            "the source and the target are the same, or have no address family in common. Change the 'from' or 'to' option."
        )))
    named = {end.port for end in (*sources, *targets)}
    everybody = [Spot(address, port) for port in places.ports if port.instance for address in port.addresses] if entry.get("only") else []
    others = _pairs([end for end in everybody if end.port not in named], targets, service, places)
    empty = ", ".join(entry["to" if sources else "from"])
    lack = f"there is no NIC in {empty}" if not is_negative and not (sources and targets) else ""
    forbidden = [] if entry.get("direct") else [*(wanted if is_negative else ()), *others]
    published = [] if entry.get("protocol") or service.port else _published(forbidden, places.wiring)
    return Expectation(_text(entry, service), entry, tuple(wanted), tuple(others), lack,
                       _indirect(forbidden, places.wiring, with_bypasses=True), _indirect(published, places.wiring), _spoofed(forbidden, places.wiring))


def _indirect(pairs: list[Pair], wiring: Wiring, *, with_bypasses: bool = False) -> tuple[Pair, ...]:
    """Return a copy of each connection for every indirect path to its target."""
    paths = {key: indirect_paths(*key, wiring) for key in {(pair.target, pair.service) for pair in pairs}}
    found = []
    for pair in pairs:
        usual = paths[pair.target, pair.service]
        unusual = bypasses(pair.source, pair.target, pair.service, usual, wiring) if with_bypasses else ()
        found += [replace(pair, via=path) for path in (*usual, *unusual)]
    return tuple(found)


def _spoofed(pairs: list[Pair], wiring: Wiring) -> tuple[Pair, ...]:
    """Return copies with spoofed source addresses, for one connection of each combination of networks and ACLs."""
    def profile(end: Spot) -> tuple[object, ...]:
        return (end.port.switch, end.port.acls, bool(end.port.security), end.address.version) if end.port else (end.address,)

    samples = {(profile(pair.source), profile(pair.target)): pair for pair in pairs}
    return tuple(replace(pair, via=path) for pair in samples.values() for path in spoofed(pair.source, pair.target, pair.service, wiring))


def _published(pairs: list[Pair], wiring: Wiring) -> list[Pair]:
    """Return a copy of each connection for the first few forwarded ports of its target."""
    services = {target: published_services(target, wiring)[:MAX_PUBLISHED] for target in {pair.target for pair in pairs}}
    return [replace(pair, service=service) for pair in pairs for service in services[pair.target]]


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


def _ends(words: list[str], path: str, places: Places, faults: list[Fault]) -> list[Spot]:
    found: list[Spot] = []
    for index, word in enumerate(words):
        try:
            found += places.find(word, is_source=path.endswith(".from"))
        except ValueError as exc:
            faults.append(Fault(f"{path}[{index}]" if len(words) > 1 else path, str(exc)))
    return list(dict.fromkeys(found))


def _pairs(sources: Iterable[Spot], targets: list[Spot], service: Service, places: Places) -> list[Pair]:
    """Return a connection from each source to each target of the same address family."""
    return [Pair(source, target, service) for source in sources for target in targets if places.may_speak(source, target)]


def _text(entry: dict, service: Service) -> str:
    sources, targets = (", ".join(entry[option]) for option in ("from", "to"))
    if entry.get("reachable") is False:
        return f"{sources} does not reach {targets} ({service})"
    return f"{'only ' if entry.get('only') else ''}{sources} reaches {targets} ({service})"


def finding(expectation: Expectation, verdicts: dict[Pair, Verdict]) -> Finding:
    """Compare the verdicts with an expectation and return the result."""
    shall = expectation.options.get("reachable") is not False
    exposed = _exposed(expectation.indirect, verdicts)
    judged = [verdicts[pair] if expected else replace(exposed.get(pair, verdicts[pair]), is_forbidden=True)
              for pairs, expected in ((expectation.wanted, shall), (expectation.others, False)) for pair in pairs]
    broken, kept = (tuple(verdict for verdict in judged if verdict.is_as(not verdict.is_forbidden) == good) for good in (False, True))
    return Finding(expectation, broken, kept, "" if broken else " ".join(_warnings(expectation, verdicts)))


def _warnings(expectation: Expectation, verdicts: dict[Pair, Verdict]) -> Iterator[str]:
    """Describe open paths that the expectation does not forbid."""
    def example(pairs: Iterable[Pair]) -> str:
        return next((in_words(replace(verdicts[pair], via=(pair.via.label,), is_forbidden=True), with_service=True)
                     for pair in pairs if pair.via and not verdicts[pair].is_as(False)), "")

    if found := example(expectation.published):
        yield (f"The expectation '{expectation.text}' checks only ping, but {found}. "
               "Set the port option to check that connection, or set protocol: icmp to silence this warning.")
    if found := example(expectation.spoofed):
        yield (f"The expectation '{expectation.text}' holds only while the sender uses its own addresses: {found}. "
               "Enable port_security on the sender's NIC or network.")


def _exposed(indirect: Iterable[Pair], verdicts: dict[Pair, Verdict]) -> dict[Pair, Verdict]:
    """Return, by direct connection, a verdict that names the open indirect paths. Bypasses are named only if nothing else is open."""
    opened: dict[Pair, list[Verdict]] = {}
    for pair in indirect:
        if not verdicts[pair].is_as(False):
            opened.setdefault(replace(pair, via=None), []).append(verdicts[pair])
    found = {}
    for direct, some in opened.items():
        named = [each for each in (verdicts[direct], *some) if not (each.is_as(False) or each.pair.is_bypass)] or some
        named = [each for each in named if each.is_reached] or named
        if any(each.pair.via for each in named):
            found[direct] = replace(named[0], via=tuple(sorted({each.pair.via.label if each.pair.via else "a direct connection" for each in named})))
    return found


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
    return "".join((
        f"{pair.source} {does} {pair.target}",
        f" on {pair.service}" if with_service else "",
        f" through {', '.join(verdict.via[:MAX_NAMED_PATHS])}" if verdict.via else "",
        f" and {len(verdict.via) - MAX_NAMED_PATHS} more paths" if verdict.via[MAX_NAMED_PATHS:] else "",
        " for only some backends or ECMP next hops" if verdict.is_partial else caveat,
        f": {verdict.reason}" if verdict.reason else "",
    ))


def turned(before: Finding, after: Finding) -> list[Verdict]:
    """Return the verdicts that changed. NICs are matched by port, so a new address alone is not a change."""
    were = {_ends_of(each.pair): _outcome(each) for each in (*before.broken, *before.kept)}
    return [each for each in (*after.broken, *after.kept) if were.get(_ends_of(each.pair)) not in (None, _outcome(each))]


def _outcome(verdict: Verdict) -> tuple[bool, bool, bool]:
    return verdict.is_reached, verdict.is_partial, verdict.is_as(not verdict.is_forbidden)


def _ends_of(pair: Pair) -> tuple:
    return tuple((end.port.name, end.address.version) if end.port else end.address for end in (pair.source, pair.target))
