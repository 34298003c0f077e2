# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the databases of a central host are: alone or members of a cluster, with whom, and what is wrong with them."""

from __future__ import annotations

import re
import shutil
import socket
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

from ..errors import Refused
from ..finding import UNKNOWN, Finding
from ..firewall.cluster import TABLE, rules_are_loaded
from ..firewall.firewalld import firewalld_warnings
from ..model.marks import OWNER_MARK
from ..ovsdb import operations as op
from ..ovsdb.transport import TIMEOUTS, RpcError
from .configuration import DEBIAN_OPTIONS, read_configuration
from .control import ask
from .exchange import BECOME
from .files import CLUSTERED, DAMAGED, STANDALONE, File, has_rows, is_spoilt, log_end, read_file
from .places import ADMIN_PORT, CLUSTER_PORTS, DATABASES, PORTS, Places, places
from .places import ARGUMENTS as PLACES
from .rbac import rbac_findings
from .schema import installed_version, northd_schema_version, served_version, version_findings
from .site import is_working
from .status import MEMBER, Status, ask_status, read_northd, read_sessions, read_storage

ARGUMENTS = {
    **PLACES,
    "connection_address": {"type": "str"},
    "configuration_only": {"type": "bool", "default": False},
    "rows": {"type": "bool", "default": False},
    "logs": {"type": "bool", "default": False},
    "peers": {"type": "list", "elements": "str", "default": []},
    "wait_for": {"type": "str", "choices": ["leader", "members", "all"], "default": "leader"},
    "wait_timeout": {"type": "int", "default": 0},
    "options_file": {"type": "path", "default": DEBIAN_OPTIONS},
    "northd_options_file": {"type": "path", "default": "/etc/ovn/ovn-northd-db-params.conf"},
    "certificate_folder": {"type": "path", "default": "/etc/ovn/pki/central"},
}
NORTHD = "ovn-northd"
UNGUARDED = (
    f"the firewall rules in {TABLE.file} are not loaded or were modified, so any chassis may be able to modify the whole southbound database: "
    "run the overlay.ovn.site playbook to load them"
)
SPOILT = (
    "the RAFT log is corrupt, so the server cannot start: if the other members have a leader, run the overlay.ovn.site playbook to rejoin this host; "
    "otherwise run the overlay.ovn.central_recover playbook"
)
HANGS = "the server is running but does not respond"
OF_STATUS = ("status", "role", "term", "leader", "election_timer", "index", "log_length", "unapplied")
UNSERVED: dict = {"schema_version": "", "remotes": [], "connections": [], "clients": None, "storage": None}
# Less room than this, beside as much as a new snapshot takes, is a disk that is full: bytes.
ROOM = 1 << 20
# Seconds between two looks.
PAUSE = 0.1


def run_cluster_info(params: dict, _check_mode: bool) -> dict:
    """The result of the module."""
    try:
        return {"changed": False, "configuration": read_configuration(params), **({} if params["configuration_only"] else _state(params))}
    except PermissionError as exc:
        raise Refused(f"Cannot access {exc.filename or params['run_folder']}: {exc.strerror}. {BECOME}") from exc


def _state(params: dict) -> dict:
    """Return the state of the databases and daemons."""
    deadline = time.monotonic() + params["wait_timeout"]
    found = [read_database(places(params, name), params, deadline) for name in DATABASES]
    if params["wait_for"] == "all":
        _wait(lambda: _northd(params), deadline)
    southbound = found[1]
    # All members have the same rows, so only the leader reports on them.
    if southbound["role"] in (None, "leader") and any(each["role"] == "ovn-controller" for each in southbound["connections"]):
        blocked = _blocked_by_rbac(params)
        southbound["findings"] += [each.message for each in blocked if each.severity != UNKNOWN]
        southbound["checks"] += [_check(each, southbound["name"]) for each in blocked]
    northd, guarded = _northd(params), rules_are_loaded(TABLE.file)
    is_mismatched = northd == "active" and southbound["schema_version"] != southbound["installed_schema_version"]
    ready = bool(northd) and all(each["schema_version"] and (each["model"] == STANDALONE or is_working(each)) for each in found)
    return {
        "databases": found, "northd": northd, "ready": ready, "guarded": guarded, "behind": list(_behind(params)),
        "northd_schema_version": northd_schema_version(*(places(params, each["name"]) for each in found)) if is_mismatched else "",
        "has_certificate": Path(params["certificate_folder"], "current").exists(), "sources": sorted(set(_sources(params["peers"]))),
        "admitted": re.findall(r"saddr (\S+) accept", TABLE.file.read_text(encoding="utf-8")) if guarded else [],
        "findings": [f"{each['name']}: {finding}" for each in found for finding in each.pop("findings")] + ([UNGUARDED] if guarded is False else []),
        "checks": [check for each in found for check in each.pop("checks")] + (
            [_check(Finding("firewall-missing", UNGUARDED.rpartition(": ")[0]))] if guarded is False else []),
        "warnings": firewalld_warnings(dict.fromkeys(params["peers"], _required_ports(params))),
    }


def _blocked_by_rbac(params: dict) -> list[Finding]:
    """Return the configured features that RBAC blocks."""
    try:
        return [Finding("rbac-blocks-feature", text) for text in rbac_findings(*(places(params, name) for name in DATABASES))]
    except (RpcError, *TIMEOUTS) as exc:
        return [Finding("rbac-blocks-feature", f"cannot read the RBAC permissions: {exc}", severity=UNKNOWN)]


def _check(finding: Finding, database: str = "") -> dict:
    """Return an item of the module's return value C(checks)."""
    return {"id": finding.id, "message": f"{database}: {finding.message}" if database else finding.message, "evaluated": finding.severity != UNKNOWN}


def _required_ports(params: dict) -> list[str]:
    """Return the ports of this host that other RAFT members connect to."""
    admin = [ADMIN_PORT] if Path(params["certificate_folder"], "current").exists() else []
    return [f"{port}/tcp" for port in (*PORTS.values(), *CLUSTER_PORTS.values(), *admin)]


def _wait(check: Callable[[], object], deadline: float) -> None:
    while time.monotonic() < deadline and not check():
        time.sleep(PAUSE)


def _behind(params: dict) -> Iterator[str]:
    """The daemons that wrote their pidfiles before somebody wrote their options, or retired an authority, which they never forget."""
    common = max(_written(Path(params["options_file"])), _written(Path(params["certificate_folder"], "retired")))
    for name in DATABASES:
        if 0 < _written(places(params, name).control.with_suffix(".pid")) < common:
            yield name
    if 0 < _written(Path(params["run_folder"], f"{NORTHD}.pid")) < max(common, _written(Path(params["northd_options_file"]))):
        yield NORTHD


def _written(file: Path) -> float:
    """When a file was written; never, where there is none."""
    return file.stat().st_mtime if file.exists() else 0


def _sources(peers: list[str]) -> Iterator[str]:
    """The addresses from which this host would connect to these. Nothing is sent."""
    for peer in filter(None, peers):
        with suppress(OSError), socket.socket(socket.AF_INET6 if ":" in peer else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.connect((peer, 9))
            yield probe.getsockname()[0]


def _northd(params: dict) -> str | None:
    """Its socket has the number of its process in its name."""
    folder = Path(params["run_folder"])
    try:
        pid = (folder / f"{NORTHD}.pid").read_text(encoding="ascii").strip()
        text = ask(folder / f"{NORTHD}.{pid}.ctl", params["timeout"], "status")
    except (FileNotFoundError, RpcError):
        return None
    except TIMEOUTS:
        return "busy"
    return text and read_northd(text)


def read_database(place: Places, params: dict, deadline: float) -> dict:
    """Return the state of one database and its findings."""
    try:
        (running, status), served, hangs = _awaited(place, params["wait_for"], deadline), _served(place), False
    except TIMEOUTS:
        running, status, served, hangs = True, None, UNSERVED, True
    file, installed = read_file(place.file), installed_version(place)
    findings = [Finding("database-down", HANGS)] if hangs else list(_findings(file, running, status))
    findings += _of_disk(place, served["storage"])
    spoilt = not running and file.model == CLUSTERED and is_spoilt(place.file)
    findings += [Finding("database-storage", SPOILT)] if spoilt else []
    findings += [Finding("schema-mismatch", text) for text in version_findings(served["schema_version"], installed) if status]
    return {
        "name": place.database,
        "model": file.model,
        "file_size": place.file.stat().st_size if place.file.exists() else None,
        "has_rows": has_rows(place.file, place.database) if params["rows"] and file.model == STANDALONE else None,
        "log_end": log_end(place.file) if params["logs"] and file.model == CLUSTERED else None,
        "spoilt": spoilt,
        "running": running,
        **{key: getattr(status or file, key) for key in ("cluster_id", "server_id", "address")},
        **{key: getattr(status, key, None) for key in OF_STATUS},
        "servers": [vars(each) for each in status.servers] if status else [],
        **served,
        "installed_schema_version": installed,
        "findings": [each.message for each in findings],
        "checks": [_check(each, place.database) for each in findings],
    }


def _awaited(place: Places, wanted: str, deadline: float) -> tuple[bool, Status | None]:
    """The answer that was good enough, or the last one. Asked once more, a server that has just started may have another."""
    while True:
        running, status = ask_status(place)
        if time.monotonic() >= deadline or _is_ready(place, wanted, running, status):
            return running, status
        time.sleep(PAUSE)


def _is_ready(place: Places, wanted: str, running: bool, status: Status | None) -> bool:
    if status:
        return status.settled and not status.unapplied and bool(served_version(place))
    if wanted == "all":
        return running and bool(served_version(place))
    return running or wanted == "leader" or read_file(place.file).model != CLUSTERED


def _served(place: Places) -> dict:
    """What only a server knows that has its database."""
    version = served_version(place)
    if not version:
        return UNSERVED
    return {
        "schema_version": version,
        "remotes": (place.ask("ovsdb-server/list-remotes") or "").split(),
        "connections": sorted(_connections(place), key=lambda each: each["target"]),
        "clients": read_sessions(place.ask("memory/show") or ""),
        "storage": read_storage(place.ask("ovsdb-server/get-db-storage-status", place.database) or ""),
    }


def _connections(place: Places) -> Iterator[dict]:
    """Where rows say that the server listens, or connects to."""
    columns = ["target", "inactivity_probe", "external_ids", *(["role"] if place.database == "OVN_Southbound" else [])]
    answers = place.call("transact", op.select("Connection", [], columns))
    for row in answers[0].get("rows", ()) if answers else ():
        probe, marks = row["inactivity_probe"], dict(row["external_ids"][1])
        yield {"target": row["target"], "role": row.get("role", ""), "inactivity_probe": probe if isinstance(probe, int) else None,
               "owner": marks.get(OWNER_MARK)}


def _of_disk(place: Places, storage: str | None) -> Iterator[Finding]:
    if storage and storage != "ok":
        yield Finding("database-storage", f"the database storage failed: {storage}")
    if place.file.exists() and (free := shutil.disk_usage(place.file).free) < place.file.stat().st_size + ROOM:
        yield Finding("disk-full", f"the disk that holds {place.file.parent} is full or nearly full: {free // 1024} kB free")


def _findings(file: File, running: bool, status: Status | None) -> Iterator[Finding]:
    if file.model == DAMAGED:
        yield Finding("database-storage", "the database file is corrupt")
    if not running:
        yield Finding("database-down", "the server is not running")
    if file.model == CLUSTERED and running and not status:
        yield Finding("raft-member", "the server has left its RAFT cluster, or was removed from it")
    if status and file.model != CLUSTERED:
        yield Finding("database-storage", "the server is running, but its database file is missing: its data will be lost when it stops")
    if status:
        yield from _cluster_findings(status)


def _cluster_findings(status: Status) -> Iterator[Finding]:
    if status.status != MEMBER:
        yield Finding("raft-member", f"the server is not an active RAFT member: {status.status}")
    elif not status.leader:
        yield Finding("raft-member", "the cluster has no leader: too few members are connected for a quorum")
    for each in status.servers:
        if not each.connected:
            yield Finding("raft-member", f"no connection to the server {each.id} at {each.address}")
    for address, count in Counter(each.address for each in status.servers).items():
        if count > 1:
            yield Finding("raft-member", f"the cluster lists {count} servers at {address}: all but one are stale members")
