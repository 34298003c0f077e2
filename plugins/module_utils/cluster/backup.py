# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Create and restore backups. Each backup is a directory with one standalone file per database."""

from __future__ import annotations

import json
import re
import shutil
import tempfile
import time
from pathlib import Path

from ..errors import UNTOUCHED, Fault, InvalidInput, Refused
from ..ovsdb.transport import RpcError
from ..system.commands import run
from ..system.files import move_into_place, sync
from .downgrade import downgrade_operations
from .exchange import aside, draft, exchange, locked, result, tool
from .files import CLUSTERED, STANDALONE, read_file, records
from .live_copy import copy_live_file
from .places import ARGUMENTS as PLACES
from .places import DATABASES, IC_DATABASES, Places, places
from .preview import differences
from .schema import installed_version
from .status import ask_status

FOLDER, KEEP = "/var/backups/ovn", 14
BACKUP = {
    **PLACES,
    "folder": {"type": "path", "default": FOLDER},
    "name": {"type": "str"},
    "keep": {"type": "int", "default": KEEP},
    "interconnect": {"type": "bool", "default": False},
    "compact": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 300},
}
RESTORE = {
    **PLACES,
    "name": {"type": "str", "choices": list(DATABASES), "required": True},
    "src": {"type": "path", "required": True},
    "convert": {"type": "bool", "default": False},
    "preview": {"type": "bool", "default": False},
    "force": {"type": "bool", "default": False},
}
NAME = re.compile(r"\w[\w.-]*", re.ASCII)
# Backups named by the user are kept. The others are rotated in two series: those of the timer have a suffix after their timestamp.
SCHEDULED = "-scheduled"
STAMP, STAMPED = "%Y%m%dT%H%M%SZ", re.compile(rf"(?P<time>\d{{8}}T\d{{6}}Z)(?P<series>{SCHEDULED}|)")
NONE_MADE = "No backup was created, and existing backups were kept."


def run_database_backup(params: dict, check_mode: bool) -> dict:
    """Run the database_backup module and return its result."""
    name = params["name"] or time.strftime(STAMP, time.gmtime())
    if not NAME.fullmatch(name):
        raise InvalidInput(
            [
                Fault(
                    "name",
                    (
                        f"{name!r} is not a valid backup name. Use letters, digits, underscores, dots and hyphens, but do not begin with a dot or a hyphen."
                    ),
                )
            ]
        )
    if params["keep"] < 1:
        raise InvalidInput([Fault("keep", f"keeping {params['keep']} backups would delete every backup. Use 1 or more.")])
    backup, both = (
        Path(params["folder"], name),
        [places(params, each) for each in (IC_DATABASES if params.get("interconnect") else DATABASES)],
    )
    with locked(both[0].file.parent, NONE_MADE):
        if backup.exists():
            return {"changed": False, "diff": [], "path": str(backup), "removed": []}
        for place in both:
            _require_current(place)
        old = _outdated(backup, params["keep"])
        if not check_mode:
            _back_up(both, backup)
    if not check_mode:
        with locked(both[0].file.parent, f"The backup {backup} was created."):
            for each in old:
                shutil.rmtree(each)
            for place in both if params["compact"] else ():
                _compact(place, f"The backup {backup} was created.")
    told = "".join([f"Create the backup {backup}.\n", *(f"Delete the backup {each}.\n" for each in old)])
    return {"changed": True, "diff": [{"prepared": told}], "path": str(backup), "removed": [each.name for each in old]}


def rotate_backups(params: dict, backup: Path) -> None:
    """Delete the backups that an existing one displaces."""
    with locked(Path(params["database_folder"]), f"The backup {backup} was created."):
        for each in _outdated(backup, params["keep"]):
            shutil.rmtree(each)


def _compact(place: Places, left: str) -> None:
    """Compact a database, ignoring the error that a member with an empty log reports (ovsdb/raft.c of Open vSwitch)."""
    try:
        place.ask("ovsdb-server/compact", place.database)
    except RpcError as exc:
        if "duplicate snapshot" not in str(exc):
            raise Refused(f"Cannot compact {place.database}: {str(exc).strip()}.", left) from exc


def _require_current(place: Places) -> None:
    """Require a server with a leader, waiting for one election. Stale data from an isolated member would displace good backups."""
    running, status = ask_status(place)
    deadline = time.monotonic() + (2 * status.election_timer / 1000 if status else 0)
    while status and not status.settled and time.monotonic() < deadline:
        time.sleep(0.1)
        running, status = ask_status(place)
    if not running:
        unit = f"ovn-ovsdb-server-{IC_DATABASES[place.database]}" if place.database in IC_DATABASES else "ovn-central"
        raise Refused(f"The {place.database} server is not running on this host. Start {unit}.", NONE_MADE)
    if status and not status.settled:
        raise Refused(
            (
                f"The {place.database} server has no RAFT leader, so its data may be stale. Run the overlay.ovn.status playbook to find the cause."
            ),
            NONE_MADE,
        )


def others_in_series(backup: Path) -> list[Path]:
    """Return the backups that are rotated together with this one, newest first."""
    if not (own := STAMPED.fullmatch(backup.name)):
        return []
    series = [each for each in backup.parent.glob("*") if (found := STAMPED.fullmatch(each.name)) and found["series"] == own["series"]]
    return sorted((each for each in series if each != backup), reverse=True)


def _outdated(backup: Path, keep: int) -> list[Path]:
    return others_in_series(backup)[keep - 1 :]


def _back_up(both: list[Places], backup: Path) -> None:
    """Write the backup to a temporary directory, and rename it after verifying both files."""
    new = backup.with_name(".new")
    shutil.rmtree(new, ignore_errors=True)
    new.mkdir(mode=0o700, parents=True)
    try:
        for place in both:
            _fetch(place, new / place.file.name)
        move_into_place(new, backup)
    finally:
        shutil.rmtree(new, ignore_errors=True)


def _fetch(place: Places, path: Path) -> None:
    """Copy a database. Only if its file is lost or corrupt, ask the server, which stalls while it answers."""
    status = ask_status(place)[1]
    try:
        copy_live_file(place.file, path, status.index - status.unapplied if status else None, NONE_MADE)
    except (FileNotFoundError, ValueError):
        command = ["ovsdb-client", f"--timeout={place.timeout}", "--no-leader-only", "backup", f"unix:{place.socket}", place.database]
        run(*command, stdout=path, left=NONE_MADE)
    sync(path)
    _verified(path, place.database, NONE_MADE)


def _verified(path: Path, database: str, left: str = UNTOUCHED) -> dict:
    """Verify that a server can load the backup and return its schema, or raise Refused."""
    schema = _read_backup(path, database, left)[0]
    tool("query", path, json.dumps([database]), left=left)
    return schema


def _read_backup(path: Path, database: str, left: str = UNTOUCHED) -> list[dict]:
    """Return the records of a complete backup, or raise Refused. The OVSDB tools would treat a truncated file as an empty database."""
    if read_file(path).model == CLUSTERED:
        raise Refused(
            f"{path} is a clustered database file, not a backup. Convert it with: ovsdb-tool cluster-to-standalone NEW {path}.", left
        )
    try:
        found = [record for _model, record in records(path, whole=True)]
    except ValueError as exc:
        raise Refused(f"{path} is not a usable backup: {exc}.", left) from exc
    if len(found) < 2:
        raise Refused(f"{path} is not a usable backup: the file is truncated before its data.", left)
    if found[0].get("name") != database:
        raise Refused(f"{path} is a backup of {found[0].get('name')}, not of {database}. Specify a backup of {database}.", left)
    return found


def run_database_restore(params: dict, check_mode: bool) -> dict:
    """Run the database_restore module and return its result. Check mode also builds the new file, to validate the backup."""
    place, source = places(params, params["name"]), Path(params["src"])
    with locked(place.file.parent, "The database was not changed."):
        if params["preview"]:
            return _preview(place, source)
        _require_schema(place, source, params["convert"])
        with draft(place) as new:
            convert_file(source, place.schema, new)
            if read_file(place.file).model == STANDALONE and _contents(new) == _contents(place.file):
                return result()
            if not params["force"] and (ask_status(place)[0] or read_file(place.file).model == CLUSTERED):
                raise Refused(
                    f"{place.database} is running on this host or is a member of a cluster. "
                    "Restoring only this host would leave any other members with different data. "
                    "Run the overlay.ovn.central_restore playbook to restore all hosts, or set force: true to restore only this one."
                )
            backup = aside(place)
            if not check_mode:
                place.stop()
                exchange(place, new, backup)
    return result(f"Restore {place.database} from {source} as a standalone database.", backup)


def convert_file(source: Path, schema: Path, new: Path) -> None:
    """Write a converted copy of a backup, or raise Refused. If rows violate an index, ovsdb-tool reports success and writes no rows."""
    _model, current = next(records(source))
    with tempfile.TemporaryDirectory(dir=new.parent) as directory:
        convertible = source
        if changes := downgrade_operations(current, json.loads(schema.read_bytes())):
            convertible = shutil.copyfile(source, Path(directory, source.name))
            tool("transact", convertible, json.dumps([current["name"], *changes]))
            tool("compact", convertible)
        tool("convert", convertible, schema, new)
    if not any((_contents(new) or [])[1:]) and any((_contents(source) or [])[1:]):
        raise Refused(f"The data violates a constraint of {schema.name}, such as a unique index, so the converted database would be empty.")


def _preview(place: Places, source: Path) -> dict:
    """Describe what a restore would change. This also works on a host without OVN packages."""
    schema, *transactions = _read_backup(source, place.database)
    lines = differences(place, source, schema)
    if lines is None:
        lines = ["cannot be compared with the backup, because its server on this host is down or has no quorum"]
    compared = "chassis" if place.database == "OVN_Southbound" else "configuration"
    targets = [(row or {}).get("target", "") for each in transactions for row in each.get("Connection", {}).values()]
    return {
        **result(),
        "preview": [f"{place.database} {line}" for line in lines or [f"has the same {compared} as the backup"]],
        "tls": any(target.startswith("pssl:") for target in targets),
    }


def _require_schema(place: Places, source: Path, convert: bool) -> None:
    has, installed = _verified(source, place.database)["version"], installed_version(place)
    if not installed:
        raise Refused(f"The schema file {place.schema} does not exist. Install the package ovn-central.")
    if has != installed and not convert:
        raise Refused(
            f"The backup {source} has the schema {has}, but the packages on this host have {installed}. "
            "To convert the backup to the installed schema, set convert: true (for the playbook, -e ovn_restore_convert=true). "
            "Conversion drops any table or column that is not in the installed schema."
        )


def _contents(path: Path) -> list[dict] | None:
    """Return the file's records without dates and comments, or None if the file is corrupt."""
    try:
        return [{key: value for key, value in record.items() if not key.startswith("_")} for _model, record in records(path)]
    except ValueError:
        return None
