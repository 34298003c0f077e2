# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Operations on the lab of this scenario, which the failover benchmark also uses."""

import json
import subprocess
from contextlib import contextmanager
from pathlib import Path

from lab import CHASSIS, LAB, Instance, comes_true, host, playbook, rows
from loss import pinging as pinging_from

OUTSIDE = {"inet": "198.18.1.1", "inet6": "fd42:18:1::1"}
PINGER = Instance("c1", "host1", "net1", netns="c1")


def pinging(what):
    return pinging_from(PINGER, OUTSIDE, what)


def play(name, *options, succeeds=True):
    run = playbook(name, "--inventory", str(Path(__file__).parents[1] / "inventory"), *options)
    assert (run.rc == 0) == succeeds, run.text[-6000:]
    return run


def gateway():
    (port,) = rows("ovn-sbctl", "port_binding", "chassis", where="type=chassisredirect")
    return {row["_uuid"]: row["name"] for row in rows("ovn-sbctl", "chassis", "_uuid", "name")}.get(port["chassis"])


def serves(name, seconds=60):
    """Wait until the instance reaches the outside through this gateway."""
    return comes_true(lambda: gateway() == name and all(map(PINGER.pings, OUTSIDE.values())), seconds)


def claims():
    """Return how often any chassis has taken over the gateway."""
    return sum(int(host(name).run("grep -c 'cr-overlay-net1-lr-lrp-ext: Claiming' /var/log/ovn/ovn-controller.log").stdout) for name in CHASSIS)


def switch_port(name, interface):
    """Return the other end of a lab host's interface, which is a port of the lab's bridge."""
    (inner,) = json.loads(host(name).check_output(f"ip -json link show {interface}"))
    links = json.loads(subprocess.check_output(["ip", "-json", "link", "show", "type", "veth"]))
    (port,) = [each["ifname"] for each in links if (each["ifindex"], each.get("link_index")) == (inner["link_index"], inner["ifindex"])]
    return port


def set_ports(ports, state):
    subprocess.run(["ip", "-batch", "-"], input="".join(f"link set {port} {state}\n" for port in ports), text=True, check=True)


@contextmanager
def unplugged(*names, interface="eth1"):
    """Remove the carrier, while the hosts keep their interfaces up."""
    ports = [switch_port(name, interface) for name in names]
    set_ports(ports, "down")
    try:
        yield
    finally:
        set_ports(ports, "up")


@contextmanager
def powered_off(name):
    """Crash a host without closing its connections, and boot it afterwards."""
    set_ports([switch_port(name, each) for each in ("eth0", "eth1")], "down")
    subprocess.run(["podman", "stop", "--time=0", f"{LAB}-{name}"], check=True, capture_output=True)
    try:
        yield
    finally:
        subprocess.run(["podman", "start", f"{LAB}-{name}"], check=True, capture_output=True)
        assert comes_true(lambda: host(name).run("systemctl is-system-running").stdout.strip() in ("running", "degraded"), 180)
