# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drained, stopped and sticky members of a pool, with real sockets."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, NotReached

from ...support.fabric import OUTSIDE, wait_for_chassis
from ...support.long import rounds
from ...support.tenants import network, nic, uplinked
from ..acl.comparison import snapshot
from ..listeners.conftest import Tasks
from .model import Request
from .random_sites import UPLINK
from .world import PATIENCE

LONG = pytest.mark.long  # This file also runs with every release in make test-long.
ADDRESSES = {4: "198.18.1.200", 6: "fd42:18:1::200"}
MEMBERS = ("a1h11", "a1h12", "a1h13")
CLIENT = "a1h10"


def balancer(address=ADDRESSES[4], members=MEMBERS, port=80, **options):
    return {
        "network": "a1",
        "listen_address": address,
        "pools": [{"name": "web", "target_port": port, "instances": [{"name": each} for each in members], "healthcheck_interval": 1}],
        "ports": [{"protocol": "tcp", "listen_port": ["80"], "target_pool": "web"}],
        **options,
    }


def start(world, *balancers, nat=True):
    nics = [nic("a1", each) for each in range(10, 14)]
    config = {"networks": [network("a1", **uplinked(nat=nat))], "network_nics": nics, "network_load_balancers": list(balancers)}
    world.apply(uplinks=[UPLINK], **config)
    return config


def backend(world, instance, state, **options):
    given = {"network": "a1", "sb_connection": [world.fabric.southbound.endpoint], "wait_timeout": PATIENCE, **options}
    result = Tasks(world.site.server).backend(instance, state, **given)
    for chassis in set(map(world.fabric.chassis_of, world.machines)):
        chassis.appctl("revalidator/wait")
    return result


def servers(world, requests):
    return {request: answer and answer.split()[0] for request, answer in world.send(requests).items()}


def connections(name, count=12, address=ADDRESSES[4]):
    return [Request(sender, "tcp", address, 80, f"{name}-{address}-{index}") for sender in (OUTSIDE, CLIENT) for index in range(count)]


@pytest.mark.parametrize(("version", "nat"), [(4, True), (6, False), (4, False), (6, True)][: rounds(1, 4)])
def test_a_drained_member_keeps_its_connections_and_gets_no_new_ones(world, version, nat):
    address, (first, second) = ADDRESSES[version], MEMBERS[:2]
    config = start(world, balancer(address, [first, second]), nat=nat)
    opened = servers(world, connections("open", address=address))
    assert {(each.sender, server) for each, server in opened.items()} == {
        (one, two) for one in (OUTSIDE, CLIENT) for two in (first, second)
    }

    assert backend(world, first, "drained")["load_balancers"] == [address]
    assert not world.site.document(uplinks=[UPLINK], **{**config, "network_nics": []})["changed"]
    assert set(servers(world, connections("new", address=address)).values()) == {second}
    assert servers(world, list(opened)) == opened
    assert all(each.is_met for each in snapshot(world.fabric).evaluate([{"from": [OUTSIDE, CLIENT], "to": [address], "port": 80}]))
    with pytest.raises(InvalidInput) as caught:
        backend(world, second, "drained")
    assert [fault.path for fault in caught.value.faults] == ["instance"]

    backend(world, first, "active")
    assert {row["status"] for row in world.southbound("Service_Monitor", "ip", "status")} == {"online"}
    assert set(servers(world, connections("later", address=address)).values()) == {first, second}
    assert servers(world, list(opened)) == opened


@LONG
def test_returning_a_member_that_does_not_listen_fails(world):
    start(world, balancer())
    backend(world, MEMBERS[0], "drained")
    world.machines[MEMBERS[0]].call("serve", [])
    with pytest.raises(NotReached, match="10.0.1.11"):
        backend(world, MEMBERS[0], "active", wait_timeout=5)
    assert set(servers(world, connections("new")).values()) == set(MEMBERS[1:])


@pytest.mark.parametrize("version", [4, 6][: rounds(1, 2)])
def test_session_affinity_moves_only_the_clients_of_a_drained_member(world, version):
    address, outside = ADDRESSES[version], world.machines[OUTSIDE]
    try:
        start(world, balancer(address, session_affinity=True))
    except InvalidInput as exc:
        assert version == 6 and [fault.path for fault in exc.faults] == ["network_load_balancers[0].session_affinity"]
        assert not world.site.rows("Logical_Switch")
        return
    clients = [f"198.18.1.{each}" if version == 4 else f"fd42:18:1::{each}" for each in range(20, 36)]
    outside.run("; ".join(f"ip address add {each} dev eth0{' nodad' * (version == 6)}" for each in clients))

    def assignment(name):
        found = {}
        for client in clients:
            outside.run(f"ip route replace {address} dev eth0 src {client}")
            (found[client],) = set(servers(world, [Request(OUTSIDE, "tcp", address, 80, f"{name}{client}-{n}") for n in range(2)]).values())
        return found

    before = assignment("before")
    assert set(before.values()) == set(MEMBERS)
    for member in MEMBERS[: rounds(1, 3)]:
        backend(world, member, "drained")
        during = assignment(member)
        assert set(during.values()) == set(MEMBERS) - {member}
        assert {each for each in clients if during[each] != before[each]} == {each for each in clients if before[each] == member}
        backend(world, member, "active")
    assert assignment("after") == before


def test_a_member_that_was_never_started_gets_no_connections(world):
    tasks, stopped = Tasks(world.site.server), nic("a1", 15)
    start(world)
    world.site.document(network_nics=[stopped])
    for port in (80, 81)[: rounds(1, 2)]:
        given = {**balancer(members=[MEMBERS[0], stopped["instance"]], port=port), "sb_connection": [world.fabric.southbound.endpoint]}
        assert tasks.balancer(**given)["dropped_backends"] == [f"10.0.1.15 port {port}/tcp"]
        assert not tasks.balancer(**given)["changed"]
        wait_for_chassis(world.fabric.northbound)
        assert set(servers(world, connections(port, 6)).values()) == {MEMBERS[0]}
    world.apply(network_nics=[stopped])
    assert set(servers(world, connections("started", 8)).values()) == {MEMBERS[0], stopped["instance"]}


@LONG
def test_a_nested_member_returns_when_its_parent_starts(world):
    """A UDP backend passes its health check by not answering."""
    parent = nic("a1", 15)
    nested = {**nic("a1", 17), "instance": parent["instance"], "name": "eth1", "nested": "eth0", "vlan": 5}
    start(world)
    world.site.document(network_nics=[parent, nested])
    given = balancer(members=[MEMBERS[0], parent["instance"]], sb_connection=[world.fabric.southbound.endpoint])
    for each in (*given["pools"], *given["ports"]):
        each["protocol"] = "udp"
    assert Tasks(world.site.server).balancer(**given)["dropped_backends"] == ["10.0.1.15 port 80/udp", "10.0.1.17 port 80/udp"]
    world.fabric.attach([parent])
    world.settle()
    assert {row["ip"]: row["status"] for row in world.southbound("Service_Monitor", "ip", "status")}["10.0.1.17"] == "online"


@pytest.mark.each_release
def test_a_pool_survives_an_enlarged_subnet(world):
    config = start(world, balancer(members=MEMBERS[:1]))
    world.apply(networks=[{**config["networks"][0], "ipv4_address": "10.0.1.1/22"}])
    world.machines[MEMBERS[0]].run("ip neighbor flush dev eth0")
    for stopped in ({(MEMBERS[0], 80)}, set()):  # only a working health check reports both changes
        world.model.stopped = stopped
        world.settle()
    assert set(servers(world, connections("grown", 2)).values()) == {MEMBERS[0]}
