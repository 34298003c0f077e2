# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Units and databases of another interconnection are detected before any change."""

from __future__ import annotations

import json
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect import daemon, database, service

from ....support.servers import Server

pytestmark = pytest.mark.once


@pytest.fixture(autouse=True)
def temporary_paths(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(service, "UNITS", tmp_path)
    monkeypatch.setattr(daemon, "FOLDER", tmp_path)
    monkeypatch.setattr(database, "SETTINGS", tmp_path / "settings.json")


def test_an_unmanaged_unit_is_not_overwritten() -> None:
    daemon.SERVICE.unit.write_text("[Service]\n")
    with pytest.raises(InvalidInput) as caught:
        daemon.run_interconnect_daemon({"state": "present", "force": False, "timeout": 1}, True)
    assert [fault.path for fault in caught.value.faults] == [str(daemon.SERVICE.unit)]
    daemon.SERVICE.unit.write_text(service.UNIT)
    assert not daemon.SERVICE.is_unmanaged()


def test_a_database_is_unmanaged_if_it_has_data_but_no_settings(short_path: Path, schema_root: Path) -> None:
    server = Server(short_path, schema_root, "OVN_IC_Northbound")
    try:
        both = [replace(database._places(1)[0], file=next(short_path.rglob("*.db")))]
        for table, row, expected in (("IC_NB_Global", {}, []), ("Transit_Switch", {"name": "theirs"}, [both[0].file])):
            transaction = json.dumps(["OVN_IC_Northbound", {"op": "insert", "table": table, "row": row}])
            subprocess.run(["ovsdb-client", "transact", server.endpoint, transaction], check=True)
            assert database.unmanaged_files(both) == expected
    finally:
        server.stop()
    database.SETTINGS.write_text("{}")
    assert not database.unmanaged_files(both)
