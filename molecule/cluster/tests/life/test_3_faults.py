# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Faults that nobody planned, while somebody writes: what a task has acknowledged is there, once."""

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

# The election timer of the inventory, and the second that servers add to it by chance (ovsdb(7)).
ELECTION = 2 + 1
SERVERS = "$(cat /run/ovn/ovn?b_db.pid)"
CUT = "table inet cut { chain input { type filter hook input priority -10; tcp dport 6643-6644 drop; tcp sport 6643-6644 drop; }; }"
RESTART = "systemctl reset-failed 'ovn-*'; systemctl restart ovn-ovsdb-server-nb ovn-ovsdb-server-sb"
# How each begins, and ends. A server that could not write has to start anew.
FAULTS = {
    "paused": (f"kill -STOP {SERVERS}", f"kill -CONT {SERVERS}"),
    "cut off": (f"nft '{CUT}'", "nft delete table inet cut"),
    "disk full": ("cat /dev/zero > /var/lib/ovn/filler; true", f"rm /var/lib/ovn/filler; {RESTART}"),
}


class Writer:
    """Tasks of networks and of topology in turn, from the network of the host outside."""

    def __init__(self) -> None:
        command = ["nsenter", f"--target={first_process('outside')}", "--net", sys.executable, SCENARIO / "tests" / "writer.py"]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                        env={**os.environ, "PYTHONPATH": os.environ["ANSIBLE_COLLECTIONS_PATH"]})
        files = f"/proc/{first_process('host1')}/root/etc/ovn/pki/central/current"
        self.connection = {"nb_connection": [f"ssl:{underlay(name)}:6641" for name in CHASSIS], "ca_cert": f"{files}/authority.pem",
                           "certificate": f"{files}/cert.pem", "private_key": f"{files}/key.pem"}
        self.tasks: list[tuple[str, dict]] = []
        self.switch = ""
        self.acknowledged: list[str] = []

    def begin(self, timeout: int = 30) -> None:
        number = len(self.tasks)
        network = {"name": f"written{number}", "network": "none", "ipv4_address": f"10.20.{number}.1/24", "ipv6_address": "none"}
        self.switch = f"overlay-written{number}-ls-int"
        self.tasks.append(("networks", {"networks": [network]}) if number % 2 else ("topology", {"topology": {"switches": [{"name": self.switch}]}}))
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
        watch = "ovsdb-client --timeout=1 --no-leader-only --format=csv --no-headings monitor unix:/run/ovn/ovnnb_db.sock Logical_Switch name"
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
        """One after the other: guide_cluster.rst tells what Open vSwitch 3.5.0 has made of restarts that overlapped."""
        for name in CHASSIS:
            host(name).check_output(f"systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb && cp /var/lib/ovn/*.db /tmp && {command} "
                                    f"/var/lib/ovn && mv /tmp/*.db /var/lib/ovn && {RESTART}")
            assert comes_true(THREE.is_whole, 60)

    move("mount -t tmpfs -o size=100m small")
    yield
    move("umount")


def server(name: str) -> int:
    """The northbound server of a host, as this machine numbers it: no shell is quick enough to end it in the middle of a task."""
    first = first_process(name)
    children = Path(f"/proc/{first}/task/{first}/children").read_text(encoding="ascii").split()
    return next(int(each) for each in children if b"ovnnb_db.ctl" in Path(f"/proc/{each}/cmdline").read_bytes())


def term(leader: str) -> int:
    """Each ballot has the next number, whether or not it finds a leader."""
    return int(re.search(r"^Term: (\d+)", status(leader, "nb"), re.MULTILINE)[1])


def is_stalled(faulty: dict[str, str]) -> bool:
    return len(faulty) > 1 or any(fault == "disk full" and "Role: leader" in status(name, "nb") for name, fault in faulty.items())


def mend(faulty: dict[str, str], name: str) -> bool:
    """End a fault. Whether it has left a file with which no server starts: then all faults end, and site.yml is run."""
    host(name).check_output(FAULTS[faulty.pop(name)][1])
    if comes_true(lambda: status(name, "nb") and status(name, "sb"), 15):
        return False
    for other in list(faulty):
        mend(faulty, other)
    THREE.succeeds("site.yml", *CENTRAL)
    return True


def test_the_leader_is_killed_in_a_hundred_tasks(writer: Writer, record_property) -> None:
    """At any moment of the time that such a task takes. It answers in twice the time of an election, and in one more for each ballot
    that has found no leader: while there is none, nobody can write."""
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
        time.sleep(random.uniform(0, min(usual[number % 2::2])))
        os.kill(victim, signal.SIGKILL)
        outcome = writer.end()
        assert not outcome["error"], outcome
        seconds.append(outcome["seconds"])
    terms.append(term(comes_true(lambda: THREE.leader("nb"))))
    tasks = sorted((round(took, 2), after - before) for took, before, after in zip(seconds, terms, terms[1:]))
    record_property("100 leaders killed", f"{sum(each > 1 for each in seconds)} tasks waited for an election; median "
                                          f"{statistics.median(seconds):.2f} s; the longest, as seconds and ballots: {tasks[-3:]}")
    assert not [(took, ballots) for took, ballots in tasks if took >= (max(ballots, 1) + 1) * ELECTION], tasks[-5:]


def test_a_random_walk_of_faults(_small_disks, writer: Writer, record_property) -> None:
    """Each step begins a fault on a host, or ends one. With two there is no quorum, and a leader whose disk is full leads on and
    writes nothing: a task may fail then, and may not hang."""
    seed = int(os.environ.get("OVN_TEST_SEED") or random.randrange(10**6))
    chance, faulty, steps, spoilt = random.Random(seed), {}, [], 0
    try:
        for _number in range(50):
            name = chance.choice(sorted(faulty) if len(faulty) > 1 or faulty and chance.random() < 0.5 else CHASSIS)
            if name in faulty:
                spoilt += mend(faulty, name)
            else:
                faulty[name] = chance.choice([each for each in FAULTS if each != "disk full" or each not in faulty.values()])
                host(name).check_output(FAULTS[faulty[name]][0])
            steps.append(dict(faulty))
            stalled = is_stalled(faulty)
            writer.begin(timeout=2 if stalled else 30)
            outcome = writer.end()
            stalled = stalled or is_stalled(faulty)
            assert outcome["seconds"] < 90 and (stalled or not outcome["error"]), (seed, steps[-4:], outcome)
            # Without a cluster that works, who has been away cannot catch up.
            enough = any if stalled else all
            assert comes_true(lambda enough=enough: enough(map(writer.is_on, set(CHASSIS) - set(faulty)))), (seed, steps[-4:])
    finally:
        while faulty:
            spoilt += mend(faulty, min(faulty))
    record_property(f"50 steps of faults, seed {seed}", f"{len(writer.acknowledged)} tasks acknowledged; {spoilt} files spoilt; "
                                                        f"{sum(len(each) > 1 for each in steps)} steps with two hosts at fault")
