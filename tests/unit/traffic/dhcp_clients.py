# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A guest with several NICs that a real DHCP client configures. The client sees private copies of the directories that it writes to."""

from __future__ import annotations

import shutil
import time
from contextlib import ExitStack
from pathlib import Path

import pytest

from .world import PATIENCE, Machine

NETWORKD = "/lib/systemd/systemd-networkd"
PROGRAMS = {"dhclient": "dhclient", "dhcpcd": "dhcpcd", "networkd": NETWORKD}
PRIVATE = """
PATH=$PATH:/usr/sbin:/sbin
mount -t tmpfs none /run
mount -t tmpfs none /var/lib
mount -t sysfs -o ro none /sys
mkdir -p /var/lib/dhcp /var/lib/dhcpcd /run/systemd/network /run/systemd/netif
mount --bind {folder}/etc /etc
"""
# The shell stays, because a client that drops its privileges would not die with unshare. The interfaces start in the given order.
COMMANDS = {
    "dhclient": "for each in {interfaces}; do dhclient -1 -pf /run/$each.pid $each; done; exec sleep infinity",
    "dhcpcd": "dhcpcd --nobackground --nodev --nodelay --noarp --noipv4ll --quiet {interfaces} & wait",
    "networkd": (
        "printf '[Match]\\nName=eth*\\n[Network]\\nDHCP=ipv4\\n[DHCPv4]\\nUseDomains=yes\\n' > /run/systemd/network/10-all.network; "
        f"chown systemd-network: /run/systemd/netif; {NETWORKD} & wait"
    ),
}
COPIED = ("passwd", "group", "nsswitch.conf", "machine-id", "dhcp", "dhcpcd.conf", "alternatives", "iproute2", "fstab")


class DhcpClient:
    """Runs a client in a machine's network namespace, and in a PID namespace that ends with the machine."""

    def __init__(self, machine: Machine, client: str, interfaces: list[str], folder: Path, stack: ExitStack):
        if not shutil.which(PROGRAMS[client]):
            pytest.skip(f"{PROGRAMS[client]} is not installed")
        self._client, self._resolver = client, folder / "etc/resolv.conf"
        self._resolver.parent.mkdir(parents=True)
        self._resolver.touch()
        for source in filter(Path.exists, (Path("/etc", name) for name in COPIED)):
            if source.is_dir():
                shutil.copytree(source, folder / "etc" / source.name, symlinks=True)
            else:
                shutil.copy(source, folder / "etc")
        # dhcpcd would otherwise generate an IPv6 address that OVN does not know.
        with (folder / "etc/dhcpcd.conf").open("a") as file:
            file.write("slaac hwaddr\n")
        script = folder / "client.sh"
        script.write_text(PRIVATE.format(folder=folder) + COMMANDS[client].format(interfaces=" ".join(interfaces)))
        self._process = machine.start(f"unshare --mount --uts --pid --mount-proc --kill-child sh -e {script}")
        stack.callback(self._process.kill)
        for name in interfaces:
            wait_until(lambda name=name: "inet " in machine.run(f"ip -4 address show dev {name}"))

    def dns(self, keyword: str) -> list[str]:
        """Return the values of `nameserver` or `search` that the client has chosen."""
        if self._client != "networkd":
            lines = [line.split() for line in self._resolver.read_text().splitlines()]
            return [word.rstrip(".") for words in lines if words[:1] == [keyword] for word in words[1:]]
        state = Path(f"/proc/{self._process.pid}/root/run/systemd/netif/state").read_text()
        values = dict(line.split("=", 1) for line in state.splitlines() if "=" in line)
        return values.get({"nameserver": "DNS", "search": "DOMAINS"}[keyword], "").split()


def wait_until(condition) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.2)
