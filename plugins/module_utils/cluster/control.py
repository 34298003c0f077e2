# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a daemon of this host is asked over a socket, by JSON-RPC. On its control socket, that of ovs-appctl(8), answers are text."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any

from ..ovsdb.endpoint import Endpoint, Tls
from ..ovsdb.transport import TIMEOUTS, NotSent, Transport


def ask(socket: Path, timeout: float, command: str, *words: str | dict) -> Any:
    """What a daemon answers to a command within so many seconds. None where none listens, or it ends. Raises RpcError for what it refuses,
    and TimeoutError."""
    try:
        return _call(socket, command, words, time.monotonic() + timeout)
    except TIMEOUTS:
        raise TimeoutError(f"the daemon at {socket} did not respond within the timeout of {timeout} s") from None


def _call(socket: Path, command: str, words: tuple, deadline: float) -> Any:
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


def stop(socket: Path, timeout: float) -> None:
    """Let a daemon end in good order, and wait until it has."""
    ask(socket, timeout, "exit")
    deadline = time.monotonic() + timeout
    while ask(socket, timeout, "version") is not None:
        if time.monotonic() > deadline:
            raise TimeoutError(f"the daemon at {socket} did not stop")
        time.sleep(0.1)
