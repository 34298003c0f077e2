# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Let the traffic of an uplink's Linux bridge pass the firewall that Docker sets up.

The rules are appended to FORWARD, so they override only the chain's DROP policy: the user's rules in DOCKER-USER still apply.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping
from pathlib import Path

from ....firewall.rules import IPTABLES
from ....system.commands import find_program, run
from ....system.units import unit_state
from ...links import boot
from ...links.actions import Step
from ...links.config_files import HEADER
from ...links.links import read_sysctl
from ...links.programs import TIMEOUT, Run
from ..forwarding import DOCKER_UNITS
from ..spec import Bridge, Names
from ..systemd import drop_in_steps

Rule = tuple[str, ...]


def docker_steps(names: Names, bridge: Bridge | None) -> list[Step]:
    """Return the steps for the traffic that a managed bridge routes. They delete the rules unless the bridge wants them."""
    return _steps(
        names.uplink, names.boot_unit, {version: _rules(bridge, version) for version in (4, 6)} if bridge and bridge.docker_firewall else {}
    )


def bridged_docker_steps(uplink: str, bridge: str | None) -> list[Step]:
    """Return the steps for the traffic between the ports of an existing bridge. Without `bridge`, they delete the rules."""
    label = f"overlay-ovn-uplink-{Names(uplink).key}"
    versions = (4,) if read_sysctl("ipv6", "all", "forwarding") is None else (4, 6)
    return _steps(uplink, label, {version: [_accept(("-i", bridge, "-o", bridge), label)] for version in versions} if bridge else {})


def _steps(uplink: str, label: str, wanted: Mapping[int, list[Rule]]) -> list[Step]:
    """Return the steps that add the rules now and at each start of Docker. `label` is their comment and the name of their files."""
    paths = {unit: Path(boot.UNITS, f"{unit}.d", f"{label}.conf") for unit in DOCKER_UNITS}
    if not wanted and not any(path.exists() for path in paths.values()):
        return []
    # docker.service gets the file in any case, because Docker may be installed later.
    texts = {
        path: _drop_in(wanted) if wanted and (unit == DOCKER_UNITS[0] or unit_state(unit).file_state) else ""
        for unit, path in paths.items()
    }
    files = [step for path, text in texts.items() for step in drop_in_steps(path, text)]
    steps = [step for version in (4, 6) for step in _rule_steps(uplink, label, version, wanted.get(version, []))]
    # The files exist for as long as any rule does, so that the next run completes an interrupted removal.
    return files + steps if wanted else steps + files


def _rules(bridge: Bridge, version: int) -> list[Rule]:
    """Return the rules in the spelling of iptables -S."""
    if version not in bridge.routed_versions:
        return []
    matches = [
        ("-i", bridge.name),
        ("-o", bridge.name, "-m", "conntrack", "--ctstate", "RELATED,ESTABLISHED,DNAT"),
        *((*(("-d", str(prefix)) if prefix.prefixlen else ()), "-o", bridge.name) for prefix in bridge.uplink.sides[version].routes),
    ]
    return [_accept(match, bridge.names.boot_unit) for match in matches]


def _accept(match: tuple[str, ...], label: str) -> Rule:
    return ("FORWARD", *match, "-m", "comment", "--comment", label, "-j", "ACCEPT")


def _iptables(version: int, verb: str, rule: Rule) -> Run:
    return Run((IPTABLES[version], "-w", verb, *rule))


def _rule_steps(uplink: str, label: str, version: int, wanted: list[Rule]) -> Iterator[Step]:
    if not find_program(IPTABLES[version]):
        return
    listing = run(IPTABLES[version], "-w", "-S", "FORWARD", timeout=TIMEOUT, check=bool(wanted))
    current = [tuple(shlex.split(line)[1:]) for line in listing.splitlines() if label in line]
    changes = [
        *(("-A", "-D", each) for each in wanted if each not in current),
        *(("-D", "-A", each) for each in current if each not in wanted),
    ]
    if changes:
        before, after = ({"rules": list(map(shlex.join, rules))} if rules else {} for rules in (current, wanted))
        yield Step(
            f"{IPTABLES[version]} rules of {uplink}",
            before,
            after,
            tuple(_iptables(version, verb, rule) for verb, _undo, rule in changes),
            tuple(_iptables(version, undo, rule) for _verb, undo, rule in changes),
        )


def _drop_in(wanted: Mapping[int, list[Rule]]) -> str:
    scripts = [
        f"{_iptables(version, '-C', rule).command()} 2>/dev/null || {_iptables(version, '-A', rule).command()}"
        for version, rules in wanted.items()
        for rule in rules
    ]
    # The hyphen keeps a failure from stopping Docker.
    return "\n".join([HEADER, "[Service]", *(f"ExecStartPost=-{boot.command_line(Run(('sh', '-c', each)))}" for each in scripts)])
