# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Default actions never block a network's DNS servers, and the exception opens nothing else."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.resolvers import RESOLVER_PRIORITY

from ...support.fabric import OUTSIDE
from ...support.long import rounds
from ...support.tenants import network, nic
from ..acl.comparison import snapshot
from ..document.conftest import Site
from . import world as world_module
from .model import REMOTE, Request
from .random_sites import UPLINK
from .test_cases import LONG
from .test_workloads import SWITCH, hold, site

EACH_FLAVOR = pytest.mark.parametrize("flavor", ["lxd", "incus"][: rounds(1, 2)])
INSIDE, LISTEN, ROUTED = ["10.0.1.10", "fd42:10:1::10"], "10.0.1.53", "10.0.8.53"
NICS = [nic("a1", 10, "closed"), nic("a1", 11, "closed")]
BALANCER = {
    "network": "a1",
    "listen_address": LISTEN,
    "pools": [
        {"name": each, "protocol": each, "target_port": 5000, "healthcheck": False, "instances": [{"name": "a1h10"}]}
        for each in ("tcp", "udp")
    ],
    "ports": [{"protocol": each, "listen_port": ["53"], "target_pool": each} for each in ("tcp", "udp")],
}


@pytest.fixture(autouse=True)
def serve_port_53(monkeypatch):
    monkeypatch.setattr(world_module, "PORTS", (53, 80, 5000))


def queries(sender, servers, port=53):
    return [Request(sender, protocol, server, port) for server in servers for protocol in ("udp", "tcp")]


def assert_traffic(world, allowed, blocked=()):
    """Assert that packets and reachability agree."""
    requests = [*allowed, *blocked]
    assert {each for each, answer in world.send(requests, set(allowed)).items() if answer} == set(allowed)
    findings = snapshot(world.fabric).evaluate(
        [
            {
                "from": [REMOTE[each.version] if each.sender == OUTSIDE else each.sender],
                "to": [each.address],
                "protocol": each.protocol,
                "port": each.port,
            }
            for each in requests
        ]
    )
    assert {each for each, finding in zip(requests, findings) if finding.is_met} == set(allowed)


@pytest.mark.each_release
@EACH_FLAVOR
def test_an_earlier_site_gains_its_resolvers_under_open_connections(world, database, flavor):
    servers, acl = [*INSIDE, *REMOTE.values()], {"name": "closed", "flavor": flavor}
    config = site(flavor, nat=False, dns_nameservers=servers, dns_mode="none")
    config |= {"network_acls": [acl], "network_nics": [*NICS, nic("a1", 12), nic("a1", 13)]}
    world.apply(**config)
    added = [row["_uuid"] for row in database.rows("ACL") if row["priority"] == RESOLVER_PRIORITY]
    database.nbctl(
        "remove", "Logical_Switch", SWITCH, "acls", *added, "--", "set", "Logical_Switch", SWITCH, "external_ids:overlay_format=5"
    )
    world.settle()
    paths = [*queries("a1h13", ["10.0.1.12", *REMOTE.values()], 80), *queries(OUTSIDE, ["10.0.1.13", "fd42:10:1::13"], 80)]
    streams = [Request(*each[:4], f"stream{number}") for number, each in enumerate(paths)]
    before = world.send(streams)
    assert not any(world.send(queries("a1h11", servers), set()).values())

    world.tell_all("flow", 0.5)
    assert world.apply(**config)["changed"]
    assert all(before.values()) and world.send(streams) == before
    world.tell_all("close")
    others = [*queries("a1h11", INSIDE, 80), *queries("a1h11", ["10.0.1.12"]), *queries(OUTSIDE, INSIDE)]
    assert_traffic(world, [*queries("a1h11", servers), *queries("a1h13", INSIDE)], others)

    world.apply(network_acls=[{**acl, "egress": [{"action": "reject", "protocol": "tcp", "destination_port": "53"}]}])
    assert_traffic(world, queries("a1h11", servers)[::2], queries("a1h11", servers)[1::2])


@LONG
@EACH_FLAVOR
def test_other_paths_to_a_resolver(world, flavor):
    def apply(servers, options=None, **resources):
        world.apply(
            networks=[network("a1", flavor=flavor, dns_nameservers=servers, **(options or {})), network("a2", flavor=flavor)], **resources
        )
        assert_traffic(world, queries("a1h11", servers), queries("a1h11", INSIDE, 80))

    acl = {"name": "closed", "flavor": flavor, "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "22"}]}
    peering = {"network": "a1", "target_network": "a2"}
    apply([*INSIDE, "10.0.2.10"], network_acls=[acl], network_nics=[*NICS, nic("a2", 10)], network_peers=[peering])
    apply([LISTEN], network_load_balancers=[BALANCER])
    apply(["10.0.1.54"], network_forwards=[{"network": "a1", "listen_address": "10.0.1.54", "target_address": INSIDE[0]}])
    hold(world.machines["a1h10"], [ROUTED])
    apply([ROUTED], network_nics=[{**NICS[0], "ipv4_routes": ["10.0.8.0/24"]}])
    world.machines["a1h11"].run(f"ip route add {INSIDE[0]} via 10.0.1.1")
    apply(INSIDE, {"ipv4_l3only": True})


def test_single_changes_update_the_rules(database):
    def allowed(**resources):
        tasks.apply(resources)
        assert tasks.info()["drift"] == []
        matches = [row["match"] for row in database.rows("ACL") if row["priority"] == RESOLVER_PRIORITY]
        return {each.partition("ip4.dst == ")[2].split()[0] for each in matches if "ip4.dst" in each} if matches else None

    tasks = Site(database.server)
    assert allowed(**site(), network_acls=[{"name": "closed"}], network_nics=[nic("a1", 10)]) is None
    assert allowed(network_nics=[{**each, "port_security": False} for each in NICS[1:]]) == set()
    assert allowed(uplinks=[{**UPLINK, "dns_nameservers": [LISTEN, ROUTED]}]) == {LISTEN}
    assert allowed(network_load_balancers=[BALANCER]) == {LISTEN, INSIDE[0]}
    assert allowed(network_nics=[nic("a1", 10, ipv4_address="10.0.1.20")]) == {LISTEN, "10.0.1.20"}
    assert allowed(network_load_balancers=[{**BALANCER, "state": "absent"}]) == {LISTEN}
    for options in ({"ipv4_routes": ["10.0.8.0/24"]}, {"ipv4_gateway": "10.0.1.11"}):
        assert allowed(network_nics=[nic("a1", 10, **options)]) == {LISTEN, ROUTED}
        assert allowed(network_nics=[nic("a1", 10)]) == {LISTEN}
    assert allowed(uplinks=[UPLINK]) == set()
    assert allowed(network_nics=[nic("a1", 11)]) is None
