# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A Linux network namespace as an instance of a Fabric. Run as a script, this file relays frames between its eth0 and a dummy interface."""

from __future__ import annotations

import fcntl
import os
import select
import socket
import struct
import subprocess
import sys
from contextlib import ExitStack, suppress
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .fabric import DummyChassis

TUNSETIFF, TAP_WITHOUT_HEADER = 0x400454CA, 0x1002


class Guest:
    """An anonymous namespace behind a plugged interface. Closing `stack` stops its processes, which deletes it."""

    def __init__(self, chassis: DummyChassis, interface: str, mac: str, stack: ExitStack):
        self._stack, path = stack, f"{chassis.folder}/{interface}"
        chassis.vsctl(f"set Interface {interface} options:pstream=punix:{path}")
        relay = stack.enter_context(subprocess.Popen(["unshare", "--net", sys.executable, "-IS", __file__, path], stdout=subprocess.PIPE))
        stack.callback(relay.terminate)
        assert relay.stdout and relay.stdout.readline()
        self.pid = relay.pid
        self._shell = ["nsenter", "--net", f"--target={relay.pid}", "sh", "-ec"]
        self.run(f"ip link set lo up; ip link set eth0 address {mac} up")

    def run(self, command: str, check: bool = True) -> str:
        """Run a shell command and return its output."""
        return subprocess.run(
            [*self._shell, command], check=check, stdout=subprocess.PIPE, stdin=subprocess.DEVNULL, text=True, timeout=60
        ).stdout

    def start(self, command: str, pipe: int | None = None) -> subprocess.Popen:
        """Start a program that runs until the guest is deleted. `pipe` is for its standard input and output."""
        process = self._stack.enter_context(subprocess.Popen([*self._shell, f"exec {command}"], stdin=pipe, stdout=pipe, text=True))
        self._stack.callback(process.terminate)
        return process


def _relay(path: str) -> None:
    """Copy frames in both directions. On the socket, each frame follows its length."""
    tap = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tap, TUNSETIFF, struct.pack("16sH22x", b"eth0", TAP_WITHOUT_HEADER))
    with socket.socket(socket.AF_UNIX) as stream:
        stream.connect(path)
        print("ready", flush=True)
        while True:
            if tap in select.select([tap, stream.fileno()], [], [])[0]:
                frame = os.read(tap, 65535)
                stream.sendall(struct.pack("!H", len(frame)) + frame)
            else:
                frame = stream.recv(struct.unpack("!H", stream.recv(2, socket.MSG_WAITALL))[0], socket.MSG_WAITALL)
                with suppress(OSError):  # eth0 is down
                    os.write(tap, frame)


if __name__ == "__main__":
    _relay(sys.argv[1])
