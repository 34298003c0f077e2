# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Crash the host of a backend while the outside connects to its pool."""

from contextlib import contextmanager

import pytest
from carrier_lab import play
from hardware import powered_off
from lab import CHASSIS, host
from pool_lab import VARIABLES, activate_northd, answers, deploy, leaders, served_by

DROPPED = "port 8080/tcp on {} out of service"


@pytest.fixture(scope="module", autouse=True)
def _deployed():
    deploy()


@pytest.fixture
def follower():
    """A host that does not lead the southbound database, in a pool that works."""
    assert served_by(CHASSIS, 120)
    return next(name for name in ("host3", "host2") if name not in leaders("sb"))


@contextmanager
def stopped(unit, names):
    for name in names:
        host(name).check_output(f"systemctl stop {unit}")
    try:
        yield
    finally:
        for name in names:
            host(name).check_output(f"systemctl start {unit}")


def test_the_services_drop_the_backend_of_a_host_with_the_active_northd(follower):
    """The leader would keep the lock of ovn-northd for two minutes."""
    activate_northd(follower)
    with powered_off(follower):
        assert served_by(set(CHASSIS) - {follower}, 45)
    assert served_by(CHASSIS, 120)


def test_evacuate_drops_it_without_the_services(follower):
    options = (*VARIABLES, "-e", f"ovn_hosts={follower}")
    activate_northd(*leaders("sb"))
    with stopped("overlay-ovn-uplink-failover", set(CHASSIS) - {follower}), powered_off(follower):
        preview = play("evacuate.yml", *options, "--check").text
        assert DROPPED.format(follower) in preview, preview[-12000:]
        assert "timed" in answers()
        assert DROPPED.format(follower) in play("evacuate.yml", *options).text
        assert served_by(set(CHASSIS) - {follower})
    assert served_by(CHASSIS, 120)
    play("return_to_service.yml", *options)
