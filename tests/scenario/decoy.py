# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stand in for all real hosts, and print the destination of each packet for them. Run this in a new network namespace."""

from __future__ import annotations

import socket
import subprocess
from ipaddress import ip_address, ip_network

PREFIXES = [ip_network("198.18.0.0/15"), ip_network("10.0.0.0/8"), ip_network("fd42::/16")]
ALL_PROTOCOLS = 0x0003
# The position of the destination address in IPv4, IPv6 and ARP packets.
DESTINATIONS = {0x0800: slice(16, 20), 0x86DD: slice(24, 40), 0x0806: slice(24, 28)}


def main() -> None:
    assert not subprocess.check_output(["ip", "address", "show", "up"]), "This network namespace is in use."
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    for prefix in PREFIXES:
        subprocess.run(["ip", "route", "add", "local", str(prefix), "dev", "lo"], check=True)
    capture = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ALL_PROTOCOLS))
    print("ready", flush=True)
    while True:
        packet, (_interface, protocol, *_rest) = capture.recvfrom(128)
        if protocol in DESTINATIONS and any((address := ip_address(packet[DESTINATIONS[protocol]])) in prefix for prefix in PREFIXES):
            print(address, flush=True)


if __name__ == "__main__":
    main()
