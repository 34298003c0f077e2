# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide whose NAT state is copied around a planned gateway move. roles/common/tasks/begin_handover.yml performs the copy."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError, first_few

from ..contract.step import Context, Result, StepResult
from ..runtime import run_state
from ..settings.exports import exported
from ..settings.site import RoleSettings, Site
from ..summary import journal
from .gateway_moves import Move, Prediction
from .status import attempt

# For the current move: the hosts on which a copy has failed, and the chassis that the carrier check could not reach.
FAILED: run_state.Log[str] = run_state.Log("run/handover.failed")
UNREACHABLE: run_state.Log[str] = run_state.Log("run/handover.unreachable")


class Planned(StepResult):
    # Empty if there is nothing to copy or to clean up.
    handover: dict[str, Any]


def is_enabled(site: Site) -> bool:
    """Return whether a real run copies the NAT state."""
    return not site.run.check_mode and site.run.hands_over


def chassis_hosts(site: Site) -> Iterator[tuple[str, str]]:
    """Yield the system ID and name of each chassis host. An ID may need the facts of a host that is down."""
    for host in site.hosts.chassis:
        try:
            yield site.hosts.system_ids_of([host])[host], host
        except (AnsibleError, OvnError, UndefinedError):
            continue


def plan(site: Site, moves: Iterable[Move], membership: Result, returning: bool = False) -> dict[str, Any]:
    """Return the `moves` for the module _handover_ports, the inventory `hosts` by system ID, and the `foreign` chassis that have none."""
    options = {
        move.network: {
            "network": move.network,
            "source": move.source,
            "passing": move.targets if returning else [name for name in move.leaving if name != move.source],
            "ranked": [] if returning else [*move.targets, *move.fallbacks],
        }
        for move in (moves if is_enabled(site) else ())
    }
    if site.run.check_mode or not (options or membership.get("temporary_groups")):
        return {}
    run_state.discard(FAILED)
    run_state.discard(UNREACHABLE)
    names = {name for each in options.values() for name in (each["source"], *each["passing"], *each["ranked"])}
    hosts = {name: host for name, host in chassis_hosts(site) if name in names}
    return {"moves": list(options.values()), "hosts": hosts, "foreign": sorted(names - hosts.keys())}


class Handover(RoleSettings):
    """Reads a result of plan() from the variable common_handover."""

    @exported
    def unreachable(self) -> list[str]:
        """The chassis that are not in the inventory, or to which this run has failed to connect."""
        planned, errors = self.variables["common_handover"], journal.connection_errors()
        return [*planned["foreign"], *run_state.items(UNREACHABLE), *(name for name, host in planned["hosts"].items() if host in errors)]


def record_failure(host: str, problem: str) -> None:
    """Keep later copies of this move away from a host. Only the first failure causes a warning."""
    if not run_state.items(FAILED):
        journal.warn(f"Established connections can break, because the NAT state cannot be copied {problem}")
    run_state.append(FAILED, host)


def give_up(context: Context) -> None:
    """Report a copy that failed outside its action, and skip the later ones."""
    hosts = sorted(context.site.variables["common_handover"]["hosts"].values())
    for host in hosts:
        record_failure(host, f"between {first_few(hosts)}: a host does not finish in time, or its connection variables are invalid.")


def plan_removals(context: Context) -> Planned:
    """Plan for the option `chassis`, which is a part of the result of plan.gateways.plan_removals."""
    site, removals = context.site, context.options["chassis"]
    info = attempt(context, "networks_info", {"document_only": True, "membership": True, **site.db.connections}) if is_enabled(site) else {}
    if "membership" not in info:
        return {"handover": {}}
    prediction, moves = Prediction(info), []
    for network in {group["network"] for group in info["membership"]["gateways"]}:
        leaving = [each["name"] for each in removals if network in each.get("networks", [network])]
        moves += [move for move in prediction.leaving(leaving) if move.network == network]
    return {"handover": plan(site, moves, info["membership"])}
