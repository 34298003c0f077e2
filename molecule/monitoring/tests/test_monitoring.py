# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks, metrics and scheduled backups on a RAFT cluster. The tests run in order, and the last one removes the deployment."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Any

from lab import CHASSIS, Instance, Run, comes_true, host, playbook, rows, underlay

INVENTORY = Path(__file__).parents[1] / "inventory"
TIMERS = ("--tags", "ovn_metrics,ovn_backup_schedule")
FILES = "/etc/systemd/system/overlay-ovn-{0}.* /etc/systemd/system/*.wants/overlay-ovn-{0}.* /usr/local/lib/overlay-ovn/{0}.*"
TEXTFILE = "/var/lib/prometheus/node-exporter/ovn.prom"
C1, C2 = (Instance(f"c{number}", f"host{number}", "net1", f"c{number}") for number in (1, 2))
# The inventory after net1 was renamed and c2 has moved to host3.
RENAMED_AND_MOVED = {
    "ovn_networks": [
        {
            "name": "front",
            "renamed_from": "net1",
            "network": "UPLINK",
            "ipv4_address": "10.10.1.1/24",
            "ipv6_address": "none",
            "ipv4_nat": True,
        }
    ],
    "ovn_instances": [
        {"name": name, "host": place, "nics": [{"name": "eth0", "network": "front", "netns": name}]}
        for name, place in (("c1", "host1"), ("c2", "host3"))
    ],
}


def play(name: str, *options: str, rc: int = 0, **variables: Any) -> Run:
    run = playbook(name, "--inventory", str(INVENTORY), "-e", json.dumps(variables, default=str), *options)
    assert run.rc == rc, run.text[-6000:]
    return run


def status(folder: Path, rc: int, **variables: Any) -> list[tuple[str, str]]:
    """Run the status playbook, and return the ID and host of each finding in its JSON file."""
    play("status.yml", rc=rc, ovn_status_json=folder / "health.json", **variables)
    return [(each["id"], each["host"]) for each in json.loads((folder / "health.json").read_text())["findings"]]


def query(expression: str) -> list[dict[str, str]]:
    """Return the labels of the series that Prometheus finds."""
    return [
        each["metric"]
        for each in json.loads(host("outside").check_output("promtool query instant -o json http://127.0.0.1:9090 %s", expression))
    ]


def firing() -> set[tuple[str, str]]:
    return {(each["alertname"], each.get("instance", "").partition(":")[0]) for each in query('ALERTS{alertstate="firing"}')}


def backups(name: str) -> list[str]:
    return host(name).check_output("ls /var/backups/ovn").split()


def existing(name: str, patterns: str) -> list[str]:
    return host(name).run(f"ls -d {patterns}").stdout.split()


def switches() -> set[str]:
    return {row["name"] for row in rows("ovn-nbctl", "logical_switch", "name")}


@contextmanager
def broken(name: str, damage: str, repair: str) -> Iterator[None]:
    host(name).check_output(damage)
    try:
        yield
    finally:
        host(name).check_output(repair)


def stopped(name: str, unit: str) -> AbstractContextManager[None]:
    return broken(name, f"systemctl stop {unit}", f"systemctl start {unit}")


def test_a_healthy_site_reports_nothing(tmp_path: Path) -> None:
    assert comes_true(lambda: C1.addresses() and C2.addresses(), 90)
    assert status(tmp_path, 0) == []
    assert comes_true(lambda: len(query("ovn_db_up == 1")) == 6 and len(query('ovn_db_cluster_server_role{server_role="leader"}')) == 2, 60)
    assert comes_true(lambda: not query("ALERTS or node_textfile_scrape_error > 0"), 60), query("ALERTS")


def test_a_second_run_changes_nothing() -> None:
    assert not any(play("site.yml").changed.values())


def test_check_mode_and_invalid_input_change_nothing() -> None:
    command = f"sha256sum {FILES.format('metrics')} {FILES.format('backup')}"
    before = host("host1").check_output(command)
    diff = play("site.yml", *TIMERS, "--check", "--diff", ovn_metrics_interval=20, ovn_central_backup_schedule=True).text
    assert "+OnUnitActiveSec=20" in diff and "+OnCalendar=daily" in diff
    assert "nightly" in play("site.yml", *TIMERS, rc=2, ovn_metrics_interval=20, ovn_central_backup_schedule="nightly").text
    assert host("host1").check_output(command) == before


def test_a_stopped_member_and_a_stale_file_raise_alerts(tmp_path: Path) -> None:
    expected = {("OVNDatabaseDown", underlay("host3")), ("OVNClusterMemberDisconnected", ""), ("OVNMetricsStale", underlay("host2"))}
    with stopped("host2", "overlay-ovn-metrics.timer"), stopped("host3", "ovn-ovsdb-server-nb"):
        kept = backups("host3")
        time.sleep(120)  # the alerts stay pending for this long
        assert comes_true(lambda: firing() == expected, 120), firing()
        found = status(tmp_path, 2)
        assert found[0] == ("database-down", "host3")
        assert {("raft-member", "host1"), ("timer-failed", "host2"), ("metrics-stale", "host2"), ("timer-failed", "host3")} <= set(found)
        assert backups("host3") == kept
    play("site.yml", *TIMERS)
    assert backups("host3") != kept
    assert comes_true(lambda: not firing(), 90), firing()


def test_a_narrow_underlay_and_a_renamed_host(tmp_path: Path) -> None:
    """RBAC does not let a chassis change its recorded host name."""
    rename = "ovs-vsctl set Open_vSwitch . external_ids:hostname="
    drop = (
        "nft 'add table ip narrow; add chain ip narrow in { type filter hook input priority 0; }; "
        "add rule ip narrow in icmp type echo-request ip length > 1400 drop'"
    )
    name = rows("ovn-sbctl", "chassis", "hostname", where="name=host3")[0]["hostname"]
    with broken("host2", drop, "nft delete table ip narrow"), broken("host3", f"{rename}renamed", rename + name):
        assert status(tmp_path, 2) == [("rbac-rejected", "host3"), ("tunnel-mtu", "host2")]


def test_lost_quorum_is_the_first_finding(tmp_path: Path) -> None:
    with stopped("host2", "ovn-ovsdb-server-nb"), stopped("host3", "ovn-ovsdb-server-nb"):
        assert comes_true(lambda: query("ovn_db_cluster_has_leader == 0"), 90)
        assert status(tmp_path, 2)[0] == ("raft-quorum", "")
    assert comes_true(lambda: len(query("ovn_db_cluster_has_leader == 1")) == 6, 90)
    play("site.yml", *TIMERS)


def test_a_scheduled_backup_can_be_restored() -> None:
    host("host1").check_output("ovn-nbctl --no-leader-only --may-exist ls-add saved")
    now = host("host1").check_output("date -u +%Y%m%dT%H%M%SZ")
    assert comes_true(lambda: backups("host1")[-1] > now, 180)
    with stopped("host1", "overlay-ovn-backup.timer"):
        assert comes_true(lambda: len(backups("host1")) == 3)
        backup = backups("host1")[-1]
        host("host1").check_output("ovn-nbctl --no-leader-only ls-del saved -- ls-add later")
        play("central_restore.yml", ovn_restore_backup=backup, ovn_restore_host="host1", ovn_central_confirm=True)
    assert switches() & {"saved", "later"} == {"saved"}
    assert comes_true(lambda: C1.pings(C2.address("inet")))


def test_a_backup_is_fetched_to_the_controller(tmp_path: Path) -> None:
    variables = {"ovn_central_backup_fetch_dir": tmp_path / "copies", "ovn_central_backup_name": "fetched"}
    play("backup.yml", "--check", **variables)
    assert not (tmp_path / "copies").exists()
    with stopped("host1", "ovn-ovsdb-server-nb"):
        play("backup.yml", rc=2, **variables)
    copy = tmp_path / "copies" / "fetched"
    assert copy.stat().st_mode & 0o777 == 0o700
    for file in ("ovnnb_db.db", "ovnsb_db.db"):
        assert (copy / file).read_bytes() in [host(name).file(f"/var/backups/ovn/fetched/{file}").content for name in ("host2", "host3")]


def test_the_traffic_of_an_instance_follows_a_rename_and_a_move() -> None:
    def nics(expression: str) -> list[tuple[str, ...]]:
        return sorted((each["network"], each["instance_name"], each["nic"]) for each in query(expression))

    target, sent = C1.address("inet"), "nic:ovn_nic_transmit_bytes:rate5m"
    before, after = ([(network, name, "eth0") for name in ("c1", "c2")] for network in ("net1", "front"))
    assert comes_true(lambda: C2.pings(target) and nics(f"0 < {sent} < 1000") == before, 90), query(sent)

    host("host3").check_output("systemctl start instance@c2")
    play("site.yml", **RENAMED_AND_MOVED)
    moved = Instance("c2", "host3", "front", "c2")
    # Only the large pings from the new host can raise the rate this far.
    assert comes_true(lambda: moved.pings(target, "-c 100 -i 0.01 -s 1300") and nics(f"{sent} > 1000") == after, 120), query(sent)
    assert nics('{__name__=~"nic:ovn_nic_.*"}') == sorted(after * 4)


def test_disabling_and_teardown_remove_the_timers_but_keep_the_backups() -> None:
    play("site.yml", "--tags", "ovn_metrics", "--limit", "host2", ovn_metrics=False, **RENAMED_AND_MOVED)
    assert not existing("host2", f"{FILES.format('metrics')} {TEXTFILE}") and existing("host2", FILES.format("backup"))
    play("teardown.yml", "-e", "ovn_teardown_confirm=true", ovn_teardown_central=True, **RENAMED_AND_MOVED)
    for name in CHASSIS:
        assert not existing(name, f"{FILES.format('metrics')} {FILES.format('backup')} {TEXTFILE}")
        assert not host(name).check_output("systemctl list-units --all --no-legend 'overlay-ovn-metrics*' 'overlay-ovn-backup*'")
        assert backups(name)
