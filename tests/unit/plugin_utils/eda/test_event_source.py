# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The event source reports each event once, including those that happened during a server outage."""

from __future__ import annotations

import asyncio
import runpy
import subprocess
from pathlib import Path

import pytest

import ansible_collections.overlay.ovn as collection
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.endpoint import Tls, parse_endpoints
from ansible_collections.overlay.ovn.plugins.plugin_utils.eda.changed_rows import ChangedRows
from ansible_collections.overlay.ovn.plugins.plugin_utils.eda.events import Watch

from ....support.servers import Server
from ....support.southbound import DATAPATH, GATEWAY, HOSTS, NIC, fill, write
from ...document.conftest import WHOLE, Site
from ...ovsdb.test_tls import Authority, serve

FILE = Path(next(iter(collection.__path__)), "extensions", "eda", "plugins", "event_source", "ovn.py")


async def heard(server: Server) -> list[dict]:
    queue: asyncio.Queue = asyncio.Queue(1)
    source = asyncio.create_task(runpy.run_path(str(FILE))["main"](queue, {"sb_connection": [server.endpoint]}))
    await asyncio.sleep(1)
    assert queue.empty(), "what is so at the start is no news"
    write(server, op.update("Port_Binding", [op.by_uuid(GATEWAY)], {"chassis": ["uuid", HOSTS["host2"]]}))
    found = [await asyncio.wait_for(queue.get(), 10)]
    server.stop()
    server.start()
    write(
        server,
        op.update("Port_Binding", [op.by_uuid(NIC)], {"up": False, "chassis": ["set", []]}),
        op.delete("Chassis", [op.by_uuid(HOSTS["host1"])]),
    )
    found += [await asyncio.wait_for(queue.get(), 10) for _each in range(2)]
    write(server, op.update("Port_Binding", [op.by_uuid(NIC)], {"up": True, "chassis": ["uuid", HOSTS["host2"]]}))
    found.append(await asyncio.wait_for(queue.get(), 10))
    source.cancel()
    await asyncio.gather(source, return_exceptions=True)
    assert source.cancelled() and queue.empty()
    return found


def test_database_changes_produce_events(schema_root, short_path):
    server = Server(short_path, schema_root, "OVN_Southbound")
    fill(server)
    assert asyncio.run(heard(server)) == [
        {"event": "gateway_moved", "port": "outer", "from": "host1", "to": "host2"},
        {"event": "chassis_lost", "chassis": "host1"},
        {"event": "port_down", "port": "c1"},
        {"event": "port_up", "port": "c1"},
    ]
    server.stop()


def test_a_server_without_its_database_is_retried(schema_root, short_path):
    """This happens just after a start. If the source ended, the whole rulebook would end."""
    server = Server(short_path, schema_root, "OVN_Northbound")

    async def is_at_it() -> bool:
        source = asyncio.create_task(runpy.run_path(str(FILE))["main"](asyncio.Queue(1), {"sb_connection": [server.endpoint]}))
        done, _pending = await asyncio.wait([source], timeout=1)
        source.cancel()
        return not done

    assert asyncio.run(is_at_it())
    server.stop()


async def first(arguments: dict, happen=lambda: None) -> tuple[dict, bool]:
    """The first event of what happens once the source is at it, and whether it was the only one."""
    queue: asyncio.Queue = asyncio.Queue()
    source = asyncio.create_task(runpy.run_path(str(FILE))["main"](queue, arguments))
    await asyncio.sleep(2)
    await asyncio.to_thread(happen)
    found = await asyncio.wait_for(queue.get(), 20)
    await asyncio.sleep(2)
    source.cancel()
    await asyncio.gather(source, return_exceptions=True)
    return found, queue.empty()


def test_only_changes_by_others_are_events(schema_root, short_path):
    north, south = (Server(short_path, schema_root, name) for name in ("OVN_Northbound", "OVN_Southbound"))
    site = Site(north)
    site.write([op.insert("NB_Global", DATAPATH, {})])
    site.apply(WHOLE)

    def happen() -> None:
        site.apply({"networks": [{**WHOLE["networks"][1], "bridge_mtu": 1400}]})
        site.write([op.update("Logical_Router_Port", [["name", "==", "overlay-net1-lr-lrp-int"]], {"mac": "00:00:00:00:00:99"})])

    event, is_only = asyncio.run(first({"sb_connection": south.endpoint, "nb_connection": [north.endpoint]}, happen))
    assert is_only and event == {
        "event": "row_changed",
        "row": "Logical_Router_Port overlay-net1-lr-lrp-int",
        "whose": "network overlay-net1, owner ansible",
    }
    north.stop()
    south.stop()


def test_an_unmanaged_row_or_a_repeated_change_is_an_event(northbound):
    site = Site(northbound)
    site.apply(WHOLE)
    rows = ChangedRows(parse_endpoints([northbound.endpoint], "nb_connection")[0], Tls())
    port = "Logical_Router_Port overlay-net1-lr-lrp-int"
    for command, row in (
        (f"set {port} mac='00:00:00:00:00:98'", port),
        (f"set {port} mac='00:00:00:00:00:99'", port),
        ("lsp-add overlay-net1-ls-int probe", "Logical_Switch_Port probe at Logical_Switch overlay-net1-ls-int"),
    ):
        subprocess.run(["ovn-nbctl", f"--db={northbound.endpoint}", *command.replace("'", '"').split()], check=True)
        assert [each["row"] for _look in range(4) for each in rows.events(0.5)] == [row]
    rows.close()


def test_a_certificate_that_expires_soon_is_reported_once(schema_root, tmp_path):
    """This includes one that was already about to expire when the rulebook started."""
    authority = Authority(tmp_path, "good")
    certificate, key = authority.sign("client", "DNS:client")
    server, port = serve(tmp_path, schema_root, authority, "server", "IP:127.0.0.1", "OVN_Southbound")
    event, is_only = asyncio.run(
        first(
            {
                "sb_connection": [f"ssl:127.0.0.1:{port}"],
                "ca_cert": str(authority.cert),
                "certificate": str(certificate),
                "private_key": str(key),
            }
        )
    )
    assert is_only and (event["event"], event["endpoint"]) == ("certificate_ends", f"ssl:127.0.0.1:{port}")
    server.kill()
    server.wait()


def test_a_renewed_certificate_is_not_reported(schema_root, tmp_path):
    """A connection stays open for months, and keeps the certificate with which it was opened."""
    authority = Authority(tmp_path, "good")
    certificate, key = authority.sign("client", "DNS:client")
    server, port = serve(tmp_path, schema_root, authority, "server", "IP:127.0.0.1", "OVN_Southbound")
    watch = Watch(parse_endpoints([f"ssl:127.0.0.1:{port}"], "sb_connection")[0], Tls(str(authority.cert), str(certificate), str(key)))
    authority.sign("server", "IP:127.0.0.1", days=400)
    assert watch.events(0) == []
    watch.close()
    server.kill()
    server.wait()


@pytest.mark.parametrize(
    ("given", "error", "said"),
    [
        ({}, InvalidInput, "sb_connection: no endpoint given"),
        ({"sb_connection": "unix:/nowhere", "nb_connection": "everywhere"}, InvalidInput, "nb_connection: .*everywhere"),
        ({"sb_connection": "unix:/nowhere", "heartbeat": 60}, ValueError, "heartbeat: 60 .* needs nb_connection"),
    ],
    ids=["no endpoint", "no such endpoint", "heartbeat alone"],
)
def test_invalid_arguments_end_the_source_immediately(monkeypatch, given, error, said):
    monkeypatch.delenv("OVN_SB_DB", raising=False)
    with pytest.raises(error, match=said):
        asyncio.run(asyncio.wait_for(runpy.run_path(str(FILE))["main"](asyncio.Queue(), given), 10))
