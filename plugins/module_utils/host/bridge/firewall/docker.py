# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Let the traffic of an uplink's Linux bridge pass the firewall that Docker sets up.

The rules are appended to FORWARD, so they override only the chain's DROP policy: the user's rules in DOCKER-USER still apply.
Before Docker 28, only that policy protects the unpublished ports of containers, so a jump to Docker's isolation chain comes first.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping
from pathlib import Path

from ....firewall.rules import DOCKER_ISOLATION, IPTABLES, Table, read_iptables
from ....system.commands import command_output, find_program, run
from ....system.units import unit_state
from ...links import boot
from ...links.actions import Step
from ...links.config_files import HEADER
from ...links.files import read_text
from ...links.links import read_sysctl
from ...links.programs import TIMEOUT, Run
from ..forwarding import DOCKER_UNITS, begins_to_wait_for_docker, docker_units
from ..spec import Bridge, DockerRules, Names
from ..systemd import drop_in_steps
from .br_netfilter import bridged_packet, filters_bridges
from .drops import drops_outbound

Rule = tuple[str, ...]


def choose_rules(bridge: Bridge, option: bool | None) -> DockerRules:
    """Return the rules of a managed bridge. Without the option, rules stay once they exist, and are added only where they break nothing."""
    if option is not None:
        return DockerRules((4, 6), isolates=True) if option else DockerRules()
    stored = _stored_rules(bridge.names.boot_unit)
    # Docker may be stopped, or may set its policy only at the next boot.
    expects_docker = (bridge.is_new or begins_to_wait_for_docker()) and bool(docker_units())
    versions = set(stored.versions)
    for version in bridge.routed_versions:
        table = _docker_table(version)
        may_drop_later = expects_docker and (version == 4 or read_iptables(version).is_docker) and _accepts_by_default(version)
        if may_drop_later or table and drops_outbound(bridge, version, table, "FORWARD"):
            versions.add(version)
    # A rule of ufw that allows the bridge's traffic would open the unpublished ports too.
    return DockerRules(tuple(sorted(versions)), isolates=bool(versions) or stored.isolates or expects_docker and bridge.is_new)


def bridged_versions(uplink: str, bridge: str, option: bool | None, is_tagged: bool) -> tuple[int, ...]:
    """Return the IP versions for which the ports of an existing bridge get a rule. The default is chosen as for a managed bridge."""
    if option is not None:
        versions = (4,) if read_sysctl("ipv6", "all", "forwarding") is None else (4, 6)
        return versions if option else ()
    found = set(_stored_rules(_bridged_label(uplink)).versions)
    # By default, br_netfilter ignores tagged packets.
    for version in () if is_tagged else filter(filters_bridges, (4, 6)):
        table = _docker_table(version)
        if table and table.always_drops("FORWARD", bridged_packet(bridge, version)):
            found.add(version)
    return tuple(sorted(found))


def _docker_table(version: int) -> Table | None:
    """Return the table without the rules of published ports, if its policy is the one that Docker sets."""
    table = read_iptables(version)
    table.rules["DOCKER"] = []
    return table if table.is_docker and not table.is_ufw and table.policies.get("FORWARD") == "drop" else None


def _accepts_by_default(version: int) -> bool:
    """The policy is listed even before the table exists, but not if iptables is missing or cannot edit the table."""
    listing = command_output(IPTABLES[version], "-w", "-S", "FORWARD")
    return listing.startswith("-P FORWARD ACCEPT") and "ufw" not in listing


def _stored_rules(label: str) -> DockerRules:
    lines = read_text(str(_drop_in_path(DOCKER_UNITS[0], label))).splitlines()
    accepting = " ".join(line for line in lines if "-j ACCEPT" in line)
    return DockerRules(tuple(version for version, program in IPTABLES.items() if f"{program} -w" in accepting), isolates=bool(lines))


def _drop_in_path(unit: str, label: str) -> Path:
    return Path(boot.UNITS, f"{unit}.d", f"{label}.conf")


def _bridged_label(uplink: str) -> str:
    return f"overlay-ovn-uplink-{Names(uplink).key}"


def docker_steps(names: Names, bridge: Bridge | None) -> list[Step]:
    """Return the steps for the traffic that a managed bridge routes. They delete the rules unless the bridge wants them."""
    wanted = {version: _rules(bridge, version) for version in bridge.routed_versions} if bridge and bridge.docker.isolates else {}
    return _steps(names.uplink, names.boot_unit, wanted)


def bridged_docker_steps(uplink: str, bridge: str = "", versions: tuple[int, ...] = ()) -> list[Step]:
    """Return the steps for the traffic between the ports of an existing bridge. Without `versions`, they delete the rules."""
    label = _bridged_label(uplink)
    return _steps(uplink, label, {version: [_rule(("-i", bridge, "-o", bridge), label)] for version in versions})


def _steps(uplink: str, label: str, wanted: Mapping[int, list[Rule]]) -> list[Step]:
    """Return the steps that add the rules now and at each start of Docker. `label` is their comment and the name of their files."""
    paths = {unit: _drop_in_path(unit, label) for unit in DOCKER_UNITS}
    if not wanted and not any(path.exists() for path in paths.values()):
        return []
    # docker.service gets the file in any case, because Docker may be installed later.
    texts = {
        path: _drop_in(label, wanted) if wanted and (unit == DOCKER_UNITS[0] or unit_state(unit).file_state) else ""
        for unit, path in paths.items()
    }
    files = [step for path, text in texts.items() for step in drop_in_steps(path, text)]
    steps = [step for version in (4, 6) for step in _rule_steps(uplink, label, version, wanted.get(version, []))]
    # The files exist for as long as any rule does, so that the next run completes an interrupted removal.
    return files + steps if wanted else steps + files


def _rules(bridge: Bridge, version: int) -> list[Rule]:
    """Return the rules in the spelling of iptables -S."""
    label = bridge.names.boot_unit
    isolation = _rule(("-i", bridge.name), label, DOCKER_ISOLATION)
    if version not in bridge.docker.versions:
        return [isolation]
    matches = [
        ("-i", bridge.name),
        ("-o", bridge.name, "-m", "conntrack", "--ctstate", "RELATED,ESTABLISHED,DNAT"),
        *((*(("-d", str(prefix)) if prefix.prefixlen else ()), "-o", bridge.name) for prefix in bridge.uplink.sides[version].routes),
    ]
    return [isolation, *(_rule(match, label) for match in matches)]


def _rule(match: tuple[str, ...], label: str, target: str = "ACCEPT") -> Rule:
    return ("FORWARD", *match, "-m", "comment", "--comment", label, "-j", target)


def _iptables(version: int, verb: str, rule: Rule) -> Run:
    return Run((IPTABLES[version], "-w", verb, *rule))


def _addition(version: int, label: str, rule: Rule) -> Run:
    """Append a rule. The jump instead goes after Docker's own rules, but before those of this bridge and of ufw."""
    if rule[-1] != DOCKER_ISOLATION:
        return _iptables(version, "-A", rule)
    program = f"{IPTABLES[version]} -w"
    position = f"$({program} -S FORWARD | sed -E '/{label}|-j ufw/Q' | wc -l)"
    return Run(("sh", "-c", f"{program} -I FORWARD {position} {shlex.join(rule[1:])}"))


def _rule_steps(uplink: str, label: str, version: int, wanted: list[Rule]) -> Iterator[Step]:
    if not find_program(IPTABLES[version]):
        return
    if DOCKER_ISOLATION not in read_iptables(version).policies:
        wanted = [each for each in wanted if each[-1] != DOCKER_ISOLATION]
    listing = run(IPTABLES[version], "-w", "-S", "FORWARD", timeout=TIMEOUT, check=bool(wanted))
    current = [tuple(shlex.split(line)[1:]) for line in listing.splitlines() if label in line]
    # Each change is an action and its reverse.
    changes = [
        *((_addition(version, label, each), _iptables(version, "-D", each)) for each in wanted if each not in current),
        *((_iptables(version, "-D", each), _addition(version, label, each)) for each in current if each not in wanted),
    ]
    if changes:
        before, after = ({"rules": list(map(shlex.join, rules))} if rules else {} for rules in (current, wanted))
        actions, undo = zip(*changes)
        yield Step(f"{IPTABLES[version]} rules of {uplink}", before, after, actions, undo)


def _drop_in(label: str, wanted: Mapping[int, list[Rule]]) -> str:
    scripts = [
        f"{_iptables(version, '-C', rule).command()} 2>/dev/null || {_addition(version, label, rule).command()}"
        for version, rules in wanted.items()
        for rule in rules
    ]
    # The hyphen keeps a failure from stopping Docker. Docker 29 has no isolation chain, for example.
    return "\n".join([HEADER, "[Service]", *(f"ExecStartPost=-{boot.command_line(Run(('sh', '-c', each)))}" for each in scripts)])
