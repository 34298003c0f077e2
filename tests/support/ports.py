# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""TCP ports for the servers of tests that run side by side."""

from __future__ import annotations

import socket


def free_port() -> int:
    """A port of 127.0.0.1 that the kernel gives to nobody else for a minute: a connection to it lingers (TIME_WAIT, tcp(7)), which
    does not hinder a server."""
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()):
        server.accept()[0].close()
        return server.getsockname()[1]
