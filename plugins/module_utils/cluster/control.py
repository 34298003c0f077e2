# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a daemon of this host is asked over a socket, by JSON-RPC. On its control socket, that of ovs-appctl(8), answers are text."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any

from ..ovsdb.endpoint import Endpoint, Tls
from ..ovsdb.transport import NotSent, Transport

PATIENCE = 10


def ask(socket: Path, command: str, *words: str | dict, patience: float = PATIENCE) -> Any:
    """What a daemon answers to a command. None where none listens, or it ends; raises RpcError for what it refuses."""
    deadline = time.monotonic() + patience
    try:
        transport = Transport(Endpoint("unix", str(socket)), Tls(), deadline)
    except (FileNotFoundError, ConnectionRefusedError):
        return None
    try:
        return transport.call(command, words, deadline)
    except (ConnectionError, NotSent):
        return None
    finally:
        transport.close()


def stop(socket: Path) -> None:
    """Let a daemon end in good order, and wait until it has."""
    ask(socket, "exit")
    deadline = time.monotonic() + PATIENCE
    while ask(socket, "version") is not None:
        if time.monotonic() > deadline:
            raise TimeoutError(f"the daemon behind {socket} does not end")
        time.sleep(0.1)
