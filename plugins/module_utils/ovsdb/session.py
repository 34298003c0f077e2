# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One conversation with one database: its schema, reads, and writes that land whole or not at all.

A task reads what matters, plans, and writes once. RFC 7047 has exactly that (transact), so no replica of the
database is kept, nothing but the standard library is needed, and every wait has a deadline.
"""

from __future__ import annotations

import os
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from itertools import chain, islice, tee

from ..errors import BrokenRule, Conflict, OutcomeUnknown, Refused, Unreachable, sure
from . import local_cluster
from . import operations as op
from .answers import MALFORMED, database_rows, results_of, rows_of
from .endpoint import Endpoint, Tls
from .failures import Failure, firewall_advice, reason, remedy
from .schema import Schema
from .server_state import NotLeader, NotServed, Role, cluster_id, server_role
from .transport import TIMEOUTS, Garbled, NotSent, RpcError, Transport

NO_FILES = Tls()
RETRY_PAUSE = 0.2
# How long a server may take from listening to serving its database: seconds.
START_GRACE = 2
# How long one of several servers has to say who it is, before the others are asked; twice as long in each round: seconds.
FIRST_WORD = 1.0
# So many short selects are one request, and more go in pieces of so many: in a request of a thousand, each takes a server five times as
# long as in one of twenty (ovsdb-server 3.1 and 3.5).
TOGETHER, PIECE = 100, 20
# So many requests are on their way at once. Their text fits into the buffers of a socket.
AHEAD = 8
# What another writer can cause between our read and our write: read again, plan again.
CONFLICTS = ("timed out", "duplicate uuid")
RULES = ("referential integrity violation",)
# Another writer has taken a unique name, or has created the only row of a table, as ovn-northd does at its first start.
TAKEN = ('Transaction causes multiple rows in "', 'transaction causes "')
# What a server says that has just lost its leader or its quorum: kinds of errors, and the one of them that was said before the cluster
# has seen the transaction. Whatever else it says of itself, others may have written it already. The rest of an error may quote values.
LEADERLESS = ("cluster error", "inconsistent data", "not leader")
NOT_BEGUN = "not leader"
# The reply of a relay that lost its source, or of a server that is converting or removing the database. A write may have committed.
CANCELED = "canceled"
# What a standby says to all that would write, and a server whose remote is for reading only.
READ_ONLY = ("not allowed", "in read only mode")
# An open connection to a server that is used only if no leader answers.
Fallback = tuple[Role, Transport, Endpoint]


class Session:
    """A database reached through the first of its endpoints that leads (or stands alone).

    C(timeout) is in seconds and bounds each request, connecting and finding the leader included. What only reads C(may_follow):
    where no server leads, one that follows will do, which says so in C(warnings). A relay is used if no leader answers, and only while
    it reaches its source. If the default socket has a follower, a session that needs the leader adds the other members of that cluster.
    """

    def __init__(self, database: str, endpoints: list[Endpoint], *, option: str, tls: Tls = NO_FILES, timeout: float = 30,
                 may_follow: bool = False):
        self.database = database
        self.endpoints = endpoints
        self.timeout = timeout
        self.tls = tls
        self.may_follow = may_follow
        self.warnings: list[str] = []
        self.is_relay = False
        self._option = option
        # Endpoints that refused to write for what they are.
        self._read_only: set[Endpoint | None] = set()
        self._transport: Transport | None = None
        self._endpoint: Endpoint | None = None
        self._schema: Schema | None = None
        self.raw_schema: dict | None = None

    @property
    def endpoint(self) -> Endpoint | None:
        """The endpoint in use, once connected."""
        return self._endpoint

    def current_endpoint(self) -> Endpoint:
        """Connect if necessary and return the selected endpoint, for programs that make their own connection."""
        self._connected(time.monotonic() + self.timeout)
        return sure(self._endpoint)

    @property
    def peer(self) -> str:
        """The server in use with its address in digits, for a library that resolves no names."""
        try:
            return self._connected(time.monotonic() + self.timeout).peer
        except OSError:  # the server has reset the connection
            self._drop()
            return self._connected(time.monotonic() + self.timeout).peer

    @property
    def schema(self) -> Schema:
        """The schema of the server in use."""
        if self._schema is None:
            self.raw_schema = self._read_call("get_schema", [self.database])
            try:
                schema = Schema.from_json(self.raw_schema)
            except MALFORMED as exc:
                raise self._garbled(Garbled(self.raw_schema)) from exc
            if schema.name != self.database:
                raise self._garbled(Garbled(self.raw_schema))
            self._schema = schema
        return self._schema

    def is_clustered(self) -> bool:
        """Return whether the server in use is a member of a RAFT cluster."""
        query = op.select("Database", [["name", "==", self.database]], ["model", "leader"])
        try:
            rows = database_rows(self._read_call("transact", ["_Server", query]))
        except Garbled as exc:
            raise self._garbled(exc) from exc
        return any(row["model"] == "clustered" for row in rows)

    def read(self, operations: list[dict]) -> list[list[dict]]:
        """Run selects in one request and return the rows of each, as Python values with C(_uuid)."""
        if not operations:
            return []
        schema, reply = self.schema, self._read_call("transact", [self.database, *operations])
        return self._parsed(schema, operations, reply)

    def count(self, change: dict) -> int | None:
        """How many rows a change would change that changes nothing: they are counted where none is read. None where the server only
        lets itself be read."""
        reply = results_of(self._read_call("transact", [self.database, change]))
        return reply[0].get("count") if reply and reply[0] else None

    def read_in_pieces(self, operations: list[dict], most: int | None = None) -> list[list[dict]]:
        """Run selects, at C(most) so many in a request, and return what read() would, though not as of one moment. Unless it is said,
        they are short."""
        if len(operations) <= (most or TOGETHER):
            return self.read(operations)
        most = most or PIECE
        pieces = [operations[start:start + most] for start in range(0, len(operations), most)]
        return list(chain.from_iterable(self.read_each(pieces)))

    def read_each(self, requests: Iterable[list[dict]]) -> Iterator[list[list[dict]]]:
        """Run selects in several requests, and return what read() would of each.

        They are sent ahead: the server works on them while the task does something else, and on one while the rows of
        the last are taken in. All answers are to be taken before anything else is asked. Requests that are long themselves
        may not go this way: a server reads no more while it waits to be read.
        """
        schema, transport = self.schema, self._connected(time.monotonic() + self.timeout)
        unsent, unanswered = tee(requests)
        sent = (transport.send("transact", [self.database, *operations], time.monotonic() + self.timeout) for operations in unsent)
        try:
            serials = deque(islice(sent, AHEAD))
        except OSError:
            self._drop()
            serials = deque()
        return self._answers(schema, unanswered, transport, serials, sent)

    def _answers(self, schema: Schema, requests: Iterator[list[dict]], transport: Transport, serials: deque[int],
                 sent: Iterator[int]) -> Iterator[list[list[dict]]]:
        """The answers to C(serials), and to what C(sent) sends for each that comes; where the connection is lost, it is asked again."""
        try:
            while serials:
                reply = transport.receive(serials.popleft(), time.monotonic() + self.timeout)
                serials.extend(islice(sent, 1))
                yield self._parsed(schema, next(requests, []), reply)
        except TIMEOUTS as exc:
            self._require_other_server(exc)
        except (OSError, RpcError):
            self._drop()
        for operations in requests:
            yield self.read(operations)

    def _parsed(self, schema: Schema, operations: list[dict], reply) -> list[list[dict]]:
        """The rows of each select, from an answer of whatever form."""
        try:
            self._raise_for(results_of(reply))
            return rows_of(schema, operations, reply)
        except Garbled as exc:
            raise self._garbled(exc) from exc

    def _garbled(self, exc: Garbled) -> Unreachable:
        self._drop()
        return self._unreachable([Failure(self._endpoint, exc)])

    def commit(self, operations: Iterable[dict], meanwhile: Callable[[], object] | None = None) -> list[dict | None]:
        """Run one transaction and return the server's results. All of it lands, or nothing does.

        C(meanwhile) is what to do while the server works on it.

        Raises Conflict when a guard did not hold, a rival was first or the connection was lost before the request was
        sent, OutcomeUnknown when it was lost after that, Refused for anything that trying again does not cure.
        """
        transport = self._connected(time.monotonic() + self.timeout)
        try:
            serial = transport.send("transact", chain([self.database], operations), time.monotonic() + self.timeout)
            if meanwhile:
                meanwhile()
            reply = results_of(transport.receive(serial, time.monotonic() + self.timeout))
        except NotSent as exc:
            self._drop()
            raise Conflict(f"{self._option}: the connection to {self._endpoint} was lost before the transaction was sent ({reason(exc)})") from exc
        except OSError as exc:
            self._drop()
            raise OutcomeUnknown(f"{self._option}: the connection to {self._endpoint} was lost during the transaction ({reason(exc)})") from exc
        except RpcError as exc:
            if str(exc) == CANCELED:
                self._drop()
                raise OutcomeUnknown(f"{self._option}: {self._endpoint} canceled the transaction before confirming it") from exc
            raise Refused(f"{self._endpoint} rejected the transaction: {exc}.") from exc
        self._raise_for(reply, wrote=True)
        return reply

    def commit_repeatable(self, operations: list[dict]) -> list[dict | None]:
        """Run a transaction that does no harm if it commits twice, and repeat it after a leader change."""
        for _attempt in self.endpoints:
            with suppress(Conflict, OutcomeUnknown):
                return self.commit(operations)
        return self.commit(operations)

    def __enter__(self) -> Session:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    def close(self) -> None:
        self._drop()

    def is_usable(self) -> bool:
        """Whether there is a connection, and it leads where a new one would lead: its server answers and is in charge. Another is closed."""
        if self._transport is None:
            return False
        try:
            deadline = time.monotonic() + self.timeout / (len(self.endpoints) + 1)
            if server_role(self._transport, sure(self._endpoint), self.database, deadline) <= Role.RELAY:
                return True
        except (OSError, RpcError):
            pass
        self._drop()
        return False

    def _drop(self) -> None:
        if self._transport:
            self._transport.close()
        self._transport = None

    def _read_call(self, method: str, params: list):
        """A request that may be sent again without harm, so a connection that was lost is only made anew."""
        deadline, extended = time.monotonic() + self.timeout, False
        while True:
            transport = self._connected(deadline)
            try:
                return transport.call(method, params, deadline)
            except Garbled as exc:
                raise self._garbled(exc) from exc
            except (OSError, RpcError) as exc:
                if isinstance(exc, RpcError) and str(exc) != CANCELED:
                    raise Refused(f"{self._endpoint} rejected the {method} request for {self.database}: {exc}.") from exc
                if isinstance(exc, TIMEOUTS) and not extended:
                    self._require_other_server(exc)
                    deadline, extended = time.monotonic() + self.timeout, True
                    continue
                self._drop()
                if time.monotonic() + RETRY_PAUSE >= deadline:
                    raise self._unreachable([Failure(self._endpoint, exc)]) from exc
                time.sleep(RETRY_PAUSE)

    def _require_other_server(self, timeout: Exception) -> None:
        """Raise Unreachable after a timeout, unless another server has taken over. A leader that loses power closes no connection."""
        silent = self._endpoint
        self._drop()
        if len(self.endpoints) == 1 or self.current_endpoint() == silent:
            raise self._unreachable([Failure(silent, timeout)]) from timeout

    def _connected(self, deadline: float) -> Transport:
        # A relay that has lost its source keeps its connections and answers reads from old data.
        if self.is_relay and self._transport and self.is_usable():
            return self._transport
        started, share, retried = time.monotonic(), FIRST_WORD, False
        while self._transport is None:
            known = len(self.endpoints)
            hurried = known > 1 and 2 * share * known < deadline - time.monotonic()
            failures = self._try_each(deadline, share if hurried else None)
            if len(self.endpoints) > known:
                continue
            if hurried and _any_silent(failures):
                share *= 2
            elif hurried and not retried and any(each.closed for each in failures):
                # When a RAFT leader fails, the other members close their client connections too.
                retried = True
            elif self._transport is None:
                self._read_only.clear()
                # A last round that is too short would only hear nothing, and hide what the servers said before.
                if time.monotonic() + 2 * RETRY_PAUSE >= min(deadline, started + self._patience(failures)):
                    raise self._unreachable(failures)
                time.sleep(RETRY_PAUSE)
        return self._transport

    def _patience(self, failures: list[Failure]) -> float:
        """How many seconds to go on trying: while an election, a restart or a start may be under way."""
        if self._endpoint or _any_follows(failures):
            return self.timeout
        return START_GRACE if any(isinstance(each.error, NotServed) for each in failures) else 0

    def _try_each(self, deadline: float, share: float | None) -> list[Failure]:
        """Connect to the first endpoint that will do, each in so many seconds, else in its share of those left. Returns why others did not."""
        failures: list[Failure] = []
        fallbacks: list[Fallback] = []
        endpoints = [each for each in self.endpoints if each not in self._read_only]
        for index, endpoint in enumerate(endpoints):
            now = time.monotonic()
            # Who follows may lead by the next round: a server that hangs must leave time for that.
            parts = len(endpoints) - index + _any_follows(failures)
            failure = self._try(endpoint, now + (share or (deadline - now) / parts), fallbacks)
            if failure is None:
                break
            failures.append(failure)
        self._fall_back(fallbacks, heard_out=not (share and _any_silent(failures)))
        return failures

    def _fall_back(self, fallbacks: list[Fallback], heard_out: bool) -> None:
        """Without a leader, use the best other server: a relay at once, a follower once slow servers have had their time."""
        if self._transport is None and fallbacks:
            role, transport, endpoint = min(fallbacks, key=lambda each: each[0])
            if role is Role.RELAY:
                self._use(role, transport, endpoint)
            elif heard_out:
                self._use(role, transport, endpoint)
                self.warnings.append(f"{self._option}: no endpoint is the RAFT leader. Data was read from the follower {endpoint} and may "
                                     "be out of date.")
        for _role, transport, _endpoint in fallbacks:
            if transport is not self._transport:
                transport.close()

    def _use(self, role: Role, transport: Transport, endpoint: Endpoint) -> None:
        self._transport, self._endpoint, self.is_relay = transport, endpoint, role is Role.RELAY
        self._schema = self.raw_schema = None  # the server may be a newer one than before

    def _try(self, endpoint: Endpoint, deadline: float, fallbacks: list[Fallback]) -> Failure | None:
        """Use an endpoint if it is the leader, or return why not. Add other acceptable servers to C(fallbacks)."""
        transport = None
        try:
            transport = Transport(endpoint, self.tls, deadline)
            role = server_role(transport, endpoint, self.database, deadline)
            if role in (Role.FOLLOWER, Role.PARTITIONED) and not self.may_follow and local_cluster.is_default(self.database, self.endpoints):
                self._add_members(cluster_id(transport, self.database, deadline))
        except (OSError, RpcError) as exc:
            if transport:
                transport.close()
            return Failure(endpoint, exc, remedy(endpoint, self.tls, exc, connected=transport is not None), connected=transport is not None)
        if role is Role.LEADER:
            self._use(role, transport, endpoint)
            return None
        if role is Role.RELAY or self.may_follow:
            fallbacks.append((role, transport, endpoint))
        else:
            transport.close()
        error = NotLeader("the server is not the RAFT leader")
        return Failure(endpoint, error, remedy(endpoint, self.tls, error, connected=True))

    def _add_members(self, cluster: str) -> None:
        if members := local_cluster.members(self.database, cluster, self.tls):
            self.endpoints, self.tls = [*self.endpoints, *members], local_cluster.member_tls(self.tls)

    def _unreachable(self, failures: list[Failure]) -> Unreachable:
        advice = "" if all(each.remedy for each in failures) else f" Check that the server is running, or correct {self._option}."
        advice = firewall_advice(failures) or advice
        if _any_follows(failures) and all(each.scheme == "unix" for each in self.endpoints):
            advice += (f" Set {self._option} to the endpoints of all members, as ssl:HOST:PORT or tcp:HOST:PORT. "
                       "With ssl:, also set ca_cert, certificate and private_key.")
        # Open vSwitch's database is that of the task's own host.
        if self.database != "Open_vSwitch" and failures and all(isinstance(each.error, FileNotFoundError) for each in failures):
            advice += (f" This task runs on {os.uname().nodename}. If the database is elsewhere, delegate the task to that host, or run it with "
                       "connection: local and endpoints that the controller reaches.")
        return Unreachable(
            f"{self._option}: cannot reach the {self.database} database: {'; '.join(map(str, failures))}.{advice}"
        )

    def _raise_for(self, results: list[dict | None], *, wrote: bool = False) -> None:
        """Raise what the server says of a transaction. What it is told from are its kinds of errors, never words that may be ours."""
        for result in results:
            if not result or "error" not in result:
                continue
            error, details = str(result["error"]), str(result.get("details", ""))
            text = f"{error}: {details}" if details else error
            if error.startswith(LEADERLESS):
                self._drop()
                raise Conflict(text) if NOT_BEGUN in (error, details) else OutcomeUnknown(f"{self._option}: {self._endpoint} reported {text}")
            if wrote and error == READ_ONLY[0] and details.endswith(READ_ONLY[1]):
                self._pass_on()
            if error in RULES or details.startswith(TAKEN):
                raise BrokenRule(text)
            if error in CONFLICTS:
                raise Conflict(text)
            raise Refused(f"{self._endpoint} rejected the transaction: {text.rstrip('.')}.")

    def _pass_on(self) -> None:
        """The server in use is only for reading: the next attempt goes to another. Raises Conflict, or Refused when there is none."""
        self._read_only.add(self._endpoint)
        self._drop()
        text = f"{self._option}: {self._endpoint} is read-only (a standby server or a read-only listener)"
        if self._read_only.issuperset(self.endpoints):
            self._read_only.clear()
            raise Refused(f"{text}. Use a writable endpoint of the active server.")
        raise Conflict(text)


def _any_follows(failures: list[Failure]) -> bool:
    return any(isinstance(each.error, NotLeader) for each in failures)


def _any_silent(failures: list[Failure]) -> bool:
    return any(isinstance(each.error, TIMEOUTS) for each in failures)
