# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep the playbooks from moving a working network to a gateway whose uplink has no carrier.

Only a definite failure of the new gateway counts, and only while the current one has a carrier. Whatever cannot be read is unknown.
"""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass, field
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.health.carrier import FAILED, UNKNOWN, UP

from ..contract.step import Context, PlanError, Result, StepResult
from ..reports.health.forwarding import STATES
from ..runtime import run_state
from ..settings.site import Site
from ..summary import journal
from . import handover
from .deployment import forget_unreachable
from .gateway_moves import Move, Prediction
from .gateways import new_gateways, uplink_moves
from .status import attempt, uplink_test, without_daemons

STATE: run_state.Key[dict[str, Any]] = run_state.Key("run/carrier")
# By host: its change and its system ID, from announce() until plan().
ANNOUNCED: run_state.Key[dict[str, str]] = run_state.Key("run/carrier.announced")
DAEMONS = ["controller", "vswitchd", "ovsdb"]
# The seconds for which a gateway in service may lack its carrier. A returning host gets the playbook's timeout.
FLAP = 2
# The seconds between two reads of the reports of uplink failover.
POLL = 3
RETURNING = ("join", "rejoin", "return")
FORCE = "To accept the outage, add -e ovn_evacuate_force=true."


@dataclass
class Check:
    """What the steps share. All names are system IDs."""

    moves: list[Move] = field(default_factory=list)
    # The chassis that leave or return, and the inventory host of each chassis.
    chosen: list[str] = field(default_factory=list)
    hosts: dict[str, str] = field(default_factory=dict)
    # The option `uplinks` of health_info, by name.
    uplinks: dict[str, dict[str, Any]] = field(default_factory=dict)
    returning: bool = False
    # The uplinks in the subset `carrier` of each chassis that was contacted. They are empty if it could not be read.
    readings: dict[str, dict[str, Any]] = field(default_factory=dict)

    @classmethod
    def load(cls, site: Site) -> Check:
        saved = run_state.load(STATE.of(site.host.name), {"moves": []})
        return cls(**{**saved, "moves": [Move(**each) for each in saved["moves"]]})

    def save(self, site: Site) -> None:
        run_state.save(STATE.of(site.host.name), asdict(self))

    @property
    def is_switching(self) -> bool:
        """Whether the networks move to other uplinks."""
        return any(move.old_uplink for move in self.moves)

    def state(self, chassis: str, uplink: str) -> str:
        return str(self.readings.get(chassis, {}).get(uplink, {}).get("state", UNKNOWN))

    def relevant_uplinks(self, chassis: str) -> list[str]:
        """Return the uplinks of a chassis that can still decide a move, so that no host is contacted in vain."""

        def may_be(state: str, name: str, uplink: str) -> bool:
            return name not in self.readings or self.state(name, uplink) == state

        if self.is_switching:
            old = {move.old_uplink for move in self.moves if chassis == move.source}
            return sorted(old | {move.uplink for move in self.moves if chassis in move.targets})
        return sorted(
            {
                move.uplink
                for move in self.moves
                if chassis in (move.source, *move.targets, *move.leaving)
                and may_be(UP, move.source, move.uplink)
                and (chassis in self.chosen or any(may_be(FAILED, name, move.uplink) for name in move.targets))
            }
        )

    def working_moves(self) -> list[Move]:
        if self.is_switching:  # The old uplink may be a managed bridge, whose state is always unknown.
            return [move for move in self.moves if self.readings.get(move.source) and self.state(move.source, move.old_uplink) != FAILED]
        return [move for move in self.moves if self.state(move.source, move.uplink) == UP]

    def outages(self) -> Iterator[tuple[str, Move]]:
        """Yield each chassis without carrier that would end up as the gateway of a working network."""
        for move in self.working_moves():
            for name in move.targets:
                if self.state(name, move.uplink) != FAILED:
                    break
                yield name, move

    def first(self) -> list[str]:
        """Return the chosen chassis that must change before the others, so that no network passes through one without carrier."""
        failed = {
            name for move in self.working_moves() for name in (*move.leaving, *move.targets) if self.state(name, move.uplink) == FAILED
        }
        return [name for name in self.chosen if failed and (name in failed) != self.returning]

    def host(self, chassis: str) -> str:
        return self.hosts.get(chassis, chassis)


def announce(context: Context) -> None:
    """Record that this host takes part in the option `change`. A user's condition may exclude other hosts of the batch."""
    host = context.site.host
    run_state.save(ANNOUNCED.of(host.name), {context.options["change"]: host.system_id})


def _take_announced(site: Site, change: str) -> list[str]:
    chassis = []
    for key in map(ANNOUNCED.of, site.hosts.batch):
        if name := run_state.load(key, {}).get(change):
            chassis.append(name)
            run_state.discard(key)
    return chassis


class Probes(handover.Planned):
    probes: list[dict[str, str]]


def plan(context: Context) -> Probes:
    """Return the `probes`: the hosts whose uplinks may have to be read, and the `handover` of the NAT state.

    The option `chassis` lists further system IDs besides the announced ones. They all `change` in one of these ways:

    * leave: all of them leave their groups.
    * leave_in_turn: each one leaves, and is back before the next one does.
    * join: the site playbook adds them to groups. They count as returning, but that playbook plans its own handover.
    * switch: the site playbook moves their networks to another uplink.
    * rejoin: they join the groups that they left.
    * return: likewise, but with the result of plan.gateways.plan_return that each host has registered.
    """
    site, check, planned = context.site, Check(), {}
    chassis = [*_take_announced(site, context.options["change"]), *context.options["chassis"]]
    is_forced = bool(chassis) and context.options["change"] != "switch" and site.variables.flag("ovn_evacuate_force")
    hands_over = context.options["change"] not in ("join", "switch")
    if chassis and (not is_forced or hands_over and handover.is_enabled(site)):
        waits = context.options["change"] in RETURNING and not (is_forced or site.run.check_mode)
        info = _read_networks(context, chassis if waits else [])
        # The task that changes the groups reports unavailable databases.
        if "membership" in info:
            check = _predict(site, info, chassis, context.options["change"])
            planned = handover.plan(site, check.moves, info["membership"], check.returning) if hands_over else {}
    check = Check() if is_forced else check
    check.save(site)
    involved = {name for move in check.moves for name in (move.source, *move.targets, *move.leaving)}
    ordered = sorted(involved.intersection(check.hosts), key=lambda name: (name not in check.chosen, name))
    return {"probes": [{"chassis": name, "host": check.hosts[name]} for name in ordered], "handover": planned}


def _read_networks(context: Context, returning: list[Any]) -> Result:
    """Return the networks once the returning chassis report no failure of an uplink in use, or after the option `timeout`.

    A host that boots before its link is up reports a failure until the hold time has passed. If it joined meanwhile, it could not relieve
    the next host of an upgrade, and its networks would not return to it.
    """
    started = time.monotonic()
    while True:
        info = attempt(context, "networks_info", {"document_only": True, "membership": True, **context.site.db.connections})
        membership = info.get("membership", {})
        failed = {uplink for name in returning for uplink in membership.get("failed_uplinks", {}).get(str(name), ())}
        is_held = any(group["uplink"] in failed for group in membership.get("gateways", ()))
        if not is_held or time.monotonic() - started >= float(context.options["timeout"]):
            return info
        time.sleep(POLL)


def _predict(site: Site, info: Result, chassis: list[Any], change: str) -> Check:
    prediction, chosen = Prediction(info), [str(name) for name in chassis]
    hosts = dict(handover.chassis_hosts(site))
    if change == "leave":
        moves = list(prediction.leaving(chosen))
    elif change == "leave_in_turn":
        moves = [move for name in chosen for move in prediction.leaving([name])]
    elif change == "join":
        moves = list(prediction.joining(new_gateways(site)))
    elif change == "switch":
        moves = uplink_moves(site)
    elif change == "rejoin":
        moves = list(prediction.returning(dict.fromkeys(chosen, ()), {}))
    else:
        planned = {name: site.hostvars[hosts[name]].value("__network_planned", {}) for name in chosen if name in hosts}
        joins, leaves = ({name: each[key] for name, each in planned.items() if key in each} for key in ("joins", "leaves"))
        moves = list(prediction.returning(joins, leaves))
    # The database does not know an uplink before its first network.
    known = [*info["document"].get("uplinks", ()), *(site.resources.uplinks if change == "switch" else ())]
    uplinks = {each["name"]: uplink_test(each) for each in known}
    return Check(moves, chosen, hosts, uplinks, returning=change in RETURNING)


def read(context: Context) -> None:
    """Read the uplinks of the option `chassis`, to whose host the task is delegated. The option `timeout` applies to a returning one."""
    site, chassis = context.site, str(context.options["chassis"])
    check = Check.load(site)
    if not (uplinks := check.relevant_uplinks(chassis)):
        return
    host = check.hosts[chassis]
    # A second connection timeout would delay the evacuation of a dead host.
    result = {} if host in journal.connection_errors() else attempt(context, "health_info", _arguments(context, check, chassis, uplinks))
    if result.get("unreachable"):
        # The playbook does not need this host, so the failure must not affect its later tasks or its summary.
        forget_unreachable({host})
        run_state.append(handover.UNREACHABLE, chassis)
    carrier = result.get("carrier", {})
    is_running = result.get("controller", {"state": "running"})["state"] == "running"
    check.readings[chassis] = carrier["uplinks"] if is_running and carrier.get("system_id") == chassis else {}
    check.save(site)


def _arguments(context: Context, check: Check, chassis: str, uplinks: list[str]) -> dict[str, Any]:
    site = context.site
    variables = site.hostvars[check.hosts[chassis]]
    connection = variables.optional("ovn_ovs_connection") or None
    subsets = [*DAEMONS, "carrier"]
    starts = (check.returning or check.is_switching) and chassis in check.chosen and not site.run.check_mode
    return {
        **({"gather": subsets} if variables.flag("ovn_manage_services", True) else without_daemons(subsets, connection)),
        "uplinks": [check.uplinks[name] for name in uplinks if name in check.uplinks],
        "wait_timeout": context.options["timeout"] if starts else FLAP,
        "ovs_connection": connection,
    }


class Verdict(StepResult):
    rejected: dict[str, str]
    first: list[str]


def evaluate(context: Context) -> Verdict:
    """Fail if chassis cannot leave. Return the error of each `rejected` returning chassis, and those that must change `first`."""
    check = Check.load(context.site)
    errors = _errors(check)
    if errors and check.is_switching and not context.site.run.check_mode:
        raise PlanError(" ".join([*errors.values(), "To accept the outage, add -e ovn_networks_force=true. No network was changed."]))
    if errors and not (check.returning or check.is_switching):
        raise PlanError(" ".join([*errors.values(), FORCE, UNTOUCHED]))
    if errors and context.site.run.check_mode:
        # A real run first configures the uplinks, which can set an interface up or replace it.
        journal.warn(" ".join([*errors.values(), "A real run fails unless it finds a carrier."]))
        errors = {}
    if unread := {move.targets[0] for move in check.working_moves() if not check.readings.get(move.targets[0])}:
        journal.warn(f"Cannot read the uplinks of {first_few(sorted(map(check.host, unread)))}, so their carrier was not verified.")
    rejected = {name: f"{error} {FORCE}" for name, error in errors.items()}
    for error in rejected.values():
        journal.notice(error)
    return {"rejected": rejected, "first": check.first()}


def _errors(check: Check) -> dict[str, str]:
    """Return the problem and the remedy for each chassis without carrier."""
    outages: dict[str, list[Move]] = {}
    for name, move in check.outages():
        outages.setdefault(name, []).append(move)
    errors = {}
    for name, moves in sorted(outages.items()):
        host, networks = check.host(name), first_few(sorted({move.network for move in moves}))
        failures = "; ".join(_failure(uplink, check.readings[name][uplink]) for uplink in sorted({move.uplink for move in moves}))
        alternative = (
            "and run the playbook again. Until then, the host is not a gateway" if check.returning else f"or evacuate {host} first"
        )
        change = f"{networks} to another uplink of {host}" if check.is_switching else f"the gateway of {networks} to {host}"
        errors[name] = (
            f"Moving {change} would cut off external traffic, because its {failures}. "
            f"Check the interface, the cable and the switch port, {alternative}."
        )
    return errors


def _failure(uplink: str, reading: Mapping[str, Any]) -> str:
    interfaces = first_few([f"{link['name']} {STATES[link['state']]}" for link in reading["interfaces"]])
    return f"uplink {uplink} does not work ({interfaces})"
