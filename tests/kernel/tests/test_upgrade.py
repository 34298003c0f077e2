# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Packet loss on the kernel datapath during an upgrade to the packages of Debian unstable. The tests need fresh hosts and run in order."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Callable

from conftest import HERE, comes_true, output, run

ROOT = HERE.parents[1]
HOSTS = ("host1", "host2")
PACKAGES = ("ovn-central", "ovn-host", "ovn-common", "openvswitch-switch", "openvswitch-common")
PING, INTERVAL = "ip netns exec c1 ping -n 10.10.1.12", 0.05


def play(name: str, *options: str) -> None:
    done = subprocess.run(
        ["ansible-playbook", "-i", HERE / "upgrade", ROOT / "playbooks" / name, *options], capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr


def longest_outage(what: str, action: Callable[[], None]) -> float:
    """Ping through the tunnel during an action, print the loss, and return the longest time between the replies around lost packets."""
    output("host1", f"systemd-run --quiet --collect --unit=ping --property=StandardOutput=truncate:/run/ping {PING} -D -i {INTERVAL}")
    try:
        action()
        assert comes_true(lambda: run("host1", f"{PING} -c 3").returncode == 0)
    finally:
        output("host1", "systemctl stop ping")
    times = {int(number): float(time) for time, number in re.findall(r"\[([\d.]+)\].*icmp_seq=(\d+) ttl", output("host1", "cat /run/ping"))}
    replies = sorted(times)
    outage = max((times[after] - times[before] for before, after in zip(replies, replies[1:]) if after > before + 1), default=0)
    print(f"{what}: {replies[-1] - len(replies)} of {replies[-1]} packets lost, longest outage {outage:.2f} s")
    return outage


def test_deployment() -> None:
    for number in "12":
        output(f"host{number}", f"systemctl start --no-block instance@c{number}")
    play("site.yml")
    for number in "12":
        subprocess.run([ROOT / "tests/tools/kernel-lab", "packages", number, "sid", *PACKAGES], check=True, stdout=subprocess.DEVNULL)
    assert comes_true(lambda: run("host1", f"{PING} -c 1").returncode == 0, 120)
    assert "system@ovs-system" in output("host1", "ovs-appctl dpif/show")


def test_ovn_restarts_lose_no_packet() -> None:
    assert longest_outage("OVN restarts", lambda: play("upgrade.yml", "-e", "ovn_upgrade_stop_after=settings")) == 0


def test_open_vswitch_restart_interrupts_traffic_for_at_most_one_second() -> None:
    before = {host: output(host, "ovs-appctl version") for host in HOSTS}
    assert longest_outage("Open vSwitch restarts", lambda: play("upgrade.yml")) <= 1
    assert all(output(host, "ovs-appctl version") != before[host] for host in HOSTS)


def test_plain_package_upgrade_loses_packets() -> None:
    def upgrade() -> None:
        command = (
            f"DEBIAN_FRONTEND=noninteractive apt-get -qy -o DPkg::Options::=--force-confold --only-upgrade install {' '.join(PACKAGES)}"
        )
        for host in reversed(HOSTS):
            done = run(host, command, 900)
            assert done.returncode == 0, done.stdout + done.stderr

    longest_outage("Rollback", lambda: play("upgrade.yml", "-e", "ovn_upgrade_rollback=true"))
    assert longest_outage("Plain apt upgrade", upgrade) > 0
