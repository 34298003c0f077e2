# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What shall reach what, and what shall not: expectations as they are given, and the connections that each speaks of. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from ..errors import Fault, InvalidInput
from .judge import Pair, Verdict
from .packet import ICMP, Service
from .places import Places, Spot

HIGHEST_PORT = 65535


@dataclass(frozen=True)
class Expectation:
    """C(wanted) are the connections that shall come about, or shall not; C(others) those of everybody else, who shall not.
    C(lack) says why one that wants connections has none to speak of."""

    text: str
    options: dict
    wanted: tuple[Pair, ...]
    others: tuple[Pair, ...] = ()
    lack: str = ""

    @property
    def pairs(self) -> tuple[Pair, ...]:
        return (*self.wanted, *self.others)


@dataclass(frozen=True)
class Finding:
    """What became of an expectation: the verdicts on its connections, first those that are not as they should be."""

    expectation: Expectation
    broken: tuple[Verdict, ...]
    kept: tuple[Verdict, ...]

    @property
    def is_met(self) -> bool:
        return not (self.broken or self.expectation.lack)


def read_expectations(entries: Iterable[dict], places: Places, *, partly: bool = False) -> list[Expectation]:
    """Find out whom each entry means; C(partly) leaves out who is not there. Raises InvalidInput with all that is wrong."""
    faults: list[Fault] = []
    found = [_read(entry, f"expectations[{index}]", places, faults, [] if partly else faults) for index, entry in enumerate(entries)]
    if faults:
        raise InvalidInput(faults)
    return found


def _read(entry: dict, path: str, places: Places, faults: list[Fault], unknown: list[Fault]) -> Expectation:
    service = _service(entry, path, faults)
    sources, targets = (_ends(entry[option], f"{path}.{option}", places, unknown) for option in ("from", "to"))
    wanted = _pairs(sources, targets, service, places)
    if sources and targets and not wanted:
        unknown.append(Fault(path, "both ends are the same, or have no address of one family in common. Name others."))
    named = {end.port for end in (*sources, *targets)}
    everybody = [Spot(address, port) for port in places.ports if port.instance for address in port.addresses] if entry.get("only") else []
    others = _pairs([end for end in everybody if end.port not in named], targets, service, places)
    empty = ", ".join(entry["to" if sources else "from"])
    lack = f"there is no NIC in {empty}" if entry.get("reachable") is not False and not (sources and targets) else ""
    return Expectation(_text(entry, service), entry, tuple(wanted), tuple(others), lack)


def _service(entry: dict, path: str, faults: list[Fault]) -> Service:
    port = entry.get("port")
    protocol = entry.get("protocol") or (ICMP if port is None else "tcp")
    if protocol == ICMP and port is not None:
        faults.append(Fault(f"{path}.port", "has no meaning with icmp. Leave it out, or give another protocol."))
    elif protocol != ICMP and port is None:
        faults.append(Fault(f"{path}.port", f"is needed with {protocol}."))
    elif port is not None and not 0 < port <= HIGHEST_PORT:
        faults.append(Fault(f"{path}.port", f"{port} is no port: they go from 1 to {HIGHEST_PORT}."))
    return Service(protocol, port)


def _ends(words: list[str], path: str, places: Places, faults: list[Fault]) -> list[Spot]:
    found: list[Spot] = []
    for index, word in enumerate(words):
        try:
            found += places.find(word)
        except ValueError as exc:
            faults.append(Fault(f"{path}[{index}]" if len(words) > 1 else path, str(exc)))
    return list(dict.fromkeys(found))


def _pairs(sources: Iterable[Spot], targets: list[Spot], service: Service, places: Places) -> list[Pair]:
    """Each with each, as far as they can speak to each other. With the outside that is in the families of their uplinks, if they have any."""
    pairs = [Pair(source, target, service) for source in sources for target in targets if places.may_speak(source, target)]
    return [pair for pair in pairs if places.has_uplink(pair.source, pair.target)] or pairs


def _text(entry: dict, service: Service) -> str:
    sources, targets = (", ".join(entry[option]) for option in ("from", "to"))
    if entry.get("reachable") is False:
        return f"{sources} does not reach {targets} ({service})"
    return f"{'only ' if entry.get('only') else ''}{sources} reaches {targets} ({service})"


def finding(expectation: Expectation, verdicts: dict[Pair, Verdict]) -> Finding:
    """Compare what is with what is expected."""
    shall = expectation.options.get("reachable") is not False
    judged = [(verdicts[pair], expected) for pairs, expected in ((expectation.wanted, shall), (expectation.others, False)) for pair in pairs]
    broken, kept = (tuple(verdict for verdict, expected in judged if verdict.is_as(expected) == good) for good in (False, True))
    return Finding(expectation, broken, kept)


def in_words(verdict: Verdict) -> str:
    """A verdict as a sentence."""
    source, target = verdict.pair.source, verdict.pair.target
    does = "reaches" if verdict.is_reached else "reaches only some backends of" if verdict.is_partial else "does not reach"
    return f"{source} {does} {target}{f': {verdict.reason}' if verdict.reason else ''}"


def turned(before: Finding, after: Finding) -> list[Verdict]:
    """The verdicts that were otherwise before. A NIC with another address is the same NIC."""
    were = {_ends_of(each.pair): (each.is_reached, each.is_partial) for each in (*before.broken, *before.kept)}
    return [each for each in (*after.broken, *after.kept) if were.get(_ends_of(each.pair)) not in (None, (each.is_reached, each.is_partial))]


def _ends_of(pair: Pair) -> tuple:
    return tuple((end.port.name, end.address.version) if end.port else end.address for end in (pair.source, pair.target))
