# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Backups of the databases: a folder for each, with a standalone file of either database. And the way back from such a file."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import time
from pathlib import Path

from ..errors import UNTOUCHED, Fault, InvalidInput, Refused
from ..ovsdb.transport import RpcError
from .exchange import aside, draft, exchange, flush, locked, result, tool
from .files import CLUSTERED, STANDALONE, read_file, records
from .places import ARGUMENTS as PLACES
from .places import DATABASES, Places, places
from .schema import installed_version
from .status import ask_status

BACKUP = {
    **PLACES,
    "folder": {"type": "path", "default": "/var/backups/ovn"},
    "name": {"type": "str"},
    "keep": {"type": "int", "default": 14},
    "compact": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 300},
}
RESTORE = {
    **PLACES,
    "name": {"type": "str", "choices": list(DATABASES), "required": True},
    "src": {"type": "path", "required": True},
    "convert": {"type": "bool", "default": False},
    "force": {"type": "bool", "default": False},
}
NAME = re.compile(r"\w[\w.-]*", re.ASCII)
# Backups that are named by their time go in time. Those that somebody has given a name stay.
STAMP, STAMPED = "%Y%m%dT%H%M%SZ", re.compile(r"\d{8}T\d{6}Z")
NONE_MADE = "No backup was made, and the older ones stay."


def run_database_backup(params: dict, check_mode: bool) -> dict:
    """The result of the module."""
    name = params["name"] or time.strftime(STAMP, time.gmtime())
    if not NAME.fullmatch(name):
        raise InvalidInput([Fault("name", f"{name!r} is no name of a backup: letters, digits, _, and after the first also dots and -.")])
    if params["keep"] < 1:
        raise InvalidInput([Fault("keep", f"{params['keep']} would leave no backup. Keep 1 at least.")])
    backup, both = Path(params["folder"], name), [places(params, each) for each in DATABASES]
    with locked(both[0].file.parent, NONE_MADE):
        if backup.exists():
            return {"changed": False, "diff": [], "path": str(backup), "removed": []}
        for place in both:
            _require_current(place)
        old = _outdated(backup, params["keep"])
        if not check_mode:
            _back_up(both, backup)
    if not check_mode:
        with locked(both[0].file.parent, f"The backup {backup} is made."):
            for each in old:
                shutil.rmtree(each)
            for place in both if params["compact"] else ():
                _compact(place, f"The backup {backup} is made.")
    told = "".join([f"+ {backup}\n", *(f"- {each}\n" for each in old)])
    return {"changed": True, "diff": [{"prepared": told}], "path": str(backup), "removed": [each.name for each in old]}


def _compact(place: Places, left: str) -> None:
    """A member whose log is empty has nothing to compact, and calls that an error (ovsdb/raft.c of Open vSwitch)."""
    try:
        place.ask("ovsdb-server/compact", place.database)
    except RpcError as exc:
        if "duplicate snapshot" not in str(exc):
            raise Refused(f"{place.database} is not compacted: {str(exc).strip()}.", left) from exc


def _require_current(place: Places) -> None:
    """A server that is cut off gives its old rows without a word, and they would push good backups out. An election is waited for."""
    running, status = ask_status(place)
    deadline = time.monotonic() + (2 * status.election_timer / 1000 if status else 0)
    while status and not status.settled and time.monotonic() < deadline:
        time.sleep(0.1)
        running, status = ask_status(place)
    if not running:
        raise Refused(f"No server of {place.database} runs on this host. Start ovn-central.", NONE_MADE)
    if status and not status.settled:
        raise Refused(f"The server of {place.database} knows no leader, so its rows may be old. The playbook status says why.", NONE_MADE)


def _outdated(backup: Path, keep: int) -> list[Path]:
    others = sorted((each for each in backup.parent.glob("*") if STAMPED.fullmatch(each.name)), reverse=True)
    return others[keep - 1:] if STAMPED.fullmatch(backup.name) else []


def _back_up(both: list[Places], backup: Path) -> None:
    """The folder gets its name when all in it has been read back."""
    new = backup.with_name(".new")
    shutil.rmtree(new, ignore_errors=True)
    new.mkdir(mode=0o700, parents=True)
    try:
        for place in both:
            _fetch(place, new / place.file.name)
        new.rename(backup)
    finally:
        shutil.rmtree(new, ignore_errors=True)


def _fetch(place: Places, path: Path) -> None:
    command = ["ovsdb-client", f"--timeout={place.timeout}", "--no-leader-only", "backup", f"unix:{place.socket}", place.database]
    with path.open("wb") as file:
        done = subprocess.run(command, stdout=file, stderr=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        raise Refused(f"{' '.join(command)}: {done.stderr.strip()[-300:]}.", NONE_MADE)
    flush(path)
    _verified(path, place.database, NONE_MADE)


def _verified(path: Path, database: str, left: str = UNTOUCHED) -> dict:
    """The schema of a backup that is whole, and that a server can load. Raises Refused. OVSDB's own tools take a file that is cut short
    for an empty database."""
    if read_file(path).model == CLUSTERED:
        raise Refused(f"{path} is the file of a cluster's server, and no backup. Make one of it: ovsdb-tool cluster-to-standalone NEW {path}.", left)
    try:
        found = [record for _model, record in records(path, whole=True)]
    except ValueError as exc:
        raise Refused(f"{path} is no backup that can be used: {exc}.", left) from exc
    if len(found) < 2:
        raise Refused(f"{path} is no backup that can be used: it ends before its rows.", left)
    if found[0].get("name") != database:
        raise Refused(f"{path} is a backup of {found[0].get('name')}, not of {database}.", left)
    tool("query", path, json.dumps([database]), left=left)
    return found[0]


def run_database_restore(params: dict, check_mode: bool) -> dict:
    """The result of the module. A check run makes the new file, too, to see that it can be done."""
    place, source = places(params, params["name"]), Path(params["src"])
    with locked(place.file.parent, "The database is as it was."):
        _require_schema(place, source, params["convert"])
        with draft(place) as new:
            tool("convert", source, place.schema, new)
            if read_file(place.file).model == STANDALONE and _contents(new) == _contents(place.file):
                return result()
            if not params["force"] and (ask_status(place)[0] or read_file(place.file).model == CLUSTERED):
                raise Refused(f"{place.database} is in service on this host, or a member of a cluster, whose other servers would go on with "
                              "their rows. The playbook central_restore does it for all hosts. For this one alone, set force: true.")
            backup = aside(place)
            if not check_mode:
                place.stop()
                exchange(place, new, backup)
    return result(f"{place.database} gets the rows of {source}, and stands alone.", backup)


def _require_schema(place: Places, source: Path, convert: bool) -> None:
    has, installed = _verified(source, place.database)["version"], installed_version(place)
    if not installed:
        raise Refused(f"There is no {place.schema}. Install the package ovn-central.")
    if has != installed and not convert:
        raise Refused(f"{source} has the schema {has}, and the packages of this host have {installed}. To convert it, and lose what the new "
                      "schema has no place for, set convert: true (-e ovn_restore_convert=true).")


def _contents(path: Path) -> list[dict] | None:
    """Without dates and comments; None for a file that is damaged."""
    try:
        return [{key: value for key, value in record.items() if not key.startswith("_")} for _model, record in records(path)]
    except ValueError:
        return None
