# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ask the kernel about the host's own addresses. No packet is sent."""

from __future__ import annotations

import socket
from collections.abc import Sequence
from contextlib import suppress

# Ansible's facts derive the default address from the route to this address.
DEFAULT_TARGET = "8.8.8.8"


def is_local(address: str) -> bool:
    """Return whether a server on this host can listen on an address."""
    with suppress(OSError), socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.bind((address, 0))
        return True
    return False


def default_address() -> str:
    """Return the source address of the IPv4 default route, or an empty string."""
    with suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.connect((DEFAULT_TARGET, 1))
        return str(probe.getsockname()[0])
    return ""


def service_address(connection: str, deployed: Sequence[str], fall_back: bool = True) -> str:
    """Return the address for OVN on a host that Ansible reaches at `connection`, which may be translated by NAT.

    A `deployed` address is preferred to the default address, so that a new default route does not renumber the host.
    """
    if connection in deployed or is_local(connection):
        return connection
    kept = [each for each in deployed if each and not each.startswith(("127.", "0.")) and is_local(each)]
    return kept[0] if kept else (default_address() if fall_back else "") or connection
