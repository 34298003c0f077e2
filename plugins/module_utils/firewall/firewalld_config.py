# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Add and delete firewalld rules. They have no comments, so a file records those of the collection.

The permanent and the runtime configuration are changed separately, because a reload would discard the runtime rules of others.
"""

from __future__ import annotations

import json
import shlex
from collections.abc import Callable, Collection, Iterator, Mapping
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

from ..system.commands import find_program, run
from ..system.files import create_directory, write_file
from .firewalld import Zone, deciding_zones, parse_zones, read_zones
from .ports import source_address

RECORD = Path("/etc/overlay-ovn/firewalld-rules.json")
TIMEOUT = 60
PERMANENT, RUNTIME, OFFLINE = ("firewall-cmd", "--permanent"), ("firewall-cmd",), ("firewall-offline-cmd",)


class Entry(NamedTuple):
    """A `rich-rule` or an `interface` of a zone."""

    zone: str
    kind: str
    value: str


def update(ports: Mapping[str, Collection[str]], bridges: Collection[str], keeps: Callable[[str], bool], check_mode: bool) -> list[str]:
    """Add the missing entries, delete the collection's others unless `keeps` accepts them, and return the changes.

    A stopped firewalld only loses entries, because the zones of the interfaces are unknown.
    """
    own, zones = _recorded(), read_zones()
    current: dict[tuple[str, ...], set[Entry]]
    if zones:
        current = {PERMANENT: _read(PERMANENT), RUNTIME: _entries(zones)}
    else:
        current = {OFFLINE: _read(OFFLINE)} if own and find_program(OFFLINE[0]) else {}
    sources = {rule: source for source, needed in ports.items() for rule in _rich_rules(source, needed)}
    wanted = _wanted(zones, sources, bridges) if zones else {each for each in own if each.value in sources or each.value in bridges}
    foreign = {each for entries in current.values() for each in entries} - own
    # An administrator who assigned a zone to the bridge has decided what to allow.
    assigned = {each.value for each in foreign if each.kind == "interface"}
    wanted = {each for each in wanted - foreign if each.value not in assigned}
    # The zone of a source follows from the current route, which may be a detour. A needed rule therefore stays in its earlier zone too.
    obsolete = {each for each in own - wanted if each.value not in sources and not keeps(f"{each.kind} {each.value}")}
    commands = [
        command
        for program, entries in current.items()
        for command in (*_commands(program, "add", wanted - entries if zones else ()), *_commands(program, "remove", obsolete & entries))
    ]
    if (commands or obsolete) and not check_mode:
        _record(own | wanted)
        for command in commands:
            run(*command, timeout=TIMEOUT)
        _record((own | wanted) - obsolete)
    return [shlex.join(command) for command in commands] or ([f"update {RECORD}"] if obsolete else [])


def _rich_rules(source: str, ports: Collection[str]) -> Iterator[str]:
    """Yield the rules as firewalld lists them."""
    for number, _slash, protocol in (port.rpartition("/") for port in ports):
        match = f'port port="{number}" protocol="{protocol}"' if number else f'protocol value="{protocol}"'
        yield f'rule family="ipv{6 if ":" in source else 4}" source address="{source}" {match} accept'


def _wanted(zones: list[Zone], sources: Mapping[str, str], bridges: Collection[str]) -> set[Entry]:
    deciding = deciding_zones(zones, {source: source_address(source) or "" for source in sources.values()})
    return {
        *(Entry(deciding[source].name, "rich-rule", rule) for rule, source in sources.items()),
        *(Entry("trusted", "interface", name) for name in bridges),
    }


def _read(program: tuple[str, ...]) -> set[Entry]:
    return _entries(parse_zones(run(*program, "--list-all-zones", timeout=TIMEOUT)))


def _entries(zones: list[Zone]) -> set[Entry]:
    return {
        *(Entry(zone.name, "interface", name) for zone in zones for name in zone.values("interfaces")),
        *(
            Entry(zone.name, "rich-rule", line)
            for zone in zones
            for line in map(str.strip, zone.text.splitlines())
            if line.startswith("rule ")
        ),
    }


def _commands(program: tuple[str, ...], verb: str, entries: Collection[Entry]) -> Iterator[list[str]]:
    for (zone, kind), group in groupby(sorted(entries), lambda each: (each.zone, each.kind)):
        yield [*program, f"--zone={zone}", *(f"--{verb}-{kind}={each.value}" for each in group)]


def _recorded() -> set[Entry]:
    try:
        return {Entry(*each) for each in json.loads(RECORD.read_bytes())}
    except FileNotFoundError:
        return set()


def _record(entries: Collection[Entry]) -> None:
    if entries:
        create_directory(RECORD.parent)
        write_file(RECORD, json.dumps(sorted(entries)), 0o644)
    else:
        RECORD.unlink(missing_ok=True)
