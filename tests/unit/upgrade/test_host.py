# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The building blocks of the upgrade steps, with real servers, processes and files."""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import Places, places
from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.model.meters import NEVER_REFILLED, PACKET_MARK
from ansible_collections.overlay.ovn.plugins.module_utils.system import units
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import databases, info, packages, steps, tunnels
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.daemons import Daemon
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.system import Progress

from ...support.commands import mock_run
from ...support.servers import SCHEMAS
from ..cluster.conftest import NAME, Host, params

SWITCHES = {"op": "select", "table": "Logical_Switch", "where": [], "columns": ["_uuid", "name"]}


@pytest.fixture(name="server")
def _server(tmp_path: Path, schema_root: Path) -> Iterator[Places]:
    """A northbound server with two switches of the same name, and a schema file that the test may edit."""
    host = Host(tmp_path / "host", tmp_path)
    subprocess.run(["ovsdb-tool", "create", host.file, shutil.copy(schema_root / SCHEMAS[NAME], tmp_path)], check=True)
    host.start()
    try:
        place = places({"database_folder": host.folder, "run_folder": host.folder, "schema_folder": tmp_path, "timeout": 20}, NAME)
        databases.transact(place, *[{"op": "insert", "table": "Logical_Switch", "row": {"name": "twin"}}] * 2)
        yield place
    finally:
        host.stop()


def install_schema(server: Places, without: str = "", **table: Any) -> None:
    schema = json.loads(server.schema.read_text())
    schema["tables"]["Logical_Switch"].update(table)
    schema["tables"]["Logical_Switch"]["columns"].pop(without, None)
    server.schema.write_text(json.dumps({**schema, "version": "99.0.0"}))


def test_conversion_keeps_the_rows(server: Places) -> None:
    before = sorted(map(str, databases.transact(server, SWITCHES)))
    install_schema(server, without="other_config")
    assert databases.conversion_problems(server) == databases.database_problems(server) == []
    assert databases.needs_conversion(server)
    databases.convert(server)
    assert not databases.needs_conversion(server)
    assert sorted(map(str, databases.transact(server, SWITCHES))) == before


def test_a_rollback_replaces_the_marks_on_dns_answers_with_meters(server: Places) -> None:
    schema = json.loads(server.schema.read_text())
    key = schema["tables"]["QoS"]["columns"]["action"]["type"]["key"]
    if "mark" not in key["enum"][1]:
        pytest.skip("requires OVN 24.03")
    rule = {"direction": "to-lport", "match": "1", "action": ["map", [["mark", PACKET_MARK]]]}
    databases.transact(
        server,
        {"op": "insert", "table": "QoS", "row": rule, "uuid-name": "rule"},
        {"op": "insert", "table": "Logical_Switch", "row": {"qos_rules": ["named-uuid", "rule"]}},
    )
    key["enum"] = ["set", ["dscp"]]
    server.schema.write_text(json.dumps({**schema, "version": "99.0.0"}))
    select = {"op": "select", "table": "QoS", "where": [], "columns": ["action", "bandwidth"]}
    assert databases.conversion_problems(server) == [] and databases.transact(server, select)[0]["action"] == rule["action"]
    databases.convert(server)
    (row,) = databases.transact(server, select)
    assert (row["action"][1], dict(row["bandwidth"][1])) == ([], NEVER_REFILLED)


def test_trial_conversion_reports_data_that_the_target_lacks(server: Places) -> None:
    install_schema(server, without="name")
    assert "Logical_Switch.name" in databases.conversion_problems(server)[0]


def test_violated_constraint_fails_the_trial_and_leaves_the_database_intact(server: Places) -> None:
    install_schema(server, indexes=[["name"]])
    assert "99.0.0" in databases.conversion_problems(server)[0]
    with pytest.raises(OvnError):
        databases.convert(server)
    assert len(databases.transact(server, SWITCHES)) == 2


def test_daemon_needs_a_restart_only_if_its_program_differs(tmp_path: Path) -> None:
    program, daemon = Path(shutil.copy("/bin/cat", tmp_path)), Daemon("cat", tmp_path, 1)
    with subprocess.Popen([program], stdin=subprocess.PIPE) as process:
        (tmp_path / "cat.pid").write_text(str(process.pid))
        for source, expected in (("/bin/sh", True), ("/bin/cat", False)):
            program.unlink()
            shutil.copy(source, program)
            assert daemon.needs_restart() is expected
    assert daemon.needs_restart()


def test_replaced_library_needs_a_restart_except_in_a_rollback(tmp_path: Path) -> None:
    libc = next(word for word in Path("/proc/self/maps").read_text().split() if "/libc.so" in word)
    library = Path(shutil.copy(libc, tmp_path))
    with subprocess.Popen(
        ["/bin/cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, env={"LD_PRELOAD": str(library)}
    ) as process:
        process.stdin.write(b"started\n")
        process.stdout.readline()
        (tmp_path / "cat.pid").write_text(str(process.pid))
        assert not Daemon("cat", tmp_path, 1).needs_restart()
        library.unlink()
        assert [Daemon("cat", tmp_path, 1, rollback).needs_restart() for rollback in (False, True)] == [True, False]


@pytest.mark.parametrize("error", [KeyboardInterrupt(), OvnError("dpkg failed")], ids=["killed", "failed"])
@pytest.mark.parametrize("own", [set(), {"ovn-host"}])
def test_holds_survive_an_unfinished_installation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, error: BaseException, own: set[str]
) -> None:
    monkeypatch.setattr(steps.holds, "recorded", lambda: own)
    holds, errors = {"ovn-host", "other"}, [error]

    def apt(*command: str, **_options: Any) -> str:
        holds.update(command[2:] if command[1] == "hold" else ())
        if "install" in command and "--download-only" not in command:
            holds.discard("ovn-host")
            if errors:
                raise errors.pop()
        return "\n".join(holds)

    mock_run(monkeypatch, packages, apt)
    monkeypatch.setattr(packages, "POLICY", tmp_path / "policy-rc.d")
    given = params(
        steps.ARGUMENTS, {"step": "install", "progress_file": str(tmp_path / "file"), "packages": {"ovn-host": "2", "ovn-common": "2"}}
    )
    with pytest.raises(type(error)):
        steps.run_upgrade_step(given, False)
    assert ("ovn-host" in holds) == isinstance(error, OvnError)
    steps.run_upgrade_step({**given, "step": "resume"}, False)
    assert (holds, Progress.load(given["progress_file"]).holds) == ({"ovn-host", "other"}, [])


@pytest.mark.parametrize("files", [{}, {"policy-rc.d": "exit 0"}])
def test_service_policy_is_restored_after_a_killed_installation(tmp_path: Path, files: dict[str, str]) -> None:
    first, second = tmp_path / "first", tmp_path / "second"
    first.mkdir()
    for name, text in files.items():
        (first / name).write_text(text)
    with packages.restarts_denied(first / "policy-rc.d"):
        shutil.copytree(first, second)
    with packages.restarts_denied(second / "policy-rc.d"):
        assert subprocess.call([second / "policy-rc.d"]) == 101
    for directory in (first, second):
        assert {file.name: file.read_text() for file in directory.iterdir()} == files


def test_rollback_versions_are_replaced_only_by_the_next_upgrade(tmp_path: Path) -> None:
    file = str(tmp_path / "upgrade.json")

    def run(step: str, name: str, check: bool = False, **options: Any) -> tuple[bool, str | None]:
        given = {"step": step, "name": name, "previous_packages": {"ovn-common": name}, "progress_file": file, **options}
        return steps.run_upgrade_step(params(steps.ARGUMENTS, given), check)["changed"], Progress.load(file).previous_packages.get(
            "ovn-common"
        )

    assert run("start", "1", check=True) == (True, None)
    assert run("start", "1") == (True, "1")
    assert run("start", "1") == (False, "1")
    assert run("finish", "1") == run("start", "2", rollback=True) == run("start", "3") == run("finish", "3") == (True, "1")
    assert run("start", "4") == run("finish", "4") == run("start", "5", previous_packages={}) == (True, "4")


@pytest.mark.parametrize("failing", ["--download-only", "-oDPkg::Options::=--force-confold"])
def test_failed_installation_continues_with_the_versions_that_are_offered_later(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, failing: str
) -> None:
    file, commands = str(tmp_path / "upgrade.json"), []

    def apt(*command: str, **_options: Any) -> str:
        commands.append(command)
        if failing in command and "ovn-common=2" in command:
            raise OvnError("version 2 is gone")
        return "ovn-common\t1\tinstalled\n"

    def run(step: str, **versions: str) -> None:
        given = {"step": step, "progress_file": file, "packages": {f"ovn-{name}": version for name, version in versions.items()}}
        steps.run_upgrade_step(params(steps.ARGUMENTS, given), False)

    mock_run(monkeypatch, packages, apt)
    monkeypatch.setattr(packages, "POLICY", tmp_path / "policy-rc.d")
    with pytest.raises(OvnError):
        run("install", common="2")
    commands.clear()
    run("resume")
    assert (Progress.load(file).step, bool(commands)) == (("", False) if failing == "--download-only" else ("install", True))
    run("install", common="3")
    assert (commands[-1][-1], Progress.load(file).step, packages.POLICY.exists()) == ("ovn-common=3", "", False)


@pytest.mark.parametrize("central", [False, True])
def test_host_that_leaves_during_an_upgrade_keeps_nothing_temporary(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, central: bool) -> None:
    file, drop_in, policy = tmp_path / "upgrade.json", tmp_path / "ovn-controller.service.d" / steps.DROP_IN, tmp_path / "policy-rc.d"
    monkeypatch.setattr(steps, "UNITS", tmp_path)
    monkeypatch.setattr(units, "SYSTEMCTL", "true")
    monkeypatch.setattr(packages, "POLICY", policy)
    drop_in.parent.mkdir()
    drop_in.touch()
    policy.write_bytes(packages.DENY_RESTARTS)
    Progress(active=True, step="install", settings={"key": None}, maintenance="started", evacuated=True).save(str(file))
    given = params(steps.ARGUMENTS, {"step": "remove", "central": central, "progress_file": str(file)})
    assert [steps.run_upgrade_step(given, check)["changed"] for check in (True, False, False)] == [True, True, False]
    assert (drop_in.exists(), file.exists(), policy.exists()) == (False, central, central)
    assert Progress.load(str(file)) == (Progress(active=True, step="install") if central else Progress())


@pytest.mark.parametrize(("northd", "controller", "paused"), [("standby", "running", 0), ("paused", "running", 1), ("paused", "paused", 2)])
def test_paused_daemons_are_problems(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, northd: str, controller: str, paused: int) -> None:
    monkeypatch.setattr(Daemon, "ask", lambda _daemon, command: {"status": f"Status: {northd}", "debug/status": controller}[command])
    assert len(info._paused({name: Daemon(name, tmp_path, 1) for name in ("ovn-northd", "ovn-controller")})) == paused


@pytest.mark.parametrize(
    ("release", "tunnel_id", "options", "expected"),
    [
        ((25, 3), "b@198.18.0.2", [], '-- set Interface t options:local_ip="198.18.0.1"'),
        ((24, 3), "b@198.18.0.2", [], ""),
        ((26, 3), "b@198.18.0.2%198.18.0.1", ["local_ip"], ""),
        ((24, 3), "b@198.18.0.2%198.18.0.1", ["local_ip"], "-- remove Interface t options local_ip"),
        ((23, 3), "b@198.18.0.2%198.18.0.1", ["local_ip", "remote_name"], '-- set Port t external_ids:ovn-chassis-id="b@198.18.0.2"'),
    ],
)
def test_tunnel_gets_the_format_of_the_release(release: tuple[int, int], tunnel_id: str, options: list[str], expected: str) -> None:
    assert tunnels.tunnel_commands("t", tunnel_id, dict.fromkeys(options, ""), {"ovn-encap-ip": "198.18.0.1"}, release) == expected.split()


@pytest.mark.skipif(not shutil.which("dpkg-query"), reason="dpkg-query reads the package status")
@pytest.mark.parametrize(
    "damaged, arguments",
    [
        ("", ["ovn-host=2"]),
        ("ovn-host", ["--reinstall", "ovn-host=2"]),
        ("libxdp1", ["--reinstall", "libxdp1", "ovn-host=2"]),
    ],
)
def test_packages_that_a_killed_dpkg_damaged_are_reinstalled(tmp_path, monkeypatch, damaged, arguments):
    (tmp_path / "status").write_text(
        "".join(
            f"Package: {name}\nStatus: install {'reinstreq unpacked' if name == damaged else 'ok installed'}\nVersion: 2\nArchitecture: all\n\n"
            for name in ("libxdp1", "ovn-host")
        )
    )
    commands, real = [], packages.run

    def run(program, *given, **_options):
        return real(program, f"--admindir={tmp_path}", *given) if program == "dpkg-query" else commands.append(list(given))

    mock_run(monkeypatch, packages, run)
    monkeypatch.setattr(packages, "POLICY", tmp_path / "policy-rc.d")
    packages.install({"ovn-host": "2"}, 1)
    assert commands[-1][commands[-1].index(packages.INSTALL[-1]) + 1 :] == arguments
