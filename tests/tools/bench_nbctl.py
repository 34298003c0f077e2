# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare a module process with one ovn-nbctl command that writes the same rows."""

from __future__ import annotations

import json
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ..support.servers import Server
from . import bench_data as data
from . import bench_kit as kit

RUNS = 5
# The number of ports that the database already has.
TOPOLOGY_BESIDE = (0, 10_000)
PORT_BESIDE = (100, 50_000)
TABLES = (
    "ACL",
    "DHCP_Options",
    "Logical_Router",
    "Logical_Router_Port",
    "Logical_Router_Static_Route",
    "Logical_Switch",
    "Logical_Switch_Port",
    "NAT",
    "Port_Group",
)
MODULE = """
import json, sys
from ansible.module_utils.testing import patch_module_args
from ansible_collections.overlay.ovn.plugins.modules.{name} import main
with patch_module_args(json.load(sys.stdin)):
    main()
"""
ADDRESS = "00:16:3e:00:00:01 10.0.0.2"

Writer = Callable[[Server], float]


def run() -> None:
    """Report the median time of each tool for a whole topology and for one port."""
    kit.print_head(f"Seconds (median of {RUNS})", "module", "ovn-nbctl", "with create")
    topology = data.document()
    writers = [
        partial(_module, "topology", {"topology": topology}),
        partial(_nbctl, data.one_command(data.nbctl_words(topology))),
        partial(_nbctl, data.one_command(data.nbctl_creates(topology))),
    ]
    for ports in TOPOLOGY_BESIDE:
        kit.print_row(f"1,000 ports and 1,000 ACLs beside {ports:,} ports", *_medians(writers, ports))
    create = ["--id=@port", "create", "Logical_Switch_Port", "name=one", f'addresses="{ADDRESS}"']
    writers = [
        partial(_module, "logical_switch_port", {"name": "one", "switch": "used0", "addresses": [ADDRESS]}),
        partial(_nbctl, ["lsp-add", "used0", "one", "--", "lsp-set-addresses", "one", ADDRESS]),
        partial(_nbctl, [*create, "--", "add", "Logical_Switch", "used0", "ports", "@port"]),
    ]
    for ports in PORT_BESIDE:
        kit.print_row(f"one port beside {ports:,} ports", *_medians(writers, ports))


def _medians(writers: list[Writer], ports: int) -> list[float]:
    """Run the writers in turns, each on a new copy of the database, and verify that they create the same number of rows."""
    seconds: dict[Writer, list[float]] = {writer: [] for writer in writers}
    with _database(ports) as (source, before):
        counts = set()
        for writer in RUNS * writers:
            with kit.server(source) as server:
                seconds[writer].append(writer(server))
                counts.add(_row_counts(server))
    assert len(counts) == 1 and before not in counts, (before, counts)
    return [statistics.median(each) for each in seconds.values()]


@contextmanager
def _database(ports: int) -> Iterator[tuple[Path, tuple[int, ...]]]:
    """Yield a database file with this many ports, and its row counts."""
    with kit.server() as server:
        with server.session(kit.TIMEOUT) as session:
            data.fill(session, ports)
        counts = _row_counts(server)
        server.stop()
        yield server.file, counts


def _row_counts(server: Server) -> tuple[int, ...]:
    with server.session(kit.TIMEOUT) as session:
        return tuple(map(len, session.read([op.select(table, [], ["_uuid"]) for table in TABLES])))


def _module(name: str, arguments: dict[str, Any], server: Server) -> float:
    return _seconds([sys.executable, "-c", MODULE.format(name=name)], json.dumps({**arguments, "nb_connection": [server.endpoint]}))


def _nbctl(words: list[str], server: Server) -> float:
    return _seconds(["ovn-nbctl", f"--db={server.endpoint}", f"--timeout={kit.TIMEOUT}", *words])


def _seconds(command: list[str], stdin: str = "") -> float:
    started = time.perf_counter()
    done = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(done.stdout[-2000:] + done.stderr[-2000:])
    return time.perf_counter() - started
