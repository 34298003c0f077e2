# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Forwards and load balancers complete a TCP handshake from every place that their documentation promises."""

from __future__ import annotations

from itertools import product

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.fabric import Fabric
from ...support.frames import ACK, SYN
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, syn, uplinked
from ..acl.conftest import Site

# Neither is on the gateway: crossing two routers and both switches on one chassis exceeds the recirculation limit of the userspace datapath.
DEFAULT_TARGET, PORT_TARGET = nic("a1", 11), nic("a1", 13)
NEARBY = {
    "default target": DEFAULT_TARGET,
    "port target": PORT_TARGET,
    "neighbor": nic("a1", 12),
    "peer with NAT": nic("a2", 11),
    "peer with NAT, on the gateway": nic("a2", 10),
    "peer without NAT": nic("a3", 11),
}
CLIENTS = {**NEARBY, "other network": nic("b4", 11), "outside": OUTSIDE_HOST}
PREFIXES = {("internal", 4): "10.0.1.", ("internal", 6): "fd42:10:1::", ("external", 4): "198.18.1.", ("external", 6): "fd42:18:1::"}
# The end of the listen address, the listen port, and the NIC and port that must receive the connection.
SERVICES = {
    "default target": (200, 22, DEFAULT_TARGET, 22),
    "port": (200, 8080, PORT_TARGET, 80),
    "load balancer": (201, 8080, PORT_TARGET, 80),
}


def configuration(flavor: str) -> dict:
    forwards, balancers, listen = [], [], {"protocol": "tcp", "listen_port": ["8080"]}
    for (_place, version), prefix in PREFIXES.items():
        target = {"target_address": PORT_TARGET[f"ipv{version}_address"], "target_port": ["80"]}
        forwards.append(
            {
                "network": "a1",
                "listen_address": f"{prefix}200",
                "target_address": DEFAULT_TARGET[f"ipv{version}_address"],
                "ports": [{**listen, **target}],
            }
        )
        balancers.append(
            {
                "network": "a1",
                "listen_address": f"{prefix}201",
                "backends": [{"name": "one", **target}],
                "ports": [{**listen, "target_backend": ["one"]}],
            }
        )
    return {
        "uplinks": [WAN],
        "networks": [network(name, flavor=flavor, **uplinked(nat=name != "a3")) for name in ("a1", "a2", "a3", "b4")],
        "network_peers": [{"network": "a1", "target_network": name} for name in ("a2", "a3")],
        "network_nics": [each for each in CLIENTS.values() if each["network"]],
        "network_forwards": forwards,
        "network_load_balancers": balancers,
    }


def handshake(fabric: Fabric, client: dict, version: int, prefix: str, service: str) -> str:
    """Return "ok", or the step of the handshake that failed."""
    host, port, server, server_port = SERVICES[service]
    address = f"{prefix}{host}"
    number = fabric.connect(client["instance"], syn(client, server, version, port, address))
    expected = server["instance"], server[f"ipv{version}_address"], server_port

    def requests() -> list:
        return [each for interface, each in fabric.seen(number, SYN) if (interface, each.destination, each.port) == expected]

    def replies() -> list:
        return [(each.source, each.source_port) for interface, each in fabric.seen(number, SYN | ACK) if interface == client["instance"]]

    if not fabric.wait(requests, 5):
        return "request lost"
    fabric.send(server["instance"], requests()[0].accepted())
    fabric.wait(replies, 5)
    return "ok" if (address, port) in replies() else f"replies from {replies()}"


@pytest.mark.parametrize("flavor", ["lxd", "incus"])
def test_listen_addresses_answer_every_documented_client(northbound, fabric, flavor):
    config = configuration(flavor)
    Site(northbound).document(**config)
    fabric.attach(config["network_nics"])
    failures = [
        f"{name} to {place} IPv{version} {service}: {result}"
        for ((place, version), prefix), service in product(PREFIXES.items(), SERVICES)
        for name, client in (NEARBY if place == "internal" else CLIENTS).items()
        # A second attempt is allowed, because a router can lose a packet while it resolves its next hop.
        if handshake(fabric, client, version, prefix, service) != "ok"
        and (result := handshake(fabric, client, version, prefix, service)) != "ok"
    ]
    assert not failures, "\n".join(failures)


@pytest.mark.parametrize("flavor", ["lxd", "incus"])
def test_named_targets_answer_and_do_not_receive_the_ports_of_a_deleted_one(northbound, fabric, flavor):
    site, config, gone = Site(northbound), configuration(flavor), nic("a1", 20, port_security=False)
    for forward in config["network_forwards"]:
        forward.update(
            target_address=None,
            target_instance=DEFAULT_TARGET["instance"],
            ports=[
                {"protocol": "tcp", "listen_port": [port], "target_instance": target["instance"], "target_port": ["80"]}
                for port, target in (("8080", PORT_TARGET), ("8081", gone))
            ],
        )
    site.document(
        **{**config, "network_nics": [gone, {**PORT_TARGET, "ipv4_address": "10.0.1.99", "ipv6_address": "fd42:10:1::99"}, DEFAULT_TARGET]}
    )
    site.document(uplinks=[], network_nics=[{**gone, "state": "absent"}, *config["network_nics"]])
    fabric.attach(config["network_nics"])
    for client, version in product((OUTSIDE_HOST, NEARBY["neighbor"]), (4, 6)):
        prefix = PREFIXES["external", version]
        assert any(handshake(fabric, client, version, prefix, "port") == "ok" for _attempt in range(2))
        orphaned = fabric.connect(client["instance"], syn(client, gone, version, 8081, f"{prefix}200"))
        assert handshake(fabric, client, version, prefix, "default target") == "ok"
        assert not fabric.seen(orphaned, SYN)


@pytest.mark.parametrize("flavor", ["lxd", "incus"])
def test_peer_switches_follow_single_resource_tasks(northbound, flavor):
    site, config = Site(northbound), configuration(flavor)
    peering = config["network_peers"][:1]

    def attached_after(**task) -> set[str]:
        site.document(**{"uplinks": [], **task})
        names = {row["_uuid"]: row["name"] for row in site.rows("Load_Balancer")}
        (switch,) = (row for row in site.rows("Logical_Switch") if row["name"] == "overlay-a2-ls-int")
        return {names[uuid].split("-")[3] for uuid in switch["load_balancer"] if "." in names[uuid]}

    internal = {"10.0.1.200", "10.0.1.201"}
    assert attached_after(**config) == internal
    assert attached_after(network_peers=peering, state="absent") == set()
    assert attached_after(network_peers=peering) == internal
    assert attached_after(networks=[network("a2", flavor=flavor, **uplinked(nat=False))]) == {*internal, "198.18.1.200", "198.18.1.201"}
    assert attached_after(network_forwards=config["network_forwards"], state="absent") == {"10.0.1.201", "198.18.1.201"}
    assert attached_after(networks=config["networks"][1:2]) == {"10.0.1.201"}
    assert attached_after(networks=config["networks"][:1], state="absent", force=True) == set()


@pytest.mark.parametrize("address", ["198.18.1.0", "198.18.1.255"])
def test_network_and_broadcast_addresses_of_the_uplink_are_never_used(northbound, address):
    site = Site(northbound)
    site.document(uplinks=[{**WAN, "ipv4_routes": [f"{address}/32", "198.18.2.7/32"]}], networks=[network("a1", **uplinked(nat=True))])
    with pytest.raises(InvalidInput, match=address) as caught:
        site.document(network_forwards=[{"network": "a1", "listen_address": address}])
    assert [fault.path for fault in caught.value.faults] == ["network_forwards[0].listen_address"]
    site.document(network_forwards=[{"network": "a1", "listen_address": "0.0.0.0"}])
    assert [row["name"] for row in site.rows("Load_Balancer")] == ["overlay-a1-lb-198.18.2.7-tcp"]
