# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drop-ins of the backup service under real systemd. The tests use their own directory and schedule, and then restore the timer."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator

import pytest
from lab import INVENTORY, Run, comes_true, host, run_playbook_command

HOST, UNIT, FOLDER = "host1", "overlay-ovn-backup.service", "/srv/backups"
DROP_INS = "/etc/systemd/system/overlay-ovn-backup.service.d"
SAVED = f"/etc/systemd/system/{UNIT} /etc/systemd/system/overlay-ovn-backup.timer /usr/local/lib/overlay-ovn/backup.json"
OLD = [f"2020010{day}T000000Z-scheduled" for day in (1, 2, 3)]


def sh(command: str) -> str:
    return host(HOST).check_output(command)


def install(rc: int = 0) -> Run:
    arguments = json.dumps({"folder": FOLDER, "keep": 3, "schedule": "yearly"})
    run = run_playbook_command(["ansible", HOST, "-i", str(INVENTORY), "-m", "overlay.ovn.backup_timer", "-a", arguments])
    assert run.rc == rc, run.text
    return run


def drop_in(setting: str) -> None:
    sh(f"mkdir -p {DROP_INS} && printf '[Service]\\nRestartSec=1\\n{setting}\\n' > {DROP_INS}/own.conf && systemctl daemon-reload")


def unit(name: str) -> str:
    return sh(f"systemctl show --value --property={name} {UNIT}")


def backups(folder: str = FOLDER) -> list[str]:
    return sh(f"ls {folder}").split()


@pytest.fixture(scope="module", autouse=True)
def _own_timer() -> Iterator[None]:
    sh(f"tar -cf saved.tar {SAVED}")
    install()
    yield
    sh(f"rm -rf {DROP_INS} {FOLDER} /home/ops && tar -xf saved.tar -C / && systemctl daemon-reload")
    sh(f"systemctl restart overlay-ovn-backup.timer {UNIT}")


@pytest.fixture(autouse=True)
def _old_backups() -> None:
    sh(f"mkdir -p /home/ops && rm -rf {FOLDER}/* /home/ops/* && cd {FOLDER} && mkdir {' '.join(OLD)}")


@pytest.mark.parametrize("failure", ["ExecStartPost=+false", "ExecStopPost=+false", "TimeoutStartSec=8\\nExecStartPost=+sleep 60"])
def test_repeated_attempts_keep_the_older_backups(failure: str) -> None:
    drop_in(failure)
    sh(f"systemctl start --no-block {UNIT}")
    assert comes_true(lambda: int(unit("NRestarts")) >= 3, 90)
    first = backups()
    assert first[:-1] == OLD[1:]
    host(HOST).run(f"systemctl reset-failed {UNIT}; systemctl restart {UNIT}")
    drop_in("")
    assert comes_true(lambda: unit("ActiveState") == "inactive", 60) and unit("Result") == "success"
    assert backups() == first
    time.sleep(1)
    sh(f"systemctl start {UNIT}")
    assert backups()[:-1] == first[1:]


def test_a_new_command_works_after_the_next_run_of_the_module() -> None:
    drop_in(f"RestartSec=300\\nExecStartPost=cp -a {FOLDER}/. /home/ops/")
    assert host(HOST).run(f"systemctl start {UNIT}").rc and not backups("/home/ops")
    first = backups()
    assert "own.conf" in install().text
    assert backups("/home/ops") == backups() == first and first[:-1] == OLD[1:]
    assert "WARNING" not in install().text

    drop_in(f"ExecStartPost=+cp -a {FOLDER}/. /home/ops/")
    install()
    sh(f"systemctl start {UNIT}")
    assert unit("ProtectHome") == "read-only" and backups()[-1] in set(backups("/home/ops")) - set(first)


def test_the_module_keeps_the_older_backups_while_a_command_fails() -> None:
    drop_in("RestartSec=300\\nExecStartPost=+false")
    assert host(HOST).run(f"systemctl start {UNIT}").rc
    first = backups()
    for _attempt in range(2):
        install(rc=2)
    assert backups() == first and first[:-1] == OLD[1:]
