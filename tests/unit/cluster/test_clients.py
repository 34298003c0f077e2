# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks, waits and event sources fail over to other members when one is unresponsive or lost."""

from __future__ import annotations

import signal
import socket
import time
from threading import Timer

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.endpoint import Endpoint, Tls
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.session import Session
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.watch import watch_until
from ansible_collections.overlay.ovn.plugins.plugin_utils.eda.events import require_current

from .conftest import NAME


def session(members, timeout: float = 30) -> Session:
    return Session(NAME, [Endpoint("unix", str(host.socket)) for host in members], option="nb_connection", timeout=timeout)


def test_an_unresponsive_member_does_not_cost_each_task_a_third_of_its_timeout(members):
    members[-1].process.send_signal(signal.SIGSTOP)
    started = time.monotonic()
    with session(members[::-1], timeout=90) as each:
        assert each.schema.name == NAME and time.monotonic() - started < 20


@pytest.mark.parametrize("may_follow", [False, True])
def test_an_unresponsive_member_does_not_use_up_the_time_for_an_election(members, short_path, may_follow):
    """A reader can use the follower. A writer finds the leader after a second."""
    leader, hung = short_path / "leader", short_path / "hung"
    endpoints = [Endpoint("unix", str(path)) for path in (members[1].socket, leader, hung)]
    with socket.socket(socket.AF_UNIX) as deaf, Session(NAME, endpoints, option="nb_connection", timeout=5, may_follow=may_follow) as each:
        deaf.bind(str(hung))
        deaf.listen()
        if not may_follow:
            Timer(1, leader.symlink_to, [members[0].socket]).start()
        assert each.schema.name == NAME


def test_a_wait_outlives_its_server(members):
    leader = members[0]

    def ready(rows: dict) -> bool:
        if leader.process.poll() is None:
            leader.stop()
            with session(members) as writer:
                writer.commit([{"op": "insert", "table": "Logical_Switch", "row": {"name": "awaited"}}])
        return any(row.name == "awaited" for row in rows["Logical_Switch"])

    with session(members) as each:
        assert watch_until(each, {"Logical_Switch": ["name"]}, ready, 40)


def test_events_are_not_read_from_a_partitioned_member(members):
    endpoint = Endpoint("unix", str(members[2].socket))
    require_current(endpoint, Tls(), NAME)
    for host in members[:2]:
        host.stop()
    with pytest.raises(OSError, match="cut off"):
        for _attempt in range(100):
            require_current(endpoint, Tls(), NAME)
            time.sleep(0.2)
