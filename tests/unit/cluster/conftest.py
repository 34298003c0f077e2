# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Central hosts on this machine, each with a folder of its own, and real servers."""

from __future__ import annotations

import subprocess
import time
from pathlib import Path

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ansible_collections.overlay.ovn.plugins.module_utils.cluster import info, member

from ...support.ports import free_port
from ...support.servers import SCHEMAS

NAME = "OVN_Northbound"
ROW = ["ovn-nbctl", "--no-leader-only", "--bare", "--columns=_uuid", "list", "Logical_Switch"]


class Host:
    """The northbound database of one central host."""

    def __init__(self, folder: Path, schemas: Path):
        folder.mkdir()
        self.folder, self.schemas, self.process = folder, schemas, None
        self.file, self.socket, self.address = folder / "ovnnb_db.db", folder / "ovnnb_db.sock", f"tcp:127.0.0.1:{free_port()}"

    def start(self) -> None:
        control = self.socket.with_suffix(".ctl")
        control.unlink(missing_ok=True)
        self.process = subprocess.Popen(
            [
                "ovsdb-server",
                "-vconsole:off",
                f"--remote=punix:{self.socket}",
                f"--unixctl={control}",
                self.file,
            ]
        )
        deadline = time.monotonic() + 20
        while not control.exists():
            assert time.monotonic() < deadline and self.process.poll() is None
            time.sleep(0.05)

    def stop(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    def run(self, command: list[str]) -> str:
        return subprocess.run([command[0], f"--db=unix:{self.socket}", *command[1:]], check=True, capture_output=True, text=True).stdout

    def member(self, check: bool = False, **options) -> dict:
        given = {"name": NAME, "database_folder": self.folder, "run_folder": self.folder, "schema_folder": self.schemas, **options}
        return member.run_cluster_member(params(member.ARGUMENTS, given), check)

    def look(self, **options) -> tuple[dict, list[str]]:
        given = {"database_folder": self.folder, "run_folder": self.folder, "wait_for": "members", "wait_timeout": 20, **options}
        found = info.run_cluster_info(params(info.ARGUMENTS, given), False)
        return found["databases"][0], [finding for finding in found["findings"] if NAME in finding]


def params(arguments: dict, given: dict) -> dict:
    plain = {name: str(each) if isinstance(each, Path) else each for name, each in given.items()}
    checked = ArgumentSpecValidator(arguments).validate(plain)
    assert not checked.error_messages
    return checked.validated_parameters


@pytest.fixture(name="hosts")
def _hosts(tmp_path, schema_root):
    hosts = [Host(tmp_path / name, (schema_root / SCHEMAS[NAME]).parent) for name in "abc"]
    yield hosts
    for host in hosts:
        host.stop()


@pytest.fixture(name="members")
def _members(hosts):
    """A cluster of three, the leader first, with a switch."""
    for host in hosts:
        host.member(address=host.address, election_timer=1000, remotes=[] if host is hosts[0] else [hosts[0].address])
        host.start()
        assert host.look()[0]["status"] == "cluster member"
    hosts[0].run(["ovn-nbctl", "--no-leader-only", "ls-add", "kept"])
    return sorted(hosts, key=lambda host: host.look()[0]["role"] != "leader")
