# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lxd_connection module against a minimal API server. The Molecule scenarios incus and incus_cluster use real daemons."""

from __future__ import annotations

import json
import sqlite3
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import UnixStreamServer
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import HalfDone, InvalidInput, Refused, Unreachable
from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd import connection
from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import Json
from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.connection import CONNECTION
from ansible_collections.overlay.ovn.plugins.module_utils.run import perform
from ansible_collections.overlay.ovn.plugins.modules.lxd_connection import TASK
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.lxd.feature import cluster_error

OLD, NEW = "tcp:198.18.0.99:6641", "ssl:198.18.0.11:6641"


class Handler(BaseHTTPRequestHandler):
    server: Daemon

    def do_GET(self) -> None:
        resources = {
            "/1.0": {"config": self.server.config, "environment": self.server.environment},
            "/1.0/projects": [{"name": "default", "config": {}}],
            "/1.0/networks": self.server.networks,
            "/1.0/cluster/members": [{"server_name": "h"}, {"server_name": "second"}],
        }
        self.reply(200, resources[self.path.partition("?")[0]])

    def do_POST(self) -> None:
        self.reply(200, {"results": [{"rows": self.server.database.execute(self.body()["query"]).fetchall()}]})

    def do_PUT(self) -> None:
        """Like Incus, connect only to a changed endpoint, and keep rejected values in memory."""
        assert self.headers["If-Match"] == '"tag"'
        self.server.config = {key: value for key, value in self.body()["config"].items() if value}
        if not self.server.reaches_ovn and self.server.config.get(CONNECTION) != self.server.stored().get(CONNECTION):
            self.reply(500, None)
        else:
            self.server.store()
            self.reply(200, None)

    def body(self) -> Json:
        return json.loads(self.rfile.read(int(self.headers["Content-Length"])))

    def reply(self, status: int, metadata: object) -> None:
        self.wfile.write(f'HTTP/1.0 {status} -\r\nETag: "tag"\r\n\r\n{json.dumps({"metadata": metadata})}'.encode())


class Daemon(UnixStreamServer):
    def __init__(self, directory: Path) -> None:
        super().__init__(str(directory / "socket"), Handler)
        self.directory = directory
        self.config = {CONNECTION: OLD}
        self.environment = {
            "server": "incus",
            "server_version": "6.0.4",
            "server_name": "h",
            "server_clustered": False,
            "certificate_fingerprint": "",
        }
        self.networks: list[Json] = []
        self.restarts: list[int] = []
        self.reaches_ovn = True
        self.database = sqlite3.connect(":memory:", check_same_thread=False)
        self.database.execute("CREATE TABLE config (key TEXT UNIQUE, value TEXT)")
        self.store()

    def store(self) -> None:
        self.database.execute("DELETE FROM config")
        self.database.executemany("INSERT INTO config VALUES (?, ?)", self.config.items())

    def stored(self) -> Json:
        return dict(self.database.execute("SELECT key, value FROM config"))

    def form_cluster(self) -> None:
        self.environment["server_clustered"] = True
        self.config["cluster.https_address"] = "198.18.0.11:8443"

    def run(self, check: bool = False, **options: Any) -> Json:
        params = {name: spec.get("default") for name, spec in TASK.argument_spec.items()}
        return perform(
            TASK, params | {"socket": self.server_address, "endpoints": [NEW], "certificate_dir": str(self.directory)} | options, check
        )

    def state(self) -> tuple[Json, list[Path]]:
        return dict(self.config), sorted(self.directory.iterdir())

    def rejected(self, **options: Any) -> list[str]:
        before = self.state()
        with pytest.raises(InvalidInput) as caught:
            self.run(**options)
        assert self.state() == before
        return [fault.path for fault in caught.value.faults]


@pytest.fixture
def daemon(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Iterator[Daemon]:
    with Daemon(tmp_path_factory.mktemp("lxd")) as server:
        monkeypatch.setattr(connection, "OVN_DIR", server.directory)
        monkeypatch.setattr(connection, "RECORD", server.directory / "record.json")
        monkeypatch.setattr(connection, "_restart_incus", server.restarts.append)
        (server.directory / "cert.pem").write_text("first")
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server
        server.shutdown()
        server.database.close()


def test_connect_and_disconnect(daemon: Daemon) -> None:
    original = daemon.state()
    for state, endpoint in (("present", NEW), ("absent", OLD)):
        before, predicted = daemon.state(), daemon.run(check=True, state=state)
        assert predicted["changed"] and daemon.state() == before
        assert daemon.run(state=state) == predicted
        assert daemon.config == {CONNECTION: endpoint}
        assert not daemon.run(state=state)["changed"]
    assert daemon.state() == original


@pytest.mark.parametrize(("product", "restart", "restarts"), [("incus", True, 2), ("incus", False, 0), ("lxd", True, 0)])
def test_only_incus_restarts_for_a_new_certificate(daemon: Daemon, product: str, restart: bool, restarts: int) -> None:
    daemon.environment["server"] = product
    daemon.run(restart=restart)
    (daemon.directory / "cert.pem").write_text("second")
    assert ("warnings" in daemon.run(restart=restart)) != restart
    assert len(daemon.restarts) == restarts and (daemon.directory / "cert_host").read_text() == "second"


def test_a_postponed_restart_stays_pending(daemon: Daemon) -> None:
    assert [daemon.run(restart=False)["changed"] for _run in range(2)] == [True, False]
    assert [daemon.run()["restarted"] for _run in range(2)] == [True, False]


def test_a_stopped_daemon_that_left_its_socket(daemon: Daemon) -> None:
    assert daemon.run(skip_if_stopped=True)["changed"]
    daemon.shutdown()
    daemon.server_close()
    before = daemon.state()
    for state in ("present", "absent"):
        with pytest.raises(Unreachable):
            daemon.run(state=state)
    for socket in (daemon.server_address, str(daemon.directory / "missing")):
        result = daemon.run(skip_if_stopped=True, socket=socket)
        assert result["warnings"] and not result["changed"] and daemon.state() == before
    result = daemon.run(state="absent", force=True)
    assert result["changed"] and result["warnings"] and not result["restarted"]
    assert {path.name for path in daemon.directory.iterdir()} == {"cert.pem", "socket"}


def test_certificates_from_another_source_are_kept(daemon: Daemon) -> None:
    (daemon.directory / "key_host").write_text("theirs")
    daemon.config["network.ovn.client_key"] = "theirs"
    assert daemon.rejected() == ["certificate_dir"] * 2
    daemon.run(certificate_dir=None)
    daemon.run(state="absent")
    assert (daemon.directory / "key_host").read_text() == "theirs"


def test_networks_protect_the_connection(daemon: Daemon) -> None:
    daemon.networks = [{"name": "net1", "type": "ovn"}]
    assert daemon.rejected() == ["endpoints"]
    daemon.run(force=True)
    assert daemon.run(endpoints=["ssl:198.18.0.12:6641"])["changed"]
    assert daemon.rejected(state="absent") == ["state"]


def test_a_cluster_keeps_its_shared_configuration(daemon: Daemon) -> None:
    daemon.form_cluster()
    daemon.run()
    daemon.run(state="absent")
    assert daemon.config[CONNECTION] == NEW and not (daemon.directory / "cert_host").exists()


def test_preparing_only_adds_links(daemon: Daemon) -> None:
    original = daemon.state()
    assert daemon.run(check=True, state="prepared")["changed"] and daemon.state() == original
    assert [daemon.run(state="prepared")["changed"] for _run in range(2)] == [True, False]
    daemon.run(state="prepared", certificate_dir=None)
    assert (daemon.directory / "cert_host").exists() and daemon.config == {CONNECTION: OLD} and not daemon.restarts
    daemon.run(state="absent")
    assert daemon.state() == original


def test_only_the_first_connection_needs_all_members(daemon: Daemon) -> None:
    def error(*hosts: str, force: bool = False, fingerprint: str = "") -> str:
        result = daemon.run(state="prepared")
        second = {"server": result["server"] | {"name": "second", "fingerprint": fingerprint}}
        return cluster_error({host: {"a": result, "b": second}[host] for host in hosts}, "a", force)

    daemon.form_cluster()
    assert "second" in error("a") and not error("a", "b") and not error("a", force=True)
    daemon.run()
    assert not error("a") and error("a", "b", fingerprint="another cluster")


def test_a_failed_update_changes_no_key(daemon: Daemon) -> None:
    daemon.form_cluster()
    before, daemon.reaches_ovn = dict(daemon.config), False
    with pytest.raises(HalfDone):
        daemon.run()
    assert daemon.config == daemon.stored() == before and not daemon.restarts


def test_an_endpoint_that_is_only_in_memory_is_stored(daemon: Daemon) -> None:
    daemon.config[CONNECTION] = NEW
    daemon.run()
    assert daemon.stored() == {CONNECTION: NEW}


@pytest.mark.parametrize("original", [{}, {CONNECTION: "unix:/it's; here"}])
def test_disconnect_restores_an_unreachable_endpoint(daemon: Daemon, original: Json) -> None:
    daemon.config = before = {"user.note": "kept", **original}
    daemon.store()
    daemon.run(integration_bridge="br-other")
    daemon.reaches_ovn = False
    daemon.run(state="absent")
    assert daemon.config == daemon.stored() == before


@pytest.mark.parametrize("state", ["present", "absent"])
def test_a_member_without_its_address_is_not_restarted(daemon: Daemon, state: str) -> None:
    daemon.run(restart=False)
    daemon.environment["server_clustered"] = True
    with pytest.raises(Refused, match="https_address"):
        daemon.run(state=state, force=True)
    assert not daemon.restarts


def test_a_corrupt_record_is_named(daemon: Daemon) -> None:
    connection.RECORD.write_text("broken")
    with pytest.raises(Refused, match=connection.RECORD.name):
        daemon.run()


def test_invalid_input(daemon: Daemon) -> None:
    assert daemon.rejected(socket=str(daemon.directory / "missing")) == ["socket"]
    assert daemon.rejected(endpoints=["ftp:198.18.0.11"])[0].startswith("endpoints")
