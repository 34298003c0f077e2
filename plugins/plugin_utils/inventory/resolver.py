# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Resolve host names on the controller within a time limit.

This file runs as a process of its own, because getaddrinfo(3) cannot be interrupted, and is not safe in a forked worker on every system.
"""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor, wait

SECONDS, THREADS = 2, 32


def resolve(names: Sequence[str]) -> dict[str, list[str]]:
    """Return the IPv4 and IPv6 addresses of the names that could be resolved."""
    output = subprocess.run(
        [sys.executable, "-I", "-S", __file__], input=json.dumps(names), capture_output=True, text=True, check=False
    ).stdout
    return json.loads(output or "{}")


def main() -> None:
    pool = ThreadPoolExecutor(THREADS)
    names = {pool.submit(socket.getaddrinfo, name, None, type=socket.SOCK_STREAM): name for name in json.load(sys.stdin)}
    json.dump(
        {names[each]: [info[4][0] for info in each.result()] for each in wait(names, SECONDS).done if not each.exception()}, sys.stdout
    )
    sys.stdout.flush()
    os._exit(0)  # a normal exit would wait for the remaining lookups


if __name__ == "__main__":
    main()
