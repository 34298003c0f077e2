# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the kernel's IPsec state, and manage the policies that block unencrypted Geneve packets.

pyroute2 has no XFRM support, and ip-xfrm(8) has no JSON output.
"""

from __future__ import annotations

import re
import socket
from collections import Counter
from collections.abc import Mapping
from contextlib import suppress

from .commands import command_output

GENEVE = 6081
# The lowest number wins, so strongSwan's policies take precedence for as long as they exist.
BLOCK_PRIORITY = 2000006081
BLOCK_SELECTORS = [f"src {net} dst {net} proto udp dport {GENEVE} dir {way}" for net in ("0.0.0.0/0", "::/0") for way in ("in", "out")]


def block_policies() -> int:
    """Return how many of the blocking policies are installed."""
    return command_output("ip", "xfrm", "policy").count(f"action block priority {BLOCK_PRIORITY}")


def association_counts() -> dict[str, int]:
    """Return the packets that each security association has carried, by its source, destination and SPI."""
    lines = command_output("ip", "-oneline", "-statistics", "xfrm", "state", "list", "nokeys").replace("\t", " ").splitlines()
    matches = (re.match(r"src ([\w.:]+) dst ([\w.:]+).*? spi (0x\w+).* lifetime current:.*?(\d+)\(packets\)", line) for line in lines)
    return {" ".join(found.group(1, 2, 3)): int(found[4]) for found in matches if found}


def packet_counts(since: Mapping[str, int] | None = None) -> tuple[Counter[str], Counter[str]]:
    """Return the packets by destination address and by source address. `since` is an earlier result of association_counts()."""
    sent: Counter[str] = Counter()
    received: Counter[str] = Counter()
    for association, total in association_counts().items():
        source, destination, _spi = association.split()
        packets = total - int((since or {}).get(association, 0))
        received[source] += packets
        sent[destination] += packets
    return sent, received


def _udp_socket(peer: str) -> socket.socket:
    return socket.socket(socket.AF_INET6 if ":" in peer else socket.AF_INET, socket.SOCK_DGRAM)


def probe(peer: str) -> None:
    """Send an empty datagram to a peer's Geneve port. It triggers the key exchange, and the peer discards it after decryption."""
    with suppress(OSError), _udp_socket(peer) as sender:
        sender.sendto(b"", socket.MSG_DONTWAIT, (peer, GENEVE))


def supports_esp(ipv6: bool) -> bool:
    """Return whether the kernel accepts an ESP security association with AES-GCM in a temporary network namespace."""
    addresses = "src fd42::1 dst fd42::2" if ipv6 else "src 10.0.0.1 dst 10.0.0.2"
    add = f"ip xfrm state add {addresses} proto esp spi 256 aead 'rfc4106(gcm(aes))' 0x{'01' * 36} 128"
    # A host without iproute2 cannot be tested yet. The test of the tunnels covers it.
    return bool(command_output("unshare", "--net", "sh", "-c", f"! command -v ip >/dev/null || {add} && echo supported"))
