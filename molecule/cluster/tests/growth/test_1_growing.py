# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Grow one central host to three, enable TLS, grow to five and shrink to three. Each file continues from the previous one."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor

from conftest import CENTRAL, CONTROL, DATABASES, FILES, THREE, Site, unnoticed
from lab import CHASSIS, host

FIVE = Site([*CHASSIS, "host4", "host5"])
EXPECTATIONS = [
    {"from": "c1", "to": "c2"},
    {"from": "net1", "to": "outside", "port": 443},
    {"from": "outside", "to": "net1", "reachable": False},
]


def test_one_host_becomes_three() -> None:
    plain = Site(tls=False)
    plain.refuses("bootstrapped on host1", "site.yml", *CENTRAL, "--limit", "host2")
    with unnoticed("one central host becomes three", plain, on="host1"):
        plain.converges(*CONTROL)
    assert all(host("host1").run(f"ls /var/lib/ovn/ovn{database}_db.db.backup-*").rc == 0 for database in DATABASES)


def test_tls_is_enabled_on_a_running_cluster() -> None:
    THREE.refuses("would not reconfigure these chassis", "site.yml", *CENTRAL)
    with unnoticed("the cluster goes from TCP to TLS"):
        THREE.converges()


def test_expectations_are_evaluated_over_tls() -> None:
    THREE.succeeds("site.yml", "-e", json.dumps({"ovn_expectations": EXPECTATIONS}))
    assert THREE.play("site.yml", "-e", json.dumps({"ovn_expectations": [{"from": "c1", "to": "c2", "reachable": False}]})).rc == 2


def test_three_become_five_and_three_again() -> None:
    assert "4 central hosts needs 3" in Site(FIVE.centrals[:4]).succeeds("site.yml", *CONTROL, "--check").text
    with unnoticed("three become five", FIVE):
        FIVE.converges(*CONTROL)
    THREE.refuses("central_remove playbook with -e ovn_hosts=198.18.0.14", "site.yml", *CENTRAL)
    with unnoticed("five become three"):
        FIVE.checks_and_runs("central_remove.yml", "-e", "ovn_hosts=host4,host5")
        THREE.converges(*CONTROL)
    assert host("host5").run(f"ls {FILES} || ls /etc/ovn/pki/central || nft list table inet overlay_ovn_central").rc != 0


def test_all_members_restart_at_once() -> None:
    """The kernel has no rules then, as after a boot."""
    command = "systemctl stop ovn-central ovn-ovsdb-server-sb && nft delete table inet overlay_ovn_central && systemctl start ovn-central"
    with unnoticed("all members restart"), ThreadPoolExecutor() as pool:
        list(pool.map(lambda name: host(name).check_output(command), CHASSIS))
    assert all(host(name).run("nft list table inet overlay_ovn_central").rc == 0 for name in CHASSIS)
