# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks connect and disconnect Incus without changing its other settings. The tests run in order."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from lab import PROJECT, STATE, Run, comes_true, host, run_playbook_command

MEMBERS = {"host1": "198.18.0.11:8443", "host2": "198.18.0.12:8443"}
CONNECTION = {"network.ovn.northbound_connection": "ssl:198.18.0.11:6641"}
# Incus stores the default value when it reverts or unsets a key, but omits it from the API.
DEFAULT_CONNECTION = ["network.ovn.northbound_connection", "unix:/run/ovn/ovnnb_db.sock"]
SHARED = {"cluster.offline_threshold": "40", "images.auto_update_interval": "0", "user.team": "a; b"}
ONLY_LXD = ("--tags", "ovn_lxd")


def play(name: str, *options: str, group: str = "ovn_chassis", fails: bool = False) -> Run:
    run = run_playbook_command(
        [
            "ansible-playbook",
            "-v",
            "--inventory",
            str(Path(__file__).parents[1] / "inventory"),
            *options,
            "--extra-vars",
            f"ovn_lxd_group={group}",
            str(PROJECT / "playbooks" / f"{name}.yml"),
        ]
    )
    (STATE / f"{name}.log").write_text(run.text)
    assert bool(run.rc) == fails, run.text[-5000:]
    return run


def incus(member: str, arguments: str, stdin: str = "") -> str:
    return host(member).check_output(f"printf %s {shlex.quote(stdin)} | timeout 300 incus --quiet {arguments}")


def config(member: str) -> dict[str, str]:
    """Return the server configuration, asserting that the running daemon agrees with its databases."""
    stored = {}
    for database in ("global", "local"):
        query = json.dumps({"database": database, "query": "SELECT key, value FROM config"})
        (results,) = json.loads(incus(member, f"query --request POST --data '{query}' /internal/sql")).values()
        stored.update(row for row in results[0]["rows"] or () if row != DEFAULT_CONNECTION)
    assert json.loads(incus(member, "query /1.0"))["config"] == stored
    return stored


def assert_cluster_config(added: dict[str, str]) -> None:
    for member, address in MEMBERS.items():
        assert config(member) == {"core.https_address": address, "cluster.https_address": address, **SHARED, **added}


def pids() -> list[str]:
    return [host(member).check_output("systemctl show --value --property=MainPID incus.service") for member in MEMBERS]


def linked_members() -> list[str]:
    return [member for member in MEMBERS if host(member).check_output("find /etc/ovn -maxdepth 1 -type l")]


def assert_instances_connect() -> None:
    assert comes_true(lambda: host("host1").run("incus exec on-host1 -- ping -c 1 -W 1 10.1.1.12 < /dev/null").rc == 0, 60)


@contextmanager
def northbound_blocked_for_incus(member: str) -> Iterator[None]:
    host(member).check_output(
        "nft 'add table ip test; add chain ip test out { type filter hook output priority 0; }; add rule ip test out tcp dport 6641 reject'"
    )
    try:
        yield
    finally:
        host(member).check_output("nft delete table ip test")


def test_standalone_daemon_without_a_local_database() -> None:
    # The lab image starts a database on every host, at Incus's default endpoint.
    host("host2").check_output(
        "systemctl stop ovn-central ovn-northd ovn-ovsdb-server-nb ovn-ovsdb-server-sb && test ! -e /run/ovn/ovnnb_db.sock"
    )
    incus("host2", "config set core.proxy_ignore_hosts=example.org core.bgp_routerid=198.18.0.12")
    before = config("host2")
    with northbound_blocked_for_incus("host2"):
        assert "PUT /1.0" in play("site", group="host2_only", fails=True).text
    assert config("host2") == before
    play("site", *ONLY_LXD, group="host2_only")
    assert config("host2") == before | CONNECTION
    play("site", *ONLY_LXD, group="nobody")
    assert config("host2") == before and not linked_members()
    incus("host2", "config set core.proxy_ignore_hosts= core.bgp_routerid=")


def test_form_the_cluster() -> None:
    incus(
        "host1",
        "admin init --preseed",
        json.dumps(
            {
                "config": {"core.https_address": MEMBERS["host1"]},
                "cluster": {"enabled": True, "server_name": "host1"},
                "storage_pools": [{"name": "default", "driver": "dir"}],
            }
        ),
    )
    token = incus("host1", "cluster add host2").split()[-1]
    incus(
        "host2",
        "admin init --preseed",
        json.dumps({"cluster": {"enabled": True, "server_address": MEMBERS["host2"], "cluster_token": token}}),
    )
    incus("host1", shlex.join(["config", "set", *map("=".join, SHARED.items())]))
    assert_cluster_config({})


def test_first_connection_needs_all_members() -> None:
    for run in (play("site", "--limit", "host1", fails=True), play("site", *ONLY_LXD, group="host2_only", fails=True)):
        assert "members are missing" in run.text and not any(run.changed.values())
    assert all(play("site", *ONLY_LXD, "--check", "--diff").changed[member] for member in MEMBERS)
    assert not linked_members()
    assert_cluster_config({})


def test_failed_update_changes_no_setting() -> None:
    before = pids()
    with northbound_blocked_for_incus("host2"):
        for options in ((), ONLY_LXD):
            assert "PUT /1.0" in play("site", *options, fails=True).text
            assert_cluster_config({})
    assert pids() == before
    play("site", *ONLY_LXD, group="nobody")
    assert not linked_members()


def test_one_run_connects_the_cluster() -> None:
    play("site")
    assert_cluster_config(CONNECTION)
    incus("host1", "image import /root/busybox.tar.gz --alias busybox")
    incus("host2", "network create net1 --type=ovn network=none ipv4.address=10.1.1.1/24 ipv6.address=none")
    for number, member in enumerate(MEMBERS, 11):
        incus(
            member,
            f"launch busybox on-{member} --target {member} --storage default",
            json.dumps({"devices": {"eth0": {"type": "nic", "network": "net1", "ipv4.address": f"10.1.1.{number}"}}}),
        )
    assert_instances_connect()
    for options in ((), ("--limit", "host2")):
        assert not any(play("site", *options).changed.values())


def test_ca_rotation() -> None:
    before = pids()
    play("rotate", "--extra-vars", "ovn_rotate=authorities")
    assert all(old != new for old, new in zip(before, pids()))
    assert_cluster_config(CONNECTION)
    incus("host1", "restart --force on-host1 on-host2")
    assert_instances_connect()


def test_failed_restart_spares_the_other_member() -> None:
    before, drop_in = pids(), "/run/systemd/system/incus.service.d"
    host("host1").check_output(f"mkdir {drop_in}; printf '[Unit]\\nRefuseManualStop=yes\\n' > {drop_in}/test.conf; systemctl daemon-reload")
    try:
        assert "incus.service" in play("rotate", fails=True).text
    finally:
        host("host1").check_output(f"rm -r {drop_in}; systemctl daemon-reload")
    assert pids() == before


def test_member_that_lost_its_address_is_not_restarted() -> None:
    before = pids()
    incus("host1", "admin sql local 'DELETE FROM config'")
    assert "cluster.https_address" in play("site", *ONLY_LXD, fails=True).text
    assert pids() == before
    incus(
        "host1",
        "admin sql local -",
        "INSERT OR IGNORE INTO config (key, value) VALUES "
        f"('cluster.https_address', '{MEMBERS['host1']}'), ('core.https_address', '{MEMBERS['host1']}')",
    )
    play("site", *ONLY_LXD)
    assert all(old != new for old, new in zip(before, pids()))
    assert_cluster_config(CONNECTION)


def test_import() -> None:
    play("import_lxd", "--extra-vars", f"ovn_lxd_import_dir={STATE / 'import'}")
    assert "on-host2" in (STATE / "import" / "inventory.yml").read_text()


def test_disconnection() -> None:
    assert "ovn_lxd_force" in play("site", *ONLY_LXD, group="nobody", fails=True).text
    assert linked_members() == list(MEMBERS)
    incus("host1", "delete --force on-host1 on-host2")
    incus("host1", "network delete net1")
    play("site", *ONLY_LXD, group="host2_only")
    assert linked_members() == ["host2"]
    play("teardown", "-e", "ovn_teardown_confirm=true", group="host2_only")
    assert not linked_members()
    assert_cluster_config(CONNECTION)
    assert comes_true(lambda: incus("host2", "cluster list --format csv").count("ONLINE") == len(MEMBERS), 60)
