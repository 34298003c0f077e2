# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Packets of promiscuous and migrating NICs, each in its own provider network on a shared uplink."""

from __future__ import annotations

import subprocess
from itertools import count, product

import pytest

from ...support.fabric import Fabric
from ...support.frames import ACK, RST, TCP, Segment, parse
from ...support.tenants import nic, syn
from ..network.test_migration import RARP
from .conftest import ALLOW, Site
from .provider_sites import LAN, MACHINE, NETWORK
from .test_provider import WEB, are_met, frames

pytestmark = pytest.mark.each_release

NEAR, FAR = nic("a1", 10), nic("a1", 11)
FIREWALL = nic("a1", 20, "web", network="fw", security_promiscuous=True)
SNIFFER = nic("a1", 22, network="sniffer", security_promiscuous=True)
VM = nic("a1", 30, "web", network="vm", hwaddr="02:00:00:00:00:21")
EXTRA_MAC, UNKNOWN_MAC = "00:00:5e:00:01:01", "02:00:00:00:00:99"
NUMBERS = count(10000)


class FullSize(Segment):
    """A TCP segment in a packet of 1500 bytes."""

    def _around_checksum(self, number: int) -> tuple[bytes, bytes]:
        before, after = super()._around_checksum(TCP)
        return before, after + bytes(1440 if ":" in self.source else 1460)


def request(sender: dict, receiver: dict, version: int = 4, port: int = 80) -> Segment:
    number = next(NUMBERS)
    return syn({**sender, "network": "a1"}, {**receiver, "network": "a1"}, version, port)._replace(source_port=number, sequence=number)


def send(fabric: Fabric, sender: dict, segment: Segment, tags: tuple[int, ...] = ()) -> bytes:
    plain = segment.frame()
    frame = plain[:12] + b"".join(b"\x81\x00" + tag.to_bytes(2, "big") for tag in tags) + plain[12:]
    fabric.chassis_of(sender["instance"]).appctl("netdev-dummy/receive", sender["instance"], frame.hex())
    return frame


def has_received(fabric: Fabric, receiver: dict, frame: bytes) -> bool:
    """Return whether a frame has arrived, with any VLAN tags."""
    payload = frame[12:]
    while payload.startswith(b"\x81\x00"):
        payload = payload[4:]
    return any(payload in each for each in frames(fabric, receiver["instance"]))


def assert_passes(fabric: Fabric, sender: dict, receiver: dict, segment: Segment, tags: tuple[int, ...] = ()) -> bytes:
    frame = send(fabric, sender, segment, tags)
    assert fabric.wait(lambda: frame in frames(fabric, receiver["instance"])), (sender["instance"], segment, tags)
    return frame


def assert_no_resets(fabric: Fabric, *receivers: dict) -> None:
    fabric.wait(lambda: False, 0.3)
    segments = [parse(frame) for each in receivers for frame in frames(fabric, each["instance"])]
    assert not [each for each in segments if each and each.flags & RST]


def deploy(site: Site, fabric: Fabric, nics: list[dict], **uplink: object) -> dict:
    fabric.extend_uplink()
    names = dict.fromkeys(each["network"] for each in nics)
    result = site.document(
        uplinks=[{**LAN, **uplink}],
        networks=[{**NETWORK, "name": name} for name in names],
        network_acls=[{**WEB, "egress": [ALLOW, {"action": "reject", "protocol": "tcp", "destination_port": ["25"]}]}],
        network_nics=nics,
    )
    fabric.attach([{**each, "requested_chassis": each["requested_chassis"].partition(",")[0]} for each in nics])
    return result


def test_a_promiscuous_nic_has_several_macs_and_vlans_and_disturbs_nobody(site: Site, fabric: Fabric) -> None:
    deploy(site, fabric, [NEAR, FAR, FIREWALL, SNIFFER], vlan_tagged=["10", "12", "20-21"])
    blocked: list[tuple[dict, bytes]] = []
    for mac, tags, version in product((FIREWALL["hwaddr"], EXTRA_MAC), ((), (10,), (21,)), (4, 6)):
        guest = {**FIREWALL, "hwaddr": mac}
        blocked.append((FIREWALL, send(fabric, MACHINE, request(MACHINE, guest, version, 81), tags)))
        inbound = request(MACHINE, guest, version)
        assert_passes(fabric, MACHINE, FIREWALL, inbound, tags)
        assert_passes(fabric, FIREWALL, MACHINE, inbound.accepted(), tags)
    for neighbor in (NEAR, FAR):
        assert_passes(fabric, neighbor, FIREWALL, request(neighbor, {**FIREWALL, "hwaddr": EXTRA_MAC}))
        outbound = request(neighbor, MACHINE)
        both = [assert_passes(fabric, neighbor, MACHINE, outbound), assert_passes(fabric, MACHINE, neighbor, outbound.accepted())]
        blocked += product((FIREWALL, SNIFFER), both)
        # A neighbor neither sends nor receives tagged frames.
        blocked += product((MACHINE, SNIFFER), [send(fabric, neighbor, request(neighbor, MACHINE), (10,))])
        blocked.append((neighbor, send(fabric, SNIFFER, request(SNIFFER, neighbor), (10,))))
    # The bridge floods this to both promiscuous NICs, one of which has the default action reject.
    assert_passes(fabric, MACHINE, SNIFFER, request(MACHINE, {**NEAR, "hwaddr": UNKNOWN_MAC}, port=81))
    # This uplink's bridge filters no VLANs. The last frame has more tags than Open vSwitch parses.
    for tags, sender in product(((9,), (11,), (22,), (4095,), (0, 30), (1, 30), (10, 0, 0)), (FIREWALL, SNIFFER, MACHINE)):
        frame = send(fabric, sender, request(sender, {**NEAR, "hwaddr": UNKNOWN_MAC}), tags)
        # The bridge removes both tags from a LAN machine's frame with a priority tag.
        blocked += product((FIREWALL, SNIFFER, MACHINE), [] if (sender, tags[0]) == (MACHINE, 0) else [frame])
    # The reply to an allowed request must stay out of closed VLANs too.
    for tags in ((30,), (1, 30)):
        inbound = request(MACHINE, FIREWALL)
        assert_passes(fabric, MACHINE, FIREWALL, inbound, (10,))
        blocked.append((MACHINE, send(fabric, FIREWALL, inbound.accepted(), tags)))
    assert_no_resets(fabric, MACHINE, NEAR, FAR)
    assert not [(each["instance"], frame.hex()) for each, frame in blocked if has_received(fabric, each, frame)]

    mail = send(fabric, FIREWALL, request({**FIREWALL, "hwaddr": EXTRA_MAC}, MACHINE, port=25), (10,))
    assert fabric.wait(lambda: [each for each in map(parse, frames(fabric, FIREWALL["instance"])) if each and each.flags & RST])
    assert not has_received(fabric, MACHINE, mail)

    # Tasks that list only the uplink, and only the NIC.
    for task, closed, opened in (
        ({"uplinks": [{**LAN, "vlan_tagged": ["30"]}]}, (EXTRA_MAC, (10,)), (EXTRA_MAC, (30,))),
        ({"uplinks": [LAN]}, (EXTRA_MAC, (30,)), (EXTRA_MAC, ())),
        ({"network_nics": [{**FIREWALL, "security_promiscuous": False}]}, (EXTRA_MAC, ()), (FIREWALL["hwaddr"], ())),
    ):
        site.document(**task)
        fabric.attach([])
        frame = send(fabric, FIREWALL, request({**FIREWALL, "hwaddr": closed[0]}, MACHINE), closed[1])
        assert_passes(fabric, FIREWALL, MACHINE, request({**FIREWALL, "hwaddr": opened[0]}, MACHINE), opened[1])
        assert not has_received(fabric, MACHINE, frame)


@pytest.mark.long
def test_a_mac_address_that_leaves_a_promiscuous_nic_becomes_reachable(site: Site, fabric: Fabric) -> None:
    def sbctl(command: str) -> str:
        return subprocess.check_output(["ovn-sbctl", f"--db={fabric.southbound.endpoint}", *command.split()], text=True)

    def is_reachable() -> bool:
        frame = send(fabric, SNIFFER, request(SNIFFER, {**MACHINE, "hwaddr": EXTRA_MAC}))
        return fabric.wait(lambda: has_received(fabric, MACHINE, frame), 0.5)

    warnings = str(deploy(site, fabric, [SNIFFER]).get("warnings"))
    (port,) = (row for row in site.rows("Logical_Switch_Port") if not row["type"])
    (switch,) = site.rows("Logical_Switch")
    assert_passes(fabric, SNIFFER, MACHINE, request({**SNIFFER, "hwaddr": EXTRA_MAC}, MACHINE))
    learns = "lsp_learn_fdb" not in port["options"]
    assert fabric.wait(lambda: EXTRA_MAC in sbctl("list FDB"), 10 if learns else 1) == learns
    fabric.attach([])
    assert_passes(fabric, MACHINE, SNIFFER, request({**MACHINE, "hwaddr": EXTRA_MAC}, SNIFFER))
    assert is_reachable() != learns
    assert ("--all destroy FDB" in warnings) != ("fdb_age_threshold" in switch["other_config"])
    if "fdb_age_threshold" not in switch["other_config"]:
        sbctl("--all destroy FDB")
    assert fabric.wait(is_reachable, 75)


@pytest.mark.parametrize(
    "place",
    [{"migrate_to": "hv1"}, pytest.param({"requested_chassis": "hv0,hv1", "security_promiscuous": True}, marks=pytest.mark.long)],
    ids=["migrate_to", "promiscuous with a host list"],
)
def test_full_size_packets_and_connections_follow_a_migration(site: Site, fabric: Fabric, place: dict) -> None:
    def assert_connected(closed_ports: tuple[int, ...] = (81,)) -> None:
        closed = []
        for peer, version in product((MACHINE, NEAR, FAR), (4, 6)):
            closed += [send(fabric, peer, request(peer, VM, version, port)) for port in closed_ports]
            for sender, receiver in ((VM, peer), (peer, VM)):
                segment = FullSize(*request(sender, receiver, version))
                assert len(assert_passes(fabric, sender, receiver, segment)) == 1514
                assert_passes(fabric, receiver, sender, FullSize(*segment.accepted()))
        # Each direction of a connection that was opened on the first host.
        sequence = next(sequences)
        assert_passes(fabric, MACHINE, VM, FullSize(*opened._replace(sequence=sequence, acknowledged=2, flags=ACK)))
        assert_passes(fabric, VM, MACHINE, opened.accepted()._replace(sequence=2, acknowledged=sequence + 1460, flags=ACK))
        assert_no_resets(fabric, MACHINE, NEAR, FAR)
        assert not any(has_received(fabric, VM, frame) for frame in closed)

    is_announced = "Before OVN 24.09" in str(deploy(site, fabric, [NEAR, FAR, {**VM, **place}]).get("warnings"))
    if is_announced and not place.get("security_promiscuous"):
        site.document(network_nics=[{**VM, **place, "port_security": True}])  # drops the announcements
    opened = request(MACHINE, VM)
    sequences = count(opened.sequence + 1, 1460)
    assert_passes(fabric, MACHINE, VM, opened)
    assert_passes(fabric, VM, MACHINE, opened.accepted())
    moved = {**VM, "requested_chassis": "hv1"}
    fabric.attach([moved])
    fabric.attach([VM])
    assert_connected()

    fabric.attach([moved])
    fabric.chassis_of(VM["instance"]).appctl("netdev-dummy/receive", VM["instance"], RARP)
    repeated = request(MACHINE, VM)
    assert fabric.wait(lambda: has_received(fabric, VM, send(fabric, MACHINE, repeated)), 30)
    if place.get("security_promiscuous"):
        # The guest stays silent. If the first host announces the port, the test waits until that ends, as the warning says.
        fabric.wait(lambda: False, 35 if is_announced else 5)
        if not is_announced:
            assert_passes(fabric, MACHINE, VM, FullSize(*request(MACHINE, VM)))
    assert_connected()

    site.document(network_nics=[moved])
    fabric.attach([moved])
    assert_connected(closed_ports=())
    # With one host, the NIC rejects again.
    number = fabric.connect(MACHINE["instance"], request(MACHINE, VM, port=81))
    assert fabric.wait(lambda: fabric.seen(number, RST | ACK))


def test_expectations_follow_packets_between_the_networks_of_an_uplink(site: Site, fabric: Fabric) -> None:
    deploy(site, fabric, [NEAR, FIREWALL, {**VM, "migrate_to": "hv1"}], vlan_tagged=["10"])
    works, blocked = {"port": 80}, {"port": 81, "reachable": False}
    pairs = [*product(("a1h10", "10.0.1.2", "outside"), ("a1h20", "a1h30")), ("a1h20", "a1h30"), ("a1h30", "a1h20")]
    met = [(*pair, options) for pair in pairs for options in (works, blocked)]
    met += [("a1h20", target, options) for target in ("a1h10", "outside") for options in (works, {"port": 25, "reachable": False})]
    assert [each for each, is_met in zip(met, are_met(fabric, *met)) if not is_met] == []
    assert are_met(fabric, ("a1h20", "a1h10", blocked), ("a1h10", "a1h30", {"port": 81})) == [False, False]
    # A NIC of another network can also use link-local and multicast addresses.
    for destination, protocol in (("fe80::/64", "tcp"), ("224.0.0.251", "udp")):
        site.acl("web", ingress=[{**ALLOW, "destination": [destination]}])
        fabric.attach([])
        assert are_met(fabric, *(("a1h10", target, {**blocked, "protocol": protocol}) for target in ("a1h20", "a1h30"))) == [False, False]
