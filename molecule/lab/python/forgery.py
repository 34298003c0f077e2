# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send Geneve packets from behind a NAT bridge on host1 into an isolated network on host2. Both labs use this."""

from __future__ import annotations

import shlex
import socket
import struct
import time
from collections.abc import Callable

ADDRESS, MAC = "10.175.0.2", "00:16:3e:75:00:02"
NETWORK = {"name": "isolated", "ipv4_address": "10.175.0.1/24", "ipv6_address": "none"}
INSTANCE = {
    "name": "target",
    "host": "host2",
    "nics": [{"network": "isolated", "netns": "target", "configure_netns": True, "ipv4_address": ADDRESS, "hwaddr": MAC}],
}
SEND = """import socket, sys, time
sender = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
for _ in range(10):
    sender.sendto(bytes.fromhex(sys.argv[1]), ("198.18.0.12", 6081)); time.sleep(0.2)"""
# Runs a command on a host, and returns its output.
Shell = Callable[[str, str], str]


def _packet(shell: Shell) -> bytes:
    """Return a Geneve packet with a datagram for a closed port of the target."""
    datapath, port = shell("host1", f"ovn-sbctl --bare --columns=datapath,tunnel_key find Port_Binding 'mac=\"{MAC} {ADDRESS}\"'").split()
    network = int(shell("host1", f"ovn-sbctl get Datapath_Binding {datapath} tunnel_key"))
    header = struct.pack(
        "!BBHIBBH4s4s", 0x45, 0, 28, 0, 64, socket.IPPROTO_UDP, 0, socket.inet_aton("10.175.0.1"), socket.inet_aton(ADDRESS)
    )
    checksum = -sum(struct.unpack("!10H", header)) % 0xFFFF
    return b"".join(
        [
            struct.pack("!BBHIHBBHH", 2, 0x40, 0x6558, network << 8, 0x0102, 0x80, 1, 999, int(port)),
            bytes.fromhex(MAC.replace(":", "") + "020000000001" + "0800"),
            header[:10],
            struct.pack("!H", checksum),
            header[12:],
            struct.pack("!4H", 9, 9, 8, 0),
        ]
    )


def arrives(shell: Shell, prefix: str) -> bool:
    """Return whether the target receives packets that are sent with a command prefix such as `ip netns exec c1`."""

    def received() -> int:
        return int(shell("host2", "ip netns exec target nstat -asz UdpNoPorts").split()[-2])

    before = received()
    shell("host1", f"{prefix} python3 -c {shlex.quote(SEND)} {_packet(shell).hex()}")
    time.sleep(1)
    return received() > before
