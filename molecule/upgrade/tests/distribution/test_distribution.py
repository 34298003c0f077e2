# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's upgrade of a RAFT cluster from Debian 12 to 13. Each test continues from the state that the previous one left."""

import subprocess

import pytest
from connections import staying_open
from lab import CHASSIS, LAB, PROJECT, comes_true, host
from upgrade_lab import C1, C3, OUTSIDE, PACKAGES, SITES, failover_works, new_port_works, nothing_lost

SITE = SITES[0]
HOLDS = ("-e", "ovn_package_holds=true")
FULL_UPGRADE = "DEBIAN_FRONTEND=noninteractive apt-get -qy -o DPkg::Options::=--force-confold --no-install-recommends full-upgrade"


def works():
    return C1.addresses() and C3.addresses() and C1.pings(C3.address("inet")) and C1.pings(OUTSIDE)


def connection():
    return staying_open(("host1", "c1"), ("host3", "c3"), C3.address("inet"), 7000)


def daemons(name):
    return host(name).check_output("cat /run/ovn/*.pid /run/openvswitch/*.pid")


def reboot(name):
    subprocess.run(["podman", "restart", "--time", "60", f"{LAB}-{name}"], check=True, capture_output=True)
    for database, short in (("OVN_Northbound", "nb"), ("OVN_Southbound", "sb")):
        command = f"ovsdb-client --timeout=5 wait unix:/run/ovn/ovn{short}_db.sock {database} connected"
        assert comes_true(lambda command=command: host(name).run(command).rc == 0, 180)


def test_site_holds_the_packages():
    SITE.deploy(*HOLDS)
    assert all(set(PACKAGES) <= set(host(name).check_output("apt-mark showhold").split()) for name in CHASSIS)
    assert comes_true(works, 90)


@pytest.mark.parametrize("name", CHASSIS)
def test_a_host_is_upgraded_and_rebooted(name):
    source = [PROJECT / "tests/tools/lab-packages", f"{LAB}-{name}", SITE.target_suite, "--allow-change-held-packages", "?upgradable"]
    host(name).check_output("rm -f /etc/apt/sources.list.d/lab.list")
    subprocess.run([*source, *PACKAGES], check=True, stdout=subprocess.DEVNULL)
    before = daemons(name)
    with connection(), SITE.pings(f"full-upgrade of {name}") as loss:
        host(name).check_output(FULL_UPGRADE)
    assert daemons(name) == before
    assert host(name).check_output("cat /etc/debian_version").startswith("13.")
    loss.require_below(2)
    if name == "host2":  # the active gateway, which has no instances
        with connection():
            SITE.play("evacuate.yml", *HOLDS, "-e", f"ovn_hosts={name}")
            reboot(name)
            SITE.play("return_to_service.yml", *HOLDS, "-e", f"ovn_hosts={name}")
    else:
        reboot(name)
        SITE.play("site.yml", *HOLDS, "--limit", name)  # the lab's instances do not reconnect by themselves
    assert comes_true(works, 120)
    assert f" {SITE.release}." in host(name).check_output("ovn-appctl -t ovn-controller version")
    assert new_port_works()


def test_the_playbook_upgrades_ovn():
    with nothing_lost(), SITE.pings("upgrade on Debian 13"):
        SITE.upgrade(*HOLDS)
    SITE.assert_runs(SITE.target_release)
    assert all(set(PACKAGES) <= set(host(name).check_output("apt-mark showhold").split()) for name in CHASSIS)
    assert new_port_works()
    assert failover_works()
    SITE.play("site.yml", *HOLDS)
    SITE.play("status.yml", *HOLDS)
