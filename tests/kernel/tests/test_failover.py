# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One of two gateways crashes or loses a cable on the kernel datapath. The witness has no instance. The tests need fresh hosts and run in order."""

import os
import re
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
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
INBOUND = [flow for flow in LIMITS if flow[1] == "outside"]
# Either side of an idle TCP connection. The server speaks first, once /run/speak exists.
SERVER = (
    "import os, socket, time; peer = socket.create_server(('', 7000)).accept()[0]; "
    "[time.sleep(0.2) for _ in iter(lambda: os.path.exists('/run/speak'), True)]; peer.send(b'x'); time.sleep(60)"
)
CLIENT = "import socket; assert socket.create_connection(('198.18.1.1', 7000)).recv(1); open('/run/heard', 'w')"


def lost(flow, count=COUNT):
    """Return the sequence numbers of the pings without a reply. With -w, ping continues until it has enough replies."""
    host, netns, address = flow
    text = run(host, f"ip netns exec {netns} ping -n -i {INTERVAL} -c {count} -w {round(count * INTERVAL) + 5} {address}").stdout
    return set(range(1, count + 1)) - set(map(int, re.findall(r"icmp_seq=(\d+) ttl", text)))


def gateway(network):
    chassis = f"$(ovn-sbctl get Port_Binding cr-overlay-{network}-lr-lrp-ext chassis)"
    return run("host3", f"ovn-sbctl get Chassis {chassis} name").stdout.strip()


def play(name, *options):
    command = ["ansible-playbook", "-i", HERE / "failover", *options, ROOT / f"playbooks/{name}.yml"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr


def await_traffic():
    for flow in LIMITS:
        assert comes_true(lambda flow=flow: not lost(flow, 3)), flow


@contextmanager
def underlay_ports(numbers, setting, normal):
    """Change the ports of hosts on the underlay's switch."""

    def change(words):
        for number in numbers:
            subprocess.run(["ip", "-n", f"{os.environ['LAB_NAME']}-kernel", "link", "set", f"host{number}-1", *words.split()], check=True)

    change(setting)
    try:
        yield
    finally:
        change(normal)


def separated():
    return underlay_ports((1, 2), "type bridge_slave isolated on", "type bridge_slave isolated off")


def unplugged(number):
    return underlay_ports((number,), "nomaster", "master wire1")


@contextmanager
def inbound_traffic_within(seconds, event):
    """Ping the quiet networks from before the body, and require that no ping is lost after some seconds."""
    with ThreadPoolExecutor(len(INBOUND)) as pool:
        results = pool.map(lost, INBOUND)
        assert comes_true(lambda: run("host3", "pgrep -cx ping").stdout == f"{len(INBOUND)}\n", 10)
        yield
    recovery = {flow[2]: round(max(missing, default=0) * INTERVAL, 1) for flow, missing in zip(INBOUND, results)}
    print(f"Seconds until inbound traffic works again, {event}: {recovery}")
    assert max(recovery.values()) <= seconds, recovery


def test_deployment():
    output(
        "host3",
        "set -e; ip netns add outside; ip link set eth2 netns outside; ip -n outside link set eth2 up; "
        "ip -n outside address add 198.18.1.1/24 dev eth2; ip -n outside address add fd42:18:1::1/64 dev eth2 nodad",
    )
    # A router that repeats its requests would correct the switch's table.
    output("host3", "ip netns exec outside sh -c 'echo 3600000 | tee /proc/sys/net/ipv?/neigh/eth2/base_reachable_time_ms'")
    play("site")
    assert "system@ovs-system" in output("host1", "ovs-appctl dpif/show")
    assert comes_true(lambda: (gateway("net1"), gateway("net2")) == ("host2", "host1"))
    await_traffic()


def test_a_flap_of_two_seconds_moves_nothing():
    output("host2", "ip link set eth2 down; sleep 2; ip link set eth2 up")
    time.sleep(5)
    assert gateway("net1") == "host2"


def test_a_failed_uplink_moves_its_network_by_default():
    """The site has one central host and plain TCP."""
    play("status")
    output("host2", "ip link set eth2 down")
    assert comes_true(lambda: gateway("net1") == "host1", 20)
    await_traffic()
    output("host2", "ip link set eth2 up")
    assert comes_true(lambda: "overlay_held" in output("host3", "ovn-nbctl list HA_Chassis"), 90)
    play("status")
    assert gateway("net1") == "host1"


def test_return_to_service_moves_the_network_back_with_its_nat_state():
    output("host3", f'systemd-run ip netns exec outside python3 -c "{SERVER}"')
    assert comes_true(lambda: output("host3", "ip netns exec outside ss -Htl sport = 7000"))
    output("host1", f'systemd-run ip netns exec c1 python3 -c "{CLIENT}"')
    assert comes_true(lambda: output("host3", "ip netns exec outside ss -Ht sport = 7000"))
    play("return_to_service", "-e", "ovn_hosts=host2")
    assert gateway("net1") == "host2"
    output("host3", "touch /run/speak")
    assert comes_true(lambda: run("host1", "test -e /run/heard").returncode == 0, 20)
    await_traffic()


def test_an_isolated_gateway_attracts_no_traffic():
    """host2 loses host1 first, and so claims net2 without the database."""
    with ExitStack() as repair:
        with inbound_traffic_within(20, "tunnel cable"):
            repair.enter_context(separated())
            time.sleep(2)
            repair.enter_context(unplugged(2))
        assert "hard_timeout" in output("host2", "ovs-ofctl dump-flows $(ovs-vsctl port-to-br eth2)")
        with inbound_traffic_within(20, "its return"):
            repair.close()
    assert comes_true(lambda: (gateway("net1"), gateway("net2")) == ("host2", "host1"))
    await_traffic()


def test_the_routers_are_announced_after_the_gateways_have_lost_each_other():
    with separated():
        time.sleep(10)
    with inbound_traffic_within(20, "after a split"):
        pass
    assert (gateway("net1"), gateway("net2")) == ("host2", "host1")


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
