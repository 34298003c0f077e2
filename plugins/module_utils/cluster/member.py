# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A database becomes a member of a cluster, or a server that was lost is taken out of it."""

from __future__ import annotations

import fcntl
import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ..errors import Fault, InvalidInput, NotReached, Refused
from ..ovsdb.transport import RpcError
from .control import ask, stop
from .files import ABSENT, CLUSTERED, STANDALONE, File, has_rows, read_file
from .places import ARGUMENTS as PLACES
from .places import DATABASES, Places, places
from .status import Status, read_status

ARGUMENTS = {
    **PLACES,
    "name": {"type": "str", "choices": list(DATABASES), "required": True},
    "address": {"type": "str"},
    "remotes": {"type": "list", "elements": "str", "default": []},
    "cluster_id": {"type": "str"},
    "discard": {"type": "str"},
    "election_timer": {"type": "int", "default": 4000},
    "server_id": {"type": "str"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}
RULES = {"required_if": [("state", "present", ["address"]), ("state", "absent", ["server_id"])]}
# How long a cluster may take to let a server go: seconds.
PATIENCE = 30


def run_cluster_member(params: dict, check_mode: bool) -> dict:
    """The result of the module."""
    place = places(params, params["name"])
    return (_present if params["state"] == "present" else _absent)(place, params, check_mode)


def _present(place: Places, params: dict, check_mode: bool) -> dict:
    with _alone(place.file.parent):
        return _made(place, params, check_mode)


@contextmanager
def _alone(folder: Path) -> Iterator[None]:
    """While this lasts, no other run of the module works on the databases: who comes second finds what the first has made."""
    handle = os.open(folder, os.O_RDONLY) if folder.is_dir() else None
    try:
        if handle is not None:
            fcntl.flock(handle, fcntl.LOCK_EX)
        yield
    finally:
        if handle is not None:
            os.close(handle)


def _made(place: Places, params: dict, check_mode: bool) -> dict:
    """The file stays where it is until the new one is whole: who is killed in between leaves all rows in place."""
    file = read_file(place.file)
    if file.model == CLUSTERED and file.server_id != params["discard"]:
        _refuse_another_cluster(place, file, params["cluster_id"])
        return _result()
    if params["remotes"] and file.model == STANDALONE and has_rows(place.file, place.database):
        raise Refused(f"{place.file} has rows, which are in no cluster: to join would take them out of service. Found the cluster here, or "
                      "move the file away.")
    backup = None if file.model == ABSENT else Path(f"{place.file}.backup-{time.strftime('%Y%m%dT%H%M%S')}")
    new = Path(f"{place.file}.new")
    if params["remotes"]:
        commands = [_joining(place, new, params)]
    else:
        commands = _founding(place, new, params, place.file if file.model == STANDALONE else None)
    if not check_mode:
        stop(place.control)
        for left in place.file.parent.glob(f"{new.name}*"):
            left.unlink()
        for command in commands:
            _run(command, place)
        if backup:
            os.link(place.file, backup)
        new.replace(place.file)
    return _result(commands, backup)


def _refuse_another_cluster(place: Places, file: File, cluster_id: str | None) -> None:
    if cluster_id and file.cluster_id and file.cluster_id != cluster_id:
        raise InvalidInput([Fault("cluster_id", f"{place.file} is of the cluster {file.cluster_id}, not {cluster_id}.")])


def _joining(place: Places, new: Path, params: dict) -> list[str]:
    guard = [f"--cid={params['cluster_id']}"] if params["cluster_id"] else []
    return ["ovsdb-tool", *guard, "join-cluster", str(new), place.database, params["address"], *params["remotes"]]


def _founding(place: Places, new: Path, params: dict, rows: Path | None) -> list[list[str]]:
    """A new cluster has the rows of the database that was here, in the form of the schema that is installed."""
    schema = str(place.schema)
    converted = f"{new}.standalone"
    create = ["ovsdb-tool", f"--election-timer={params['election_timer']}", "create-cluster", str(new)]
    if not rows:
        return [[*create, schema, params["address"]]]
    return [["ovsdb-tool", "convert", str(rows), schema, converted], [*create, converted, params["address"]], ["rm", converted]]


def _run(command: list[str], place: Places) -> None:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise Refused(f"{' '.join(command)}: {done.stderr.strip()}.",
                      f"The database {place.database} is as it was, and its server is stopped: it starts with the next run, or with systemctl.")


def _absent(place: Places, params: dict, check_mode: bool) -> dict:
    name = params["server_id"]
    if not _counted(_status(place), name):
        return _result()
    if not check_mode:
        try:
            ask(place.control, "cluster/kick", place.database, name)
        except RpcError as exc:
            raise Refused(f"The cluster of {place.database} does not let {name} go: {exc}.") from exc
        deadline = time.monotonic() + PATIENCE
        while _counted(_status(place), name):
            if time.monotonic() > deadline:
                raise NotReached(f"After {PATIENCE} s the cluster of {place.database} still counts the server {name}. It can only let one "
                                 "go while more than half of its servers reach each other.")
            time.sleep(0.2)
    return _result([["ovs-appctl", "-t", str(place.control), "cluster/kick", place.database, name]])


def _status(place: Places) -> Status:
    text = ask(place.control, "cluster/status", place.database)
    if text is None:
        raise Refused(f"No server of {place.database} listens on {place.control}.")
    return read_status(text)


def _counted(status: Status, server_id: str) -> bool:
    return any(server_id.startswith(each.id) for each in status.servers)


def _result(commands: list[list[str]] | None = None, backup: Path | None = None) -> dict:
    lines = [" ".join(each) for each in commands or []]
    diff = [{"prepared": "\n".join(lines) + "\n"}] if lines else []
    return {"changed": bool(lines), "diff": diff, "commands": lines, "backup": backup and str(backup)}
