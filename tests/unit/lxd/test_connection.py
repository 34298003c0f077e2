# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lxd_connection module against a minimal API server. molecule/incus tests it with the real daemons."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import UnixStreamServer
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, Unreachable
from ansible_collections.overlay.ovn.plugins.module_utils.lxd import connection
from ansible_collections.overlay.ovn.plugins.module_utils.lxd.client import Json
from ansible_collections.overlay.ovn.plugins.module_utils.lxd.connection import CONNECTION
from ansible_collections.overlay.ovn.plugins.module_utils.run import perform
from ansible_collections.overlay.ovn.plugins.modules.lxd_connection import TASK

OLD, NEW = "tcp:198.18.0.99:6641", "ssl:198.18.0.11:6641"


class Handler(BaseHTTPRequestHandler):
    server: Daemon

    def do_GET(self) -> None:
        resources = {"/1.0": {"config": self.server.config, "environment": self.server.environment},
                     "/1.0/projects": [{"name": "default", "config": {}}], "/1.0/networks": self.server.networks}
        self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + json.dumps({"metadata": resources[self.path.partition("?")[0]]}).encode())

    def do_PATCH(self) -> None:
        config = self.server.config | json.loads(self.rfile.read(int(self.headers["Content-Length"])))["config"]
        self.server.config = {key: value for key, value in config.items() if value}
        self.do_GET()


class Daemon(UnixStreamServer):
    def __init__(self, directory: Path) -> None:
        super().__init__(str(directory / "socket"), Handler)
        self.directory = directory
        self.config = {CONNECTION: OLD}
        self.environment = {"server": "incus", "server_version": "6.0.4", "server_name": "h", "server_clustered": False, "certificate_fingerprint": ""}
        self.networks: list[Json] = []
        self.restarts: list[int] = []

    def run(self, check: bool = False, **options: Any) -> Json:
        params = {name: spec.get("default") for name, spec in TASK.argument_spec.items()}
        return perform(TASK, params | {"socket": self.server_address, "endpoints": [NEW], "certificate_dir": str(self.directory)} | options, check)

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
    daemon.environment["server_clustered"] = True
    daemon.run()
    daemon.run(state="absent")
    assert daemon.config == {CONNECTION: NEW} and not (daemon.directory / "cert_host").exists()


def test_invalid_input(daemon: Daemon) -> None:
    assert daemon.rejected(socket=str(daemon.directory / "missing")) == ["socket"]
    assert daemon.rejected(endpoints=["ftp:198.18.0.11"])[0].startswith("endpoints")
