# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Metrics of the northbound and southbound database servers. No query reads a table that grows with the number of NICs."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from ...cluster.places import DATABASES, Places, places
from ...cluster.schema import served_version
from ...cluster.status import FIELD, read_status, read_storage
from ...health.daemons import select
from ...ovsdb import operations as op
from .daemons import responding
from .exposition import Sample, sample


def database_metrics(database: str, settings: dict[str, Any]) -> Iterator[Sample]:
    """Yield the metrics of one local database server."""
    place = places(settings, database)
    server = responding(settings["run_folder"], place.control.stem, place.timeout)
    yield sample("db_up", "Whether the database server responds.", bool(server), db_name=database)
    if not server:
        return
    memory = dict(re.findall(r"(\S+):(\d+)", server.ask("memory/show")))
    yield sample(
        "db_jsonrpc_server_sessions",
        "Number of clients connected to the database server.",
        int(memory.get("sessions", 0)),
        db_name=database,
    )
    yield sample(
        "db_ovsdb_monitors",
        "Number of OVSDB monitors, which are subscriptions of clients to database changes.",
        int(memory.get("monitors", 0)),
        db_name=database,
    )
    yield sample("db_db_size_bytes", "Size of the database file.", place.file.stat().st_size, db_name=database)
    if "cluster/status" in server.ask("list-commands"):
        yield from _raft(database, server.ask("cluster/status", database))
    storage = read_storage(server.ask("ovsdb-server/get-db-storage-status", database))
    yield sample("db_storage_ok", "Whether the database storage is free of errors.", storage == "ok", db_name=database)
    if database == "OVN_Southbound":
        yield from _chassis_lag(place)
        schemas = {f"{short}_schema_version": served_version(places(settings, name)) for name, short in DATABASES.items()}
        yield sample(
            "db_build_info",
            "Always 1. The labels are the versions of ovsdb-server and of the database schemas.",
            1,
            version=server.version,
            **schemas,
        )
    else:
        for row in select(place.socket, place.timeout, database, op.select("NB_Global", [], ["nb_cfg", "sb_cfg"]))[0]:
            yield sample(
                "db_nb_cfg", "Sequence number (nb_cfg) of the latest configuration change in the northbound database.", row["nb_cfg"]
            )
            yield sample("db_sb_cfg", "Sequence number of the latest configuration change that ovn-northd has applied.", row["sb_cfg"])


def _raft(database: str, text: str) -> Iterator[Sample]:
    """Yield the metrics in the output of cluster/status."""
    status, fields = read_status(text), dict(FIELD.findall(text))
    labels = {"db_name": database, "cluster_id": status.cluster_id, "server_id": status.server_id}
    yield sample(
        "db_cluster_id", "Always 1. The label cluster_id is the ID of the RAFT cluster.", 1, db_name=database, cluster_id=status.cluster_id
    )
    for name, description, value in (
        ("status", "the RAFT membership state of the server, such as cluster member", status.status),
        ("role", "the RAFT role of the server: leader, follower or candidate", status.role),
        ("vote", "the server that this server voted for in the current RAFT term", fields["Vote"]),
    ):
        yield sample(
            f"db_cluster_server_{name}", f"Always 1. The label server_{name} is {description}.", 1, **labels, **{f"server_{name}": value}
        )
    for name, description, number in (
        ("server_id", "Always 1. The label server_id is the ID of the server in the RAFT cluster.", 1),
        ("has_leader", "Whether the server is a member of a cluster that has a leader.", status.settled),
        (
            "disconnected_servers",
            "Number of RAFT members that the server cannot reach.",
            sum(not each.connected for each in status.servers),
        ),
        ("term", "Current RAFT term, which increases with every leader election.", status.term),
        ("election_timer", "RAFT election timeout in milliseconds.", status.election_timer),
        ("log_index_start", "Index of the first RAFT log entry.", status.index + 1 - status.log_length),
        ("log_index_next", "Index of the next RAFT log entry.", status.index + 1),
        (
            "log_not_committed",
            "Number of RAFT log entries that the cluster has not committed yet.",
            int(fields["Entries not yet committed"]),
        ),
        ("log_not_applied", "Number of RAFT log entries that the server has not applied to its database yet.", status.unapplied),
    ):
        yield sample(f"db_cluster_{name}", description, number, **labels)
    connections = fields.get("Connections", "")
    for direction, arrow in (("inbound", "<-"), ("outbound", "->")):
        failed = connections.count(f"({arrow}")
        yield sample(
            f"db_cluster_{direction}_connections_total",
            f"Number of open {direction} RAFT connections.",
            connections.count(arrow) - failed,
            **labels,
        )
        yield sample(f"db_cluster_{direction}_connections_error_total", f"Number of failed {direction} RAFT connections.", failed, **labels)


def _chassis_lag(place: Places) -> Iterator[Sample]:
    chassis, private = select(
        place.socket,
        place.timeout,
        place.database,
        op.select("Chassis", [["other_config", "excludes", ["map", [["is-remote", "true"]]]]], ["name"]),
        op.select("Chassis_Private", [], ["name", "nb_cfg"]),
    )
    applied = {row["name"]: row["nb_cfg"] for row in private}
    for row in chassis:
        yield sample(
            "db_chassis_nb_cfg",
            "Sequence number of the latest configuration change that a chassis has applied.",
            applied.get(row["name"], 0),
            chassis=row["name"],
        )
