# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A Linux router behind the uplink of a chassis on the dummy datapath."""

from __future__ import annotations

import fcntl
import os
import select
import socket
import struct
import subprocess
import threading
from contextlib import ExitStack, suppress

from pyroute2 import netns

from ...support.fabric import DummyChassis

TUNSETIFF, TAP_WITHOUT_HEADER = 0x400454CA, 0x1002


class Upstream:
    """A network namespace whose interface eth0 is a port of the bridge br-ext."""

    def __init__(self, name: str, chassis: DummyChassis, stack: ExitStack, *addresses: str):
        # Longer frames are dropped on their way to the router.
        self.largest = 2048
        self.netns = f"{name}{os.getpid()}"
        subprocess.run(["ip", "netns", "add", self.netns], check=True)
        stack.callback(subprocess.run, ["ip", "netns", "delete", self.netns], check=True)
        netns.pushns(self.netns)
        try:
            self._tap = os.open("/dev/net/tun", os.O_RDWR)
            stack.callback(os.close, self._tap)
            fcntl.ioctl(self._tap, TUNSETIFF, struct.pack("16sH22x", b"eth0", TAP_WITHOUT_HEADER))
        finally:
            netns.popns()
        chassis.vsctl(f"add-port br-ext {name}", f"set Interface {name} type=dummy options:pstream=punix:{chassis.folder}/{name}")
        self._wire = stack.enter_context(socket.socket(socket.AF_UNIX))
        self._wire.connect(f"{chassis.folder}/{name}")
        self.run("ip link set eth0 up", *(f"ip address add {each} dev eth0 {'nodad' * (':' in each)}" for each in addresses))
        thread = threading.Thread(target=self._relay)
        thread.start()
        stack.callback(thread.join)
        stack.callback(self._wire.shutdown, socket.SHUT_RDWR)

    def run(self, *commands: str) -> None:
        subprocess.run(["ip", "netns", "exec", self.netns, "sh", "-ec", "; ".join(commands)], check=True)

    def _relay(self) -> None:
        with suppress(BrokenPipeError):
            while True:
                if self._tap in select.select([self._tap, self._wire], [], [])[0]:
                    frame = os.read(self._tap, 2048)
                    self._wire.sendall(struct.pack("!H", len(frame)) + frame)
                elif size := self._wire.recv(2, socket.MSG_WAITALL):
                    if len(frame := self._wire.recv(int.from_bytes(size, "big"), socket.MSG_WAITALL)) <= self.largest:
                        os.write(self._tap, frame)
                else:
                    return
