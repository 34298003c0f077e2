# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A copy of a few columns that follows the database: ovsdbapp's IDL."""

from __future__ import annotations

import errno
import socket
import ssl
import time

from ..errors import NotReached, OvnError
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
    OvsdbIdl = object
else:
    IMPORT_ERROR = None

MAX_BACKOFF = 1000


class Replica(OvsdbIdl):
    """Without ovsdbapp's pause after each row, which only serves its threads."""

    def cooperative_yield(self):
        pass


def await_change(idl: Replica, deadline: float) -> bool:
    """Whether anything changed before the deadline. ovsdbapp's own wait_for_change ends otherwise in each release."""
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
    """One of what the server of a session has; tables and columns that it lacks are left out."""
    schema = session.schema
    helper = SchemaHelper(None, session.raw_schema)
    for table, names in columns.items():
        known = [name for name in names if table in schema.tables and name in schema[table].columns]
        if known:
            helper.register_columns(table, known)
    tls = session.tls
    if session.endpoint and session.endpoint.scheme == "ssl":
        if not (tls.certificate and tls.private_key):
            raise NotReached("waiting over ssl: needs certificate and private_key; the library asks for them. The rows are written.")
        Stream.register_method("ssl", _stream(session, session.endpoint.host))
    idl = Replica(_peer(session), helper, leader_only=False)
    idl._session.reconnect.set_backoff(MAX_BACKOFF, MAX_BACKOFF)
    return idl


def _stream(session: Session, host: str) -> type:
    """Streams of the library that are opened as the session itself is, and trust whom it trusts: its own check no host."""

    class Trusted(SSLStream):
        @staticmethod
        def _open(suffix: str, _dscp: int) -> tuple[int, socket.socket | None]:
            endpoint = parse_endpoint(f"ssl:{suffix}", session.database)
            try:
                opened = open_socket(endpoint, session.tls, time.monotonic() + session.timeout, host)
            except ssl.SSLCertVerificationError as exc:
                raise NotReached(f"{session.database}: {endpoint} answers the wait with a certificate that is not to be trusted "
                                 f"({exc.verify_message}). What was written stays written.") from exc
            except OSError as exc:
                return exc.errno or errno.EPROTO, None
            opened.setblocking(False)
            return 0, opened

    return Trusted


def _peer(session: Session) -> str:
    try:
        return session.peer
    except (OvnError, OSError) as exc:
        raise NotReached(f"{session.database} was lost before the wait for it was over. What was written stays written.") from exc
