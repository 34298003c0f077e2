# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One of two gateways crashes on the kernel datapath. The witness has no instance. The tests need fresh hosts and run in order."""

import os
import re
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from conftest import HERE, comes_true, output, run

ROOT, STATE = HERE.parents[1], Path(os.environ["KERNEL_STATE"])
INTERVAL, COUNT = 0.2, 150
# The host, namespace and destination of each flow, with the seconds that it may lose.
LIMITS = {
    flow: limit
    for number, limit in ((1, 8), (2, 0))
    for prefix in ("198.18.1.", "fd42:18:1::")
    for flow in (("host1", f"c{number}", f"{prefix}1"), ("host3", "outside", f"{prefix}5{number}"))
}


def lost(flow, count=COUNT):
    """Return the sequence numbers of the pings without a reply. With -w, ping continues until it has enough replies."""
    host, netns, address = flow
    text = run(host, f"ip netns exec {netns} ping -n -i {INTERVAL} -c {count} -w {round(count * INTERVAL) + 5} {address}").stdout
    return set(range(1, count + 1)) - set(map(int, re.findall(r"icmp_seq=(\d+) ttl", text)))


def gateway(network):
    chassis = f"$(ovn-sbctl get Port_Binding cr-overlay-{network}-lr-lrp-ext chassis)"
    return run("host3", f"ovn-sbctl get Chassis {chassis} name").stdout.strip()


def play(name):
    done = subprocess.run(
        ["ansible-playbook", "-i", HERE / "failover", ROOT / f"playbooks/{name}.yml"], capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr


def test_deployment():
    output(
        "host3",
        "set -e; ip netns add outside; ip link set eth2 netns outside; ip -n outside link set eth2 up; "
        "ip -n outside address add 198.18.1.1/24 dev eth2; ip -n outside address add fd42:18:1::1/64 dev eth2 nodad",
    )
    play("site")
    assert "system@ovs-system" in output("host1", "ovs-appctl dpif/show")
    assert comes_true(lambda: (gateway("net1"), gateway("net2")) == ("host2", "host1"))
    for flow in LIMITS:
        assert comes_true(lambda flow=flow: not lost(flow, 3)), flow


def test_a_failed_uplink_moves_its_network_by_default():
    """The site has one central host and plain TCP."""
    play("status")
    output("host2", "ip link set eth2 down")
    assert comes_true(lambda: gateway("net1") == "host1", 20)
    for flow in LIMITS:
        assert comes_true(lambda flow=flow: not lost(flow, 3)), flow
    output("host2", "ip link set eth2 up")
    assert comes_true(lambda: gateway("net1") == "host2", 90)
    for flow in LIMITS:
        assert comes_true(lambda flow=flow: not lost(flow, 3)), flow


def test_a_crash_moves_one_network_and_does_not_affect_the_other():
    with ThreadPoolExecutor(len(LIMITS)) as pool:
        results = pool.map(lost, LIMITS)
        assert comes_true(lambda: all(run(host, "pgrep -cx ping").stdout == "4\n" for host in ("host1", "host3")), 10)
        time.sleep(2)
        subprocess.run([ROOT / "tests/tools/kernel-lab", "crash", "2"], check=True)
    seconds = {flow: round(len(missing) * INTERVAL, 1) for flow, missing in zip(LIMITS, results)}
    print(f"Seconds of loss: {seconds}")
    assert gateway("net1") == gateway("net2") == "host1"
    assert all(seconds[flow] <= limit for flow, limit in LIMITS.items()), seconds


def test_uplink_failover_survives_a_reboot_of_a_gateway_and_the_central_host():
    # The shared SSH connections to the crashed host would hang.
    for path in (*STATE.glob("*.ssh"), *STATE.glob("ssh/*")):
        path.unlink(missing_ok=True)
    for command in (("boot", "2"), ("reboot", "3")):
        subprocess.run([ROOT / "tests/tools/kernel-lab", *command], check=True)
    assert comes_true(lambda: gateway("net1") == "host2", 600)
    output("host2", "ip link set eth2 down")
    assert comes_true(lambda: gateway("net1") == "host1", 60)
