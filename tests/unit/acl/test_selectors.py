# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send packets that try to avoid the selectors of ACL rules, on one chassis and across two."""

from __future__ import annotations

import pytest

from ...support.fabric import Fabric
from ...support.frames import ACK, SYN
from ...support.probes import BROADCAST, Probe, link_local, misdelivered, probe
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, syn, uplinked
from .conftest import ALLOW, Site

pytestmark = pytest.mark.parametrize("flavor", ["lxd", "incus"])
ROUTER = network("a1")["bridge_hwaddr"]
LENIENT = {"security_acls_default_ingress_action": "allow", "security_acls_default_egress_action": "allow"}
SELECTORS = {1: "@internal", 2: "@external", 3: "named", 4: "@a1/a2"}


def neighbor_probes(one: dict, two: dict, port: int, is_delivered: bool) -> list[Probe]:
    """Return a probe for every way in which one NIC can address another."""
    variants = [
        {},
        {"source": "10.0.1.99"},
        {"source": "10.0.2.10"},
        {"source": "198.18.9.9", "source_mac": ROUTER},
        {"destination": "198.18.9.9"},
        {"source": link_local(one), "destination": link_local(two)},
        {"source": one["ipv6_address"], "destination": link_local(two)},
        BROADCAST,
        {"destination": "224.0.0.251", "destination_mac": "01:00:5e:00:00:fb"},
        {"destination_mac": ROUTER},
        {"destination_mac": ROUTER, "source": one["ipv4_routes"][0].replace("0/24", "5")},
        {"destination_mac": ROUTER, "destination": two["ipv4_routes"][0].replace("0/24", "5")},
    ]
    return [
        *(probe(one, two, is_delivered, port=port, **fields) for fields in variants),
        probe(one, two, False, port=port, source=one["ipv6_address"], destination=link_local(two), destination_mac=ROUTER),
    ]


def test_selectors_do_not_depend_on_the_addresses_that_an_instance_chooses(site: Site, fabric: Fabric, flavor: str) -> None:
    def rules(side: str) -> list[dict]:
        return [
            {"action": "drop", "protocol": "udp", "destination_port": [str(port)], side: [selector]} for port, selector in SELECTORS.items()
        ]

    filtered, *neighbors = (
        nic("a1", host, acl, ipv4_routes=[f"10.77.{host}.0/24"], **LENIENT) for host, acl in ((10, "filter"), (11, "named"), (12, "named"))
    )
    peer = nic("a2", 10)
    site.document(
        uplinks=[WAN],
        networks=[network(name, **uplinked(nat=False), port_security=False) for name in ("a1", "a2")],
        network_peers=[{"network": "a1", "target_network": "a2"}],
        network_acls=[{"name": "named"}, {"name": "filter", "flavor": flavor, "ingress": rules("source"), "egress": rules("destination")}],
    )
    for each in (filtered, peer, *neighbors):
        site.document(network_nics=[each])
    fabric.attach([filtered, peer, *neighbors])
    probes = [
        probe(OUTSIDE_HOST, filtered, False, source="10.77.11.5"),
        probe(OUTSIDE_HOST, filtered, False, source="fd42:10:1::1", destination=filtered["ipv6_address"]),
        probe(OUTSIDE_HOST, filtered, False, source=peer["ipv4_address"], destination_mac=network("a2")["bridge_hwaddr"]),
    ]
    for port, selector in SELECTORS.items():
        for other in neighbors:
            for ends in ((filtered, other), (other, filtered)):
                probes += neighbor_probes(*ends, port, selector in ("@external", "@a1/a2"))
        for other, matching in ((OUTSIDE_HOST, ["@external"]), (peer, ["@external", "@a1/a2"])):
            probes += [probe(*ends, selector not in matching, port=port) for ends in ((filtered, other), (other, filtered))]
        probes += [
            probe(filtered, OUTSIDE_HOST, selector != "@external", port=port, source=source)
            for source in ("10.0.1.99", "10.0.1.11", "10.77.10.5")
        ]
    assert misdelivered(fabric, probes) == []


def test_stateless_connections_work_beside_stateful_rules(site: Site, fabric: Fabric, flavor: str) -> None:
    stateless = [{"action": "allow-stateless"}]
    fast, mute, *others = nics = [nic("a1", 10, "fast"), nic("a1", 14, "mute"), nic("a1", 11), nic("a1", 12, "open")]
    acls = {
        "fast": {"ingress": stateless, "egress": stateless},
        "mute": {"ingress": stateless},
        "open": {"ingress": [ALLOW], "egress": [ALLOW]},
    }
    site.document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=False))],
        network_nics=nics,
        network_acls=[{"name": name, "flavor": flavor, **rules} for name, rules in acls.items()],
    )
    fabric.attach(nics)

    def is_answered(client: dict, server: dict, protocol: str, seconds: float) -> bool:
        number = fabric.connect(client["instance"], syn(client, server, 4, 80)._replace(protocol=protocol))
        assert fabric.wait(lambda: fabric.seen(number, SYN))
        fabric.send(server["instance"], fabric.seen(number, SYN)[0][1].accepted())
        return fabric.wait(lambda: fabric.seen(number, SYN | ACK), seconds)

    for protocol in ("tcp", "udp", "icmp"):
        for other in (*others, OUTSIDE_HOST):
            assert is_answered(other, fast, protocol, 10) and is_answered(fast, other, protocol, 10)
        assert not is_answered(others[0], mute, protocol, 0.1), "the replies need an egress rule"
        assert not is_answered(OUTSIDE_HOST, mute, protocol, 0.1)
