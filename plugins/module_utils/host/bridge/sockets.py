# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""List the sockets on which the host accepts connections."""

from __future__ import annotations

import ipaddress
import struct
from collections.abc import Iterator

from ...network.base.addresses import Address
from ..links.files import read_text

# TCP_LISTEN, and TCP_CLOSE, which is the state of an unconnected UDP socket.
LISTENING = {"tcp": "0A", "udp": "07"}


def listening_sockets(protocol: str) -> Iterator[tuple[Address, int]]:
    """Yield the address and port of each listening tcp or udp socket."""
    for table in (protocol, f"{protocol}6"):
        for line in read_text(f"/proc/thread-self/net/{table}").splitlines()[1:]:
            _slot, local, _remote, state = line.split()[:4]
            if state == LISTENING[protocol]:
                digits, port = local.split(":")
                # The kernel prints each 32-bit word in the host's byte order.
                address = ipaddress.ip_address(b"".join(struct.pack("=I", int(digits[at : at + 8], 16)) for at in range(0, len(digits), 8)))
                yield getattr(address, "ipv4_mapped", None) or address, int(port, 16)
