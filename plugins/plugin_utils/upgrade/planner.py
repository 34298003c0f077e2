# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the remaining steps of an upgrade or rollback from the observed state of the hosts. No I/O."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ...module_utils.errors import Fault, first_few
from ...module_utils.features.units import CHASSIS_SERVICES
from ...module_utils.host.chassis.keys import KEYS
from ...module_utils.host.chassis.release import PINNED_BY_UPGRADE, STT_UNTIL, release
from ...module_utils.upgrade.daemons import CONTROLLER, DATABASE_SERVERS, NORTHD, PIN, SWITCH
from ..reports.health.hosts import is_low
from .checks import certificate_errors, disk_errors, evacuation_errors, task_file_errors

ROLLING, FAIL_SAFE, ROLLBACK = "rolling", "fail-safe", "rollback"
TITLES = {
    "install": "Install the packages without restarting services",
    "controllers": "Restart ovn-controller",
    "databases": "Restart the database servers",
    "schemas": "Convert the database schemas",
    "northd": "Restart ovn-northd",
    "settings": "Restore the chassis settings",
    "hosts": "Move gateways away, run ovn_upgrade_tasks and restart Open vSwitch",
}
# Up to OVN 25.03, a starting ovn-controller clears the flows before it has computed the new ones, unless it is told to wait.
WAIT_BEFORE_CLEAR, WAIT_MILLISECONDS, WAIT_UNTIL = "ovn-ofctrl-wait-before-clear", "8000", (25, 3)
PINNING_SINCE = (22, 9)
DOWNGRADE_BY_HAND = (
    "Install the same earlier packages on all hosts yourself, without restarting services, and then run the rollback with "
    "-e ovn_manage_packages=false."
)


def numbers(version: str) -> tuple[int, ...]:
    """Return a version in a form that can be compared."""
    return tuple(int(part) for part in version.split("."))


def supports_rolling(source: str, target: str) -> bool:
    """Return whether OVN supports a rolling upgrade between two versions. The March release of each even year is an LTS release."""
    old, new = release(source), release(target)
    next_lts = (old[0] + 2 - old[0] % 2, 3)
    return new in (old, next_lts) or (old == (next_lts[0] - 2, 3) and old < new < next_lts)


def target_version(state: Mapping[str, Any], daemon: str) -> str:
    """Return the version that a daemon of a host will run."""
    return str(state["target_ovn" if daemon in (CONTROLLER, NORTHD) else "target_ovs"])


def gateway_name(port: Mapping[str, Any]) -> str:
    """Return the name of the HA chassis group or router port that lists the chassis of a gateway port."""
    return str(port["group"] or port["port"].removeprefix("cr-"))


@dataclass(frozen=True)
class Options:
    """The user's choices. Unless noted otherwise, each one is the role variable ovn_upgrade_NAME."""

    rollback: bool = False
    procedure: str = "auto"
    batch_size: int = 1
    stop_after: str = ""
    tasks: str = ""
    tasks_always: bool = False
    ignore_chassis: Iterable[str] = ()
    # The content of the file that ovn_upgrade_tasks names.
    tasks_content: str = "[]"
    # The variables ovn_evacuate_ha_chassis_groups, ovn_evacuate_router_ports and ovn_tls.
    ha_chassis_groups: Iterable[str] = ()
    router_ports: Iterable[str] = ()
    tls: bool = True


class Planner:
    """Plans from the upgrade_info state of each host and the result of chassis_membership_info."""

    def __init__(self, states: dict[str, dict[str, Any]], membership: Mapping[str, Any], options: Options) -> None:
        self.options, self.membership = options, membership
        # An interconnection database host that runs other OVN services belongs to another site, which upgrades it.
        self.skipped = [
            host
            for host, state in states.items()
            if not state["running"] and (options.rollback or {"ovn-central", "ovn-host"} & set(state["installed"]))
        ]
        self.states = {host: state for host, state in states.items() if host not in self.skipped}
        self.central = [host for host, state in self.states.items() if NORTHD in state["running"]]
        self.chassis = {
            host: state["settings"].get("system-id", "") for host, state in self.states.items() if CONTROLLER in state["running"]
        }
        self.serving = [host for host in self.central if states[host]["databases"]]
        self.target: str = states[self.central[0]]["target_ovn"]
        self.active = [state["progress"] for state in self.states.values() if state["progress"]["active"]]

    def _versions(self, *daemons: str) -> set[str]:
        return {version for state in self.states.values() for name in daemons if (version := state["running"].get(name))}

    def _pending(self, prefix: str, *daemons: str) -> list[str]:
        """Return the hosts where one of the daemons is outdated, or will be after its packages are installed."""
        return [
            host
            for host, state in self.states.items()
            if daemons[0] in state["running"]
            and (set(daemons) & set(state["outdated"]) or any(name.startswith(prefix) for name in state["changes"]))
        ]

    def _databases(self) -> Iterator[tuple[str, dict[str, Any]]]:
        for host in self.serving:
            yield from self.states[host]["databases"].items()

    @cached_property
    def procedure(self) -> tuple[str, str]:
        """Return the procedure and the reason for it."""
        if self.options.rollback:
            return ROLLBACK, "ovn_upgrade_rollback is true"
        if self.options.procedure == FAIL_SAFE:
            return FAIL_SAFE, "ovn_upgrade_procedure requests it"
        versions = sorted(self._versions(CONTROLLER, NORTHD), key=numbers)
        for version in versions:
            if not supports_rolling(version, self.target):
                return FAIL_SAFE, f"OVN does not support a rolling upgrade from {version} to {self.target}"
        if any(state["settings"].get(PIN, "").lower() == "true" for state in self.states.values()):
            return FAIL_SAFE, "version pinning (match_northd_version) is enabled on a chassis"
        older = {release(version) for version in self._versions(CONTROLLER)} - {release(self.target)}
        if self.target in self._versions(NORTHD) and older:
            return FAIL_SAFE, "ovn-northd already runs a newer release than ovn-controller on a chassis"
        return ROLLING, "OVN supports a rolling upgrade between these versions"

    def errors(self) -> Iterator[Fault]:
        """Yield the reasons why the run must not start."""
        yield from task_file_errors(self.options.tasks, self.options.tasks_content)
        for host, state in self.states.items() if not self.options.rollback else ():
            yield from disk_errors(host, state["disks"])
            yield from certificate_errors(host, state["certificates"] if self.options.tls else ())
        # A rollback must be possible after an upgrade has broken a daemon.
        if not self.options.rollback or not self.serving:
            unhealthy = [
                Fault(host, f"{'; '.join(state['problems'])}. Run the overlay.ovn.status playbook and repair the site first.")
                for host, state in self.states.items()
                if state["problems"]
            ]
            if unhealthy:
                yield from unhealthy
                return
        if "gateways" not in self.membership:
            yield Fault("ovn_central", f"cannot read the gateway chassis: {self.membership.get('msg')}")
        else:
            yield from evacuation_errors(self.membership, self.options.ha_chassis_groups, self.options.router_ports)
        if self.options.batch_size < 1:
            yield Fault("ovn_upgrade_batch_size", f"{self.options.batch_size} is not a valid number of hosts. Use 1 or more.")
        yield from self._direction_errors()
        # Wrong package sources also cause conversion errors, whose remedy would mislead.
        yield from (
            list(self._rollback_errors() if self.options.rollback else ())
            or [Fault(host, message) for host in self.states for message in self._host_errors(host)]
            or self._database_errors()
        )

    def _rollback_errors(self) -> Iterator[Fault]:
        """Yield an error if the site, or one of its hosts, has no earlier version to return to."""
        states = self.states.values()
        # The state lists no installed packages if ovn_manage_packages is false.
        recorded = {state["target_ovn"] for state in states if state["installed"] and state["progress"]["previous_packages"]}
        downgraded = any(
            version and name in state["outdated"] and numbers(target_version(state, name)) <= numbers(version)
            for state in states
            for name, version in state["running"].items()
        )
        if not any(state["progress"]["name"] for state in states):
            yield Fault("ovn_upgrade_rollback", "no host has a record of an upgrade, so there is nothing to roll back.")
        elif not (recorded or downgraded or any(state["progress"]["rollback"] for state in states)):
            yield Fault(
                "ovn_upgrade_rollback",
                "there are no earlier package versions to roll back to, because the playbook did not install the "
                f"current packages or ovn_manage_packages is false. {DOWNGRADE_BY_HAND}",
            )
        for host, state in self.states.items() if recorded else ():
            if not state["progress"]["previous_packages"] and state["target_ovn"] not in recorded:
                yield Fault(
                    host,
                    (
                        "this host has no record of earlier package versions, for example because it was added after the upgrade. Install OVN "
                        f"{min(recorded, key=numbers)} and its Open vSwitch packages on it without restarting services, or remove the host from the site."
                    ),
                )

    def _direction_errors(self) -> Iterator[Fault]:
        if self.procedure[0] == FAIL_SAFE and any(release(version) < PINNING_SINCE for version in self._versions(CONTROLLER)):
            yield Fault(
                "ovn_upgrade_procedure",
                (
                    f"the fail-safe procedure is required because {self.procedure[1]}, but version pinning is not reliable before OVN 22.09. "
                    "First run a rolling upgrade to the next LTS release."
                ),
            )

    def _database_errors(self) -> Iterator[Fault]:
        for name, database in self._databases():
            for problem in database["conversion_problems"]:
                yield Fault(name, f"{problem}. Change or delete that data first.")
            if database["members"] != len(self.central):
                yield Fault(
                    name,
                    f"the database has {database['members']} servers, but the inventory has {len(self.central)} central hosts. "
                    "Run the overlay.ovn.site or overlay.ovn.central_remove playbook first.",
                )
        registered = {name for host in self.serving for name in self.states[host]["registered"]}
        unknown = sorted(registered - {*self.chassis.values(), *self.options.ignore_chassis})
        if unknown and not self.options.rollback:
            yield Fault(
                "ovn_upgrade_ignore_chassis",
                (
                    f"these chassis are registered but not in the inventory, so the playbook cannot upgrade them: {first_few(unknown)}. "
                    "Add them to the inventory, decommission them, or list them in this variable if you upgrade them yourself."
                ),
            )

    def _host_errors(self, host: str) -> Iterator[str]:
        state, first = self.states[host], self.central[0]
        remedy = DOWNGRADE_BY_HAND if self.options.rollback else "Give these hosts the same package sources."
        if state["running"] and state["target_ovn"] != self.target:
            yield f"this host would run OVN {state['target_ovn']}, but {first} would run {self.target}. {remedy}"
        elif host in self.central and release(state["target_ovs"]) != release(self.states[first]["target_ovs"]):
            yield f"the database servers would run Open vSwitch {state['target_ovs']} here, but {self.states[first]['target_ovs']} on {first}. {remedy}"
        for name, version in state["running"].items() if not self.options.rollback else ():
            target = target_version(state, name)
            if numbers(target) < numbers(version):
                yield (
                    f"{name} would be downgraded from {version} to {target}. Correct the package sources. "
                    "To undo the last upgrade, add -e ovn_upgrade_rollback=true."
                )
                break
        if "stt" in state["settings"].get("ovn-encap-type", "") and release(self.target) > release(STT_UNTIL):
            yield f"this chassis uses STT tunnels, which OVN {self.target} lacks. Set ovn_encap_type: geneve and run the overlay.ovn.site playbook."
        # Library packages are renamed between distribution releases. libvirt's packages are not libraries.
        if removals := [name for name in state["removals"] if not name.startswith("lib") or name.startswith("libvirt")]:
            yield f"apt would remove {first_few(removals, 20)} to install the packages. Upgrade or remove those packages first."

    def _is_moved(self, port: Mapping[str, Any]) -> bool:
        """Return whether an evacuation moves a gateway port: the collection created it, or the user has listed it."""
        return bool(port["managed"]) or gateway_name(port) in (
            self.options.ha_chassis_groups if port["group"] else self.options.router_ports
        )

    def _gateway_hosts(self, ports: Iterable[Mapping[str, Any]]) -> set[str]:
        """Return the hosts that are an active or standby gateway of one of the ports."""
        names = {each["name"] for port in ports for each in port["chassis"]}
        return {host for host, name in self.chassis.items() if name in names}

    @cached_property
    def gateways(self) -> tuple[set[str], set[str]]:
        """Return the gateway hosts that can be evacuated, and those that are the only gateway of a router port."""
        ports = list(filter(self._is_moved, self.membership["gateways"]))
        registered = {each["name"] for each in self.membership["chassis"] if each["registered"]}
        in_service = registered - set(self.membership["evacuated"])
        groups = [
            {each["name"] for each in port["chassis"]} & registered | in_service.intersection(port.get("standby", ())) for port in ports
        ]
        members = {name for group in groups for name in group} - set(self.membership["evacuated"])
        unfinished = {host for host in self.chassis if self.states[host]["progress"]["evacuated"]}
        # A host that an interrupted run has evacuated returns to its groups before the next host leaves them.
        returning = {self.chassis[host] for host in unfinished}
        refilled = {name for each in self.membership["chassis"] if each["name"] in returning for name in each["left"]}
        refilled |= {gateway_name(port) for port in ports if returning.intersection(port.get("standby", ()))}
        irreplaceable = {
            name for port, group in zip(ports, groups) for name in group if len(group) == 1 and gateway_name(port) not in refilled
        }
        alone = {host for host, name in self.chassis.items() if name in irreplaceable}
        # The record precedes the move, which may have been refused. Only a host that did leave its groups must return in any case.
        away = {host for host in unfinished if self.chassis[host] in self.membership["evacuated"]}
        candidates = {host for host, name in self.chassis.items() if name in members} | unfinished
        return (candidates - alone) | away, alone

    def _batches(self, hosts: list[str], exclusive: Iterable[str] = ()) -> list[list[str]]:
        """Split hosts into batches. The first host is a canary, and a batch holds at most one exclusive host."""
        batches: list[list[str]] = []
        single = set(exclusive)
        for host in hosts:
            if len(batches) < 2 or len(batches[-1]) >= self.options.batch_size or (host in single and single.intersection(batches[-1])):
                batches.append([])
            batches[-1].append(host)
        return batches

    def _order(self) -> list[str]:
        """Return the order of the four phases that switch OVN to the target version."""
        convert = any(database["convert"] for _name, database in self._databases())
        if self.options.rollback:
            # An older ovn-northd works with a newer schema, and removes the southbound data that its own schema does not allow.
            return ["northd", "controllers", "schemas", "databases"] if convert else ["databases", "schemas", "northd", "controllers"]
        # A conversion crashes RAFT members that still run Open vSwitch 3.1, so they restart first. A standalone server is converted
        # online first, because ovn-ctl would convert it at startup and fall back to an empty database on failure.
        central = ["databases", "schemas", "northd"] if len(self.central) > 1 else ["schemas", "databases", "northd"]
        return ["controllers", *central] if self.procedure[0] == ROLLING else [*central, "controllers"]

    def _leadership(self, host: str) -> int:
        """Return a sort key: stopped servers first, then followers, then leaders."""
        return sum(each["leader"] for each in self.states[host]["databases"].values()) if host in self.serving else -1

    def phases(self, name: str) -> dict[str, list[list[str]]]:
        """Return the batches of hosts that each phase still has to process, in order."""
        work = {
            "controllers": self._batches(self._pending("ovn-", CONTROLLER)),
            "databases": [[host] for host in sorted(self._pending("openvswitch-", *DATABASE_SERVERS), key=self._leadership)],
            "schemas": [self.serving[:1]] if any(database["convert"] for _name, database in self._databases()) else [],
            # All at once, so that the active role cannot return to the previous version.
            "northd": [self._pending("ovn-", NORTHD)],
        }
        phases = {
            "install": [
                [
                    host
                    for host, state in self.states.items()
                    if state["changes"]
                    or state["progress"]["step"] == "install"
                    or self.overrides(host).items() - state["settings"].items()
                ]
            ],
            **{step: work[step] for step in self._order()},
            "settings": [[host for host in self.chassis if self.overrides(host) or self.states[host]["progress"]["settings"]]],
        }
        switches = set(self._pending("openvswitch-", *SWITCH, *CHASSIS_SERVICES))
        upgrades = self.active or switches or any(map(any, phases.values()))
        tasks = self.options.tasks and not self.options.rollback and (upgrades or self.options.tasks_always)
        progress = {host: state["progress"] for host, state in self.states.items() if state["running"]}
        hosts = [
            host
            for host, each in progress.items()
            if host in switches or each["maintenance"] == "started" or (tasks and (each["name"], each["maintenance"]) != (name, "done"))
        ]
        hosts.sort(key=lambda host: (not progress[host]["evacuated"], progress[host]["maintenance"] != "started", self._leadership(host)))
        # Gateways that are not evacuated also restart one at a time, because each may be the last gateway of another host's networks.
        phases["hosts"] = self._batches(hosts, {*self.central, *self.gateways[0], *self._gateway_hosts(self.membership["gateways"])})
        return {step: [batch for batch in batches if batch] for step, batches in phases.items()}

    @cached_property
    def _ovn_pending(self) -> bool:
        return bool(self._pending("ovn-", CONTROLLER) or self._pending("ovn-", NORTHD))

    def overrides(self, host: str) -> dict[str, str]:
        """Return the chassis settings that the host needs while OVN daemons restart."""
        current = self.states[host]["settings"]
        if not current or not self._ovn_pending:
            return {}
        wait = release(self.target) <= WAIT_UNTIL and current.get(WAIT_BEFORE_CLEAR, "0") == "0"
        pinning = {} if self.procedure[0] == ROLLING else {PIN: "true", PINNED_BY_UPGRADE: "true"}
        return {**pinning, **({WAIT_BEFORE_CLEAR: WAIT_MILLISECONDS} if wait else {})}

    @cached_property
    def frozen(self) -> list[str]:
        """Return the hosts that ignore all changes once they are pinned. Pinning compares the whole version, including the point release."""
        northd = self._versions(NORTHD)
        return [host for host in self.chassis if self.procedure[0] != ROLLING and self.states[host]["running"][CONTROLLER] not in northd]

    def _verified_chassis(self, step: str, batch: list[str]) -> list[str] | None:
        """Return the chassis that must apply a change after a batch, or None if not even ovn-northd is certain to work yet."""
        if step in ("controllers", "hosts", "settings"):
            return [self.chassis[host] for host in batch if self.chassis.get(host)]
        if step == "northd":
            return list(self.chassis.values()) if self.procedure[0] == ROLLING else []
        return None

    def _verified_first(self, unconverted: bool) -> list[str] | None:
        """Return the chassis that must work before the first step, so that repeating a run does not bypass a failed health check."""
        northd = self._versions(NORTHD)
        # A new ovn-northd cannot write to the old schema. Only continuing the upgrade repairs that.
        if self.options.rollback or len(northd) > 1 or (unconverted and self.target in northd):
            return None
        return [name for host, name in self.chassis.items() if host not in self.frozen]

    def _handovers(self, batches: list[list[str]]) -> list[str]:
        """Return the chassis whose evacuation can be tested in advance. Otherwise, the run itself may have to repair their successors."""
        if self.options.rollback or self.frozen or any(state["progress"]["evacuated"] for state in self.states.values()):
            return []
        return [self.chassis[host] for batch in batches for host in batch if host in self.gateways[0]]

    def _pauses_aging(self, step: str) -> bool:
        """Return whether pinning can keep a gateway from renewing and learning MAC addresses during a phase."""
        if self.procedure[0] == ROLLING or self._versions(CONTROLLER, NORTHD) == {self.target}:
            return False
        if step == "install":
            active = {port.get("active_chassis") for port in self.membership["gateways"]}
            return any(self.chassis[host] in active for host in self.frozen)
        return step in ("northd", "controllers")

    def _phase(self, step: str, batches: list[list[str]]) -> dict[str, Any]:
        """Describe a phase for the playbook. The health check of a batch is listed under its first host."""
        return {
            "step": step,
            "title": TITLES[step],
            "hosts": [host for batch in batches for host in batch],
            "serial": [*map(len, batches)] or [1],
            "verify": {batch[0]: self._verified_chassis(step, batch) for batch in batches},
            "label": f"({step})",
            "northd_version": self.target if step == "northd" else "",
            "pause_aging": self._pauses_aging(step),
            "resume_aging_after": batches[-1] if batches and step == "controllers" and self.procedure[0] != ROLLING else [],
        }

    def _version_lines(self) -> Iterator[str]:
        hosts: dict[str, list[str]] = {}
        for host, state in self.states.items():
            ovn, ovs = (
                "/".join(sorted({state["running"].get(name, "") for name in names} - {""})) or "-"
                for names in ((CONTROLLER, NORTHD), (*SWITCH, *DATABASE_SERVERS))
            )
            hosts.setdefault(f"OVN {ovn} -> {state['target_ovn']}, Open vSwitch {ovs} -> {state['target_ovs']}", []).append(host)
        yield from (f"{text} on {', '.join(names)}" for text, names in hosts.items())
        yield from dict.fromkeys(f"{name} schema {each['schema']} -> {each['target_schema']}" for name, each in self._databases())

    def _package_notes(self) -> Iterator[str]:
        if held := sorted({name for state in self.states.values() for name in state.get("held", ())}):
            yield f"These packages are installed although they are on hold, and stay on hold: {', '.join(held)}."
        if hosts := [host for host, state in self.states.items() if state["outdated"]]:
            yield f"Daemons on {first_few(hosts)} need a restart, because they do not run the installed programs or libraries."

    def _pinning_notes(self) -> Iterator[str]:
        if self.procedure[0] != ROLLING and self._ovn_pending:
            yield "After ovn-northd has restarted, a chassis ignores ACL changes, new ports and gateway failover until its ovn-controller restarts."
            if self._pauses_aging("northd"):
                yield (
                    "Meanwhile, gateways learn no MAC addresses, so the playbook sets mac_binding_age_threshold to 0 on the collection's "
                    "routers. A network that has not learned the upstream router's MAC address by then has no external connectivity."
                )
            if self.frozen:
                yield (
                    f"ovn-controller on {', '.join(self.frozen)} does not run exactly the same version as ovn-northd. On these hosts, ACL changes, "
                    "new ports and gateway failover do not work from the install phase until both daemons run the target version."
                )

    def _notes(self, phases: dict[str, list[list[str]]]) -> Iterator[str]:
        if len(self.central) < 3 and phases["databases"]:
            yield "With fewer than three central hosts, the databases are unavailable while a server restarts. Traffic is not affected."
        for host in sorted(self.gateways[1]) if phases["hosts"] else ():
            yield f"{host} is the only gateway of a network and is not evacuated. That network has no external connectivity while the host restarts."
        unmoved = [port for port in self.membership["gateways"] if not self._is_moved(port)]
        restarting = {host for batch in phases["hosts"] for host in batch}
        if names := sorted({gateway_name(port) for port in unmoved if self._gateway_hosts([port]) & restarting}):
            yield (
                "The gateways of these HA chassis groups and router ports are not moved before a host restarts, because the collection did not "
                f"create them: {', '.join(names)}. To move them, list them in ovn_evacuate_ha_chassis_groups or ovn_evacuate_router_ports."
            )
        for host, state in self.states.items():
            yield from (
                f"Disk space is low on {host}: {disk['path']} has {disk['free'] >> 20} MiB free." for disk in state["disks"] if is_low(disk)
            )
        for host in self.skipped:
            yield f"The packages of the interconnection database host {host} are not changed, because other sites depend on them."
        for key in KEYS:
            users = (
                state for state in self.states.values() if key.key in state["settings"] and key.key not in state["progress"]["settings"]
            )
            if key.until and release(self.target) > release(key.until) and any(users):
                yield f"OVN {self.target} ignores the chassis setting {key.option}: {key.instead}."

    def _resumed_backup(self, phases: dict[str, list[list[str]]], postponed: list[str], timestamp: str) -> str:
        """Return the name of the backup that a resumed run needs, or an empty string. The first backup may be weeks old by now."""
        if not any(phases[step] and step not in postponed for step in ("databases", "schemas")):
            return ""
        event = "rollback" if self.options.rollback else "conversion" if phases["schemas"] else "restart"
        return f"before-{event}-{timestamp}"

    def plan(self, timestamp: str) -> dict[str, Any]:
        """Return the plan for the playbook, or only the errors if there are any."""
        if errors := list(dict.fromkeys(map(str, self.errors()))):
            return {"errors": errors}
        unfinished = [each["name"] for each in self.active if each["rollback"] == self.options.rollback]
        name = max(unfinished, default=f"before-{'rollback' if self.options.rollback else 'upgrade'}-{timestamp}")
        phases = self.phases(name)
        needed, steps = bool(self.active) or any(phases.values()), list(phases)
        postponed = steps[steps.index(self.options.stop_after) + 1 :] if self.options.stop_after else []
        backup = self._resumed_backup(phases, postponed, timestamp) if unfinished else name
        summary = (
            [
                f"The procedure is {self.procedure[0]}, because {self.procedure[1]}.",
                *([f"This run continues an earlier run, whose database backup is named {name}."] if unfinished else []),
                *([f"The database backup is named {backup}."] if backup else []),
                *(
                    f"Phase {step}{' (postponed)' * (step in postponed)} - {TITLES[step]} - {', then '.join(map(' + '.join, batches))}"
                    for step, batches in phases.items()
                    if batches
                ),
                *self._package_notes(),
                *self._pinning_notes(),
                *self._notes(phases),
            ]
            if needed
            else ["All hosts already run the target versions."]
        )
        if self.options.tasks and (self.options.rollback or not needed):
            summary.append(
                "The tasks in ovn_upgrade_tasks are skipped, because they run only as part of an upgrade, or with ovn_upgrade_tasks_always."
            )
        return {
            "errors": [],
            "name": name,
            "backup": backup,
            "procedure": self.procedure[0],
            "summary": [*self._version_lines(), *summary],
            "hosts": list(self.states) if needed else [],
            "finish": list(self.states) if needed and not self.options.stop_after else [],
            "phases": [self._phase(step, [] if step in postponed else batches) for step, batches in phases.items()],
            "overrides": {host: self.overrides(host) for host in self.states},
            "evacuate": sorted(self.gateways[0]),
            "handovers": [] if "hosts" in postponed else self._handovers(phases["hosts"]),
            "serving": self.serving,
            "chassis": [each for each in self.chassis.values() if each],
            "pinned": [name for host, name in self.chassis.items() if name and PIN in self.overrides(host)],
            "verify_first": self._verified_first(bool(phases["schemas"])),
        }


def upgrade_plan(states: Mapping[str, dict[str, Any]], membership: Mapping[str, Any], timestamp: str, **options: Any) -> dict[str, Any]:
    """Return the remaining steps of an upgrade or rollback."""
    return Planner(dict(states), membership, Options(**options)).plan(timestamp)
