# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Open UDP connections on many paths at once, and record which of them get a reply."""

import ctypes
import select
import socket
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from math import inf
from threading import Event

from lab import first_process

# In seconds: the time between probes, the wait for a reply, and the time without loss after which a flow has recovered.
PACE, TIMEOUT, STABLE = 0.2, 1.5, 3
CLONE_NEWNET = 0x40000000


@dataclass
class Flow:
    """Probes from a lab host, or from a network namespace on it. A reply from any of the addresses counts."""

    host: str
    netns: str
    addresses: list
    port: int
    # The time at which each probe was sent, and whether it got a reply.
    probes: list = field(default_factory=list, repr=False)

    def loss(self, since):
        """Return the seconds of loss, or infinity if the flow has not recovered."""
        replies = [replied for sent, replied in self.probes if sent >= since]
        count = round(STABLE / PACE)
        return round(replies.count(False) * PACE, 1) if sum(replies[-count:]) == count else inf

    def recovery(self, since):
        """Return the seconds until the last lost probe, or infinity if the flow has not recovered."""
        lost = [sent + PACE - since for sent, replied in self.probes if sent >= since and not replied]
        return round(max(lost, default=0), 1) if self.loss(since) < inf else inf

    def send(self, stop):
        self._enter_namespace()
        pending = deque()
        while not stop.wait(PACE - time.monotonic() % PACE):
            probe = socket.socket(socket.AF_INET6 if ":" in self.addresses[0] else socket.AF_INET, socket.SOCK_DGRAM)
            for address in self.addresses:
                with suppress(OSError):
                    probe.sendto(b"probe", (address, self.port))
            pending.append((time.monotonic(), probe))
            while pending[0][0] < time.monotonic() - TIMEOUT:
                sent, probe = pending.popleft()
                with probe:
                    self.probes.append((sent, bool(select.select([probe], [], [], 0)[0])))
        for _sent, probe in pending:
            probe.close()

    def _enter_namespace(self):
        """Move only the calling thread."""
        path = f"root/run/netns/{self.netns}" if self.netns else "ns/net"
        with open(f"/proc/{first_process(self.host)}/{path}", "rb") as namespace:
            if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET):
                raise OSError(ctypes.get_errno(), f"Cannot enter {namespace.name}")


@contextmanager
def sending(flows):
    stop = Event()
    with ThreadPoolExecutor(len(flows)) as pool:
        senders = [pool.submit(flow.send, stop) for flow in flows]
        try:
            yield
        finally:
            stop.set()
            for sender in senders:
                sender.result()
