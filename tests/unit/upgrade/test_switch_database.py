# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The trial conversion of a real Open vSwitch database, before the maintenance of a chassis."""

import json
import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster import control
from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import daemons, steps
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.system import Progress

from ...support.servers import SCHEMAS
from ..cluster.conftest import params


@pytest.fixture(name="schema")
def _schema(short_path, schema_root, monkeypatch):
    """Serve two QoS rows of the same type, and return a newer version of the schema."""
    file, original = short_path / "conf.db", schema_root / SCHEMAS["Open_vSwitch"]
    subprocess.run(["ovsdb-tool", "create", file, original], check=True)
    rows = [{"op": "insert", "table": "QoS", "row": {"type": "twin"}}] * 2
    subprocess.run(["ovsdb-tool", "transact", file, json.dumps(["Open_vSwitch", *rows])], check=True)
    command = ["ovsdb-server", file, "--remote=punix:db.sock", "--pidfile", "--detach", "--no-chdir"]
    subprocess.run(["env", f"OVS_RUNDIR={short_path}", *command], check=True)
    pid = (short_path / "ovsdb-server.pid").read_text().strip()
    monkeypatch.setattr(daemons, "OVS_RUN", short_path)
    monkeypatch.setattr(steps, "OVS_RUN", short_path)
    monkeypatch.setattr(steps, "SWITCH_DATABASE", file)
    monkeypatch.setattr(steps, "SWITCH_SCHEMA", short_path / "installed.ovsschema")
    monkeypatch.setattr(steps.Host, "_keep_chassis_on_stop", lambda *_arguments: None)
    yield {**json.loads(original.read_text()), "version": "99.0.0"}
    control.stop(short_path / f"ovsdb-server.{pid}.ctl", 10)


def begin_maintenance(schema, progress_file):
    steps.SWITCH_SCHEMA.write_text(json.dumps(schema))
    steps.run_upgrade_step(params(steps.ARGUMENTS, {"step": "begin_maintenance", "chassis": True, "progress_file": progress_file}), False)


def test_maintenance_begins_if_the_database_can_be_converted(schema, tmp_path):
    begin_maintenance(schema, tmp_path / "upgrade.json")
    assert Progress.load(tmp_path / "upgrade.json").maintenance == "started"


def test_maintenance_does_not_begin_if_the_conversion_would_fail(schema, tmp_path):
    schema["tables"]["QoS"]["indexes"] = [["type"]]
    with pytest.raises(OvnError, match=r"99\.0\.0"):
        begin_maintenance(schema, tmp_path / "upgrade.json")
    assert Progress.load(tmp_path / "upgrade.json") == Progress()
