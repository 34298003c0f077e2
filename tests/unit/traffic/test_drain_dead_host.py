# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drains while the ovn-controller of hv1 does not respond. Its member stays online in the southbound database."""

from __future__ import annotations

import signal
from threading import Timer

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, InvalidInput, NotReached
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import network_backend
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway import chassis_membership, chassis_wait, drop_backends

from ...support.pki import filled
from .model import Request
from .test_pools import ADDRESSES, LONG, OUTSIDE, backend, balancer, servers, start

FIRST, REMOTE, SECOND = MEMBERS = "a1h10", "a1h11", "a1h12"
SHORT = 5


@pytest.fixture
def controller(world):
    """Deploy the pool, and return the process of hv1's ovn-controller."""
    start(world, balancer(members=MEMBERS))
    for member in MEMBERS:
        backend(world, member, "active")
    return world.fabric.chassis_of(REMOTE).controller.process


def connections(world):
    return {"nb_connection": [world.site.server.endpoint], "sb_connection": [world.fabric.southbound.endpoint]}


def evacuate(world):
    options = filled(chassis_membership.ARGUMENTS, name="hv1", state="evacuated", **connections(world))
    chassis_membership.run_chassis_membership(options, False)


def answering(world, name):
    return set(servers(world, [Request(OUTSIDE, "tcp", ADDRESSES[4], 80, f"{name}-{index}") for index in range(30)]).values())


def test_a_dead_host_blocks_a_drain_only_until_it_is_evacuated(world, controller, monkeypatch):
    for module in (chassis_wait, drop_backends):
        monkeypatch.setattr(module, "RESPONSE_TIME", 1)
    controller.kill()
    before = world.site.rows("Load_Balancer")
    with pytest.raises(NotReached, match=r"hv1.*overlay\.ovn\.evacuate") as caught:
        backend(world, FIRST, "drained", wait_timeout=SHORT)
    assert caught.value.left == UNTOUCHED and world.site.rows("Load_Balancer") == before

    evacuate(world)
    assert [backend(world, FIRST, "drained")["changed"] for _run in range(2)] == [True, False]
    # A host that crashes after its evacuation leaves its member online.
    with pytest.raises(InvalidInput, match=f"drained: {FIRST}"):
        backend(world, SECOND, "drained")
    drop_backends.run_drop_backends(filled(drop_backends.ARGUMENTS, chassis=["hv1"], **connections(world)), False)
    backend(world, FIRST, "active")
    assert answering(world, "returned") == {FIRST, SECOND}
    backend(world, SECOND, "drained")
    assert answering(world, "drained") == {FIRST}


@LONG
def test_a_drain_waits_for_an_evacuated_host_that_is_only_slow(world, controller):
    evacuate(world)
    backend(world, FIRST, "drained")
    controller.send_signal(signal.SIGSTOP)
    Timer(3, controller.send_signal, [signal.SIGCONT]).start()
    backend(world, SECOND, "drained")
    assert len({row["nb_cfg"] for row in world.southbound("Chassis_Private", "name", "nb_cfg")}) == 1
    assert answering(world, "drained") == {REMOTE}


@LONG
def test_a_failure_after_the_write_reports_the_drain(world, controller, monkeypatch):
    def probe_and_crash(*arguments):
        dead = chassis_wait.probe_chassis(*arguments)
        controller.kill()
        return dead

    monkeypatch.setattr(network_backend, "probe_chassis", probe_and_crash)
    for state in ("drained", "active"):
        with pytest.raises(NotReached, match="hv1") as caught:
            backend(world, FIRST, state, wait_timeout=SHORT)
        assert f"{FIRST} is {state}" in caught.value.left
        assert ("10.0.1.10" in world.site.rows("Load_Balancer")[0]["ip_port_mappings"]) == (state == "active")


@LONG
def test_a_task_that_needs_no_southbound_database_or_no_change_still_passes(world, controller, short_path):
    evacuate(world)
    assert backend(world, FIRST, "drained", force=True, sb_connection=[f"unix:{short_path}/missing.sock"])["changed"]
    controller.kill()
    assert not backend(world, FIRST, "drained", wait_timeout=SHORT)["changed"]
