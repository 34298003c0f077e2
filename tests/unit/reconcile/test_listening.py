# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A connection at which the server cannot listen is told: the row alone says nothing of it."""

from __future__ import annotations

import socket
import time
from types import SimpleNamespace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import connection
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.connection import NB_TASK, SB_TASK
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.database_listeners import run_listeners
from ansible_collections.overlay.ovn.plugins.modules import sb_ssl

from ...support import ports
from ...support.cluster import Cluster
from ...support.servers import Server
from ..conftest import Database

FOLLOWS = ("--remote=db:OVN_Northbound,NB_Global,connections",)


@pytest.fixture
def following(short_path, schema_root):
    """A database whose server listens where its rows say."""
    server = Server(short_path, schema_root, "OVN_Northbound", options=FOLLOWS)
    server.session().commit([{"op": "insert", "table": "NB_Global", "row": {}}])
    yield Database(server)
    server.stop()


def connect(database, check: bool = False, **options) -> dict:
    return NB_TASK.work(database.params(NB_TASK.argument_spec, options), check)


@pytest.fixture(name="free_port")
def _free_port() -> int:
    return ports.free_port()


@pytest.fixture
def taken_port():
    with socket.create_server(("127.0.0.1", 0)) as taken:
        yield taken.getsockname()[1]


def test_a_port_that_is_taken_is_told(following, taken_port):
    target = f"ptcp:{taken_port}:127.0.0.1"
    result = connect(following, target=target, inactivity_probe=60000)
    assert result["changed"] and result["warnings"][0].startswith(f"target: {target} ")
    assert connect(following, target=target)["warnings"] == result["warnings"]
    changed = connect(following, target=target, inactivity_probe=30000)
    assert "does not listen there" in changed["warnings"][0]


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost", "[::]"])
def test_where_the_server_listens_nothing_is_told(following, free_port, host):
    result = connect(following, target=f"ptcp:{free_port}:{host}")
    assert result["changed"] and "warnings" not in result
    socket.create_connection(("127.0.0.1", free_port), 5).close()


def test_several_listeners_are_written_together_and_each_is_checked(following, free_port, taken_port, monkeypatch):
    monkeypatch.setenv("OVN_NB_DB", following.server.endpoint)
    free, taken = (f"ptcp:{port}:127.0.0.1" for port in (free_port, taken_port))
    step = {"name": "OVN_Northbound", "role": "", "inactivity_probe": 60000, "owner": "ansible", "state": "present", "before": None}
    result = run_listeners({"listeners": [{**step, "target": taken}, {**step, "target": free}]}, check_mode=False)
    assert [warning.split()[1] for warning in result["warnings"]] == [taken] and len(result["changes"]) == 2
    socket.create_connection(("127.0.0.1", free_port), 5).close()


@pytest.mark.each_release
def test_a_raft_cluster_is_not_polled_for_a_status(short_path, schema_root, free_port, monkeypatch):
    pauses: list[float] = []
    monkeypatch.setattr(connection, "time", SimpleNamespace(monotonic=time.monotonic, sleep=pauses.append))
    step = {"name": "OVN_Northbound", "role": "", "inactivity_probe": 60000, "owner": "ansible", "state": "present", "before": None}
    cluster = Cluster(short_path, schema_root, options=(FOLLOWS, (), ()))
    try:
        monkeypatch.setenv("OVN_NB_DB", cluster.endpoint)
        with cluster.session() as session:
            session.commit([{"op": "insert", "table": "NB_Global", "row": {}}])
        result = run_listeners({"listeners": [{**step, "target": f"ptcp:{free_port}:127.0.0.1"}]}, check_mode=False)
        assert result["changed"] and not result["warnings"]
        assert not pauses
    finally:
        cluster.stop()


def test_a_check_run_and_a_removal_look_at_nothing(following, taken_port):
    assert "warnings" not in connect(following, check=True, target=f"ptcp:{taken_port}:127.0.0.1")
    connect(following, target=f"ptcp:{taken_port}:127.0.0.1")
    assert "warnings" not in connect(following, target=f"ptcp:{taken_port}:127.0.0.1", state="absent")


@pytest.fixture
def southbound(short_path, schema_root):
    server = Server(short_path, schema_root, "OVN_Southbound", options=("--remote=db:OVN_Southbound,SB_Global,connections",))
    yield server
    server.stop()


def test_the_southbound_database_listens_where_it_is_told(southbound, free_port, taken_port):
    def task(check: bool = False, **options) -> dict:
        given = {"state": "present", "sb_connection": [southbound.endpoint], "timeout": 5, "owner": "ansible", "replace": False, **options}
        return SB_TASK.work({**dict.fromkeys(SB_TASK.argument_spec), **given}, check)

    wanted = {"target": f"ptcp:{free_port}:127.0.0.1", "role": "ovn-controller", "inactivity_probe": 60000}
    foreseen, done = task(check=True, **wanted), task(**wanted)
    assert foreseen["changed"] and foreseen["diff"] == done["diff"] and "warnings" not in done
    assert not task(check=True, **wanted)["changed"] and not task(**wanted)["changed"]
    socket.create_connection(("127.0.0.1", free_port), 5).close()
    assert "does not listen there" in task(target=f"ptcp:{taken_port}:127.0.0.1")["warnings"][0]
    assert task(target=wanted["target"], role="")["diff"][0]["after"] == {"role": ""}
    assert task(target=wanted["target"], state="absent")["changed"] and not task(target=wanted["target"], state="absent")["changed"]
    with pytest.raises(InvalidInput, match="not a valid connection target"):
        task(target="everywhere")


def test_the_southbound_database_is_given_its_files_for_tls(southbound, four_steps):
    def task(check: bool = False, **options) -> dict:
        defaults = {name: spec.get("default") for name, spec in sb_ssl.TASK.argument_spec.items()}
        return sb_ssl.TASK.work({**defaults, "sb_connection": [southbound.endpoint], "timeout": 5, **options}, check)

    def rows() -> list[dict]:
        return southbound.session().read([op.select("SSL", [], [*files, "ssl_protocols"])])[0]

    files = {"private_key": "/etc/ovn/key.pem", "certificate": "/etc/ovn/cert.pem", "ca_cert": "/etc/ovn/ca.pem"}
    four_steps(task, **{f"server_{column}": path for column, path in files.items()})
    four_steps(task, ssl_protocols="TLSv1.2")
    assert rows() == [{**files, "ssl_protocols": "TLSv1.2"}]
    four_steps(task, state="absent")
    assert rows() == []
