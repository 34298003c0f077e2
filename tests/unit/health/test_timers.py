# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the programs of the metrics and backup timers against real daemons. molecule/monitoring covers the systemd units."""

from __future__ import annotations

import calendar
import shutil
import subprocess
import sys
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.configuration import RESTORE_MARKER
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, Refused
from ansible_collections.overlay.ovn.plugins.module_utils.features.metrics.exposition import render, sample
from ansible_collections.overlay.ovn.plugins.module_utils.features.timers import backup, backup_job, metrics
from ansible_collections.overlay.ovn.plugins.module_utils.features.timers.backup_job import RUNTIME_DIRECTORY, create_backup
from ansible_collections.overlay.ovn.plugins.module_utils.health.storage import next_elapse
from ansible_collections.overlay.ovn.plugins.module_utils.services import installer
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.rebuild import restoration
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.backup_schedule import BackupSchedule

from ...support.deployment import Deployment, appctl, metrics_command, program_command
from ...support.planning import Inventory
from ..cluster.conftest import params
from .conftest import run

pytestmark = pytest.mark.usefixtures("eastern_time_zone")
needs_systemd = pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="systemd-analyze evaluates schedules")


@pytest.fixture(autouse=True)
def _private_units(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("UNITS", "PROGRAMS"):
        monkeypatch.setattr(installer, name, tmp_path / name)


def collect(folder: Path, root: Path, **settings: Any) -> dict[str, float]:
    subprocess.run(metrics_command(folder, root, **settings), check=True)
    lines = [line.rpartition(" ") for line in (folder / "ovn.prom").read_text().splitlines() if not line.startswith("#")]
    return {series: float(value) for series, _space, value in lines}


def failed_collectors(values: dict[str, float]) -> list[str]:
    return [series.split('"')[1] for series, value in values.items() if series.startswith("ovn_metrics_collector_success") and not value]


@pytest.mark.each_release
@pytest.mark.root
def test_metrics_follow_the_daemons(site: Deployment, schema_root: Path) -> None:
    def both() -> dict[str, float]:
        return {**collect(site.folder, schema_root, central=True), **collect(site.chassis[0].folder, schema_root, chassis=True)}

    site.nbctl("--wait=hv sync")
    states = ['ovn_db_up{db_name="OVN_Northbound"}', "ovn_northd_status", "ovn_controller_southbound_database_connected"]
    # A daemon publishes its coverage counters at most once a second, so they are 0 just after it starts.
    deadline = time.monotonic() + 40
    while not (values := both()).get("ovn_northd_stream_open") and time.monotonic() < deadline:
        time.sleep(0.5)
    assert not failed_collectors(values)
    for series in (
        *states,
        "ovn_db_nb_cfg",
        'ovn_db_chassis_nb_cfg{chassis="hv1"}',
        "ovn_controller_integration_bridge_geneve_ports",
        'ovn_controller_encap_ip{ipaddress="198.18.0.1"}',
    ):
        assert values[series] == 1, series
    for series in (
        "ovn_controller_integration_bridge_openflow_total",
        "ovn_controller_integration_bridge_default_flows",
        "ovn_controller_flow_generation_total_samples",
        "ovn_northd_stream_open",
    ):
        assert values[series] > 0, series
    assert "ovn_northd_ovn_northd_loop_95th_percentile" in values

    appctl(site.chassis[0].folder, "ovn-controller", "exit")
    site.northd.process.kill()
    site.northbound.kill()
    (site.chassis[0].folder / "db.sock").unlink()
    values = both()
    assert [values[series] for series in states] == [0, -1, 0]
    assert failed_collectors(values) == ["switch"]


def test_the_service_does_not_depend_on_the_python_version(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("python3", "python3.11"):
        (tmp_path / name).symlink_to(sys.executable)
    monkeypatch.setattr(sys, "executable", str(tmp_path / "python3.11"))
    diff = metrics.run_metrics_timer(params(metrics.ARGUMENTS, {"folder": tmp_path}), True)["diff"]
    assert any(f'ExecStart="{tmp_path}/python3" ' in each.get("after", "") for each in diff)


def test_label_values_are_escaped() -> None:
    assert render([sample("x", "Help.", 1798465000, key='a"b\\c\n')]).splitlines()[2] == r'ovn_x{key="a\"b\\c\n"} 1798465000'


@pytest.mark.once
@pytest.mark.root
def test_scheduled_backups_rotate_only_after_success(site: Deployment, schema_root: Path) -> None:
    folder, places = site.folder / "backups", {"database_folder": site.folder, "run_folder": site.folder}
    manual, old = folder / "20190101T000000Z", folder / "20200101T000000Z-scheduled"
    for each in (manual, old):
        each.mkdir(parents=True)
    command = program_command(create_backup, params(backup.SETTINGS, {"folder": folder, "keep": 1, **places}), site.folder, schema_root)
    (site.folder / RESTORE_MARKER).touch()
    assert subprocess.run(command, check=False).returncode == 1 and sorted(folder.iterdir()) == [manual, old]
    (site.folder / RESTORE_MARKER).unlink()
    site.nbctl("ls-add saved")
    subprocess.run(command, check=True)
    (new,) = set(folder.iterdir()) - {manual}
    assert manual.exists() and new != old
    assert run("database_backup", folder=folder, keep=1, **places)["removed"] == [manual.name]
    files = [{"path": str(each)} for each in folder.glob("*-scheduled/*.db")]
    assert restoration({"host1": files}, "last")[1][0]["src"] == str(new / "ovnnb_db.db")
    run(
        "database_restore",
        name="OVN_Northbound",
        src=new / "ovnnb_db.db",
        database_folder=folder,
        run_folder=folder,
        schema_folder=schema_root,
    )
    assert '"saved"' in (folder / "ovnnb_db.db").read_text()


@needs_systemd
@pytest.mark.once
@pytest.mark.root
def test_a_failing_unit_creates_one_backup_per_day(site: Deployment, monkeypatch: pytest.MonkeyPatch) -> None:
    folder, runtime = site.folder / "backups", site.folder / RUNTIME_DIRECTORY
    options = {"folder": folder, "keep": 4, "database_folder": site.folder, "run_folder": site.folder}
    for path in (runtime, *(folder / f"2026010{day}T000000Z-scheduled" for day in (1, 2, 3, 4))):
        path.mkdir(parents=True)
    monkeypatch.setenv("RUNTIME_DIRECTORY", f"/run/other:{runtime}")

    def attempt(day: int, hour: int) -> list[str]:
        """Return the day and hour of each backup after an attempt at that time."""
        now = calendar.timegm((2026, 1, day, hour, 0, 0))
        with monkeypatch.context() as patch:
            patch.setattr(backup_job, "time", SimpleNamespace(**vars(time) | {"time": lambda: now, "gmtime": lambda: time.gmtime(now)}))
            create_backup({**params(backup.SETTINGS, options), "schedule": "00:00 UTC"})
        return sorted(each.name[6:11] for each in folder.iterdir())

    assert attempt(5, 1) == attempt(5, 2) == attempt(5, 23) == ["02T00", "03T00", "04T00", "05T01"]
    assert attempt(6, 0) == attempt(6, 1) == ["03T00", "04T00", "05T01", "06T00"]
    (folder / "20260101T000000Z-scheduled").mkdir()  # as after an interrupted rotation
    assert attempt(6, 2) == ["03T00", "04T00", "05T01", "06T00"]
    shutil.rmtree(folder / "20260106T000000Z-scheduled")  # as after a failed backup
    assert attempt(6, 3) == ["03T00", "04T00", "05T01", "06T03"]
    (runtime / "backup").unlink()  # as after a successful run
    assert attempt(6, 4) == ["04T00", "05T01", "06T03", "06T04"]


@pytest.mark.once
@pytest.mark.root
def test_scheduled_backups_do_not_fill_the_disk(site: Deployment, short_path: Path) -> None:
    disk = short_path / "disk"
    disk.mkdir()
    settings = params(backup.SETTINGS, {"folder": disk / "backups", "database_folder": site.folder, "run_folder": site.folder})
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=10m", "tmpfs", disk], check=True)
    try:
        old = [disk / "backups" / f"2020010{day}T000000Z-scheduled" for day in (1, 2, 3, 4)]
        for each in old:
            each.mkdir(parents=True)
            (each / "ovnsb_db.db").write_bytes(bytes(2 << 20))
        (disk / "filler").write_bytes(bytes(shutil.disk_usage(disk).free - 4096))
        with pytest.raises(Refused):
            create_backup(settings)
        assert sorted((disk / "backups").iterdir()) == old
        (disk / "filler").unlink()
        create_backup(settings)
        assert sorted((disk / "backups").iterdir())[:-1] == old[2:]
    finally:
        subprocess.run(["umount", disk], check=True)


@needs_systemd
def test_omitted_options_keep_their_installed_values() -> None:
    def planned(**options: Any) -> str:
        return str(backup.run_backup_timer(params(backup.ARGUMENTS, options), True)["diff"])

    assert "OnCalendar=daily" in planned() and '"keep": 14' in planned()
    installer.PROGRAMS.mkdir()
    (installer.PROGRAMS / "backup.json").write_text('{"schedule":"hourly","keep":99}')
    assert "OnCalendar=hourly" in planned() and '"keep": 99' in planned()
    assert "OnCalendar=weekly" in planned(schedule="weekly")


@needs_systemd
@pytest.mark.parametrize(
    "variables, folder",
    [({}, "/srv/own"), ({"ovn_central_backup_dir": "/srv/new"}, "/srv/new"), ({"ovn_central_backup_schedule": True}, "/var/backups/ovn")],
)
def test_the_default_schedule_does_not_redirect_an_installed_timer(variables: dict[str, Any], folder: str) -> None:
    installer.PROGRAMS.mkdir()
    (installer.PROGRAMS / "backup.json").write_text('{"schedule":"hourly","folder":"/srv/own"}')
    (check,) = BackupSchedule(Inventory({"h0": {}}, **variables).site()).checks()
    result = backup.run_backup_timer(params(backup.ARGUMENTS, check["args"]), True)
    assert f'"folder": "{folder}"' in str([each.get("after") for each in result["diff"]])
    assert ("warnings" in result) == (not variables)


@needs_systemd
@pytest.mark.parametrize("zone, hour", [("UTC", 12), ("CET-1", 11), ("GMT0", 12)])
@pytest.mark.integration
def test_schedules_use_the_time_zone_of_the_host(monkeypatch: pytest.MonkeyPatch, zone: str, hour: int) -> None:
    with monkeypatch.context() as patch:
        patch.setenv("TZ", zone)
        assert next_elapse("12:30", calendar.timegm((2026, 1, 1, 15, 0, 0))) == calendar.timegm((2026, 1, 2, hour, 30, 0))


@needs_systemd
@pytest.mark.parametrize("schedule, overdue", [("daily", True), ("2099-01-01", False)])
@pytest.mark.integration
def test_a_missed_backup_is_overdue(tmp_path: Path, schedule: str, overdue: bool) -> None:
    (tmp_path / "20200101T000000Z").mkdir()
    for file in ("ovnnb_db.db", "ovnsb_db.db"):
        (tmp_path / "20200101T000000Z" / file).touch()
    result = backup.run_backup_timer(params(backup.ARGUMENTS, {"folder": tmp_path, "schedule": schedule}), True)
    assert ("backup-age" in [each["id"] for each in result["findings"]]) == overdue
    assert result["changed"] and not installer.UNITS.exists()


@needs_systemd
@pytest.mark.parametrize(
    "option, value",
    [
        ("schedule", "0 2 * * *"),
        ("schedule", "2020-01-01"),
        ("schedule", "--help"),
        ("schedule", "daily\nUnit=other.service"),
        ("schedule", ""),
        ("schedule", "750"),
        ("keep", 0),
        ("folder", "backups"),
        ("folder", __file__),
        ("interval", 0),
        pytest.param("schedule", "x" * 10**6, id="long schedule"),
        pytest.param("folder", "/" + "x" * 300, id="long folder"),
    ],
)
@pytest.mark.integration
def test_invalid_options(option: str, value: Any) -> None:
    arguments, work = (
        (metrics.ARGUMENTS, metrics.run_metrics_timer) if option == "interval" else (backup.ARGUMENTS, backup.run_backup_timer)
    )
    with pytest.raises(InvalidInput) as error:
        work(params(arguments, {option: value}), True)
    assert [fault.path for fault in error.value.faults] == [option]
