# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The release script against a real northbound database, with SQLite in place of the daemon's database."""

from __future__ import annotations

import json
import os
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import Json

from ...document.conftest import Site
from .test_import import apply, convert

pytestmark = pytest.mark.once
# Instance IDs in the recording. CLIENT gets its NIC from profile 2.
WEB, CLIENT, BLUE, STOPPED, WITHOUT_OVN = range(2, 7)
DEVICES = """
    CREATE TABLE {0}_devices (id INTEGER PRIMARY KEY AUTOINCREMENT, {1}_id, name, type, UNIQUE ({1}_id, name));
    CREATE TABLE {0}_devices_config ({1}_device_id REFERENCES {0}_devices ON DELETE CASCADE, key, value, UNIQUE ({1}_device_id, key));
"""
SCHEMA = (
    DEVICES.format("instances", "instance")
    + DEVICES.format("instances_snapshots", "instance_snapshot")
    + """
    CREATE TABLE config (key, value);
    CREATE TABLE instances (id);
    CREATE TABLE instances_snapshots (id INTEGER PRIMARY KEY, instance_id);
    CREATE TABLE profiles_devices (profile_id, name);
    CREATE TABLE instances_profiles (instance_id, profile_id);
    CREATE TABLE networks (id, type);
    INSERT INTO instances_profiles VALUES (3, 2);
    INSERT INTO networks VALUES (1, 4), (2, 3), (3, 3);
"""
)
INCUS = f"""#!{sys.executable}
import os, sqlite3, sys
database = sqlite3.connect(os.environ["DATABASE"], isolation_level=None)
database.execute("PRAGMA foreign_keys = ON")
for query in {{"-": sys.stdin.read(), ".dump": ""}}.get(sys.argv[-1], sys.argv[-1]).split(";"):
    for row in database.execute(query):
        print("|", *row, "|")
"""


class Host:
    """A host whose instances are all stopped, so that no interface can prove the takeover."""

    def __init__(self, directory: Path, database: sqlite3.Connection, northbound: Any) -> None:
        self.directory, self.database, self.site = directory, database, Site(northbound)
        self.info = json.loads(Path(__file__).with_name("incus-6.0.4.json").read_text(encoding="utf-8"))
        self.info["instances"].append({**self.info["instances"][1], "id": WITHOUT_OVN, "name": "plain", "nics": {}})
        for instance in self.info["instances"]:
            instance["volatile"] = {name: {"hwaddr": f"02:00:00:00:00:0{instance['id']}"} for name in instance["nics"]}
        database.executescript(SCHEMA)
        database.execute("INSERT INTO config VALUES ('network.ovn.northbound_connection', ?)", (str(northbound.endpoint),))
        for name, text in (("incus", INCUS), ("ovs-vsctl", "#!/bin/sh\necho host1\n")):
            (directory / name).write_text(text)
            (directory / name).chmod(0o755)

    def release(self) -> int:
        script = convert(self.info)["files"]["release-host1.sh"]
        for path in ("/var/lib/overlay-ovn", "/etc/ovn"):
            script = script.replace(path, str(self.directory))
        environment = {
            **os.environ,
            "PATH": f"{self.directory}:{os.environ['PATH']}",
            "DATABASE": str(self.directory / "db"),
            "OVN_NB_DB": "",
        }
        return subprocess.run(["/bin/sh", "-c", script], env=environment, stdin=subprocess.DEVNULL, check=False).returncode

    def networks(self) -> int:
        return self.database.execute("SELECT count(*) FROM networks").fetchone()[0]

    def snapshot(self, instance: int, **networks: str) -> int | None:
        snapshot = self.database.execute("INSERT INTO instances_snapshots VALUES (NULL, ?)", (instance,)).lastrowid
        for name, network in networks.items():
            device = self.database.execute("INSERT INTO instances_snapshots_devices VALUES (NULL, ?, ?, 1)", (snapshot, name)).lastrowid
            self.database.executemany(
                "INSERT INTO instances_snapshots_devices_config VALUES (?, ?, ?)", [(device, "network", network), (device, "name", name)]
            )
        return snapshot

    def devices(self, snapshot: int | None) -> Json:
        config = "SELECT key, value FROM instances_snapshots_devices_config WHERE instance_snapshot_device_id = ?"
        devices = self.database.execute("SELECT id, name FROM instances_snapshots_devices WHERE instance_snapshot_id = ?", (snapshot,))
        return {name: dict(self.database.execute(config, (device,))) for device, name in devices}


@pytest.fixture
def host(tmp_path: Path, northbound: Any) -> Iterator[Host]:
    with closing(sqlite3.connect(tmp_path / "db", isolation_level=None)) as database:
        yield Host(tmp_path, database, northbound)


def test_every_network_must_be_taken_over(host: Host, database: Any) -> None:
    database.nbctl("ls-add", "incus-net2-ls-int", "--", "ls-add", "incus-net3-ls-int")
    assert (host.release(), host.networks()) == (1, 3)
    database.nbctl("set", "Logical_Switch", "incus-net2-ls-int", "external_ids:overlay_network=incus-net2")
    assert (host.release(), host.networks()) == (1, 3)
    database.nbctl("set", "Logical_Switch", "incus-net3-ls-int", "external_ids:overlay_network=incus-net3")
    assert (host.release(), host.networks()) == (0, 0)


def test_a_later_run_needs_no_northbound_database_and_accepts_new_instances(host: Host) -> None:
    apply(host.site, convert(host.info)["vars"])
    host.database.execute("INSERT INTO instances VALUES (99)")
    assert (host.release(), host.networks()) == (1, 3)
    host.database.execute("DELETE FROM instances")
    assert host.release() == 0
    host.database.executescript(
        "INSERT INTO instances VALUES (99); UPDATE config SET value = 'unix:/nonexistent'; DELETE FROM instances_devices"
    )
    assert host.release() == 0
    assert not host.database.execute("SELECT * FROM instances_devices").fetchall()


def test_snapshot_nics_are_selected_by_their_network(host: Host) -> None:
    apply(host.site, convert(host.info)["vars"])
    absent, other, same = host.snapshot(WEB), host.snapshot(WEB, eth0="incusbr0"), host.snapshot(WEB, eth0="inet", eth1="inet")
    inherited, overridden = host.snapshot(CLIENT), host.snapshot(CLIENT, eth0="incusbr0")
    blue, former = host.snapshot(BLUE, eth0="inet"), host.snapshot(WITHOUT_OVN, eth0="inet")
    assert host.release() == 0
    assert host.devices(absent) == {}
    assert host.devices(other) == host.devices(overridden) == {"eth0": {"network": "incusbr0", "name": "eth0"}}
    assert host.devices(same)["eth1"] == host.devices(former)["eth0"] == {"nictype": "p2p"}
    for snapshot, instance in ((same, WEB), (inherited, CLIENT), (blue, BLUE)):
        device = host.devices(snapshot)["eth0"]
        assert (device["nictype"], device["hwaddr"], "network" in device) == ("p2p", f"02:00:00:00:00:0{instance}", False)
