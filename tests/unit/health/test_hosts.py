# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Break the underlay, disks, certificates and backups of a host, and withhold the data that checks need."""

from __future__ import annotations

import os
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from pyroute2 import netns

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.configuration import TLS
from ansible_collections.overlay.ovn.plugins.module_utils.health.probes import answers_arp, send_pings
from ansible_collections.overlay.ovn.plugins.module_utils.health.tunnels import probe_paths
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import hosts
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site

from ...support.pki import Pki
from ...support.servers import Server
from .conftest import EMPTY, UPLINK, inspect, run, site_status, summary

pytestmark = pytest.mark.once
FAILED = {"failed": True, "msg": "MODULE FAILURE"}
NEAR, FAR = (f"health{os.getpid()}{side}" for side in "ab")


def findings(variables: dict[str, Any], **options: Any) -> list[str]:
    return summary(site_status(EMPTY, {"a": variables}, ["a"], [], **options)["health"])


def ip(command: str) -> None:
    subprocess.run(["ip", *command.split()], check=True)


@pytest.fixture(name="underlay")
def _underlay() -> Iterator[None]:
    """Run the test in one of two network namespaces that a veth pair connects."""
    with ExitStack() as stack:
        for name in (NEAR, FAR):
            ip(f"netns add {name}")
            stack.callback(ip, f"netns delete {name}")
        ip(f"-n {NEAR} link add eth0 type veth peer name eth0 netns {FAR}")
        for number, name in enumerate((NEAR, FAR), 1):
            for command in (
                f"address add 198.18.0.{number}/24 dev eth0",
                f"address add fd42::{number}/64 dev eth0 nodad",
                "link set eth0 up",
            ):
                ip(f"-n {name} {command}")
        netns.pushns(NEAR)
        stack.callback(netns.popns)
        yield


@pytest.mark.usefixtures("underlay")
@pytest.mark.parametrize("peer, largest", [("198.18.0.2", 1442), ("fd42::2", 1422)])
@pytest.mark.root
def test_path_mtu(peer: str, largest: int) -> None:
    def check(mtu: int, users: str = "ab") -> list[str]:
        paths = probe_paths([{"chassis": "b", "type": "geneve", "local_ip": "", "remote_ip": peer}], [mtu])
        network = {
            **dict.fromkeys(("ipv4_address", "ipv6_address", "uplink_ipv4_address", "uplink_ipv6_address", "active_chassis")),
            "name": "net1",
            "mtu": mtu,
            "chassis": [{"name": name} for name in users],
        }
        info = {**EMPTY, "networks": [network], "chassis": [{"name": name, "hostname": name, "tunnels": []} for name in "ab"]}
        return summary(site_status(info, {"a": {"health": {"paths": paths}}, "b": {}}, [], ["a", "b"])["health"])

    assert check(largest) == []
    assert check(largest + 1) == ["error tunnel-mtu b"]
    ip(f"-n {FAR} link set eth0 mtu 1400")  # drops large packets without an ICMP error
    assert check(largest) == ["error tunnel-mtu b"]
    assert check(largest, users="a") == []
    ip(f"-n {FAR} address flush dev eth0")
    assert check(largest) == ["warning tunnel-mtu b"]


@pytest.mark.usefixtures("underlay")
@pytest.mark.root
def test_an_arp_probe_needs_no_address() -> None:
    ip(f"-n {NEAR} address flush dev eth0")
    assert answers_arp(["eth0"], "198.18.0.2", 7)
    assert not answers_arp(["eth0"], "198.18.0.3", None)


@pytest.mark.usefixtures("underlay")
@pytest.mark.skipif(not shutil.which("ping"), reason="ping is not installed")
@pytest.mark.integration
def test_pings_distinguish_loss_from_local_errors() -> None:
    pings = [(NEAR, "198.18.0.2"), (NEAR, "198.18.0.3"), (NEAR, "10.0.0.1"), (f"{NEAR}x", "198.18.0.2")]
    results = send_pings([{"netns": name, "address": address} for name, address in pings])
    assert [(each["answered"], bool(each["error"])) for each in results] == [(True, False), (False, False), (False, True), (None, False)]


@pytest.mark.root
def test_disk_space(short_path: Path) -> None:
    def check(used_kib: int) -> list[str]:
        (short_path / "filler").write_bytes(bytes(used_kib << 10))
        members = run("cluster_info", database_folder=short_path, run_folder=short_path)
        return findings({"health": inspect(short_path, "disks"), "members": members}, ignore=["database-down", "database-storage"])

    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=20m", "tmpfs", short_path], check=True)
    try:
        (short_path / "ovnnb_db.db").touch()
        assert [check(used) for used in (0, 19000, 20400)] == [[], ["warning disk-low a"], ["error disk-full a"]]
    finally:
        subprocess.run(["umount", short_path], check=True)


def test_certificate_expiry(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    Pki(tmp_path).served(folder=str(tmp_path / "chassis"))
    folders = {"folder": tmp_path, "authorities_folder": tmp_path / "none"}
    expiry = time.time() + 86400 * run("pki_info", **folders)["ends"][0]["days"]
    for days, expected in (
        (70, []),
        (45, ["warning certificate-expiring a"]),
        (10, ["error certificate-expiring a"]),
        (-2, ["error certificate-expired a"]),
    ):
        monkeypatch.setattr(time, "time", lambda days=days: expiry - 86400 * days)
        assert findings({"certificates": run("pki_info", **folders)}) == expected


@pytest.mark.parametrize("replaced", [(), ("cert.pem",), ("cert.pem", "authority.pem")])
def test_a_certificate_from_another_ca_is_untrusted(tmp_path: Path, replaced: tuple[str, ...]) -> None:
    own, other = tmp_path / "own", tmp_path / "other"
    for folder in (own, other):
        folder.mkdir()
        for name in ("central", "chassis"):
            Pki(folder).served(folder=str(folder / name))
    for file in replaced:
        (own / "chassis/current" / file).write_bytes((other / "chassis/current" / file).read_bytes())
    observed = {
        "certificates": run("pki_info", folder=own, authorities_folder=tmp_path / "none"),
        "members": {"configuration": {"transport": TLS}},
        "health": {"switch": {"tls": True}},
    }
    found = hosts.untrusted_certificates(Site(EMPTY, {"a": observed}, {"a": "198.18.0.1"}, {"a": "a"}, {}))
    assert [each.id for each in found] == (["certificate-untrusted"] if replaced else [])


def test_address_exhaustion(northbound: Server) -> None:
    def exhausted(**resources: Any) -> list[str]:
        run("networks", nb_connection=[northbound.endpoint], **resources)
        report = site_status(run("networks_info", nb_connection=[northbound.endpoint]), {}, [], [])["health"]
        return sorted(each["message"].split()[0] for each in report["findings"] if each["id"] == "address-range")

    networks = [
        {"name": f"net{number}", "network": "UPLINK", "ipv4_address": f"10.10.{number}.1/29", "ipv4_nat": False, "ipv6_address": "none"}
        for number in (1, 2)
    ]
    nics = [{"network": "net1", "instance": f"c{number}", "ipv4_address": f"10.10.1.{number}"} for number in range(2, 7)]
    assert exhausted(uplinks=[UPLINK], networks=networks[:1], network_nics=nics[:3]) == []
    assert exhausted(networks=networks) == ["ipv4_ovn_ranges"]
    assert exhausted(network_nics=nics) == ["ipv4_address", "ipv4_ovn_ranges"]


def test_only_a_complete_recent_backup_counts(tmp_path: Path) -> None:
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    for name, databases, counts in (("20200101T000000Z", "ns", False), (".new", "ns", False), (now, "n", False), (now, "s", True)):
        (tmp_path / name).mkdir(exist_ok=True)
        for letter in databases:
            (tmp_path / name / f"ovn{letter}b_db.db").touch()
        variables = {"health": inspect(tmp_path, "backup")}
        assert findings(variables, backup_max_age=24) == ([] if counts else ["error backup-age a"])
        assert findings(variables) == []


@pytest.mark.parametrize("task", ["health", "members", "certificates", "sync", "reached", "ping_traces", "frames"])
def test_a_failed_task_never_looks_healthy(task: str) -> None:
    report = site_status(EMPTY, {"a": {task: FAILED}}, ["a"], [])
    assert report["health"]["status"] == "unknown" and report["faults"]


def test_an_unreadable_subset_does_not_hide_the_others(short_path: Path) -> None:
    assert findings({"health": inspect(short_path, "northd", "switch", timeout=1)}) == ["error northd-down a", "unknown tunnel-down a"]


def test_ignored_findings_stay_visible() -> None:
    report = site_status(EMPTY, {"a": {"members": FAILED}}, ["a"], [], ignore=["database-down"])
    assert not report["faults"] and [each["id"] for each in report["health"]["ignored"]] == ["database-down"]


@pytest.mark.parametrize(
    "result, expected",
    [
        ({"findings": []}, []),
        ({}, ["unknown feature-status a"]),
        (FAILED, ["unknown feature-status a"]),
        (
            {"findings": [{"id": "timer-failed", "severity": "error", "message": "failed", "remedy": "Restart it."}]},
            ["error timer-failed a"],
        ),
    ],
)
def test_feature_results(result: dict[str, Any], expected: list[str]) -> None:
    assert findings({"features": {"metrics": result}}) == expected
