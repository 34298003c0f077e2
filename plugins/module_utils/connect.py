# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The databases that a task names, and sessions with them."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace

from .ovsdb.endpoint import Endpoint, Tls, parse_endpoints
from .ovsdb.local_cluster import member_tls
from .ovsdb.pool import open_session
from .ovsdb.session import Session

NORTHBOUND_SOCKET, SOUTHBOUND_SOCKET = "/ovnnb_db.sock", "/ovnsb_db.sock"


@dataclass(frozen=True)
class Connection:
    """The endpoints of each database as they were given, none where it is not named; C(timeout) is for each request, in seconds."""

    nb: tuple[str, ...] = ()
    sb: tuple[str, ...] = ()
    ovs: tuple[str, ...] = ()
    tls: Tls = Tls()
    timeout: float = 30
    # Of a task that only reads, who is told of each session: these may be with a server that follows.
    reader: Callable[[Session], None] | None = None

    @classmethod
    def of(cls, params: Mapping) -> Connection:
        """What the options of a module say."""
        nb, sb, ovs = (tuple(params.get(f"{name}_connection") or ()) for name in ("nb", "sb", "ovs"))
        tls = Tls(params.get("ca_cert"), params.get("certificate"), params.get("private_key"), params.get("verify_host") is not False)
        return cls(nb, sb, ovs, tls, params["timeout"])

    @property
    def program_tls(self) -> Tls:
        """The TLS files for a program that connects to current_endpoints(), which may be another member of the local cluster."""
        return member_tls(self.tls)

    def northbound(self) -> Session:
        return self._session("OVN_Northbound", self.nb, "nb_connection", "OVN_NB_DB")

    def southbound(self) -> Session:
        return self._session("OVN_Southbound", self.sb, "sb_connection", "OVN_SB_DB")

    def optional_southbound(self) -> Session:
        """Return a session with a short timeout, for a task that also works without the southbound database."""
        return replace(self, timeout=min(self.timeout, 5)).southbound()

    def with_local_southbound(self) -> Connection:
        """Return a connection that defaults to the southbound socket beside the northbound one."""
        paths = [each.removeprefix("unix:") for each in self.nb if each.startswith("unix:") and each.endswith(NORTHBOUND_SOCKET)]
        sockets = [path.removesuffix(NORTHBOUND_SOCKET) + SOUTHBOUND_SOCKET for path in paths]
        return replace(self, sb=self.sb or tuple(f"unix:{path}" for path in sockets if os.path.exists(path)))

    def open_vswitch(self) -> Session:
        return self._session("Open_vSwitch", self.ovs, "ovs_connection", "OVS_DB")

    def _session(self, database: str, given: tuple[str, ...], option: str, variable: str) -> Session:
        """It connects when it is first asked something. Raises InvalidInput for what is no endpoint."""
        endpoints = parse_endpoints(list(given), option)
        session = open_session(database, endpoints, f"{option} ({variable})", self.tls, self.timeout, self.reader is not None)
        if self.reader:
            self.reader(session)
        return session


def current_endpoints(session: Session) -> list[Endpoint]:
    """Return the one endpoint to pass to ovn-trace or ovsdb-client, which would accept a relay with old data. Close the session."""
    with session:
        return [session.current_endpoint()]


def read_only(work: Callable[[dict, Connection], dict]) -> Callable[[dict, bool], dict]:
    """A task that only reads: where no server of a cluster leads, one that follows will do, and a warning says so."""

    def reading(params: dict, _check_mode: bool) -> dict:
        sessions: list[Session] = []
        result = work(params, replace(Connection.of(params), reader=sessions.append))
        warnings = list(dict.fromkeys(text for session in sessions for text in session.warnings))
        return {**result, "warnings": [*result.get("warnings", ()), *warnings]} if warnings else result

    return reading
