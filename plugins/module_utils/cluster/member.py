# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A database founds a cluster, joins it, leaves it, or goes on without it; or the cluster lets another server go."""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..errors import Fault, InvalidInput, NotReached, Refused
from ..ovsdb.transport import RpcError
from ..system.files import move_into_place
from .exchange import STOPPED, aside, draft, exchange, locked, result, tool
from .files import CLUSTERED, STANDALONE, has_rows, log_end, read_file, read_log, write_log
from .places import ARGUMENTS as PLACES
from .places import DATABASES, IC_DATABASES, Places, places
from .status import Status, ask_status

DEFAULT_TIMER = 4000
ARGUMENTS = {
    **PLACES,
    "name": {"type": "str", "choices": [*DATABASES, *IC_DATABASES], "required": True},
    "address": {"type": "str"},
    "remotes": {"type": "list", "elements": "str", "default": []},
    "cluster_id": {"type": "str"},
    "discard": {"type": "str"},
    "election_timer": {"type": "int", "default": DEFAULT_TIMER},
    "update_election_timer": {"type": "bool", "default": False},
    "server_id": {"type": "str"},
    "force": {"type": "bool", "default": False},
    "state": {"type": "str", "choices": ["present", "absent", "left", "standalone"], "default": "present"},
}
RULES = {"required_if": [("state", "present", ["address"]), ("state", "absent", ["server_id"])]}
# How long a cluster may take to let a server go: seconds.
PATIENCE = 30
# What ovsdb-server(1) takes for an election timer: milliseconds.
TIMERS = range(100, 600001)
SERVER_ID = re.compile(r"[0-9a-f]{4}[0-9a-f-]*$")


def run_cluster_member(params: dict, check_mode: bool) -> dict:
    """The result of the module."""
    if params["election_timer"] not in TIMERS:
        raise InvalidInput([Fault("election_timer", f"{params['election_timer']} is not between {TIMERS[0]} and {TIMERS[-1]} milliseconds.")])
    place = places(params, params["name"])
    work = {"present": _present, "absent": _kick, "left": _leave, "standalone": _standalone}[params["state"]]
    with locked(place.file.parent):
        return work(place, params, check_mode)


def _present(place: Places, params: dict, check_mode: bool) -> dict:
    file, remotes = read_file(place.file), params["remotes"]
    if file.model == CLUSTERED and file.server_id != params["discard"]:
        if params["cluster_id"] and file.cluster_id not in ("", params["cluster_id"]):
            raise InvalidInput([Fault("cluster_id", (
                f"{place.file} belongs to the cluster {file.cluster_id}, not {params['cluster_id']}. "
                "Correct the cluster ID, or remove this host from its current cluster first."
            ))])
        timer = params["election_timer"]
        if params["update_election_timer"]:
            return _update_timer(place, timer, check_mode)
        if timer != DEFAULT_TIMER and (status := ask_status(place)[1]) and status.settled and status.election_timer != timer:
            return {**result(), "warnings": [f"election_timer: the cluster keeps {status.election_timer} ms. To change it, set update_election_timer: true."]}
        return result()
    if remotes and file.model == STANDALONE and has_rows(place.file, place.database):
        raise Refused(
            f"{place.file} is a standalone database with data, which would be lost by joining a cluster. "
            "Bootstrap the cluster on this host, or move the file away."
        )
    backup = aside(place)
    if not check_mode:
        place.stop()
        with draft(place) as new:
            (_join if remotes else _found)(place, new, params)
            exchange(place, new, backup)
    return result(f"{place.database} {'joins the' if remotes else 'bootstraps a'} cluster with the RAFT address {params['address']}.", backup)


def _update_timer(place: Places, wanted: int, check_mode: bool) -> dict[str, Any]:
    """Change the election timer on the leader, or wait for that change on a follower. Each request can at most double the timer."""
    before = _member(place).election_timer
    if before == wanted:
        return result()
    deadline = time.monotonic() + PATIENCE
    while not check_mode and (status := _member(place)).election_timer != wanted:
        if time.monotonic() > deadline:
            raise NotReached(
                f"The election timer of {place.database} is {status.election_timer} ms instead of {wanted} ms after {PATIENCE} s. Only a leader "
                f"with a quorum can change it, and this server is a {status.role}. Run the playbook again, or run this task on the leader."
            )
        with suppress(RpcError):  # this server is not the leader, or the previous request is not committed yet
            place.ask("cluster/change-election-timer", place.database, str(min(wanted, 2 * status.election_timer)))
        time.sleep(0.2)
    return result(f"Change the election timer of {place.database} from {before} to {wanted} ms.")


def _join(place: Places, new: Path, params: dict) -> None:
    guard = [f"--cid={params['cluster_id']}"] if params["cluster_id"] else []
    tool(*guard, "join-cluster", new, place.database, params["address"], *params["remotes"], left=STOPPED)


def _found(place: Places, new: Path, params: dict) -> None:
    """A new cluster has the rows of the database that was here, in the form of the schema that is installed."""
    contents = place.schema
    if read_file(place.file).model == STANDALONE:
        contents = new.with_name("rows")
        tool("convert", place.file, place.schema, contents, left=STOPPED)
    tool(f"--election-timer={params['election_timer']}", "create-cluster", new, contents, params["address"], left=STOPPED)
    # Clients refuse a cluster whose log is shorter than one that they have seen: guide_decisions.rst.
    start, (header, *entries) = time.time_ns() // 1_000_000, read_log(new)
    write_log(new, [{**header, "prev_index": start}, *({**entry, "index": index} for index, entry in enumerate(entries, start + 1))])


def _kick(place: Places, params: dict, check_mode: bool) -> dict:
    name = params["server_id"]

    def is_counted(status: Status | None) -> bool:
        return status is not None and any(name.startswith(each.id) for each in status.servers)

    if not SERVER_ID.match(name):
        raise InvalidInput([Fault("server_id", f"{name!r} is not a server ID. Use at least four hexadecimal digits, as returned by cluster_info.")])
    status = _member(place)
    if not is_counted(status):
        return result()
    others = [each for each in status.servers if not name.startswith(each.id)]
    working = sum(each.connected for each in others)
    if 2 * working <= len(others):
        raise Refused(
            f"Cannot remove the server {name}: only {working} of {len(others)} remaining members of {place.database} are working, too few "
            "for a quorum. Start or remove the members that are down first."
        )
    if not check_mode:
        _let_go(place, is_counted, "cluster/kick", name)
    return result(f"Remove the server {name} from the {place.database} cluster.")


def _leave(place: Places, params: dict, check_mode: bool) -> dict:
    """The file goes aside, as no server starts with one that has left. By force the cluster is not asked, and any file goes."""
    backup = aside(place)
    if not backup or not params["force"] and read_file(place.file).model != CLUSTERED:
        return result()
    if not params["force"]:
        _require_others(place, _member(place))
    if not check_mode:
        if not params["force"]:
            _let_go(place, bool, "cluster/leave")
        place.stop()
        move_into_place(place.file, backup)
    return result(f"Remove {place.database} from this host, and keep a backup of its file.", backup)


def _require_others(place: Places, status: Status) -> None:
    others = [each for each in status.servers if not status.server_id.startswith(each.id)]
    working = sum(each.connected for each in others)
    if not status.settled or 2 * working <= len(others):
        raise Refused(
            f"The {place.database} server cannot leave: only {working} of {len(others)} other members are working, too few for a quorum. "
            "Start them first. To keep the data on this host without a cluster, use state: standalone."
        )


def _standalone(place: Places, params: dict, check_mode: bool) -> dict:
    """A check run makes the new file, too: who recovers a cluster wants to know that it can be done."""
    if read_file(place.file).model != CLUSTERED:
        return result()
    if not params["force"] and len(_member(place).servers) > 1:
        raise Refused(
            f"Cannot make the database standalone: the {place.database} cluster has other servers, which would continue with a separate "
            "copy of the data. Remove those servers first. If they are permanently lost, set force: true."
        )
    if not log_end(place.file):
        raise Refused(f"{place.file} is corrupt, or never received the data of its cluster. Use the file of another member, or a backup.")
    backup = aside(place)
    if not check_mode:
        place.stop()
    with draft(place) as new:
        write_log(new.with_name("log"), read_log(place.file))
        tool("cluster-to-standalone", new, new.with_name("log"), left=STOPPED)
        tool("compact", new, left=STOPPED)
        if not check_mode:
            exchange(place, new, backup)
    return result(f"Convert {place.database} to a standalone database, and keep its data.", backup)


def _let_go(place: Places, is_counted: Callable[[Status | None], bool], command: str, *words: str) -> None:
    try:
        place.ask(command, place.database, *words)
    except RpcError as exc:
        raise Refused(f"Cannot remove the server from the {place.database} cluster: {exc}.") from exc
    deadline = time.monotonic() + PATIENCE
    while is_counted(ask_status(place)[1]):
        if time.monotonic() > deadline:
            raise NotReached(
                f"The server was not removed from the {place.database} cluster within {PATIENCE} s. "
                "Removing a member requires a quorum, so check that more than half of the members are connected."
            )
        time.sleep(0.2)


def _member(place: Places) -> Status:
    status = ask_status(place)[1]
    if not status:
        raise Refused(f"No RAFT member of {place.database} responds on {place.control}. Start ovn-central on this host.")
    return status
