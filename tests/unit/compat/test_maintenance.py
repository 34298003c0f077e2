# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The claims of upgrade runs, scheduled backups and the default services of earlier releases stay usable."""

from __future__ import annotations

import json
import shutil
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.backup import rotate_backups
from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.features.timers import backup
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import task as failover
from ansible_collections.overlay.ovn.plugins.module_utils.health.storage import newest_backup
from ansible_collections.overlay.ovn.plugins.module_utils.services import installer
from ansible_collections.overlay.ovn.plugins.module_utils.system import units
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import steps
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.claims import ClaimFile
from ansible_collections.overlay.ovn.plugins.plugin_utils.upgrade.runs import overlap_errors

from ..cluster.conftest import params
from .conftest import WITH_NAMES, Release

pytestmark = [pytest.mark.once, pytest.mark.parametrize("release", WITH_NAMES, indirect=True)]


@pytest.fixture
def services(release: Release, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the directory of the recorded units and settings, which the modules take for the installed ones."""
    directory = release.folder / "timers"
    for path in directory.iterdir():
        path.write_text(path.read_text().replace("@ROOT@", str(directory)))
    for name in ("UNITS", "PROGRAMS"):
        monkeypatch.setattr(installer, name, directory)
    monkeypatch.setattr(units, "SYSTEMCTL", "true")
    monkeypatch.setattr(units.Systemd, "states", lambda _self, *names: [units.UnitState("active", "enabled", "success") for _name in names])
    return directory


def test_a_recorded_maintenance_blocks_other_runs_until_one_takes_over(release: Release) -> None:
    file, recorded = str(release.folder / "upgrade.json"), release.facts["format_11"]["run_id"]

    def step(name: str, **options: str) -> dict[str, Any]:
        return steps.run_upgrade_step(params(steps.ARGUMENTS, {"step": name, "progress_file": file, **options}), False)

    (error,) = overlap_errors({"host1": ClaimFile(file).load().maintained_by}, "", rollback=False)
    assert f"ovn_upgrade_take_over={recorded}" in error
    with pytest.raises(OvnError, match=recorded):
        step("claim", run_id="new")
    assert step("claim", run_id="new", ended_run_id=recorded)["maintenance"]
    with pytest.raises(OvnError):
        step("end_maintenance", run_id=recorded)
    assert not step("end_maintenance", run_id="new")["maintenance"]
    step("finish", run_id="new")
    assert not ClaimFile(file).path.exists()


@pytest.mark.parametrize("suffix", ["", "-scheduled"])
def test_a_new_backup_displaces_only_the_recorded_one_of_its_series(release: Release, suffix: str) -> None:
    directory = release.folder / "backups"
    recorded = {each.name.partition("Z")[2]: each for each in directory.iterdir()}
    new = directory / f"29990101T000000Z{suffix}"
    new.mkdir()
    rotate_backups({"database_folder": release.folder, "keep": 1}, new)
    assert not recorded.pop(suffix).exists()
    (kept,) = recorded.values()
    newest = newest_backup(str(directory))
    assert newest and newest[1] == kept.name


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="systemd-analyze evaluates schedules")
def test_the_backup_timer_keeps_its_recorded_options(services: Path) -> None:
    diff = backup.run_backup_timer(params(backup.ARGUMENTS, {}), True)["diff"]
    files = {path.name: path.read_text() for path in services.iterdir()}
    files.update({Path(each["after_header"]).name: each["after"] for each in diff if "after" in each})
    assert {"schedule": "hourly", "keep": 3, "folder": "/srv/backups"}.items() <= json.loads(files["backup.json"]).items()
    assert "OnCalendar=hourly" in files["overlay-ovn-backup.timer"]


def test_the_recorded_services_are_recognised_and_can_be_removed(services: Path) -> None:
    def plan_failover(**options: bool) -> dict[str, Any]:
        connection = {"ovs_connection": [f"unix:{services}/ovs.sock"], "timeout": 1}
        return failover.run_uplink_failover(params(failover.ARGUMENTS, {**connection, **options}), True)

    assert plan_failover(gateway=True, central=True, optional=True)["missing"] == []
    removal = plan_failover(gateway=False, central=False)["diff"]
    removal += backup.run_backup_timer(params(backup.ARGUMENTS, {"state": "absent"}), True)["diff"]
    assert [path.name for path in services.iterdir() if str(path) not in str(removal)] == []
