# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide whether a server has current data, from its _Server database (ovsdb-server(5))."""

from __future__ import annotations

from enum import IntEnum

from . import operations as op
from .answers import database_rows, results_of
from .endpoint import Endpoint
from .transport import TIMEOUTS, Transport

# Changes nothing, but a relay cannot execute it and has to forward it to its source.
RELAY_PROBE = {"op": "commit", "durable": False}


class Role(IntEnum):
    """What a server is for a database, in order of preference. A standalone server counts as the leader."""

    LEADER = 0
    RELAY = 1
    FOLLOWER = 2
    PARTITIONED = 3


class NotReady(OSError):
    """The server cannot be used now. Another server may do, or this one later."""


class NotLeader(NotReady):
    """The server is a member of a RAFT cluster, but not its leader."""


class NotServed(NotReady):
    """The server has only just started, or serves other databases."""


class RelayDisconnected(NotReady):
    """The server is a relay that reports having lost its source."""


class RelayTimeout(RelayDisconnected, TimeoutError):
    """The server is a relay whose source did not answer the probe in time."""


def server_role(transport: Transport, endpoint: Endpoint, database: str, deadline: float) -> Role:
    """Return the role of a server. Raise NotReady if it lacks the database, is in another cluster or is a disconnected relay."""
    query = op.select("Database", [["name", "==", database]], ["model", "leader", "connected", "cid"])
    rows = database_rows(transport.call("transact", ["_Server", query], deadline))
    if not rows:
        raise NotServed(f"the server has no database {database}")
    row = rows[0]
    if endpoint.cluster_id and row.get("cid") != ["uuid", endpoint.cluster_id]:
        raise NotReady(f"the server is not a member of the cluster cid:{endpoint.cluster_id}")
    if row["model"] == "relay":
        if not row.get("connected"):
            raise RelayDisconnected("the relay is disconnected from its source")
        _probe_source(transport, database, deadline)
        return Role.RELAY
    if row["model"] != "clustered":
        return Role.LEADER
    if not row.get("connected"):
        return Role.PARTITIONED
    return Role.LEADER if row["leader"] else Role.FOLLOWER


def cluster_id(transport: Transport, database: str, deadline: float) -> str:
    """Return the ID of a server's RAFT cluster, or an empty string if it has not joined one."""
    query = op.select("Database", [["name", "==", database]], ["model", "leader", "cid"])
    rows = database_rows(transport.call("transact", ["_Server", query], deadline))
    found = rows[0].get("cid") if rows else None
    return str(found[-1]) if isinstance(found, list) and found[:1] == ["uuid"] else ""


def require_connected(transport: Transport, endpoint: Endpoint, database: str, deadline: float) -> None:
    """Raise NotReady unless the server receives updates to the database."""
    if server_role(transport, endpoint, database, deadline) is Role.PARTITIONED:
        raise NotReady("the server is cut off from its RAFT cluster")


def _probe_source(transport: Transport, database: str, deadline: float) -> None:
    """Wait for a round trip through a relay, which still reports being connected for 30 seconds after it has lost its source.

    An error result is accepted too: read-only servers reject the probe.
    """
    try:
        results_of(transport.call("transact", [database, RELAY_PROBE], deadline))
    except TIMEOUTS as exc:
        raise RelayTimeout("the relay gets no response from its source") from exc
