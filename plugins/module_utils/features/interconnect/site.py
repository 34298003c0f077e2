# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interconnect task: register a site and manage its peerings, or remove the site.

Each database is written in its own transactions. Their order lets the next run complete an interrupted task.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field
from typing import Any

from ...arguments import REPORT, STATE, merge
from ...errors import Fault, InvalidInput, NotReached, Unreachable, having_done
from ...model import northbound, southbound
from ...model.marks import INTERCONNECT_MARK, SITE_MARK
from ...model.rows import Want
from ...ovsdb.session import Session
from ...ovsdb.watch import require_library, watch_until
from ...reconcile.engine import reconcile
from ...reconcile.summary import together
from . import changes, client, state
from .changes import Change
from .layout import Choice
from .peering import OPTIONS, Peering, chassis_faults, intersection, parse_peerings, site_name_faults
from .state import Site

ARGUMENTS = merge(
    {
        "site": {"type": "str"},
        "peers": {"type": "list", "elements": "dict", "options": OPTIONS, "default": []},
        "gateways": {"type": "list", "elements": "str"},
        "witnesses": {"type": "list", "elements": "str"},
        "cold_standby": {"type": "bool"},
        "central_chassis": {"type": "str"},
        "origin": {"type": "str", "default": "task"},
        "prune": {"type": "bool", "default": False},
        "force": {"type": "bool", "default": False},
        "wait_timeout": {"type": "int", "default": 60},
    },
    STATE,
    REPORT,
    state.ARGUMENTS,
)
RULES = {"required_if": [("state", "present", ["site"])]}
TABLES = {
    "OVN_Northbound": northbound.TABLES,
    "OVN_Southbound": southbound.TABLES,
    client.IC_NORTHBOUND: client.IC_NB_TABLES,
    client.IC_SOUTHBOUND: client.IC_SB_TABLES,
}


@dataclass
class Writer:
    """Runs the transactions of a task and combines their results. After the first change, C(stack) makes errors mention it."""

    check_mode: bool
    stack: ExitStack
    results: list[dict[str, Any]] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def write(self, session: Session, program: Callable[[Session], Want], adopt: bool = False) -> None:
        """Reconcile one database. C(adopt) allows deleting the routes that ovn-ic has learned."""
        outcome = reconcile(session, TABLES[session.database], program, owner=changes.OWNER, adopt=adopt, check_mode=self.check_mode)
        if outcome.changed:
            self.results.append(outcome.result())
            if not self.check_mode:
                self.stack.enter_context(having_done("The interconnection was partly updated."))

    def result(self) -> dict[str, Any]:
        """Return the combined result."""
        lists = {key: [item for each in self.results for item in each[key]] for key in ("diff", "commands")}
        return {
            "changed": bool(self.results),
            "plan": together(*(each["plan"] for each in self.results)),
            **lists,
            "warnings": self.warnings,
        }


def run_interconnect(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the interconnect module and return its result."""
    joining = params["state"] == "present"
    if joining and (faults := list(site_name_faults("site", params["site"]))):
        raise InvalidInput(faults)
    present, absent = parse_peerings(params["site"], params["peers"] if joining else [], "peers", params["origin"])
    name, stored = state.read_membership(params)
    if name and params["site"] not in (None, name):
        raise InvalidInput(
            [
                Fault(
                    "site",
                    (
                        f"this site is already named {name}, not {params['site']}. Use that name, or remove the site from the interconnection first."
                    ),
                )
            ]
        )
    with ExitStack() as stack:
        writer = Writer(check_mode, stack)
        if not (joining or stored):
            return {**writer.result(), "enabled_gateways": []}
        site = stack.enter_context(state.open_site(name or params["site"], params, stored))
        chassis = state.read_chassis(site.sb)
        if joining:
            _validate_names(site, chassis, is_new=not (name or params["force"]))
            _apply(_plan(site, present, absent, params, writer), writer, params["wait_timeout"])
        else:
            _leave(site, writer, params["force"])
        return {**writer.result(), "enabled_gateways": sorted(each for each in chassis if chassis[each])}


def _validate_names(site: Site, chassis: dict[str, bool], is_new: bool) -> None:
    gateways = state.read_gateways(site.ic_sb)
    faults = list(chassis_faults("site", site.name, chassis, gateways))
    registered = sorted(name for name, owner in gateways.items() if owner == site.name)
    if is_new and registered and chassis.keys().isdisjoint(registered):
        faults.append(
            Fault(
                "site",
                (
                    f"another site with the gateways {', '.join(registered)} is already named {site.name}. Choose another name. "
                    "If this site replaces that one, set force: true (-e ovn_interconnect_force=true)."
                ),
            )
        )
    if faults:
        raise InvalidInput(faults)


def _plan(site: Site, present: list[Peering], absent: list[Peering], params: dict[str, Any], writer: Writer) -> Change:
    """Return the change, including the deletion of pruned peerings and of those whose network no longer exists."""
    listed = {each.switch for each in (*present, *absent)}
    unlisted = [each for name, each in sorted(state.read_peerings(site, state.read_switches(site.ic_nb)).items()) if name not in listed]
    existing = state.read_networks(site.nb, {each.network for each in unlisted}, ())
    obsolete = [each for each in unlisted if each.network not in existing or params["prune"] and each.origin == params["origin"]]
    writer.warnings += [
        f"The {each} is no longer listed. To delete it, list it with state: absent, or set prune: true "
        "(in playbooks, define ovn_interconnect_peers and add -e ovn_prune=true)."
        for each in unlisted
        if each not in obsolete and each.origin == params["origin"] != "task"
    ]
    networks = state.read_networks(site.nb, {each.network for each in present}, listed | {each.switch for each in obsolete})
    missing = [each for each in present if each.network not in networks]
    if missing and not writer.check_mode:
        raise InvalidInput(
            [
                Fault(f"{each.path}.network", f"there is no network {each.network} with a subnet. Create it first, or correct the name.")
                for each in missing
            ]
        )
    for each in missing:
        writer.warnings.append(f"Network {each.network} does not exist yet. Check mode assumes that an earlier task creates it.")
        writer.results.append({"plan": together(), "diff": [{"prepared": f"Create the {each}.\n"}], "commands": []})
    choice = Choice(params["gateways"], params["witnesses"], params["cold_standby"], params["central_chassis"])
    return Change(site, [each for each in present if each not in missing], absent + obsolete, networks, choice)


def _apply(change: Change, writer: Writer, timeout: int) -> None:
    site = change.site
    if not writer.check_mode:
        require_library()
    writer.write(site.ic_nb, change.transit_switches)
    writer.write(site.nb, lambda _: changes.membership(site, joined=True))
    if not writer.check_mode:
        wanted = {each.switch for each in change.present}
        _await(site.nb, "Logical_Switch", "name", wanted.issubset, timeout, "create the transit switches")
        # The other site may have published its subnets during the wait.
        writer.write(site.ic_nb, change.transit_switches)
    writer.write(site.nb, change.northbound, adopt=True)
    writer.warnings += [
        f"{name} is no longer a gateway to other sites, but a cold standby. Its crash does not stop the peerings, but it takes over only "
        "when you evacuate the gateway, even before a clean reboot. To keep both gateways, set cold_standby: false (in playbooks, "
        "ovn_max_gateways: 2)."
        for name in sorted(change.new_standbys)
    ]
    left = [name for name, marks in change.switches.items() if INTERCONNECT_MARK in marks and SITE_MARK + site.name not in marks]
    if left and not writer.check_mode:
        _await(
            site.ic_sb,
            "Port_Binding",
            "logical_port",
            {f"{name}-{site.name}" for name in left}.isdisjoint,
            timeout,
            "withdraw the deleted ports",
        )
    # Check mode cannot predict which routes ovn-ic withdraws itself, but it reports those that an interrupted task left.
    if left and not (writer.check_mode and writer.results):
        writer.write(site.ic_sb, lambda _: changes.stale_routes(site, left))
    writer.warnings += [*map(str, change.stored_overlaps()), *_incomplete(change, writer.check_mode)]


def _await(session: Session, table: str, column: str, is_done: Callable[[set[str]], bool], timeout: int, goal: str) -> None:
    """Wait until ovn-ic has brought the values of a column to the expected state."""
    if is_done({each[column] for each in state.select(session, table, column)}):
        return
    if not watch_until(session, {table: [column]}, lambda tables: is_done({getattr(each, column) for each in tables[table]}), timeout):
        raise NotReached(
            f"Timed out after {timeout} s waiting for ovn-ic to {goal}. The interconnection was partly updated. "
            "Check that ovn-ic is running on a central host, and read /var/log/ovn/ovn-ic.log. Then run the task again."
        )


def _incomplete(change: Change, check_mode: bool) -> Iterator[str]:
    """Yield the reasons why peerings carry no traffic yet."""
    for each in change.present:
        if not (other := each.other_side(change.switches)):
            again = "" if each.target_subnets else " Then run this playbook again to add the routes."
            yield f"The {each} is pending. Add the matching peering in site {each.target_site}.{again}"
        elif unmatched := [str(prefix) for prefix in each.target_subnets if not intersection([prefix], other.subnets)]:
            yield (
                f"The {each} carries no traffic to {', '.join(unmatched)}, because site {each.target_site} publishes only "
                f"{', '.join(map(str, other.subnets))}. Correct target_subnets."
            )
        elif change.networks[each.network].addresses.keys().isdisjoint(prefix.version for prefix in each.remote_subnets(change.switches)):
            yield f"The {each} carries no traffic, because the networks have no IP version in common."
    if change.present and not check_mode and not any(state.read_chassis(change.site.sb).values()):
        yield "No running chassis is an interconnection gateway. Run the site playbook without tags, or set is_interconn in the chassis module."


def _leave(site: Site, writer: Writer, force: bool) -> None:
    """Delete the site's peerings and everything that ovn-ic copied in either direction. ovn-ic must be stopped."""
    try:
        writer.write(
            site.ic_nb, Change(site, absent=list(state.read_peerings(site, state.read_switches(site.ic_nb)).values())).transit_switches
        )
        writer.write(site.ic_sb, lambda _: changes.exported_rows(site))
    except Unreachable as exc:
        if not force:
            raise Unreachable(
                f"{exc.reason} To clean up only this site's databases, set force: true (-e ovn_interconnect_force=true)."
            ) from exc
        writer.warnings.append(f"Site {site.name} remains registered in the interconnection databases. {exc.reason}")
    writer.write(site.nb, Change(site, absent=list(state.read_peerings(site, {}).values())).northbound, adopt=True)
    writer.write(site.nb, changes.imported_rows, adopt=True)
    writer.write(site.sb, changes.remote_chassis)
    writer.write(site.nb, lambda _: changes.membership(site, joined=False))
