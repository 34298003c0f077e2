# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Traffic that once failed although the rows looked right and reachability passed."""

from __future__ import annotations

import shutil
import subprocess
import time
from dataclasses import replace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health.daemons import find_daemon
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host import udp_flush

from ...support.fabric import OUTSIDE
from ...support.long import rounds
from ...support.tenants import network, nic, uplinked
from ..acl.comparison import snapshot
from ..modules import test_role_network as role
from .model import REMOTE, Request
from .random_sites import CHECKED_PORT, FAST_CHECKS, GUARD, UPLINK
from .world import PATIENCE, Machine

FLAVORS = pytest.mark.parametrize("flavor", ["lxd", "incus"][: rounds(1, 2)])
LONG = pytest.mark.long  # This file also runs with every release in make test-long.
ADDRESS = "198.18.1.200"
GETADDRINFO = """
#include <netdb.h>
#include <stdio.h>
int main(int argc, char **argv) {
    struct addrinfo *found;
    char text[64];
    return getaddrinfo(argv[1], 0, 0, &found) || getnameinfo(found->ai_addr, found->ai_addrlen, text, 64, 0, 0, NI_NUMERICHOST) || puts(text) < 0;
}
"""


def start(world, nics, flavor="lxd", **resources):
    return world.apply(uplinks=[UPLINK], networks=[network("a1", **uplinked(nat=True), flavor=flavor)], network_nics=nics, **resources)


def forward(**options):
    return [{"network": "a1", "listen_address": ADDRESS, **options}]


def test_an_earlier_floating_ip_is_corrected_under_open_connections(world, database):
    name, floating = f"overlay-a1-lb-{ADDRESS}", forward(target_address="10.0.1.11")
    start(world, [nic("a1", 10), nic("a1", 11, ipv4_address_external=ADDRESS)], network_forwards=floating)
    database.nbctl("lb-del", f"{name}-default", "--", "set", "Load_Balancer", f"{name}-tcp", f"vips:{ADDRESS}=10.0.1.11")
    world.settle()
    outbound = Request("a1h11", "tcp", REMOTE[4], 80)
    (finding,) = snapshot(world.fabric).evaluate([{"from": ["a1h11"], "to": [OUTSIDE], "port": 80}])
    assert bool(world.send([outbound], {outbound} if finding.is_met else set())[outbound]) == finding.is_met
    streams = [Request(sender, "tcp", ADDRESS, 80, "open") for sender in (OUTSIDE, "a1h10", "a1h11")]
    before = world.send(streams)
    world.tell_all("flow", 0.2)
    assert world.apply(network_forwards=floating)["changed"]
    assert all(before.values()) and world.send(streams) == before
    assert world.answer(*outbound) == f"outside 80 {ADDRESS}"


@FLAVORS
def test_udp_streams_follow_the_target_and_the_source_address(world, flavor):
    def receivers():
        return world.answer(OUTSIDE, "udp", ADDRESS, 80, "in").split()[0], world.answer("a1h11", "udp", REMOTE[4], 80, "out").split()[2]

    start(world, [nic("a1", 10), nic("a1", 11)], flavor, network_forwards=forward(target_instance="a1h10"))
    assert receivers() == ("a1h10", "198.18.1.100")
    world.apply(flush=False, network_forwards=forward(target_instance="a1h11"))
    assert receivers() == ("a1h11", "198.18.1.100")
    world.tell_all("flow", 0.1)
    world.apply(
        network_forwards=forward(target_instance="a1h11", ports=[{"protocol": "udp", "listen_port": "80", "target_instance": "a1h10"}]),
        network_nics=[nic("a1", 11, ipv4_address_external=ADDRESS)],
    )
    assert receivers() == ("a1h10", ADDRESS)
    assert world.answer("a1h11", "udp", ADDRESS, 81, "hairpin")
    world.apply(network_forwards=forward(target_instance="a1h11"), network_nics=[nic("a1", 11)])
    assert receivers() == ("a1h11", "198.18.1.100") and world.answer("a1h11", "udp", ADDRESS, 81, "hairpin")


def test_a_flush_deletes_no_other_connection(world, monkeypatch):
    def tracked():
        return {line.partition(",")[0] for line in world.gateway.appctl("dpctl/dump-conntrack").splitlines() if f"dst={ADDRESS}," in line}

    start(world, [nic("a1", 10)], network_forwards=forward(target_instance="a1h10"))
    assert all(world.answer(OUTSIDE, protocol, ADDRESS, 80, protocol) for protocol in ("tcp", "udp"))
    options = {"streams": [{"destination": ADDRESS}], "nb_cfg": 0, "ovs_connection": [world.gateway.server.endpoint], "timeout": PATIENCE}
    for version, left in (("2.17.12", {"tcp", "udp"}), ("3.0.7", {"tcp", "udp"}), ("3.1.0", {"tcp"})):
        monkeypatch.setattr(udp_flush, "find_daemon", lambda *arguments, version=version: replace(find_daemon(*arguments), version=version))
        assert (version in str(udp_flush.run_udp_flush(options, False).get("warnings"))) == ("udp" in left)
        assert tracked() == left


@pytest.mark.long
def test_the_role_and_its_undo_move_udp_streams(world, tmp_path):
    start(world, [nic("a1", 10), nic("a1", 11)], network_forwards=forward(target_instance="a1h10"))
    site = role.Site(world.site.server, tmp_path)
    site.variables = {
        **{key: value for key, value in site.variables.items() if key.startswith(("ansible_", "ovn_northbound"))},
        "ovn_southbound_connection": [world.fabric.southbound.endpoint],
        "ovn_ovs_connection": [world.gateway.server.endpoint],
        "ovn_undo_dir": str(tmp_path / "undo"),
        "ovn_undo": "last",
        "ovn_undo_confirm": True,
        "ovn_network_forwards": forward(
            target_instance="a1h10", ports=[{"protocol": "udp", "listen_port": "80", "target_instance": "a1h11"}]
        ),
    }
    assert world.answer(OUTSIDE, "udp", ADDRESS, 80, "open").startswith("a1h10")
    world.tell_all("flow", 0.2)
    for tasks, receiver in (("main", "a1h11"), ("undo", "a1h10")):
        output = site.play([{"ansible.builtin.import_role": {"name": "overlay.ovn.network", "tasks_from": tasks}}])
        assert "ok: " in output.partition("UDP streams")[2].partition("TASK")[0], output
        assert world.answer(OUTSIDE, "udp", ADDRESS, 80, "open").startswith(receiver), output


@pytest.mark.each_release
def test_names_with_one_address_family_resolve_without_a_server(world):
    versions = (4, 6) if "options" in world.site.server.session().schema["DNS"].columns else (4,)
    for version in versions:
        name, other = f"a{version}", f"ipv{10 - version}_address"
        world.apply(
            networks=[network(name, **{other: "none"}, ipv6_dhcp_stateful=version == 6)], network_nics=[nic(name, 10, **{other: None})]
        )
        own = world.model.nics[f"{name}h10"]
        assert world.machines[own["instance"]].resolve(own["instance"], own["guest_config"]) == [own[f"ipv{version}_address"]]


@LONG
@pytest.mark.skipif(not shutil.which("musl-gcc"), reason="needs musl-tools")
def test_musl_resolves_names_without_ipv6(world, tmp_path):
    subprocess.run(["musl-gcc", "-static", "-o", tmp_path / "resolve", "-xc", "-"], input=GETADDRINFO, text=True, check=True)
    world.machines[OUTSIDE].call("serve_dns")
    for mapped, expected in ((False, []), (True, ["10.0.1.10"])):
        world.apply(
            uplinks=[UPLINK],
            network_nics=[nic("a1", 10, ipv6_address=None)],
            networks=[network("a1", **uplinked(nat=True), ipv6_address="none", ipv6_dhcp_stateful=False, dns_ipv4_mapped=mapped)],
        )
        assert world.machines["a1h10"].resolve("a1h10", world.model.nics["a1h10"]["guest_config"], str(tmp_path / "resolve")) == expected


@LONG
def test_a_replaced_gateway_is_learned(world, database):
    start(world, [nic("a1", 10)])
    assert database.row("Logical_Router")["options"]["mac_binding_age_threshold"] == "300"
    database.nbctl("set", "Logical_Router", "overlay-a1-lr", "options:mac_binding_age_threshold=8")
    assert not start(world, [nic("a1", 10)])["changed"]
    assert all(world.answer("a1h10", "tcp", address, 80) for address in REMOTE.values())
    world.machines[OUTSIDE].run(
        "ip link set eth0 address 02:00:00:00:fe:02; for router in 198.18.1.100 fd42:18:1::100; do "
        "ip neighbor replace $router lladdr 02:00:00:00:a1:01 dev eth0; done"
    )
    deadline = time.monotonic() + PATIENCE
    while not all(world.answer("a1h10", "tcp", address, 80) for address in REMOTE.values()):
        assert time.monotonic() < deadline


@LONG
def test_the_only_backend_stays_in_service_behind_an_acl_and_during_migration(world):
    pool = {"name": "web", "target_port": CHECKED_PORT, "instances": [{"name": "a1h11"}], **FAST_CHECKS}
    acl = {**GUARD, "ingress": [*GUARD["ingress"], {"action": "drop", "source": ["10.0.1.0/24"]}]}
    start(
        world,
        [nic("a1", 11, "guard")],
        network_acls=[acl],
        network_load_balancers=forward(pools=[pool], ports=[{"protocol": "tcp", "listen_port": "80", "target_pool": "web"}]),
    )
    assert world.southbound("Service_Monitor", "status") == [{"status": "online"}]
    assert any(ADDRESS in each for each in world.apply(network_nics=[nic("a1", 11, "guard", migrate_to="hv0")])["warnings"])
    moved = nic("a1", 11, "guard", requested_chassis="hv0")
    world.machines["a1h11"].run("ip link set eth0 down")
    world.fabric.attach([moved])
    world.machines["a1h11"] = Machine(world.fabric, "a1h11", moved["hwaddr"], world.stack)
    mac = moved["hwaddr"].replace(":", "")
    world.gateway.appctl("netdev-dummy/receive", "a1h11", f"ffffffffffff{mac}80350001080006040003" + f"{mac}00000000" * 2)  # RARP
    world.apply()
    assert not world.southbound("Service_Monitor", "status") and world.answer(OUTSIDE, "tcp", ADDRESS, 80)
    world.apply(network_nics=[moved])
    assert world.southbound("Service_Monitor", "status") == [{"status": "online"}] and world.answer(OUTSIDE, "tcp", ADDRESS, 80)


@LONG
def test_instances_reach_the_router_of_another_network_on_the_uplink(world):
    world.apply(
        uplinks=[UPLINK],
        networks=[network(name, **uplinked(nat=True)) for name in ("a1", "a2")],
        network_nics=[nic("a1", 10), nic("a1", 11)],
    )
    for name in world.model.nics:
        for version in (4, 6):
            world.machines[name].run(f"ping -c 1 -w 20 {world.model.networks['a2'][f'uplink_ipv{version}_address']}")


@pytest.mark.each_release
def test_only_unicast_from_the_uplink_gets_an_error_for_its_size(world):
    start(world, [nic("a1", 10)])
    outside = world.machines[OUTSIDE]

    def errors():
        counters = outside.run("nstat -asz IcmpInDestUnreachs Icmp6InPktTooBigs")
        return [int(line.split()[1]) for line in counters.splitlines()[1:]]

    def send(*targets):
        for each in targets:
            outside.run(f"ping -c 2 -i 0.2 -W 0.5 -M do -s 1450 {each}", check=False)

    send("-I eth0 239.1.1.1", "-I eth0 ff05::1234")
    assert errors() == [0, 0]
    deadline = time.monotonic() + PATIENCE
    while not all(errors()):
        send("198.18.1.100", "fd42:18:1::100")
        assert time.monotonic() < deadline
