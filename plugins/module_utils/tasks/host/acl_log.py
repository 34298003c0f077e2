# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read ACL log entries from the log files of ovn-controller, in constant memory."""

from __future__ import annotations

import fnmatch
import gzip
import json
import re
import time
import zlib
from collections import defaultdict, deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime, timedelta, timezone
from functools import partial
from itertools import chain
from pathlib import Path
from typing import Any

from ...errors import Fault, InvalidInput, OvnError
from .acl_log_groups import PeakRate, summarize

ARGUMENTS = {
    "path": {"type": "path", "default": "/var/log/ovn/ovn-controller.log"},
    "since": {"type": "str"},
    "until": {"type": "str"},
    "names": {"type": "list", "elements": "str"},
    "endpoints": {"type": "list", "elements": "str"},
    "limit": {"type": "int", "default": 100},
    "summary": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 600},
}
MAX_LIMIT = 100_000
# Longer lines are read in pieces. An ACL log entry has about 400 characters.
MAX_LINE = 4096
UNITS = {"s": 1, "m": 60, "h": 3600, "d": 86400}
# The format of handle_acl_log() in OVN's lib/acl-log.c.
ENTRY = re.compile(
    r'(?P<time>[-0-9]{10}T[:0-9]{8}\.[0-9]{3}Z)\|\d+\|acl_log[^|]*\|INFO\|name="(?P<name>[^"\\]*(?:\\.[^"\\]*)*)", '
    r"verdict=(?P<verdict>[^,]+), severity=[^:]+: (?P<flow>.*)\n"
)
# Matches up to the last message of a line. A crash or a full disk can leave NUL bytes or an incomplete message before it.
LAST_MESSAGE = re.compile(
    r".*(?:(?P<native>[-0-9]{10}T[:0-9]{8}\.[0-9]{3}Z)|"
    r"(?P<syslog>[-0-9]{10}T[:0-9]{8}(?:\.\d+)?(?:Z|[+-][:0-9]{4,5})|[A-Z][a-z]{2} [ 0-9]\d [:0-9]{8}(?:\.\d+)?) [^|]{1,300} ovs)(?=\|\d+\|)"
)
MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
ENDPOINTS = re.compile(r"dl_src=([^,]+),dl_dst=([^,]+)(?:,(?:nw|ipv6)_src=([^,]+),(?:nw|ipv6)_dst=([^,]+))?")
PROTOCOLS = {"tcp6": "tcp", "udp6": "udp", "sctp6": "sctp", "icmp": "icmp4"}
NUMBERS = {"source_port": "tp_src", "destination_port": "tp_dst", "icmp_type": "icmp_type", "icmp_code": "icmp_code"}


@dataclass(frozen=True)
class Query:
    """Which entries to return. Times have the format of the log, in which they sort as strings."""

    since: str | None
    until: str | None
    names: re.Pattern[str] | None
    endpoints: frozenset[str] | None
    limit: int

    def selects(self, entry: re.Match[str]) -> bool:
        """Return whether an entry passes all filters."""
        if self.since and entry["time"] < self.since or self.until and entry["time"] > self.until:
            return False
        if self.names and not self.names.match(_name(entry)):
            return False
        if self.endpoints is None:
            return True
        ends = ENDPOINTS.search(entry["flow"])
        return ends is not None and not self.endpoints.isdisjoint((ends[1], ends[2], f"{ends[1]} {ends[3]}", f"{ends[2]} {ends[4]}"))


def read_query(params: dict[str, Any], prefix: str = "") -> Query:
    """Return the validated filters. Raises InvalidInput, with C(prefix) before the option name."""
    since, until = (_parse_time(prefix + option, params.get(option), option == "until") for option in ("since", "until"))
    if since and until and since > until:
        raise InvalidInput(
            [Fault(f"{prefix}since", f"{params['since']!r} is later than {prefix}until ({params['until']!r}). Swap the two values.")]
        )
    if not 1 <= params["limit"] <= MAX_LIMIT:
        raise InvalidInput([Fault(f"{prefix}limit", f"{params['limit']} is out of range. Valid values: 1 to {MAX_LIMIT}.")])
    names = re.compile("|".join(map(fnmatch.translate, params["names"]))) if params.get("names") else None
    return Query(since, until, names, frozenset(each.lower() for each in params.get("endpoints") or ()) or None, params["limit"])


def _parse_time(option: str, text: str | None, end_of_day: bool) -> str | None:
    """Convert an age such as 10m, or an ISO 8601 time, to a log timestamp. `end_of_day` applies to a date without a time."""
    if not text:
        return None
    try:
        if age := re.fullmatch(r"([0-9]+) *([smhd])", text.strip()):
            return _timestamp(datetime.now(timezone.utc) - timedelta(seconds=int(age[1]) * UNITS[age[2]]))
        moment = datetime.fromisoformat(text.strip().replace("Z", "+00:00"))
        if end_of_day and re.fullmatch("[-0-9]{8,10}", text.strip()):
            moment += timedelta(days=1, milliseconds=-1)
        return _timestamp(moment if moment.tzinfo else moment.replace(tzinfo=timezone.utc))
    except (ValueError, OverflowError):
        raise InvalidInput(
            [Fault(option, (f"{text!r} is not a time. Use an age such as 30s, 10m, 2h or 1d, or a UTC time such as 2026-03-01T14:30."))]
        ) from None


def _timestamp(moment: datetime) -> str:
    """Format a time as the log does."""
    return moment.astimezone(timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def run_acl_log_info(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Return the module's result: the newest matching entries, or a summary of all."""
    query, path = read_query(params), Path(params["path"])
    deadline = time.monotonic() + params["timeout"]
    skipped: list[dict[str, str]] = []
    files = (_entries(file, deadline, skipped) for file in _log_files(path, query.since))
    if params["summary"]:
        result = _summary(chain.from_iterable(files), query)
    else:
        result = _newest((filter(query.selects, entries) for entries in files), query.limit)
    return {
        "changed": False,
        **result,
        "skipped_files": skipped,
        "warnings": [f"Cannot read all of the log file {each['path']}: {each['reason']}" for each in skipped],
    }


def _summary(entries: Iterable[re.Match[str]], query: Query) -> dict[str, Any]:
    """Return the groups of the matching entries. A rule's rate includes its packets of other endpoints, as its rate limit does."""
    rates: dict[str, PeakRate] = defaultdict(PeakRate)

    def selected() -> Iterator[dict[str, Any]]:
        for entry in filter(replace(query, endpoints=None).selects, entries):
            rates[_name(entry)].add(entry["time"])
            if query.selects(entry):
                yield _parse_entry(entry)

    result = summarize(selected(), query.limit)
    for group in result["log_groups"]:
        group["peak_rate"] = rates[group["name"]].peak
    return result


def _newest(files: Iterable[Iterable[re.Match[str]]], limit: int) -> dict[str, Any]:
    """Return the newest entries, oldest first. C(files) has the entries of each file, beginning with the newest file."""
    found: list[re.Match[str]] = []
    for matches in files:
        # One entry more than the limit shows that the result is truncated.
        found[:0] = deque(matches, maxlen=limit + 1 - len(found))
        if len(found) > limit:
            break
    entries = sorted(map(_parse_entry, found[-limit:]), key=lambda entry: entry["time"])
    return {"log_entries": entries, "truncated": len(found) > limit}


def _log_files(path: Path, since: str | None) -> list[Path]:
    """Return the log file and its rotated copies, newest first, without the copies that were last written before C(since)."""
    if not path.is_file():
        raise OvnError(
            f"The log file {path} does not exist. Check that ovn-controller runs on this host, "
            "or set the path of its log file (ovn_acl_log_path in playbooks)."
        )
    rotated = re.compile(re.escape(path.name) + r"[.-][-0-9]+(\.\w+)?")
    copies = [
        (_timestamp(datetime.fromtimestamp(each.stat().st_mtime, timezone.utc)), each)
        for each in path.parent.iterdir()
        if rotated.fullmatch(each.name) and each.is_file()
    ]
    return [path, *(each for written, each in sorted(copies, reverse=True) if not since or written >= since)]


def _entries(file: Path, deadline: float, skipped: list[dict[str, str]]) -> Iterator[re.Match[str]]:
    """Yield the complete ACL log entries of a file. A corrupt archive or an unsupported format is added to C(skipped)."""
    if file.suffix in (".xz", ".bz2", ".zst", ".lz4"):
        skipped.append({"path": str(file), "reason": "only gzip compression is supported"})
        return
    unreadable, line = 0, ""
    try:
        written = datetime.fromtimestamp(file.stat().st_mtime, timezone.utc)
        with (gzip.open if file.suffix == ".gz" else open)(file, "rt", encoding="utf-8", errors="replace") as stream:
            for piece in iter(partial(stream.readline, MAX_LINE), ""):
                if time.monotonic() > deadline:
                    raise OvnError(
                        f"Timed out while reading the log file {file}. Set the option since to skip older files, or raise timeout."
                    )
                line = piece if line.endswith("\n") else line[-MAX_LINE:] + piece
                if "|acl_log" in line and line.endswith("\n"):
                    try:
                        if entry := ENTRY.match(_last_message(line, written)):
                            yield entry
                    except ValueError:
                        unreadable += 1
    except (EOFError, FileNotFoundError, gzip.BadGzipFile, zlib.error) as exc:
        skipped.append({"path": str(file), "reason": str(exc)})
    if unreadable:
        skipped.append({"path": str(file), "reason": f"ACL entries without a timestamp in the format of OVN or syslog: {unreadable}"})


def _last_message(line: str, written: datetime) -> str:
    """Return the last message of a line in the format of OVN's own log files. Raise ValueError if it has no known timestamp."""
    if line.find("Z|") == line.rfind("Z|") == len("2026-03-01T14:30:00.000") and " ovs|" not in line:  # The fast path for almost every line
        return line
    if not (found := LAST_MESSAGE.match(line)):
        raise ValueError("unknown log format")
    return (found["native"] or _timestamp(_syslog_time(found["syslog"], written))) + line[found.end() :]


def _syslog_time(text: str, written: datetime) -> datetime:
    """Parse a syslog timestamp. The traditional format is in local time, and its year follows from when the file was last written."""
    clock = "%H:%M:%S.%f" if "." in text else "%H:%M:%S"
    if text[0].isdigit():
        return datetime.strptime(text, f"%Y-%m-%dT{clock}%z")
    month, latest = MONTHS.index(text[:3]) + 1, written + timedelta(days=1)
    return datetime.strptime(f"{latest.year - (month > latest.month)} {month}{text[3:]}", f"%Y %m %d {clock}").astimezone()


def _name(entry: re.Match[str]) -> str:
    """Return the name of an entry's ACL row, without JSON escapes."""
    try:
        return json.loads(f'"{entry["name"]}"') if "\\" in entry["name"] else entry["name"]
    except ValueError:
        return entry["name"]


def _parse_entry(entry: re.Match[str]) -> dict[str, Any]:
    """Return the fields of an entry."""
    words = entry["flow"].split(",")
    fields = dict(word.split("=", 1) for word in words if "=" in word)
    protocol = next((word for word in words if "=" not in word), fields.get("dl_type", "unknown"))
    return {
        "time": entry["time"],
        "name": _name(entry),
        "verdict": entry["verdict"],
        "protocol": PROTOCOLS.get(protocol, protocol),
        "source": fields.get("nw_src") or fields.get("ipv6_src") or fields.get("arp_spa"),
        "destination": fields.get("nw_dst") or fields.get("ipv6_dst") or fields.get("arp_tpa"),
        "source_mac": fields.get("dl_src"),
        "destination_mac": fields.get("dl_dst"),
        **{name: int(fields[key]) if fields.get(key, "").isdecimal() else None for name, key in NUMBERS.items()},
    }
