# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Port security and shared addresses: packets, validation and removal."""

from __future__ import annotations

import struct
from ipaddress import ip_address

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.fabric import Fabric
from ...support.probes import BROADCAST, link_local, misdelivered, probe
from ...support.tenants import network, nic
from .conftest import ALLOW, Site

VIP = "10.0.1.2"


def advertisement(sender: dict, lifetime: int) -> bytes:
    """Return the smallest possible router advertisement. OVN does not verify its checksum."""
    ethernet = bytes.fromhex(f"333300000001{sender['hwaddr'].replace(':', '')}86dd")
    header = struct.pack("!IHBB", 6 << 28, 16, 58, 255) + ip_address(link_local(sender)).packed + ip_address("ff02::1").packed
    return ethernet + header + struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, lifetime, 0, 0)


@pytest.mark.each_release
def test_a_secured_nic_can_use_only_its_own_addresses(site: Site, fabric: Fabric) -> None:
    options = {"ipv4_routes": ["10.77.0.0/24"], "shared_addresses": [VIP]}
    secured, exempt, receiver, peer = nics = [
        nic("a1", 10, "lb"),
        nic("a1", 12, port_security=False),
        nic("a1", 11),
        nic("a2", 11, "from-lb"),
    ]
    site.document(
        networks=[network("a1", port_security=True), network("a2")],
        network_peers=[{"network": "a1", "target_network": "a2"}],
        network_acls=[{"name": "lb", "egress": [ALLOW]}, {"name": "from-lb", "ingress": [{**ALLOW, "source": ["lb"]}]}],
        network_nics=nics,
    )
    site.document(network_nics=[{**secured, **options}])
    fabric.attach(nics)
    local = {"source": link_local(secured), "destination": link_local(receiver)}
    own = [{}, {"source": VIP}, {"source": "10.77.0.5"}]
    forged = [
        {"source": exempt["ipv4_address"]},
        {"source": "10.0.1.99"},
        {"source_mac": "02:00:00:00:00:99"},
        {**local, "source": "fe80::99"},
        {**local, "source": "fd42:10:1::99"},
        {**BROADCAST, "port": 68},
        {"port": 68},
        {**local, "port": 546},
    ]
    assert (
        misdelivered(
            fabric,
            [
                *(probe(secured, receiver, True, **fields) for fields in (*own, local, BROADCAST)),
                *(probe(secured, peer, True, **fields) for fields in own),
                probe(exempt, peer, False),
                *(probe(sender, receiver, sender is exempt, **fields) for sender in (secured, exempt) for fields in forged),
            ],
        )
        == []
    )

    capture = fabric.chassis_of(receiver["instance"]).folder / f"{receiver['instance']}.pcap"
    for lifetime in range(8):
        for sender in (secured, exempt):
            fabric.chassis_of(sender["instance"]).appctl("netdev-dummy/receive", sender["instance"], advertisement(sender, lifetime).hex())
        fabric.wait(lambda: False, 0.1)
        if lifetime == 4:  # a change to the group must not refill the meter
            site.document(network_nics=[nic("a1", 14)])
            fabric.attach([nic("a1", 14)])
    assert fabric.wait(lambda: advertisement(exempt, 7) in capture.read_bytes())
    assert not any(advertisement(secured, lifetime) in capture.read_bytes() for lifetime in range(1, 8))  # the meter passes the first


@pytest.mark.parametrize("kind", ["networks", "network_nics"])
def test_disabling_the_options_restores_the_rows(site: Site, kind: str) -> None:
    config = {"networks": [network("a1", port_security=False)], "network_nics": [nic("a1", 10), nic("a1", 11)]}
    options = {"port_security": True, **({"shared_addresses": [VIP]} if kind == "network_nics" else {})}
    site.document(**config)
    before = site.dump(), site.rows("Logical_Switch")
    enabled = {**config, kind: [{**each, **options} for each in config[kind]]}
    for resource in enabled[kind]:
        assert site.document(**{kind: [resource]})["changed"]
    assert len(site.meters()) == 1 and not site.document(**enabled)["changed"]
    for resource in config[kind]:
        site.document(**{kind: [resource]})
    assert (site.dump(), site.rows("Logical_Switch")) == before


def test_deleting_the_last_secured_nic_deletes_the_filters(site: Site) -> None:
    site.document(networks=[network("a1", port_security=False)], network_nics=[nic("a1", 10, port_security=True)])
    site.document(network_nics=[nic("a1", 10, state="absent")])
    assert site.meters() == [] and site.groups() == {"overlay_a1"}


def test_port_security_of_another_tool_is_kept(site: Site) -> None:
    config = {"networks": [network("a1")], "network_nics": [nic("a1", 10, port_security=False)]}
    site.document(**config)
    site.write(op.update("Logical_Switch_Port", [["type", "==", ""]], {"port_security": "02:00:00:00:a1:10"}))
    assert not site.document(**config)["changed"]


def test_a_shared_address_is_reserved(site: Site) -> None:
    site.document(networks=[network("a1")], network_nics=[nic("a1", 10, shared_addresses=[VIP])])
    site.document(network_nics=[{"network": "a1", "instance": "auto"}])
    (addresses,) = next(row["addresses"] for row in site.rows("Logical_Switch_Port") if "auto" in row["name"])
    assert addresses.split()[1] == "10.0.1.3"
    for kind, option, resource in (
        ("network_nics", "ipv4_address", nic("a1", 11)),
        ("network_forwards", "listen_address", {"network": "a1"}),
    ):
        with pytest.raises(InvalidInput) as error:
            site.document(**{kind: [{**resource, option: VIP}]})
        assert [fault.path for fault in error.value.faults] == [f"{kind}[0].{option}"]


@pytest.mark.parametrize(
    ("of_network", "of_nic", "path"),
    [
        *(
            ({}, {"shared_addresses": [text]}, "shared_addresses[0]")
            for text in ("10.0.1.1", "10.0.1.10", "10.0.1.255", "10.0.2.5", "10.0.1.5/24")
        ),
        ({"ipv4_l3only": True}, {"shared_addresses": [VIP]}, "shared_addresses[0]"),
        ({"port_security": True}, {"security_promiscuous": True}, "port_security"),
        ({"ipv4_dhcp": False}, {"port_security": True, "ipv4_address": None, "ipv6_address": None}, "port_security"),
    ],
)
def test_unusable_options_are_rejected(site: Site, of_network: dict, of_nic: dict, path: str) -> None:
    with pytest.raises(InvalidInput) as error:
        site.document(networks=[network("a1", **of_network)], network_nics=[nic("a1", 10, **of_nic)])
    assert [fault.path for fault in error.value.faults] == [f"network_nics[0].{path}"]


def test_an_exempted_nic_leaves_the_filters_of_its_network(site: Site) -> None:
    site.document(networks=[network("a1", port_security=True)], network_nics=[nic("a1", 10), nic("a1", 11)])
    site.document(network_nics=[nic("a1", 11, port_security=False)])
    (secured,) = [row for row in site.rows("Logical_Switch_Port") if row["port_security"]]
    (group,) = [row for row in site.rows("Port_Group") if row["name"].startswith("port_security")]
    assert "10.0.1.10" in min(secured["port_security"]) and group["ports"] == {secured["_uuid"]}
    filters = " ".join(row["match"] for table in ("ACL", "QoS") for row in site.rows(table) if group["name"] in row["match"])
    assert all(match in filters for match in ("udp.dst == 68", "udp.dst == 546", "icmp6.type == 134"))
