# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pull the cables and the power of lab hosts."""

import json
import subprocess
from contextlib import contextmanager

from lab import LAB, comes_true, host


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
def separated(*names):
    """Let hosts lose each other on the underlay, but no other host."""
    ports = [switch_port(name, "eth0") for name in names]

    def isolate(state):
        for port in ports:
            subprocess.run(["bridge", "link", "set", "dev", port, "isolated", state], check=True)

    isolate("on")
    try:
        yield
    finally:
        isolate("off")


@contextmanager
def powered_off(name, interfaces=("eth0", "eth1")):
    """Crash a host without closing its connections, and boot it afterwards."""
    set_ports([switch_port(name, each) for each in interfaces], "down")
    subprocess.run(["podman", "stop", "--time=0", f"{LAB}-{name}"], check=True, capture_output=True)
    try:
        yield
    finally:
        subprocess.run(["podman", "start", f"{LAB}-{name}"], check=True, capture_output=True)
        assert comes_true(lambda: host(name).run("systemctl is-system-running").stdout.strip() in ("running", "degraded"), 180)
