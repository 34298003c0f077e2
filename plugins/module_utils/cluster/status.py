# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What daemons say of themselves in words: the one place where such text is read."""

from __future__ import annotations

import re
from dataclasses import dataclass

from ..ovsdb.transport import RpcError
from .places import Places

FIELD = re.compile(r"^([A-Z][A-Za-z ]*): (.*)$", re.MULTILINE)
FULL = re.compile(r"\(([0-9a-f-]{36})\)")
SERVER = re.compile(r"^ {4}([0-9a-f]{4}) \([0-9a-f]{4} at ([^)]+)\)(?:.*match_index=([0-9]+))?(?:.*last msg ([0-9]+) ms ago)?", re.MULTILINE)
SESSIONS = re.compile(r"\bsessions:([0-9]+)")
# A connection that is down stands in parentheses.
DOWN = re.compile(r"\(->([0-9a-f]{4})\)")
# What a server calls those through which it has joined, until it restarts.
NAMELESS = "0000"
MEMBER, UNKNOWN = "cluster member", "unknown"


@dataclass(frozen=True)
class Server:
    """A server as another one sees it, with the first four digits of its id. Only the leader knows its C(lag): entries of the log."""

    id: str
    address: str
    connected: bool
    lag: int | None = None


@dataclass(frozen=True)
class Status:
    """The answer to cluster/status (ovsdb-server(1)). Without a leader, C(leader) is empty."""

    cluster_id: str
    server_id: str
    address: str
    status: str
    role: str
    term: int
    leader: str
    election_timer: int
    index: int
    log_length: int
    unapplied: int
    servers: tuple[Server, ...]

    @property
    def settled(self) -> bool:
        """Whether the server is a member of a cluster that has a leader."""
        return self.status == MEMBER and bool(self.leader)


def ask_status(place: Places) -> tuple[bool, Status | None]:
    """Whether the server runs, and what it is in its cluster."""
    try:
        text = place.ask("cluster/status", place.database)
    except RpcError:  # the database is in no cluster
        return True, None
    return text is not None, read_status(text) if text else None


def read_status(text: str) -> Status:
    fields = dict(FIELD.findall(text))
    own = _full(fields["Server ID"])
    timer = int(fields["Election timer"].split()[0])
    start, end = map(int, fields["Log"].strip("[]").split(","))
    servers = SERVER.findall(text)
    connections = fields.get("Connections", "")
    down = set(DOWN.findall(connections))
    if NAMELESS in down:
        down |= {name for name, *_rest in servers if name != own[:4] and name not in connections}
    # The connection to a server that hangs, or is cut off, stays. A leader hears of all others several times for each election timer.
    down |= {name for name, _address, matched, heard in servers if matched and name != own[:4] and int(heard or 0) > 2 * timer}
    return Status(
        cluster_id=_full(fields["Cluster ID"]),
        server_id=own,
        address=fields["Address"],
        status=fields["Status"],
        role=fields["Role"],
        term=int(fields["Term"]),
        leader=_leader(fields["Leader"], own),
        election_timer=timer,
        index=end - 1,
        log_length=end - start,
        unapplied=int(fields["Entries not yet applied"]),
        servers=tuple(Server(name, address, name not in down, end - 1 - int(matched) if int(matched or 0) else None)
                      for name, address, matched, _heard in servers),
    )


def read_silences(text: str) -> list[int]:
    """Return the milliseconds since the last message of each other member that has spoken since the leader was elected."""
    fields = dict(FIELD.findall(text))
    own, elected = _full(fields["Server ID"])[:4], fields.get("Last Election won", "").partition(" ")[0]
    silences = [int(heard) for name, _address, _matched, heard in SERVER.findall(text) if heard and name != own]
    return [each for each in silences if not elected.isdecimal() or each <= int(elected)]


def _leader(named: str, own: str) -> str:
    if named == UNKNOWN:
        return ""
    return own[:4] if named == "self" else named


def _full(text: str) -> str:
    """The whole id of a line that begins with its first digits; empty while there is none."""
    found = FULL.search(text)
    return found[1] if found else ""


def read_northd(text: str) -> str:
    """The state in what ovn-northd says of its status: active, standby or paused."""
    return text.strip().partition("Status: ")[2]


def read_storage(text: str) -> str:
    """Of the answer to ovsdb-server/get-db-storage-status: ok, or what is wrong."""
    return text.strip().removeprefix("status: ")


def read_sessions(text: str) -> int:
    """How many clients are connected, by the answer to memory/show."""
    return sum(map(int, SESSIONS.findall(text)))
