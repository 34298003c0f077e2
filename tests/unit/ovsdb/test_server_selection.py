# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Server selection among real relays and RAFT members, compared with ovn-nbctl and ovsdbapp on the same servers."""

from __future__ import annotations

import subprocess
import time
from contextlib import suppress

import pytest
from ovs.db.idl import SchemaHelper
from ovsdbapp.backend.ovs_idl.connection import OvsdbIdl

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, NotReached, OutcomeUnknown, Unreachable
from ansible_collections.overlay.ovn.plugins.module_utils.model import northbound as nb
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import session as sessions
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.endpoint import Tls, parse_endpoint, parse_endpoints
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.replica import await_change
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.server_state import RelayDisconnected
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.watch import watch_until
from ansible_collections.overlay.ovn.plugins.plugin_utils.eda import events, heartbeat

from ...support.cluster import DATABASE, Cluster
from ...support.servers import SCHEMAS

SWITCHES = [op.select("Logical_Switch", [], ["name"])]
INSERT = [{"op": "insert", "table": "Logical_Switch", "row": {"name": "new"}}]
OTHER_CLUSTER = "cid:12345678-1234-1234-1234-123456789abc"


def ours(session) -> set[str]:
    return {row["name"] for row in session.read(SWITCHES)[0]}


def nbctl(remote: str, *options: str) -> set[str] | None:
    """Return the switches that ovn-nbctl lists, or None if it accepts no server."""
    if "cid:" in remote:  # OVS fails an assertion unless such a list is sorted
        remote = ",".join(sorted(item.strip() for item in remote.split(",")))
    command = ["ovn-nbctl", f"--db={remote}", "--no-shuffle-remotes", *options, "--bare", "--columns=name", "list", "Logical_Switch"]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=60)
    assert done.returncode in (0, 1), done.stderr
    return None if done.returncode else set(done.stdout.split())


def ovsdbapp(remote: str, schema_root, leader_only: bool = True) -> tuple[str, set[str]]:
    """Return the endpoint that ovsdbapp selects and the switches that it sees there."""
    helper = SchemaHelper(str(schema_root / SCHEMAS[DATABASE]))
    helper.register_table("Logical_Switch")
    idl = OvsdbIdl(remote, helper, leader_only=leader_only)
    try:
        assert await_change(idl, time.monotonic() + 60)
        return idl.session_name(), {row.name for row in idl.tables["Logical_Switch"].rows.values()}
    finally:
        idl.close()


@pytest.fixture
def relay(database, line, short_path, connect):
    """The endpoint of a relay that has the switch "old" and reaches its source through the fixture line."""
    database.task(nb.LOGICAL_SWITCH, name="old")
    endpoint = f"unix:{short_path}/relay"
    command = ["ovsdb-server", "-vconsole:off", f"--remote=p{endpoint}", f"--unixctl={short_path}/relay.ctl"]
    with subprocess.Popen([*command, f"relay:{DATABASE}:{line.endpoint}"]) as process:
        try:
            for _attempt in range(600):
                with suppress(Unreachable):
                    if ours(connect(endpoint)):
                        break
                time.sleep(0.05)
            yield endpoint
        finally:
            process.kill()


@pytest.fixture
def disconnect(database, line):
    """A function that cuts the relay off, then replaces the switch at the source."""

    def disconnect() -> None:
        line.close()
        database.nbctl("ls-del", "old", "--", "ls-add", "current")

    return disconnect


def test_a_connected_relay_serves_reads_writes_and_watches(relay, connect, schema_root):
    session = connect(relay)
    session.commit(INSERT)
    assert ours(session) == nbctl(relay, "--no-leader-only") == ovsdbapp(relay, schema_root, leader_only=False)[1] == {"old", "new"}
    assert watch_until(session, {"Logical_Switch": ["name"]}, lambda rows: len(rows["Logical_Switch"]), 30) == 2
    assert not session.warnings


def test_the_source_is_preferred_to_its_relay(relay, database, connect, schema_root):
    remote = f"{relay},{database.server.endpoint}"
    assert str(connect(remote).current_endpoint()) == ovsdbapp(remote, schema_root)[0] == database.server.endpoint


def test_a_disconnected_relay_is_skipped(relay, disconnect, database, connect, schema_root):
    disconnect()
    remote = f"{relay},{database.server.endpoint}"
    assert ours(connect(remote, may_follow=True)) == nbctl(remote) == ovsdbapp(remote, schema_root)[1] == {"current"}
    assert database.task(nb.LOGICAL_SWITCH, name="old", nb_connection=[remote])["changed"]


@pytest.mark.parametrize(
    "use",
    [ours, lambda session: list(session.read_each([SWITCHES])), lambda session: session.commit(INSERT)],
    ids=["read", "pipelined read", "write"],
)
def test_an_open_session_stops_using_a_relay_that_loses_its_source(relay, disconnect, connect, use):
    session = connect(relay, may_follow=True)
    assert ours(session) == {"old"}
    disconnect()
    session.timeout = 0.5
    with pytest.raises(Unreachable, match=relay):
        use(session)


@pytest.mark.long
def test_a_watch_fails_when_its_relay_loses_the_source(relay, disconnect, connect):
    with pytest.raises(NotReached):
        watch_until(connect(relay, timeout=2), {"Logical_Switch": ["name"]}, lambda _rows: disconnect(), 20)


@pytest.mark.long
def test_event_sources_reject_a_disconnected_relay(relay, disconnect, monkeypatch):
    endpoint = parse_endpoint(relay, "")
    events.require_current(endpoint, Tls(), DATABASE)
    disconnect()
    for module in (events, heartbeat):
        monkeypatch.setattr(module, "CONNECT", 2)
    with pytest.raises(RelayDisconnected):
        events.require_current(endpoint, Tls(), DATABASE)
    with pytest.raises(RelayDisconnected):
        heartbeat.HeartbeatSender(1, endpoint, Tls()).events(0)


@pytest.mark.long
def test_a_relay_that_ovn_nbctl_rejects_is_rejected(relay, disconnect, connect):
    disconnect()
    for _attempt in range(120):
        if nbctl(relay, "--no-leader-only") is None:
            break
        time.sleep(1)
    with pytest.raises(Unreachable, match="disconnected"):
        ours(connect(relay, may_follow=True))


def test_a_write_that_the_relay_cancels_may_have_committed(relay, line, database, connect):
    line.to_client = lambda number, chunk: None if number == 1 and b'"new"' in chunk else [chunk]
    with pytest.raises(OutcomeUnknown, match="canceled"):
        connect(relay, timeout=30).commit(INSERT)
    assert nbctl(database.server.endpoint) == {"old", "new"}


@pytest.mark.long
def test_cluster_members_and_cluster_ids(database, short_path, schema_root, connect):
    cluster = Cluster(short_path, schema_root)
    try:
        members = ",".join(member.endpoint for member in cluster.followers_and_leader())
        connect(members).commit(INSERT)
        assert ovsdbapp(members, schema_root) == (str(connect(members).current_endpoint()), {"new"})
        cid = subprocess.check_output(["ovsdb-tool", "db-cid", short_path / "a"], text=True).strip()
        for remote in (f"{database.server.endpoint},{members},cid:{cid}", f"cid:{cid.upper()}, {members}"):
            assert ours(connect(remote)) == nbctl(remote) == {"new"}
        assert nbctl(f"{members},{OTHER_CLUSTER}") is None
        with pytest.raises(Unreachable, match=OTHER_CLUSTER):
            ours(connect(members, OTHER_CLUSTER))
    finally:
        cluster.stop()


def test_a_cluster_id_excludes_a_standalone_server(database, connect):
    remote = f"{database.server.endpoint},{OTHER_CLUSTER}"
    assert nbctl(remote) is None
    with pytest.raises(Unreachable, match=OTHER_CLUSTER):
        ours(connect(remote))


def test_a_socket_path_may_contain_a_comma(database, short_path, connect, schema_root):
    database.nbctl("ls-add", "sw0")
    (short_path / "a,b").symlink_to(database.server.socket)
    remote = f"unix:{short_path}/missing,unix:{short_path}/a,b"
    assert ours(connect(remote)) == nbctl(remote) == ovsdbapp(remote, schema_root)[1] == {"sw0"}


@pytest.mark.parametrize("remote", [OTHER_CLUSTER, "unix:/db,cid:1234", f"unix:/db,{OTHER_CLUSTER},{OTHER_CLUSTER[:-1]}d"])
def test_invalid_uses_of_a_cluster_id(remote):
    with pytest.raises(InvalidInput) as caught:
        parse_endpoints([remote], "nb_connection")
    assert [fault.path for fault in caught.value.faults] == ["nb_connection"]


def test_servers_that_all_close_the_first_connection_are_tried_again(database, line, connect, monkeypatch):
    server_role, closed = sessions.server_role, set()

    def close_once(transport, endpoint, *rest):
        if endpoint not in closed:
            closed.add(endpoint)
            raise ConnectionResetError("the server closed the connection")
        return server_role(transport, endpoint, *rest)

    database.task(nb.LOGICAL_SWITCH, name="old")
    monkeypatch.setattr(sessions, "server_role", close_once)
    assert ours(connect(f"{line.endpoint},{database.server.endpoint}")) == {"old"} and len(closed) == 2
