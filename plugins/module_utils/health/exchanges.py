# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Repeat test packets until their replies are captured."""

from __future__ import annotations

import random
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import InitVar, dataclass, field
from itertools import count, cycle, islice

from .capture import Capture
from .packets import Endpoints, Reply, parse_reply
from .path_mtu import SMALL

# The first round is short, because its packets can be lost to address resolution and to cached datapath flows.
FIRST_ROUND, ROUND_SECONDS, MIN_ROUNDS, MAX_SECONDS = 0.3, 1, 4, 30
# The extra seconds between later rounds. Each packet that a rule denies can write a log entry.
BACKOFF = 3
# ovs-vswitchd drops captured packets that are not read in time, and gateways limit the rate of their replies.
BATCH, PAUSE = 10, 0.02
LABEL = 15
ECHO_IDS = range(32768, 65536)
Sender = Callable[[bytes], None]
Replies = dict[int, Reply]


def request_numbers() -> Iterator[int]:
    """Return numbers that can be source ports, below the ephemeral ports of instances."""
    return count(random.randrange(11000, 26000))


def echo_ids() -> Iterator[int]:
    """Yield ICMP IDs above the request numbers. The order is random, so that two hosts do not use the same series."""
    yield from cycle(random.sample(ECHO_IDS, len(ECHO_IDS)))


@dataclass
class Query:
    """A request that needs one reply. Only an `essential` one is repeated for the whole waiting time."""

    sender: Sender
    number: int
    frame: bytes
    essential: bool = True
    reply: Reply | None = None
    # A query whose reply makes this one unnecessary.
    unless: Query | None = None
    sent: int = 0

    def send(self) -> None:
        self.sent += 1
        self.sender(self.frame)

    def receive(self, replies: Replies) -> None:
        self.reply = self.reply or replies.get(self.number)

    def is_open(self, rounds: int, expired: bool) -> bool:
        return not (self.reply or self.unless and self.unless.reply) and (rounds < MIN_ROUNDS or self.essential and not expired)


@dataclass
class SizeTest:
    """A full-size ping, and a small one that shows whether the target answers. Like a real sender, the test obeys "packet too big".

    The IDs change between rounds, because the userspace datapath loses a ping whose ID another instance uses behind the same NAT address.
    """

    sender: Sender
    endpoints: Endpoints
    size: int
    ids: InitVar[Iterator[int]]
    # Whether the target must answer, so that it gets the whole waiting time.
    essential: bool = False
    min_rounds: int = MIN_ROUNDS
    _passed: bool = False
    _sent: int = 0
    _large_sent: int = 0
    # The rounds in which the small ping was answered.
    _answered: set[int] = field(default_factory=set)

    def __post_init__(self, ids: Iterator[int]) -> None:
        self._large_ids = list(islice(ids, MIN_ROUNDS))
        self._small_ids = list(islice(ids, MIN_ROUNDS))

    @property
    def is_answered(self) -> bool:
        return self._passed or bool(self._answered)

    @property
    def passes(self) -> bool | None:
        """None if too few small pings were answered to tell."""
        return self._passed or (False if min(len(self._answered), self._large_sent) >= MIN_ROUNDS - 1 else None)

    def send(self) -> None:
        """The large ping comes first, so that a rate limit cannot favor the small one."""
        self._sent += 1
        if self._sent == 1 or self._answered:
            self._large_sent += 1
            self.sender(self.endpoints.echo(self._large_ids[self._large_sent % MIN_ROUNDS], self.size))
        self.sender(self.endpoints.echo(self._small_ids[self._sent % MIN_ROUNDS], SMALL))

    def receive(self, replies: Replies) -> None:
        if any(each in replies for each in self._small_ids):
            self._answered.add(self._sent)
        for reply in (replies[each] for each in self._large_ids if each in replies):
            if reply.mtu is None:
                self._passed = True
            elif SMALL < reply.mtu < self.size:
                self.size, self._answered, self._sent, self._large_sent = reply.mtu, set(), 0, 0
                self.send()

    def is_open(self, rounds: int, expired: bool) -> bool:
        return not self._passed and (
            rounds < self.min_rounds or self.is_answered and rounds < MIN_ROUNDS or (self.is_answered or self.essential) and not expired
        )


def exchange(capture: Capture, tests: Sequence[Query | SizeTest], wait: float) -> None:
    """Run all tests together, and return as soon as each has its result."""

    def collect() -> None:
        time.sleep(PAUSE)
        if replies := {reply.number: reply for _label, frame in capture.collect() if (reply := parse_reply(frame))}:
            for each in tests:
                each.receive(replies)

    def still_open() -> list[Query | SizeTest]:
        return [each for each in tests if each.is_open(rounds, time.monotonic() - started >= min(wait, MAX_SECONDS))]

    started, rounds = time.monotonic(), 0
    collect()
    while pending := still_open():
        for number, test in enumerate(pending, 1):
            test.send()
            if number % BATCH == 0:
                collect()
        deadline = time.monotonic() + (ROUND_SECONDS if rounds else FIRST_ROUND)
        while time.monotonic() < deadline and any(each.is_open(rounds, False) for each in pending):
            collect()
        rounds += 1
        while rounds >= MIN_ROUNDS and time.monotonic() < deadline + BACKOFF and still_open():
            collect()
