# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure what the handover adds to a move of 50 networks with 20,000 connections. Run it with "make bench-failover ARGS=handover"."""

import re
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

from conftest import comes_true, output
from handover import LISTENERS, OUTSIDE, ROUTER, Flows, deploy, gateway, play

NUMBERS, CONNECTIONS = range(1, 50), 20_000
SITE = {
    "more_networks": [
        {
            "name": f"more{number}",
            "network": "UPLINK",
            "chassis_order": ["host1", "host2"],
            "ipv4_address": f"10.11.{number}.1/24",
            "ipv4_nat": True,
            "ipv6_address": "none",
        }
        for number in NUMBERS
    ],
    "more_forwards": [
        {"network": f"more{number}", "listen_address": f"198.18.2.{number}", "target_address": f"10.11.{number}.2"} for number in NUMBERS
    ],
}
# Each datagram to a forward is one connection of its gateway.
FILL = f"""import socket, time
client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
for number in range({CONNECTIONS}):
    client.sendto(b".", (f"198.18.2.{{number % {len(NUMBERS)} + 1}}", number + 1000))
    time.sleep(0.001)"""


def tracked(host):
    return int(output(host, "sysctl -n net.netfilter.nf_conntrack_count"))


def move_seconds(log):
    """Return the time from the first task of the handover to the first one after it. Both have a heading even if they are skipped."""
    start, end = (
        datetime.strptime(re.findall(rf"(?m)^(\S+ \S+) .*TASK \[.*{name}", log.read_text())[-1], "%Y-%m-%d %H:%M:%S,%f")
        for name in ("Copy the NAT state to the gateways", "Show the active gateway chassis")
    )
    return (end - start).total_seconds()


def measure(playbook, source, enabled, log):
    def is_filled():
        return tracked(source) >= CONNECTIONS or subprocess.run([*OUTSIDE, "python3", "-c", FILL], check=True) and False

    assert comes_true(is_filled, 600), tracked(source)
    ping = [*OUTSIDE, "ping", "-nD", "-i", "0.05", LISTENERS["forward4"]]
    with Flows() as flows, ThreadPoolExecutor() as pool, subprocess.Popen(ping, stdout=subprocess.PIPE, text=True) as pings:
        replies = pool.submit(pings.stdout.read)
        try:
            running = pool.submit(play, playbook, ovn_hosts="host1", ovn_gateway_handover=enabled, **SITE)
            while not running.done():
                for kind in ("tcp/server/busy", "tcp/client/idle"):
                    flows.connect("outside", "forward4", kind, LISTENERS["forward4"])
                    flows.connect("c1", "snat4", kind, ROUTER[4])
                time.sleep(1)
            running.result()
        finally:
            pings.terminate()
        times = [float(each) for each in re.findall(r"\[([\d.]+)\].* ttl=", replies.result())]
        broken = flows.broken()
        print(
            f"{playbook}, handover {'on' if enabled else 'off'}: the move took {move_seconds(log):.0f} s, longest pause "
            f"{max(after - before for before, after in zip(times, times[1:])):.2f} s, "
            f"{len(flows.names) - len(broken)} of {len(flows.names)} connections opened during the playbook survived"
        )
    assert gateway() != source and (not enabled or tracked(gateway()) >= CONNECTIONS)


def test_benchmark(tmp_path, monkeypatch):
    monkeypatch.setenv("ANSIBLE_LOG_PATH", str(log := tmp_path / "ansible.log"))
    deploy(ovn_wait="hv", ovn_wait_timeout=600, **SITE)
    subprocess.run([*OUTSIDE, "ip", "route", "replace", "198.18.2.0/24", "dev", "wire2"], check=True)
    # Otherwise, each datagram would make ovn-controller search for its target.
    bindings = (f"-- --may-exist static-mac-binding-add overlay-more{each}-lr-lrp-int 10.11.{each}.2 02:00:00:00:00:01" for each in NUMBERS)
    output("host3", f"ovn-nbctl --no-leader-only {' '.join(bindings)}")
    for host in ("host1", "host2"):
        output(host, "sysctl net.netfilter.nf_conntrack_udp_timeout=3600 net.netfilter.nf_conntrack_max=262144")
    for enabled in (True, False):
        measure("evacuate", "host1", enabled, log)
        measure("return_to_service", "host2", enabled, log)
