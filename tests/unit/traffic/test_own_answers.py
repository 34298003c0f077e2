# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What OVN answers or originates shows nothing private to the uplink or to another tenant. All test packets are well-formed."""

from __future__ import annotations

import re
import struct
from ipaddress import ip_address

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health.packets import Endpoints, _ip_packet, mac_number, solicitation
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.error_meter import UNADDRESSED_ERRORS
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.fabric import OUTSIDE, PCAP_HEADER, PCAP_RECORD, wait_for_chassis
from ...support.frames import ECHO, ICMP4, ICMP6, IPV4, IPV6, SYN, TCP, UDP
from ...support.northd import ovn_version
from ...support.probes import probe
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, uplinked
from ..acl.conftest import Site
from ..document.conftest import Site as Tasks
from ..document.test_format_update import make_older

# The actions that answer or originate a packet, with the kinds of packet that they produce. A flow that builds an answer from assignments
# appears under the name of its stage. For a new action, add a request to requests().
ANSWERING = {
    "arp": {"ARP request"},
    "nd_ns": {"solicitation"},
    "nd_na": {"advertisement"},
    "nd_na_router": {"advertisement"},
    "put_nd_ra_opts": {"router advertisement"},
    "put_dhcp_opts": {"DHCP"},
    "put_dhcpv6_opts": {"DHCPv6"},
    "dns_lookup": {"DNS"},
    "icmp4": {"time exceeded 4", "unreachable 4"},
    "icmp6": {"time exceeded 6", "unreachable 6"},
    "icmp4_error": {"too big 4"},
    "icmp6_error": {"too big 6"},
    "tcp_reset": {"reset"},
    "sctp_abort": {"abort"},
    "reject": {"reset", "unreachable 4", "unreachable 6"},
    "ls_in_arp_rsp": {"ARP reply"},
    "ls_in_dhcp_response": {"DHCP", "DHCPv6"},
    "ls_in_dns_response": {"DNS"},
    "lr_in_ip_input": {"ARP reply", "echo reply 4", "echo reply 6"},
    "lr_in_nd_ra_response": {"router advertisement"},
}
# The other actions only forward, translate, learn or consume a packet.
SILENT = """
    next output drop clone select log sample set_meter set_queue check_pkt_larger check_in_port_sec check_out_port_sec
    ct_next ct_clear ct_commit ct_commit_nat ct_commit_to_zone ct_dnat ct_dnat_in_czone ct_snat ct_snat_in_czone ct_snat_to_vip ct_lb_mark
    ct_state_save ct_nw_dst ct_ip6_dst ct_tp_dst ct_proto chk_lb_hairpin chk_lb_hairpin_reply chk_lb_aff commit_lb_aff
    get_arp put_arp lookup_arp lookup_arp_ip get_nd put_nd lookup_nd lookup_nd_ip mac_cache_use get_fdb put_fdb lookup_fdb
    push pop igmp handle_svc_check handle_dhcpv6_reply
"""
INSIDE_ONLY = {"DNS", "DHCP", "DHCPv6", "router advertisement"}
ON_LINK = {"ARP request", "ARP reply", "solicitation", "advertisement"}
ICMP_KINDS = {
    ICMP4: {0: "echo reply 4", 3: "unreachable 4", 11: "time exceeded 4"},
    ICMP6: {
        1: "unreachable 6",
        2: "too big 6",
        3: "time exceeded 6",
        129: "echo reply 6",
        134: "router advertisement",
        135: "solicitation",
        136: "advertisement",
    },
}
SCTP, MTU, FIRST_PORT = 132, 1300, 3999
MULTICAST = "01:00:5e:00:00:01"
# The sources of the requests to private addresses.
GUESSERS = ["198.19.0.2", "fd42:19::2"]
ROUTERS = {"a1": ["198.18.1.101", "fd42:18:1::101"], "c4": ["198.18.1.104", "fd42:18:1::104"]}
# a1 and c4 have NAT, and a2 is a peer without an uplink. The addresses of d5 are public, and b3 is the other tenant.
INSIDER, TENANT = nic("a1", 14), nic("b3", 10)
HIDDEN = [nic("a1", 10), nic("a1", 11, "closed"), nic("a1", 12, "closed"), INSIDER, nic("a2", 10), nic("c4", 10, "closed")]
# The last number of each listen address, with the NIC that gets the whole address.
FORWARDS = {200: HIDDEN[0], 201: HIDDEN[1], 202: HIDDEN[2], 204: HIDDEN[5]}


def both(subnet: int, host: int) -> list[str]:
    return [f"10.0.{subnet}.{host}", f"fd42:10:{subnet}::{host}"]


def public(host: int) -> list[str]:
    return [f"198.18.1.{host}", f"fd42:18:1::{host}"]


PRIVATE = [address for each in ((1, 1), (1, 10), (1, 11), (1, 12), (1, 200), (2, 1), (2, 10), (4, 1), (4, 10)) for address in both(*each)]


def full_site(shared_switch: bool) -> dict:
    def hidden(name: str, **options: object) -> dict:
        addresses = {f"volatile_network_ipv{version}_address": each for version, each in zip((4, 6), ROUTERS[name])}
        return network(name, **uplinked(nat=True), **addresses, bridge_mtu=MTU, bridge_multicast_snooping=True, **options)

    listeners = [(each, target) for host, target in FORWARDS.items() for each in public(host)] + [
        (each, HIDDEN[0]) for each in both(1, 200)
    ]
    pool = {"name": "web", "protocol": "tcp", "target_port": 80, "instances": ["a1h10"], "healthcheck": True}
    return {
        "uplinks": [{**WAN, "shared_switch": shared_switch}],
        "networks": [
            hidden("a1", bridge_multicast_relay=True),
            hidden("c4", flavor="incus"),
            network("a2"),
            network("b3", **uplinked(nat=True)),
            network("d5", **uplinked(nat=False)),
            {"name": "e6", "provider": WAN["name"]},
        ],
        "network_peers": [{"network": "a1", "target_network": "a2"}],
        "network_acls": [{"name": "closed", "egress": [{"action": "allow", "state": "logged"}]}],
        "network_nics": [*HIDDEN, TENANT, nic("d5", 10, port_security=True, limits_max="1Gbit", shared_addresses=["10.0.5.99"])],
        "network_forwards": [
            {"network": target["network"], "listen_address": address, "target_instance": target["instance"]}
            for address, target in listeners
        ],
        "network_load_balancers": [
            {
                "network": "a1",
                "listen_address": public(210)[0],
                "session_affinity": True,
                "pools": [pool],
                "ports": [{"protocol": "tcp", "listen_port": 80, "target_pool": "web"}],
            }
        ],
    }


def actions(fabric) -> set[str]:
    """Return the actions in the logical flows, and the stages that rewrite a source address outside the packets that an action creates."""
    with fabric.southbound.session() as session:
        flows = session.read([op.select("Logical_Flow", [], ["actions", "external_ids"])])[0]
    found = set()
    for flow in flows:
        text = re.sub(r"\([^()]*\)", "()", re.sub(r'"[^"]*"|/\*.*?\*/', "", flow["actions"]))
        found.update(re.findall(r"(?<![\w.:])([a-z]\w*) *[({]", text), re.findall(r"(?:^|[;{]) *([a-z]\w*) *(?=;)", text))
        if re.search(r"\b(ip[46]\.src|arp\.spa) (=|<->)|<-> (ip[46]\.src|arp\.spa)", re.sub(r"\{.*\}", "", text)):
            found.add(flow["external_ids"]["stage-name"])
    return found


def requests(sender: dict, mac: str, source: str, target: str, hops: int = 0) -> list[bytes]:
    """Return a frame for each action in ANSWERING. `hops` is the number of routers before the one that is tested."""
    ends, icmp = Endpoints(mac_number(sender["hwaddr"]), mac_number(mac), source, target), ICMP6 if ":" in target else ICMP4
    ping = bytes([ECHO[icmp][0], 0]), bytes(12)
    packets = [
        _ip_packet(source, target, icmp, *ping, ttl=hops + 1),
        _ip_packet(source, target, icmp, *ping, ttl=hops + 2),
        _ip_packet(source, target, UDP, struct.pack("!3H", 4000, 4000, 8), b""),
        _sctp_init(source, target),
    ]
    if icmp == ICMP6:
        packets.append(_ip_packet(source, "ff02::2", ICMP6, bytes([133, 0]), bytes(4)))
    ethernet = ends.echo(1, 100)[:12]
    return [
        *(ethernet + each for each in packets),
        ends.echo(1, 100),
        ends.echo(2, MTU + 50),
        ends.connect(4001, "tcp", 80),
        ends.dhcp(3),
        *(ends.query(4002 + number, name) for number, name in enumerate(["a1h10.ovn", "a2h10.a2.ovn", "c4h10.ovn", "d5h10.ovn"])),
        solicitation(ends.source_mac, target, source),
        ethernet + solicitation(ends.source_mac, target, source)[12:],
    ]


def _sctp_init(source: str, target: str) -> bytes:
    header, chunk = struct.pack("!HHI", 4000, 4000, 0), struct.pack("!BxHIIHHI", 1, 20, 1, 8192, 1, 1, 1)
    crc = 0xFFFFFFFF
    for byte in header + bytes(4) + chunk:
        crc ^= byte
        for dummy in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    payload = header + struct.pack("<I", crc ^ 0xFFFFFFFF) + chunk
    return _ip_packet(source, target, SCTP, b"", payload[2:])[: -len(payload)] + payload


def kind(frame: bytes) -> str | None:
    """Return the kind of a packet, in the words of ANSWERING."""
    if frame[12:14] not in (IPV4, IPV6):
        return {b"\x08\x06\x01": "ARP request", b"\x08\x06\x02": "ARP reply"}.get(frame[12:14] + frame[21:22])
    protocol, data = (frame[23], frame[34:]) if frame[12:14] == IPV4 else (frame[20], frame[54:])
    if protocol in ICMP_KINDS:
        return "too big 4" if (protocol, *data[:2]) == (ICMP4, 3, 4) else ICMP_KINDS[protocol].get(data[0])
    if protocol == UDP:
        return {53: "DNS", 67: "DHCP", 547: "DHCPv6"}.get(int.from_bytes(data[:2], "big"))
    return "reset" if protocol == TCP and data[13] & 4 else "abort" if protocol == SCTP and data[12] == 6 else None


def received(fabric, interface: str) -> list[bytes]:
    """Return all frames that an interface has received, except the answers to use_up_meters()."""
    data, offset, frames = (fabric.chassis_of(interface).folder / f"{interface}.pcap").read_bytes(), PCAP_HEADER, []
    while offset + PCAP_RECORD <= len(data):
        start = offset + PCAP_RECORD
        offset = start + struct.unpack_from("I", data, offset + 8)[0]
        frames.append(data[start:offset])
    return [each for each in frames if (kind(each), each[36:38]) != ("DNS", FIRST_PORT.to_bytes(2, "big"))]


def use_up_meters(fabric) -> None:
    """A new meter passes 125 bytes. Before OVN 24.03, that includes one DNS answer of each network."""
    own = mac_number(OUTSIDE_HOST["hwaddr"])
    frames = [mac_number("02:00:00:00:a1:01").to_bytes(6, "big") + solicitation(own, both(1, 99)[1])[6:]]
    for name, target in {} if ovn_version() >= (24, 3) else {"a1": public(200), "c4": public(204), "d5": both(5, 10)}.items():
        ends = Endpoints(own, mac_number(network(name)["bridge_hwaddr"]), OUTSIDE_HOST["ipv4_address"], target[0])
        frames.append(ends.query(FIRST_PORT, f"{name}h10.ovn"))
    send(fabric, OUTSIDE_HOST, frames)
    fabric.wait(lambda: False, 0.5)


def send(fabric, sender: dict, frames: list[bytes]) -> None:
    """Send the frames in small groups, because a dummy interface queues only 100."""
    for start in range(0, len(frames), 25):
        group = [each.hex() for each in frames[start : start + 25]]
        fabric.chassis_of(sender["instance"]).appctl("netdev-dummy/receive", sender["instance"], *group)
        fabric.wait(lambda: False, 0.02)


def ask(fabric, sender: dict, frames: list[bytes], expected: set[str]) -> set[str]:
    """Send the frames until the expected kinds of packet have arrived, and return all kinds. Routers first have to learn their neighbors."""

    def kinds() -> set[str]:
        return set(filter(None, map(kind, received(fabric, sender["instance"]))))

    for seconds in (0.3, 2, 10, 20):
        # The userspace datapath of Open vSwitch 3.1.0 aborts if a rejected connection is repeated, so late answers must arrive first.
        count = None
        while ovn_version() < (23, 6) and count != (count := len(received(fabric, sender["instance"]))):
            fabric.wait(lambda: False, 1)
        for each in (OUTSIDE, "a1h11"):
            fabric.chassis_of(each).appctl("dpctl/flush-conntrack")
        send(fabric, sender, frames)
        if fabric.wait(lambda: kinds() >= expected, seconds) and seconds > 1:
            break
    fabric.wait(lambda: False, 0.3)
    return kinds()


def to_all(sender: dict, mac: str, targets: list[str], sources: list[str] | None = None, hops: int = 0) -> list[bytes]:
    sources = sources or [sender["ipv4_address"], sender["ipv6_address"]]
    return [frame for target in targets for frame in requests(sender, mac, sources[":" in target], target, hops)]


def leaks(frames: list[bytes]) -> list[str]:
    """Describe each frame with a private IP or MAC address, apart from one that it only repeats from a request of GUESSERS."""
    secrets = {ip_address(each).packed: each for each in PRIVATE}
    secrets |= {bytes.fromhex(each["hwaddr"].replace(":", "")): each["hwaddr"] for each in HIDDEN}
    found = []
    for frame in frames:
        rest = frame
        for address in PRIVATE:
            source, guess = ip_address(GUESSERS[":" in address]).packed, ip_address(address).packed
            if source + guess in frame and "time exceeded" in str(kind(frame)):  # its source is the request's destination, whatever that is
                rest = rest.replace(guess + source, b"")
            rest = rest.replace(source + guess, b"")
        found += [f"{kind(frame)}: {text}" for raw, text in secrets.items() if raw in rest]
    return found


@pytest.mark.each_release
@pytest.mark.parametrize("shared_switch", [False, pytest.param(True, marks=pytest.mark.long)], ids=["separate", "shared"])
def test_no_action_shows_anything_private(northbound, fabric, shared_switch: bool) -> None:
    wait_for_chassis(northbound)  # the rows depend on the version of ovn-northd
    config = full_site(shared_switch)
    Site(northbound).document(**config)
    fabric.attach(config["network_nics"])
    found = actions(fabric).difference(SILENT.split())
    assert found == ANSWERING.keys()
    every_kind = set().union(*ANSWERING.values())
    mac = {name: network(name)["bridge_hwaddr"] for name in ("a1", "b3", "c4", "d5")}

    # Inside, the requests trigger every action.
    inside = to_all(INSIDER, mac["a1"], [*both(1, 1), *both(1, 12), *both(1, 99), *both(2, 1), *public(1)])
    assert ask(fabric, INSIDER, inside, every_kind) == every_kind

    use_up_meters(fabric)
    listening = {
        name: [*ROUTERS[name], *(each for host, to in FORWARDS.items() if to["network"] == name for each in public(host))]
        for name in ROUTERS
    }
    listening["a1"].append(public(210)[0])
    outside = to_all(OUTSIDE_HOST, mac["d5"], both(5, 10))
    # The router has to resolve these senders.
    outside += to_all(OUTSIDE_HOST, mac["a1"], ROUTERS["a1"], public(2))
    for name, targets in listening.items():
        outside += to_all(OUTSIDE_HOST, mac[name], targets)
        outside += to_all(
            OUTSIDE_HOST, mac[name], [each for each in PRIVATE if (each in both(4, 1) + both(4, 10)) == (name == "c4")], GUESSERS
        )
    # Routers also accept unicast packets in multicast frames, which are exempt from the MTU check of the uplink's port.
    outside += to_all(OUTSIDE_HOST, MULTICAST, [*public(200), *public(204)]) + to_all(OUTSIDE_HOST, MULTICAST, both(1, 10), GUESSERS)
    assert ask(fabric, OUTSIDE_HOST, outside, every_kind - INSIDE_ONLY) == every_kind - INSIDE_ONLY

    # The tenant has DHCP and neighbors of its own. Its router would send private destinations to the uplink's gateway.
    from_tenant = to_all(TENANT, mac["b3"], [each for targets in listening.values() for each in targets], hops=1)
    routed = every_kind - INSIDE_ONLY - ON_LINK
    if ovn_version() < (24, 3):  # the errors of one router do not pass the NAT of another on the same chassis
        routed = {each for each in routed if not each.startswith(("time exceeded", "too big"))}
    assert ask(fabric, TENANT, from_tenant, routed) & {*routed, "DNS"} == routed
    assert leaks(received(fabric, OUTSIDE)) == leaks(received(fabric, TENANT["instance"])) == []


@pytest.mark.each_release
def test_dns_servers_and_peers_still_get_answers(northbound, fabric) -> None:
    server, plain, peer = nic("a1", 11), nic("a3", 11), nic("a2", 10)
    Site(northbound).document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=False)), network("a2"), network("a3", **uplinked(nat=False), dns_mode="none")],
        network_peers=[{"network": "a1", "target_network": "a2"}],
        network_nics=[server, plain, peer],
    )
    fabric.attach([server, plain, peer])
    # OVN answers the peer's queries, because only a1 has the short name.
    for version in (4, 4, 6):  # more than a meter would pass
        ends = Endpoints(
            mac_number(peer["hwaddr"]), mac_number("02:00:00:00:a2:01"), *(each[f"ipv{version}_address"] for each in (peer, server))
        )
        send(fabric, peer, [ends.query(version, "a1h11.ovn")])
    assert fabric.wait(lambda: list(map(kind, received(fabric, "a2h10"))).count("DNS") == 3)
    # A server gets the outside's queries for other names, and for all names with dns_mode: none.
    for target, name in ((server, "www.example.com"), (plain, "a3h11.ovn")):
        mac = network(target["network"])["bridge_hwaddr"]
        ends = Endpoints(mac_number(OUTSIDE_HOST["hwaddr"]), mac_number(mac), OUTSIDE_HOST["ipv4_address"], target["ipv4_address"])
        query = ends.query(4000, name)
        send(fabric, OUTSIDE_HOST, [query])
        assert fabric.wait(
            lambda target=target, query=query: any(each.endswith(query[34:]) for each in received(fabric, target["instance"]))
        )
        number = 4000 + int(target["network"][1])
        fabric.send(target["instance"], probe(target, OUTSIDE_HOST, True).segment._replace(source_port=53, port=4000, sequence=number))
        assert fabric.wait(lambda number=number: OUTSIDE in dict(fabric.seen(number, SYN)))


@pytest.mark.each_release
@pytest.mark.parametrize("shared_switch", [False, pytest.param(True, marks=pytest.mark.long)], ids=["separate", "shared"])
def test_no_icmp_error_goes_to_the_unspecified_address(northbound, fabric, shared_switch: bool) -> None:
    """The errors of CVE-2026-5265 have that destination. These get it from the source of a well-formed request."""
    inner, on_lan = nic("a1", 10, "closed"), nic("b1", 14, "closed", ipv4_address=None, ipv6_address=None)
    Site(northbound).document(
        uplinks=[{**WAN, "shared_switch": shared_switch}],
        networks=[network("a1", **uplinked(nat=True)), {"name": "b1", "provider": WAN["name"]}],
        network_acls=[{"name": "closed", "egress": [{"action": "reject", "protocol": "udp"}]}],
        network_nics=[inner, on_lan],
    )
    fabric.attach([inner, on_lan])
    router = network("a1")["bridge_hwaddr"]

    def errors(sender: dict, sources: list[str]) -> list[bytes]:
        packed = [ip_address(each).packed for each in sources]
        frames = [each for each in received(fabric, sender["instance"]) if str(kind(each)).startswith(("unreachable", "too big", "time"))]
        return [each for each in frames if (each[30:34] if each[12:14] == IPV4 else each[38:54]) in packed]

    def provoke(sender: dict, sources: list[str]) -> None:
        ethernet = bytes.fromhex((router + sender["hwaddr"]).replace(":", ""))
        data = bytes(1450 if sender is OUTSIDE_HOST else 0)
        packets = [_ip_packet(each, GUESSERS[":" in each], UDP, struct.pack("!3H", 4000, 4000, 8 + len(data)), data) for each in sources]
        send(fabric, sender, 5 * [ethernet + each for each in packets])

    unspecified = ["0.0.0.0", "::"]
    senders = [(inner, both(1, 10)), (on_lan, public(14)), (OUTSIDE_HOST, public(1))]
    for sender, own in senders:
        provoke(sender, unspecified + own)
        assert fabric.wait(lambda sender=sender, own=own: len(errors(sender, own)) >= 10), sender["instance"]
    # The one meter of the chassis passes 125 bytes once.
    assert sum(len(frame) for sender, _own in senders for frame in errors(sender, unspecified)) <= 125
    with fabric.southbound.session() as session:
        assert len(session.read([op.select("Logical_Flow", [["match", "==", UNADDRESSED_ERRORS]], ["_uuid"])])[0]) == 1


@pytest.mark.parametrize(
    ("options", "mode"),
    [
        ({}, "slaac"),
        ({"flavor": "incus"}, "slaac"),
        ({"ipv6_dhcp": True}, "dhcpv6_stateless"),
        ({"ipv6_dhcp_options": {"fqdn": "boot.example"}}, "dhcpv6_stateless"),
        ({"ipv6_dhcp_stateful": True}, "dhcpv6_stateful"),
    ],
)
def test_dhcpv6_needs_an_option_that_asks_for_it(database, options: dict, mode: str) -> None:
    if "ipv6_dhcp_options" in options and ovn_version() < (23, 9):
        pytest.skip("requires OVN 23.09")
    stateless = {"ipv6_dhcp_stateful": False, **options}
    nics = [nic("a1", 10, ipv6_address=None), nic("a2", 10, ipv4_address=None, ipv6_address=None)]
    Tasks(database.server).apply(
        {"networks": [network("a1", **stateless), network("a2", **stateless, ipv4_address="none")], "network_nics": nics}
    )
    ports = [row for row in database.rows("Logical_Switch_Port") if not row["type"]]
    assert {row["ipv6_ra_configs"]["address_mode"] for row in database.rows("Logical_Router_Port")} == {mode}
    assert [bool(row["dhcpv6_options"]) for row in ports] == 2 * [mode != "slaac"]
    assert any(":" in row["cidr"] for row in database.rows("DHCP_Options")) == (mode != "slaac")
    addresses = {"fd42:10:1::ff:fe00:a110", "fd42:10:2::ff:fe00:a210"}
    assert {each.split()[-1] for row in ports for each in row["addresses"]} == addresses
    assert {value.split()[-1] for row in database.rows("DNS") for value in row["records"].values()} >= addresses


@pytest.mark.parametrize(
    ("task", "is_kept"),
    [
        ({"refresh": True}, False),
        ({"network_nics": [nic("a1", 11, ipv6_address=None)]}, False),
        ({"networks": [network("a1", ipv6_dhcp_stateful=False)]}, False),
        ({"networks": [network("a1", ipv6_dhcp_stateful=False, ipv6_dhcp=True)]}, True),
    ],
    ids=["refresh", "nic", "network", "remedy"],
)
def test_the_update_does_not_take_the_stored_default_for_a_request(database, task: dict, is_kept: bool) -> None:
    tasks = Tasks(database.server)
    tasks.apply({"networks": [network("a1", ipv6_dhcp_stateful=False, ipv6_dhcp=True)], "network_nics": [nic("a1", 10, ipv6_address=None)]})
    make_older(database, 8)
    assert ("ipv6_dhcp: true" in str(tasks.apply(task, check=True).get("format_changes"))) != is_kept
    tasks.apply(task)
    assert len(database.rows("DHCP_Options")) == 1 + is_kept
    assert not tasks.apply(task)["changed"] and tasks.info()["drift"] == []


@pytest.mark.parametrize(
    ("options", "ports", "listed"),
    [
        (uplinked(nat=True), None, []),
        (uplinked(nat=True), ("tcp", 53), ["multicast"]),
        (uplinked(nat=True), ("udp", 53), ["dns_mode: none", "multicast"]),
        (uplinked(nat=True), (), ["dns_mode: none", "multicast"]),
        (uplinked(nat=False), None, ["dns_mode: none", "multicast"]),
        ({**uplinked(nat=False), "dns_mode": "none"}, None, ["multicast"]),
    ],
)
def test_the_update_lists_what_the_uplink_loses(database, options: dict, ports: tuple | None, listed: list[str]) -> None:
    target = {"target_instance": "a1h10"}
    mapping = {"ports": [{"protocol": ports[0], "listen_port": ports[1], **target}]} if ports else target
    forwards = [] if ports is None else [{"network": "a1", "listen_address": public(200)[0], **mapping}]
    config = {"uplinks": [WAN], "networks": [network("a1", **options)], "network_nics": [nic("a1", 10)], "network_forwards": forwards}
    tasks = Tasks(database.server)
    tasks.apply(config)
    make_older(database, 8)
    lines = str(tasks.apply(config, check=True).get("format_changes"))
    is_metered = not any(row["action"] for row in database.rows("QoS")) and "dns_mode" not in options
    assert {each for each in ("dns_mode: none", "multicast") if each in lines} == {*listed, *["dns_mode: none"] * is_metered}
