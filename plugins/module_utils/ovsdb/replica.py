# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A live replica of selected database columns, based on ovsdbapp's IDL."""

from __future__ import annotations

import errno
import socket
import ssl
import time

from ..errors import NotReached, OvnError, sure
from .endpoint import parse_endpoint
from .session import Session
from .transport import open_socket

try:
    from ovs.db.idl import SchemaHelper
    from ovs.poller import Poller
    from ovs.stream import SSLStream, Stream
    from ovsdbapp.backend.ovs_idl.connection import OvsdbIdl
except ImportError as exc:
    IMPORT_ERROR: ImportError | None = exc
    OvsdbIdl = SSLStream = object
else:
    IMPORT_ERROR = None

# The session and the expected host name for each server address. All replicas of a process share one stream class.
_TLS_PEERS: dict[str, tuple[Session, str]] = {}


class Replica(OvsdbIdl):
    """An IDL without ovsdbapp's pause after each row, which only threaded programs need."""

    def cooperative_yield(self) -> None:
        pass


def await_change(idl: Replica, deadline: float) -> bool:
    """Return whether the replica changed before the deadline. ovsdbapp's wait_for_change differs between releases."""
    seqno = idl.change_seqno
    while not idl.run() and idl.change_seqno == seqno:
        left = deadline - time.monotonic()
        if left <= 0:
            return False
        poller = Poller()
        idl.wait(poller)
        poller.timer_wait(int(left * 1000) + 1)
        poller.block()
    return True


def replica(session: Session, columns: dict[str, list[str]]) -> Replica:
    """Return a replica connected to the session's server, omitting tables and columns that its schema lacks."""
    schema = session.schema
    helper = SchemaHelper(None, session.raw_schema)
    for table, names in columns.items():
        known = [name for name in names if table in schema.tables and name in schema[table].columns]
        if known:
            helper.register_columns(table, known)
    # This reconnects after a leader change, so the endpoint is known only afterwards.
    peer = _peer(session)
    endpoint = sure(session.endpoint)
    if endpoint.scheme == "ssl":
        if not (session.tls.certificate and session.tls.private_key):
            raise NotReached(
                "Cannot wait for the change to take effect: an ssl: endpoint needs certificate and private_key. The change was committed."
            )
        _TLS_PEERS[peer] = session, endpoint.host
        Stream.register_method("ssl", VerifiedStream)
    return Replica(peer, helper, leader_only=False)


class VerifiedStream(SSLStream):
    """A python-ovs stream that verifies servers as the session does. The built-in class checks no host name."""

    # The abstract method that every class given to Stream.register_method() has to implement.
    @staticmethod
    def _open(suffix: str, _dscp: int) -> tuple[int, socket.socket | None]:
        session, host = _TLS_PEERS[f"ssl:{suffix}"]
        endpoint = parse_endpoint(f"ssl:{suffix}", session.database)
        try:
            # A dead server must leave time for the others.
            opened = open_socket(endpoint, session.tls, time.monotonic() + session.timeout / len(session.endpoints), host)
        except ssl.SSLCertVerificationError as exc:
            raise NotReached(
                f"{session.database}: {endpoint} presented an untrusted certificate while the task was waiting "
                f"({exc.verify_message}). Committed changes remain in place."
            ) from exc
        except OSError as exc:
            return exc.errno or errno.EPROTO, None
        opened.setblocking(False)
        return 0, opened


def _peer(session: Session) -> str:
    try:
        return session.peer
    except (OvnError, OSError) as exc:
        raise NotReached(
            f"The connection to {session.database} was lost while waiting for the change to take effect. Committed changes remain in place."
        ) from exc
