# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""On a large and busy site, the short probe evicts a crashed ovn-northd, and always leaves an active one."""

import re
import signal
import threading
import time
from contextlib import ExitStack, contextmanager

import pytest

from ....support.recompute import settle
from ....support.tenants import network
from ...acl.conftest import Site
from .hosts import PROBE, Hosts, until

pytestmark = [pytest.mark.root, pytest.mark.long]
NETWORKS, NICS = 7, 200


@pytest.fixture(scope="module")
def deployed(tmp_path_factory, schema_root):
    with ExitStack() as stack:
        site = Hosts(tmp_path_factory.mktemp("h"), schema_root, stack)
        names = [f"large{number}" for number in range(NETWORKS)]
        Site(site.northbound).document(
            networks=[
                {**network("a1"), "name": name, "ipv4_address": f"10.9.{number}.1/24", "ipv6_address": "none"}
                for number, name in enumerate(names)
            ],
            network_nics=[{"network": name, "instance": f"{name}-{number}"} for name in names for number in range(NICS)],
            wait="none",
        )
        settle(site.northbound)
        yield site


def first_leads(site):
    """Return whether the first member leads. If not, stop the leader for a moment, so that the others elect a new one."""
    leader = site.leader()
    if leader is not site.hosts[0]:
        leader.member.stop()
        leader.member.start()
    return leader is site.hosts[0]


@pytest.fixture
def site(deployed):
    # Only the first member has the listener for ovn-northd. A compaction, which the many NICs cause, passes the leadership on.
    until(lambda: first_leads(deployed), 180)
    deployed.await_health()
    until(lambda: deployed.rows("Connection", "inactivity_probe") == [{"inactivity_probe": PROBE}])
    return deployed


@contextmanager
def slowed(*hosts):
    """Give the ovn-northd of these hosts a tenth of its time, so that a recomputation takes seconds on any machine."""
    done, processes = threading.Event(), [host.processes[0] for host in hosts]

    def throttle():
        while not done.is_set():
            for number, seconds in ((signal.SIGSTOP, 0.09), (signal.SIGCONT, 0.01)):
                for process in processes:
                    process.send_signal(number)
                time.sleep(seconds)

    thread = threading.Thread(target=throttle)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()


def lost_locks(host):
    """Count the losses on the leader's TCP listener. While ovn-northd looks for the leader, it briefly gets each follower's own lock."""
    connections = re.split(r"(?=(?:tcp:\S+|ovnsb_db\.sock): connected\n)", (host.folder / "journal").read_text())
    return sum(each.count("ovn-northd lock lost") for each in connections if each.startswith("tcp:"))


@pytest.mark.parametrize("active", ["leader", "follower", "victim"])
def test_a_crash_leaves_an_active_northd(site, active):
    leader, follower, victim = site.hosts
    assert site.leader() is leader
    site.activate_northd({"leader": leader, "follower": follower, "victim": victim}[active])
    settle(site.northbound)
    before = [lost_locks(each) for each in (leader, follower)]
    with slowed(leader, follower), site.crashed(victim):
        until(lambda: site.serving(leader) == {"hv0", "hv1"}, 180)
        time.sleep(10)
        until(lambda: site.rows("Connection", "inactivity_probe") == [{"inactivity_probe": PROBE}])
        settle(site.northbound)
        losses = [lost_locks(each) - count for each, count in zip((leader, follower), before)]
    assert losses in ([[0, 0], [0, 1]] if active == "follower" else [[0, 0]])
