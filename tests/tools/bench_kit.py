# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shared code of the benchmarks: private servers, child processes, resource use and a table."""

from __future__ import annotations

import os
import re
import tempfile
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from ..support.servers import Server, schema_roots

TIMEOUT = 120


@contextmanager
def server(source: Path | None = None) -> Iterator[Server]:
    """A private northbound server; C(source) is a database file to begin with."""
    with tempfile.TemporaryDirectory(prefix="b") as folder:
        private = Server(Path(folder), schema_roots()[0], "OVN_Northbound", source)
        try:
            yield private
        finally:
            private.stop()


def in_fork(work: Callable[[], object]) -> None:
    """Call `work` in a child process, so that its memory is released afterwards."""
    pid = os.fork()
    if pid == 0:
        status = 1
        try:
            work()
            status = 0
        except Exception:  # pylint: disable=broad-except  # the parent says that the run failed, and how stands above
            traceback.print_exc()
        finally:
            os._exit(status)
    if os.waitpid(pid, 0)[1]:
        raise RuntimeError("a run of the benchmark failed, see above")


def cpu_seconds(pid: int) -> float:
    return sum(int(each.read_text().split()[0]) for each in Path(f"/proc/{pid}/task").glob("*/schedstat")) / 1e9


def peak_megabytes(pid: int) -> int:
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) // 1024


def print_head(title: str, *columns: str) -> None:
    print(f"\n{title}")
    print_row("", *columns)


def print_row(label: str, *cells: object) -> None:
    texts = [f"{cell:.2f}" if isinstance(cell, float) else str(cell) for cell in cells]
    print(f"  {label:48}" + "".join(f"{text:>14}" for text in texts), flush=True)
