# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Backups can be restored, and an invalid backup never replaces a database."""

from __future__ import annotations

import json
import subprocess
import time
import uuid
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster import backup, files
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, Refused
from ansible_collections.overlay.ovn.plugins.module_utils.model.meters import NEVER_REFILLED, PACKET_MARK

from ...support.commands import mock_run
from ...support.servers import SCHEMAS
from .conftest import NAME, ROW, Host, params

pytestmark = pytest.mark.usefixtures("eastern_time_zone")


def folders(host: Host) -> dict:
    return {"database_folder": host.folder, "run_folder": host.folder, "schema_folder": host.schemas}


def back_up(host: Host, check: bool = False, **options) -> dict:
    return backup.run_database_backup(params(backup.BACKUP, {**folders(host), "folder": host.folder / "backups", **options}), check)


def restore(host: Host, src: Path, check: bool = False, **options) -> dict:
    return backup.run_database_restore(params(backup.RESTORE, {**folders(host), "name": NAME, "src": src, **options}), check)


@pytest.fixture(name="host")
def _host(members):
    """A follower, with a southbound database."""
    host = members[1]
    file = host.folder / "ovnsb_db.db"
    subprocess.run(["ovsdb-tool", "create", file, host.schemas / "ovn-sb.ovsschema"], check=True)
    command = [
        "ovsdb-server",
        "-vconsole:off",
        f"--remote=punix:{file.with_suffix('.sock')}",
        f"--unixctl={file.with_suffix('.ctl')}",
        file,
    ]
    with subprocess.Popen(command) as server:
        subprocess.run(
            ["ovsdb-client", "--timeout=20", "wait", f"unix:{file.with_suffix('.sock')}", "OVN_Southbound", "connected"], check=False
        )
        yield host
        server.kill()


def test_restored_rows_keep_their_uuids(host):
    row = host.run(ROW)
    results = [back_up(host, check, name="before", compact=True) for check in (True, False, True, False)]
    assert results[0] == results[1] and [each["changed"] for each in results] == [True, True, False, False]
    source = Path(results[0]["path"], host.file.name)
    host.run(["ovn-nbctl", "--no-leader-only", "ls-del", "kept"])
    with pytest.raises(Refused, match="a member of a cluster"):
        restore(host, source)
    results = [restore(host, source, check, force=True) for check in (True, False, True, False)]
    assert [each["changed"] for each in results] == [True, True, False, False] and Path(results[1]["backup"]).exists()
    host.start()
    assert host.run(ROW) == row != ""


def test_old_backups_are_deleted_only_after_a_successful_backup(host, members):
    names = ["mine", *(f"2026010{day}T000000Z" for day in (1, 2, 3))]
    assert [back_up(host, name=name, keep=2)["removed"] for name in names] == [[], [], [], [names[1]]]
    with pytest.raises(InvalidInput, match="name: '../elsewhere'"):
        back_up(host, name="../elsewhere")
    for other in set(members) - {host}:
        other.stop()
    while host.look(wait_timeout=0)[0]["status"] == "cluster member":
        time.sleep(0.2)
    with pytest.raises(Refused, match="no RAFT leader"):
        back_up(host, keep=1)
    assert {each.name for each in (host.folder / "backups").iterdir()} == {"mine", *names[2:]}


def test_an_invalid_backup_is_rejected_while_the_server_keeps_running(host, tmp_path):
    folder, bad = Path(back_up(host)["path"]), tmp_path / "bad"
    good = (folder / host.file.name).read_bytes()
    for text, words in (
        (good[:-10], "truncated"),
        (good.replace(b'"kept"', b'"kepd"'), "checksum"),
        (good[: good.rindex(b"OVSDB JSON")], "truncated"),
        (b"", "truncated"),
        (b"words\n", "not an OVSDB"),
        ((folder / "ovnsb_db.db").read_bytes(), "a backup of OVN_Southbound"),
        (host.file.read_bytes(), "cluster-to-standalone"),
    ):
        bad.write_bytes(text)
        with pytest.raises(Refused, match=words):
            restore(host, bad, force=True)
    with pytest.raises(Refused, match="No such file"):
        restore(host, tmp_path / "none", force=True)
    schema = json.loads((host.schemas / "ovn-nb.ovsschema").read_text())
    (tmp_path / "ovn-nb.ovsschema").write_text(json.dumps({**schema, "version": "99.0.0"}))
    with pytest.raises(Refused, match="the packages on this host have 99.0.0"):
        restore(host, folder / host.file.name, force=True, schema_folder=tmp_path)
    assert host.process.poll() is None
    assert restore(host, folder / host.file.name, force=True, schema_folder=tmp_path, convert=True)["changed"]


def test_a_restore_on_an_older_ovn_replaces_the_marks_on_dns_answers(tmp_path, schema_root):
    newer, source = schema_root / SCHEMAS[NAME], tmp_path / "backup.db"
    schema = json.loads(newer.read_text())
    key = schema["tables"]["QoS"]["columns"]["action"]["type"]["key"]
    if "mark" not in key["enum"][1]:
        pytest.skip("requires OVN 24.03")
    key["enum"] = ["set", ["dscp"]]
    (tmp_path / "ovn-nb.ovsschema").write_text(json.dumps({**schema, "version": "1.0.0"}))
    rule = {"direction": "to-lport", "match": "1", "action": ["map", [["mark", PACKET_MARK]]]}
    rows = [
        {"op": "insert", "table": "QoS", "row": rule, "uuid-name": "rule"},
        {"op": "insert", "table": "Logical_Switch", "row": {"qos_rules": ["named-uuid", "rule"]}},
    ]
    subprocess.run(["ovsdb-tool", "create", source, newer], check=True)
    subprocess.run(["ovsdb-tool", "transact", source, json.dumps([NAME, *rows])], check=True)
    before = source.read_bytes()
    options = {"database_folder": tmp_path, "run_folder": tmp_path, "schema_folder": tmp_path, "name": NAME, "src": source, "convert": True}

    for check in (True, False):
        assert backup.run_database_restore(params(backup.RESTORE, options), check)["changed"]

    _schema, (_model, data) = files.records(tmp_path / "ovnnb_db.db")
    (row,) = data["QoS"].values()
    assert "action" not in row and dict(row["bandwidth"][1]) == NEVER_REFILLED and source.read_bytes() == before


def test_a_conversion_to_an_older_ovn_drops_the_generated_rows_that_it_cannot_store(tmp_path, schema_root):
    newer, older, source = schema_root / SCHEMAS["OVN_Southbound"], tmp_path / "ovn-sb.ovsschema", tmp_path / "backup.db"
    schema = json.loads(newer.read_text())
    types = schema["tables"]["DHCPv6_Options"]["columns"]["type"]["type"]["key"]["enum"][1]
    if "domain" not in types:
        pytest.skip("requires a later OVN than 23.03")
    types.remove("domain")
    schema["tables"]["Logical_Flow"]["columns"]["table_id"]["type"]["key"]["maxInteger"] = 31
    older.write_text(json.dumps(schema))
    rows = [{"op": "insert", "table": "DHCPv6_Options", "row": {"name": name, "type": name}} for name in ("domain", "ipv6")]
    rows += [{"op": "insert", "table": "Logical_Flow", "row": {"pipeline": "ingress", "table_id": number}} for number in (31, 32)]
    subprocess.run(["ovsdb-tool", "create", source, newer], check=True)
    subprocess.run(["ovsdb-tool", "transact", source, json.dumps(["OVN_Southbound", *rows])], check=True)

    backup.convert_file(source, older, tmp_path / "converted.db")

    _schema, (_model, data) = files.records(tmp_path / "converted.db")
    assert [row["name"] for row in data["DHCPv6_Options"].values()] == ["ipv6"]
    assert [row["table_id"] for row in data["Logical_Flow"].values()] == [31]


@pytest.fixture
def undisturbed(monkeypatch):
    """Fail if a backup asks a server for its data."""
    mock_run(monkeypatch, backup, lambda *command, **_options: pytest.fail(str(command)))


def switches(result: dict) -> list[str]:
    query = json.dumps([NAME, {"op": "select", "table": "Logical_Switch", "where": [], "columns": ["name"]}])
    output = subprocess.check_output(["ovsdb-tool", "query", Path(result["path"], "ovnnb_db.db"), query])
    return sorted(row["name"] for row in json.loads(output)[0]["rows"])


@pytest.mark.each_release
@pytest.mark.usefixtures("undisturbed")
def test_a_backup_follows_a_conversion_and_a_compaction_without_the_server(host, tmp_path):
    schema = json.loads((host.schemas / "ovn-nb.ovsschema").read_text())
    schema["tables"]["Logical_Switch"]["columns"]["added"] = {"type": "string"}
    (new := tmp_path / "new.ovsschema").write_text(json.dumps({**schema, "version": "99.0.0"}))
    subprocess.run(["ovsdb-client", "--no-leader-only", "convert", f"unix:{host.file.with_suffix('.sock')}", new], check=True)
    host.run(["ovn-nbctl", "--no-leader-only", "create", "Logical_Switch", "name=later"])
    for name in ("converted", "compacted"):
        result = back_up(host, name=name, compact=True)
        assert sorted(each.name for each in Path(result["path"]).iterdir()) == ["ovnnb_db.db", "ovnsb_db.db"]
        assert next(files.records(Path(result["path"], host.file.name)))[1]["version"] == "99.0.0"
        assert switches(result) == ["kept", "later"]


@pytest.mark.usefixtures("undisturbed")
def test_a_backup_has_only_committed_entries(host):
    def entry(offset, name):
        return {"term": 9, "index": end + offset, "data": [None, {"Logical_Switch": {str(uuid.uuid4()): {"name": name}}}]}

    log, end = [record for _model, record in files.records(host.file)], files.log_end(host.file)["index"]
    added = [entry(1, "replaced"), entry(2, "cut"), entry(1, "committed"), {"commit_index": end + 1}, entry(2, "pending")]
    host.file.unlink()
    files.write_log(host.file, [*log, *added])
    with host.file.open("ab") as file:
        file.write(b"OVSDB CLUSTER 100 0123\n{")
    assert switches(back_up(host)) == ["committed", "kept"]


@pytest.mark.parametrize("damage", ["lost", "corrupt", "outdated"])
def test_a_server_with_a_bad_file_is_still_backed_up(host, damage):
    old = host.file.read_bytes()
    host.run(["ovn-nbctl", "--no-leader-only", "ls-add", "later"])
    host.file.unlink()
    if damage != "lost":
        host.file.write_bytes(old if damage == "outdated" else old.replace(b'"kept"', b'"kepd"'))
    assert switches(back_up(host)) == ["kept", "later"]


def test_an_idle_cluster_can_be_compacted_again(host):
    assert all(back_up(host, name=name, compact=True)["changed"] for name in ("first", "second", "third"))


def test_the_preview_lists_changed_rows_without_restoring(host):
    nbctl = ["ovn-nbctl", "--no-leader-only"]
    host.run([*nbctl, "lr-add", "edge"])
    source = Path(back_up(host)["path"], host.file.name)
    for command in ("ls-del kept", "ls-add later", "set Logical_Router edge enabled=false", "set NB_Global . nb_cfg=7"):
        host.run([*nbctl, *command.split()])
    before, found = host.run(ROW), restore(host, source, preview=True, force=True)
    assert found["preview"] == [
        f"{NAME} Logical_Router: 1 to revert (edge)",
        f"{NAME} Logical_Switch: 1 to delete (later)",
        f"{NAME} Logical_Switch: 1 to recreate (kept)",
    ]
    assert not found["changed"] and not found["tls"] and host.run(ROW) == before
    host.stop()
    assert "cannot be compared" in restore(host, source, preview=True)["preview"][0]
