# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tunnel test, on a Geneve tunnel between two real chassis."""

from __future__ import annotations

from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health import tunnel_probe

from ...support.fabric import DummyChassis
from ...support.northd import Northd
from ...support.servers import Server


def probe(endpoint: str, wait_timeout: int, since: dict[str, int] | None = None) -> dict[str, Any]:
    options = {"ovs_connection": [endpoint], "timeout": 30, "peers": ["hv0", "hv1"], "since": since, "wait_timeout": wait_timeout}
    return tunnel_probe.run_tunnel_info(options, False)


def exchange(chassis: list[DummyChassis], seconds: int) -> list[dict[str, Any]]:
    before = {each.server.endpoint: probe(each.server.endpoint, 30)["counters"] for each in chassis}
    return [probe(endpoint, seconds, counters)["tunnels"] for endpoint, counters in before.items()]


@pytest.mark.each_release
@pytest.mark.root
def test_a_tunnel_that_worked_earlier_fails_when_it_is_cut(
    northbound: Server, short_path: Path, schema_root: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    # The tunnel addresses exist only in the dummy datapath, so the machine must not ping them.
    monkeypatch.setattr(tunnel_probe, "answered", lambda probes: set())
    with ExitStack() as stack:
        northd = Northd(northbound, short_path, schema_root)
        stack.callback(northd.stop)
        chassis = [
            DummyChassis(number, short_path, schema_root, northd.southbound, stack, f"{stream}:{short_path}/wire")
            for number, stream in enumerate(("pstream=punix", "stream=unix"))
        ]
        assert exchange(chassis, 10) == [{"hv1": {"receiving": True}}, {"hv0": {"receiving": True}}]
        chassis[1].vsctl("del-port wire")
        for each in chassis:
            each.appctl("revalidator/purge")
        first, second = exchange(chassis, 0)
    assert not first["hv1"]["receiving"] and not second["hv0"]["receiving"]
    assert (first["hv1"]["remote_ip"], first["hv1"]["ports"]) == ("198.18.0.2", ["6081/udp"])


def test_stopped_open_vswitch_is_reported(tmp_path: Path) -> None:
    assert probe(f"unix:{tmp_path}/db.sock", 0)["running"] is False
