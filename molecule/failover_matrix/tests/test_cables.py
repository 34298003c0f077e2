# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pull and return single cables while the only traffic is inbound.

A quiet network sends nothing by itself. If the switch learns its router's address on the wrong port, only an announcement corrects that.
"""

import os
import time
from contextlib import ExitStack, contextmanager

import pytest
from hardware import separated, unplugged
from lab import CHASSIS, comes_true, host
from matrix_lab import CLUSTERS, FAILOVER, NONE, PLANNED, PREFERRED, SLOW, QuietSite, gateways, southbound_leader, use_southbound_on
from traffic import sending

from ansible_collections.overlay.ovn.plugins.module_utils.model.versions import parse_version

# The seconds after which inbound traffic works again when a standby has lost its tunnels.
FENCED = 15
# Known issue: on OVN 23.03, only the next request of the upstream router corrects a false announcement. Linux sends it within this time.
NEXT_REQUEST = 55
PULLS = int(os.environ.get("MATRIX_PULLS", "6"))
in_clusters = pytest.mark.parametrize("layout", CLUSTERS)
with_three_gateways = pytest.mark.parametrize("layout", ["three_gateways"])


@pytest.fixture(name="quiet")
def quiet_fixture(layout, deploy):
    """Return a function that starts the traffic to the instances that do not run on a given host."""
    site = QuietSite(layout)
    deploy(site)
    with ExitStack() as stack:

        def start(victim):
            site.avoid(victim)
            if has_announcements():
                stack.enter_context(patient_router())
            stack.enter_context(sending(site.flows.values()))
            site.await_health()
            return site

        yield start
    assert not site.violations, site.violations


@contextmanager
def patient_router():
    """Keep neighbors for minutes, as hardware routers do. Linux would repair the switch's table with a request within a minute."""

    def set_lifetime(seconds):
        keys = (f"net.ipv{version}.neigh.eth1.base_reachable_time_ms={seconds}000" for version in (4, 6))
        host("outside").check_output(f"sysctl -w {' '.join(keys)} && ip neighbor flush dev eth1")

    set_lifetime(3600)
    try:
        yield
    finally:
        set_lifetime(30)


def has_announcements():
    return parse_version(host("host1").check_output("ovn-northd --version").split()[1]) >= (23, 9)


def skip_without_announcements():
    if not has_announcements():
        pytest.skip("Known issue: this release of OVN cannot be made to announce a router again.")


def pull_and_return(site, event, failure, limits):
    if not has_announcements():
        limits = {number: limit + NEXT_REQUEST for number, limit in limits.items()}
    with ExitStack() as repair:
        with site.recovering(event, limits):
            repair.enter_context(failure)
        with site.recovering(f"{event}, returned", limits):
            repair.close()


@in_clusters
@pytest.mark.parametrize("victim", CHASSIS)
def test_uplink_cable(quiet, victim):
    site = quiet(victim)
    limits = {number: FAILOVER if PREFERRED[number] == victim else NONE for number in PREFERRED}
    with ExitStack() as repair:
        with site.recovering(f"uplink cable of {victim}", limits):
            repair.enter_context(unplugged(victim))
        moved = gateways()
        with site.recovering(f"uplink cable of {victim}, returned", NONE):
            repair.close()
    assert gateways() == moved and victim not in moved[:2]
    if victim in PREFERRED.values():
        since = time.monotonic()
        site.play("return_to_service", "-e", f"ovn_hosts={victim}")
        site.await_health()
        assert max(site.losses(since).values()) <= PLANNED


@with_three_gateways
def test_a_flap_of_two_seconds_moves_nothing(quiet):
    site = quiet("host2")
    before = gateways()
    with site.recovering("uplink cable of host2 for 2 s", PLANNED), unplugged("host2"):
        time.sleep(2)
    assert gateways() == before


@in_clusters
@pytest.mark.parametrize("victim", CHASSIS)
def test_tunnel_cable(quiet, victim):
    """The cable also carries the databases."""
    site = quiet(victim)
    limits = {number: SLOW if PREFERRED[number] == victim else FENCED for number in PREFERRED}
    role = "leader" if southbound_leader() == victim else "follower"
    pull_and_return(site, f"tunnel cable of {victim}, a {role}", unplugged(victim, interface="eth0"), limits)
    site.await_health()


@with_three_gateways
def test_repeated_pulls_of_a_standby(quiet):
    """host2 claims net2 whenever its session with host1 expires before that with host3."""
    site = quiet("host2")
    for number in range(1, PULLS + 1):
        role = "leader" if southbound_leader() == "host2" else "follower"
        pull_and_return(site, f"pull {number} of host2, a {role}", unplugged("host2", interface="eth0"), {1: SLOW, 2: FENCED})
        site.await_health()


@with_three_gateways
@pytest.mark.parametrize("leaders", [("host1", "host3"), ("host2",)], ids=["follower", "leader"])
def test_a_standby_that_has_announced_the_router(quiet, leaders):
    """host2 loses host1 two seconds before host3, so it announces net2 before it is fenced."""
    skip_without_announcements()
    use_southbound_on(*leaders)
    site = quiet("host2")
    event = f"false claim of host2, with the leader on {'/'.join(leaders)}"
    with ExitStack() as repair, site.recovering(event, {1: SLOW, 2: 2 + FENCED}):
        repair.enter_context(separated("host1", "host2"))
        time.sleep(2)
        repair.enter_context(unplugged("host2", interface="eth0"))
    site.await_health()


@in_clusters
def test_the_gateways_lose_each_other(quiet):
    skip_without_announcements()
    site = quiet("host2")
    with separated("host1", "host2"):
        assert comes_true(lambda: "overlay_lost_chassis=host1" in host("host2").check_output("ovs-vsctl get Open_vSwitch . external_ids"))
        time.sleep(4)
    with site.recovering("the gateways have lost each other", SLOW):
        pass
    site.await_health()
