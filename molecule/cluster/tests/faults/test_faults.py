# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Inject faults during writes. Every change that a task acknowledged must exist exactly once."""

from __future__ import annotations

import json
import os
import random
import re
import signal
import statistics
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest
from conftest import CENTRAL, SCENARIO, THREE, status
from lab import CHASSIS, comes_true, first_process, host, underlay

pytestmark = pytest.mark.usefixtures("raft_cluster")

# The inventory's election timer, and the random delay of up to a second that servers add (ovsdb(7)).
ELECTION = 2 + 1
SERVERS = "$(cat /run/ovn/ovn?b_db.pid)"
CUT = "table inet cut { chain input { type filter hook input priority -10; tcp dport 6643-6644 drop; tcp sport 6643-6644 drop; }; }"
RESTART = "systemctl reset-failed 'ovn-*'; systemctl restart ovn-ovsdb-server-nb ovn-ovsdb-server-sb"
# The commands that start and end each fault. A server that could not write must be restarted.
FAULTS = {
    "paused": (f"kill -STOP {SERVERS}", f"kill -CONT {SERVERS}"),
    "cut off": (f"nft '{CUT}'", "nft delete table inet cut"),
    "disk full": ("cat /dev/zero > /var/lib/ovn/filler; true", f"rm /var/lib/ovn/filler; {RESTART}"),
}


class Writer:
    """Runs networks and topology tasks in turn, from the network of the host outside."""

    def __init__(self) -> None:
        command = ["nsenter", f"--target={first_process('outside')}", "--net", sys.executable, SCENARIO / "tests" / "writer.py"]
        self.process = subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            env={**os.environ, "PYTHONPATH": os.environ["ANSIBLE_COLLECTIONS_PATH"]},
        )
        files = f"/proc/{first_process('host1')}/root/etc/ovn/pki/central/current"
        self.connection = {
            "nb_connection": [f"ssl:{underlay(name)}:6641" for name in CHASSIS],
            "ca_cert": f"{files}/authority.pem",
            "certificate": f"{files}/cert.pem",
            "private_key": f"{files}/key.pem",
        }
        self.tasks: list[tuple[str, dict]] = []
        self.switch = ""
        self.acknowledged: list[str] = []

    def begin(self, timeout: int = 30) -> None:
        number = len(self.tasks)
        network = {"name": f"written{number}", "network": "none", "ipv4_address": f"10.20.{number}.1/24", "ipv6_address": "none"}
        self.switch = f"overlay-written{number}-ls-int"
        self.tasks.append(
            ("networks", {"networks": [network]}) if number % 2 else ("topology", {"topology": {"switches": [{"name": self.switch}]}})
        )
        self.send(*self.tasks[-1], timeout=timeout)

    def send(self, module: str, options: dict, **more) -> None:
        print(json.dumps([module, {**options, **self.connection, **more}]), file=self.process.stdin, flush=True)

    def end(self) -> dict:
        outcome = json.loads(self.process.stdout.readline())
        assert not outcome["error"].startswith("Unforeseen"), outcome
        self.acknowledged += [] if outcome["error"] else [self.switch]
        return outcome

    def is_on(self, name: str) -> bool:
        """Also on a server that is cut off, which answers no transaction."""
        watch = (
            "ovsdb-client --timeout=1 --no-leader-only --format=csv --no-headings monitor unix:/run/ovn/ovnnb_db.sock Logical_Switch name"
        )
        there = Counter(line.rpartition(",")[2] for line in host(name).run(watch).stdout.splitlines() if ",initial," in line)
        return set(there.values()) == {1} and there.keys() >= set(self.acknowledged)


@pytest.fixture(name="writer")
def _writer() -> Iterator[Writer]:
    writer = Writer()
    with writer.process:
        yield writer
        assert comes_true(THREE.is_whole, 90) and all(comes_true(lambda name=name: writer.is_on(name)) for name in CHASSIS)
        for task in writer.tasks:
            writer.send(*task, state="absent")
            assert not writer.end()["error"]
    assert THREE.reaches_chassis()


@pytest.fixture(name="_small_disks")
def small_disks() -> Iterator[None]:
    def move(command: str) -> None:
        """Restart the servers one at a time. guide_cluster.rst describes how Open vSwitch 3.5.0 fails on overlapping restarts."""
        for name in CHASSIS:
            host(name).check_output(
                f"systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb && cp /var/lib/ovn/*.db /tmp && {command} "
                f"/var/lib/ovn && mv /tmp/*.db /var/lib/ovn && {RESTART}"
            )
            assert comes_true(THREE.is_whole, 60)

    move("mount -t tmpfs -o size=100m small")
    yield
    move("umount")


def server(name: str) -> int:
    """Return the local PID of a host's northbound server. A shell is too slow to kill it in the middle of a task."""
    first = first_process(name)
    children = Path(f"/proc/{first}/task/{first}/children").read_text(encoding="ascii").split()
    return next(int(each) for each in children if b"ovnnb_db.ctl" in Path(f"/proc/{each}/cmdline").read_bytes())


def term(leader: str) -> int:
    """Return the RAFT term, which each election increments whether or not it finds a leader."""
    return int(re.search(r"^Term: (\d+)", status(leader, "nb"), re.MULTILINE)[1])


def is_stalled(faulty: dict[str, str]) -> bool:
    return len(faulty) > 1 or any(fault == "disk full" and "Role: leader" in status(name, "nb") for name, fault in faulty.items())


def mend(faulty: dict[str, str], name: str) -> bool:
    """End a fault and return whether it left a corrupt file. In that case, end all faults and run site.yml."""
    host(name).check_output(FAULTS[faulty.pop(name)][1])
    if comes_true(lambda: status(name, "nb") and status(name, "sb"), 15):
        return False
    for other in list(faulty):
        mend(faulty, other)
    THREE.succeeds("site.yml", *CENTRAL)
    return True


def test_the_leader_is_killed_in_a_hundred_tasks(writer: Writer, record_property) -> None:
    """The kill comes at any point of a task. The task may take two election timeouts, plus one for each failed election."""
    usual, seconds, terms = [], [], []
    for _number in range(6):
        writer.begin()
        usual.append(writer.end()["seconds"])
    for number in range(100):
        leader = comes_true(lambda: THREE.leader("nb"))
        terms.append(term(leader))
        host(leader).check_output("systemctl reset-failed 'ovn-*'")
        victim = server(leader)
        writer.begin()
        time.sleep(random.uniform(0, min(usual[number % 2 :: 2])))
        os.kill(victim, signal.SIGKILL)
        outcome = writer.end()
        assert not outcome["error"], outcome
        seconds.append(outcome["seconds"])
    terms.append(term(comes_true(lambda: THREE.leader("nb"))))
    tasks = sorted((round(took, 2), after - before) for took, before, after in zip(seconds, terms, terms[1:]))
    record_property(
        "100 leaders killed",
        f"{sum(each > 1 for each in seconds)} tasks waited for an election; median "
        f"{statistics.median(seconds):.2f} s; the longest, as seconds and ballots: {tasks[-3:]}",
    )
    assert not [(took, ballots) for took, ballots in tasks if took >= (max(ballots, 1) + 1) * ELECTION], tasks[-5:]


def test_a_random_walk_of_faults(_small_disks, writer: Writer, record_property) -> None:
    """Each step starts or ends a fault on a host. A task may fail, but must not hang.

    Two faults break the quorum, and a leader with a full disk stays the leader without writing.
    """
    seed = int(os.environ.get("OVN_TEST_SEED") or random.randrange(10**6))
    chance, faulty, steps, corrupted = random.Random(seed), {}, [], 0
    try:
        for _number in range(50):
            name = chance.choice(sorted(faulty) if len(faulty) > 1 or faulty and chance.random() < 0.5 else CHASSIS)
            if name in faulty:
                corrupted += mend(faulty, name)
            else:
                faulty[name] = chance.choice([each for each in FAULTS if each != "disk full" or each not in faulty.values()])
                host(name).check_output(FAULTS[faulty[name]][0])
            steps.append(dict(faulty))
            stalled = is_stalled(faulty)
            writer.begin(timeout=2 if stalled else 30)
            outcome = writer.end()
            stalled = stalled or is_stalled(faulty)
            assert outcome["seconds"] < 90 and (stalled or not outcome["error"]), (seed, steps[-4:], outcome)
            # A member that was down can only catch up with a working cluster.
            enough = any if stalled else all
            assert comes_true(lambda enough=enough: enough(map(writer.is_on, set(CHASSIS) - set(faulty)))), (seed, steps[-4:])
    finally:
        while faulty:
            corrupted += mend(faulty, min(faulty))
    record_property(
        f"50 steps of faults, seed {seed}",
        f"{len(writer.acknowledged)} tasks acknowledged; {corrupted} files corrupt; "
        f"{sum(len(each) > 1 for each in steps)} steps with two hosts at fault",
    )
