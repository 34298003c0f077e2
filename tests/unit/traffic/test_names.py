# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Instances on two chassis resolve the names of their peers, forwards and load balancers, without an uplink or a DNS server."""

from __future__ import annotations

import shutil
import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.tenants import network, nic
from ..acl.comparison import snapshot
from .test_cases import GETADDRINFO
from .world import World

GLIBC = "getent -s dns ahosts"
PEERING = {"network": "a1", "target_network": "a2"}
BALANCER = {
    "network": "a2",
    "listen_address": "10.0.2.200",
    "dns_names": ["pg"],
    "pools": [{"name": "db", "target_port": 5432, "healthcheck": False, "instances": [{"name": "a2h11"}]}],
    "ports": [{"protocol": "tcp", "listen_port": ["5432"], "target_pool": "db"}],
}


def start(world: World, **client_options: object) -> None:
    world.apply(
        networks=[network("a1", **client_options), network("a2")],
        network_peers=[PEERING],
        network_nics=[nic("a1", 10), nic("a1", 11), nic("a2", 11, dns_names=["primary"])],
        network_load_balancers=[BALANCER],
    )


def resolve(world: World, instance: str, name: str, client: str = GLIBC) -> set[str]:
    return set(world.machines[instance].resolve(name, world.model.nics[instance]["guest_config"], client))


@pytest.mark.each_release
def test_a_peer_connects_by_name(world):
    start(world)
    for client in ("a1h10", "a1h11"):
        assert resolve(world, client, "a2h11.a2.ovn") == resolve(world, client, "Primary.a2.ovn") == {"10.0.2.11", "fd42:10:2::11"}
        (address,) = resolve(world, client, "pg.a2.ovn")
        assert address == "10.0.2.200" and world.answer(client, "tcp", address, 5432).startswith("a2h11")
    assert resolve(world, "a2h11", "pg") == {"10.0.2.200"}
    assert resolve(world, "a1h10", "a1h11.a1.ovn") == resolve(world, "a2h11", "a1h11.a1.ovn") == {"10.0.1.11", "fd42:10:1::11"}
    assert resolve(world, "a1h10", "10.0.2.11 | cut -d\\  -f2- | xargs", "getent -s dns hosts") == {"a2h11.a2.ovn"}

    expectations = [{"from": ["a1h10.a1.ovn"], "to": [name], "port": 5432} for name in ("pg.a2.ovn", "PRIMARY.a2.ovn.", "a2h11.a2.ovn")]
    assert [each.is_met for each in snapshot(world.fabric).evaluate(expectations)] == [True] * 3
    with pytest.raises(InvalidInput, match=r"'pg\.a2\.ovn'"):
        snapshot(world.fabric).evaluate([{"from": ["a1h10"], "to": ["pg.ovn"]}])
    world.apply(network_peers=[{**PEERING, "state": "absent"}])
    assert [each.is_met for each in snapshot(world.fabric).evaluate(expectations)] == [False] * 3


@pytest.mark.long
@pytest.mark.each_release
@pytest.mark.skipif(not shutil.which("musl-gcc"), reason="needs musl-tools")
def test_musl_resolves_the_names_of_a_peer_until_the_peering_ends(world, tmp_path):
    musl = str(tmp_path / "resolve")
    subprocess.run(["musl-gcc", "-static", "-o", musl, "-xc", "-"], input=GETADDRINFO, text=True, check=True)
    start(world, dns_ipv4_mapped=True)
    for client in ("a1h10", "a1h11"):
        assert resolve(world, client, "pg.a2.ovn", musl) == {"10.0.2.200"}
        assert resolve(world, client, "a2h11.a2.ovn", musl) & {"10.0.2.11", "fd42:10:2::11"}
    assert not resolve(world, "a1h10", "a2h11.ovn", musl)
    world.apply(network_peers=[{**PEERING, "state": "absent"}])
    assert not resolve(world, "a1h10", "a2h11.a2.ovn", musl)
