# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Under ansible-rulebook, the rulebooks react to events from their source, also after a database outage."""

from __future__ import annotations

import json
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from queue import Queue

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ..support.cloud import PLACE, Cloud
from ..support.southbound import GATEWAY, HOSTS, fill, write
from ..unit.document.conftest import WHOLE, Site

RULEBOOKS = PLACE / "extensions" / "eda" / "rulebooks"
# Seconds for the source to read its initial state, which produces no events.
FIRST_LOOK = 8


@pytest.fixture
def cloud(tmp_path_factory, schema_root):
    """A site with networks and this test's own southbound rows. No ovn-northd runs that would delete them."""
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=1)
    made.northd.process.kill()
    made.northd.process.wait()
    made.variables["ovn_wait"] = "none"
    fill(made.northd.southbound)
    Site(made.northbound).apply(WHOLE)
    yield made
    made.stop()


class Running:
    """ansible-rulebook running one of the collection's rulebooks."""

    def __init__(self, cloud: Cloud, name: str, told: dict[str, str]):
        self._log, inventory = cloud.folder / "said", cloud.folder / "hosts.json"
        inventory.write_text(json.dumps(cloud.inventory()))
        told = {**told, "OVN_NB_DB": cloud.northbound.endpoint}
        environment = {**cloud.environment(), **told, "OVN_SB_DB": cloud.northd.southbound.endpoint}
        if "OVN_WEBHOOK" in told:  # run this module instead of mocking it
            environment = {name: value for name, value in environment.items() if not name.startswith("ANSIBLE_CALLBACK")}
        command = ["ansible-rulebook", "--rulebook", RULEBOOKS / f"{name}.yml", "--inventory", inventory, "--env-vars", ",".join(told)]
        with self._log.open("w") as log:
            self._process = subprocess.Popen(command, env=environment, stdout=log, stderr=log)

    def says(self, text: str, times: int = 1) -> str:
        """Wait until the output contains this string so many times, and return the output."""
        deadline = time.monotonic() + 300
        while (said := self._log.read_text()).count(text) < times:
            assert self._process.poll() is None and time.monotonic() < deadline, said
            time.sleep(0.2)
        return said

    def follows(self, server) -> None:
        """Wait until the source monitors the server."""
        command = ["ovs-appctl", "-t", server.folder / f"{server.database}.ctl", "memory/show"]
        while "monitors:1" not in subprocess.run(command, capture_output=True, text=True, check=True).stdout:
            assert self._process.poll() is None, self._log.read_text()
            time.sleep(0.2)

    def stop(self) -> None:
        self._process.terminate()
        self._process.wait()


@pytest.fixture
def start(cloud, request):
    def started(name: str, **told: str) -> Running:
        running = Running(cloud, name, told)
        request.addfinalizer(running.stop)
        running.follows(cloud.northd.southbound)
        return running

    return started


def test_status_is_run_also_after_the_database_was_killed(cloud, start):
    running, southbound = start("status"), cloud.northd.southbound
    write(southbound, op.delete("Chassis", [op.by_uuid(HOSTS["host2"])]))
    assert "chassis h0 is not registered" in running.says("PLAY RECAP")
    southbound.kill()
    southbound.start()
    write(southbound, op.update("Port_Binding", [op.by_uuid(GATEWAY)], {"chassis": ["set", []]}))
    running.says("PLAY RECAP", 2)


def test_drift_is_run_after_a_manual_change(cloud, start):
    cloud.variables.update(
        {f"ovn_{kind}": WHOLE[kind] for kind in ("networks", "network_acls", "network_address_sets")},
        ovn_uplinks=[{**each, "parent": "eth1"} for each in WHOLE["uplinks"]],
        ovn_instances=[],
    )
    running = start("drift")
    running.follows(cloud.northbound)
    time.sleep(FIRST_LOOK)
    write(cloud.northbound, op.update("Logical_Router_Port", [["name", "==", "overlay-net1-lr-lrp-int"]], {"mac": "00:00:00:00:00:99"}))
    assert "found 00:00:00:00:00:99" in running.says("PLAY RECAP")


def test_an_unresponsive_host_is_evacuated(cloud, start):
    """A host whose name is a template is not."""
    southbound = cloud.northd.southbound
    write(
        southbound,
        *({"op": "insert", "table": "Chassis_Private", "row": {"name": name}} for name in ("h0", "h1", "h0{{ '' }}")),
        op.update("Chassis", [op.by_uuid(HOSTS["host2"])], {"name": "h1"}),
        op.delete("SB_Global", []),
        {"op": "insert", "table": "SB_Global", "row": {}},
    )
    running = start("evacuate", OVN_HEARTBEAT="1")
    time.sleep(FIRST_LOOK)
    write(southbound, op.update("SB_Global", [], {"nb_cfg": 1}), op.update("Chassis_Private", [["name", "==", "h0"]], {"nb_cfg": 1}))
    said = running.says("PLAY RECAP")
    assert Site(cloud.northbound).info()["evacuated"] == ["h1"], said


def test_a_webhook_is_called(cloud, start):
    posts: Queue = Queue()

    class Hook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            posts.put(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(200)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Hook) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        write(cloud.northd.southbound, op.update("Chassis", [op.by_uuid(HOSTS["host2"])], {"name": "{{ 6 * 7 }}"}))
        running = start("notify", OVN_WEBHOOK=f"http://127.0.0.1:{server.server_port}/", no_proxy="127.0.0.1")
        write(cloud.northd.southbound, op.delete("Chassis", [op.by_uuid(HOSTS["host2"])]))
        said = running.says("PLAY RECAP")
    assert list(posts.queue) == [{"text": "OVN: chassis_lost chassis=?? 6 ? 7 ??"}], said
