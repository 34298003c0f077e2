# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a managed bridge forwards, with packets between an instance, its host, a public and a private network.

Stand-ins replace the addresses of the metadata services, and veth pairs replace physical interfaces. tests/kernel/tests/test_stock.py has
physical interfaces and IPsec.
"""

from __future__ import annotations

import json
import re
from dataclasses import dataclass

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.host.bridge import plan
from ansible_collections.overlay.ovn.plugins.module_utils.host.bridge.firewall import isolation
from ansible_collections.overlay.ovn.plugins.module_utils.host.bridge.spec import Names
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import ACCEPT_FORMAT, LATER
from ansible_collections.overlay.ovn.plugins.module_utils.network.state import managed_bridge
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host import managed_bridge as task
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.managed_bridge import read_bridge

from ...support.host_system import sh, start
from .test_bridge_outages import findings
from .test_managed_bridge import uplink
from .test_underlay_firewall import TCP, UDP, seen_as, socket_in

pytestmark = pytest.mark.once
FAMILIES = pytest.mark.parametrize(
    ("public", "private", "inner"), [("198.18.0.", "198.18.1.", "10.9.0."), ("fd42:18::", "fd42:18:1::", "fd42:9::")], ids=["ipv4", "ipv6"]
)
IPV6 = {"ipv6_address": "fd42:9::1/64", "ipv6_nat": True}
# The last part of the addresses of the host, a neighbor, the metadata service and the BGP peer.
HOST, NEIGHBOR, METADATA, PEER = "1", "2", "54", "79"


def attach(space, link, prefixes, numbers=(NEIGHBOR,), bridge=""):
    """Connect a namespace to the host, which is its gateway."""
    sh(f"ip netns exec {space} sysctl -w net.ipv6.conf.default.accept_dad=0")
    sh(f"ip link add {link} up {bridge and f'master {bridge}'} type veth peer name eth0 netns {space}; ip -n {space} link set eth0 up")
    for prefix, length in zip(prefixes, ("24", "64 nodad")):
        if not bridge:
            sh(f"ip address add {prefix}{HOST}/{length} dev {link}")
        for number in numbers:
            sh(f"ip -n {space} address add {prefix}{number}/{length} dev eth0")
        sh(f"ip -n {space} route add default via {prefix}{HOST}; ip netns exec {space} ping -c 1 -w 20 {prefix}{HOST}")


@dataclass
class Lab:
    host: object
    instance: str
    public: str
    private: str

    def deploy(self, peers=None, **options):
        self.host.four_steps("uplink", **uplink(**{**IPV6, **options}), bgp_peer_addresses=peers)
        if "instance" not in sh("ip link"):
            attach(self.instance, "instance", ("10.9.0.", "fd42:9::"), bridge="br0")

    def routes(self, private):
        """Return whether a neighbor on the public network gets a packet into the private one."""
        return bool(seen_as(self.public, self.private, private + NEIGHBOR, 5000))


@pytest.fixture(name="lab")
def _lab(host, namespaces, monkeypatch):
    monkeypatch.setattr(managed_bridge, "METADATA_SERVICES", ("198.18.0.52/30", f"fd42:18::{METADATA}"))
    monkeypatch.setattr(isolation, "PHYSICAL_KINDS", (*isolation.PHYSICAL_KINDS, "veth"))
    monkeypatch.setattr(plan, "dnsmasq_steps", lambda *_arguments, **_options: [])  # IPv6 needs dnsmasq, and that needs systemd
    monkeypatch.setattr(task, "_require_programs", lambda _bridge: None)
    sh("sysctl -w net.ipv4.ip_forward=0 net.ipv6.conf.all.forwarding=0 net.ipv6.conf.default.accept_dad=0; ip link set lo up")
    sh("sysctl -w net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.default.rp_filter=0")
    lab = Lab(host, namespaces.add(), namespaces.add(), namespaces.add())
    attach(lab.public, "eth0", ("198.18.0.", "fd42:18::"), (METADATA, PEER, NEIGHBOR))
    attach(lab.private, "eth1", ("198.18.1.", "fd42:18:1::"))
    return lab


def test_the_rules_name_the_real_metadata_services():
    text = "\n".join(rule for _chain, rule in isolation.isolation_rules(read_bridge(uplink(**IPV6)), {}))
    assert re.findall(r"daddr { (.*) } tcp dport != 53 reject", text) == [
        "169.254.0.0/16, 100.100.100.200/32, 168.63.129.16/32",
        "fd00:42::42/128, fd00:c1::a9fe:a9fe/128, fd00:ec2::254/128, fd00:a9fe:a9fe::1/128, fd20:ce::254/128",
    ]


@FAMILIES
@pytest.mark.parametrize("options", [{}, {"ipv4_nat": False, "ipv6_nat": False}], ids=["nat", "routed"])
def test_instances_do_not_reach_the_metadata_service(lab, options, public, private, inner):
    service = public + METADATA
    lab.deploy(**options, host_metadata=True)
    assert seen_as(lab.instance, lab.public, service, 80, TCP)
    lab.deploy(**options)
    with pytest.raises(ConnectionRefusedError):
        seen_as(lab.instance, lab.public, service, 80, TCP)
    for address, port, kind in ((service, 53, TCP), (service, 53, UDP), (service, 123, UDP), (public + NEIGHBOR, 80, TCP)):
        assert seen_as(lab.instance, lab.public, address, port, kind)
    assert seen_as(None, lab.public, service, 80, TCP)
    lab.deploy(**options, host_routing=True)
    assert seen_as(lab.public, lab.instance, inner + NEIGHBOR, 80, TCP, (service, 0)) == service


@FAMILIES
def test_instances_do_not_reach_a_bgp_peer_as_the_host(lab, public, private, inner):
    def sessions():
        connections = ((179, TCP), (50000, TCP, ("", 179)))
        return [seen_as(lab.instance, lab.public, public + PEER, *each) for each in connections]

    lab.deploy(peers=[public + PEER])
    assert sessions() == [None, None]
    assert seen_as(None, lab.public, public + PEER, 179, TCP) and seen_as(lab.public, None, public + HOST, 179, TCP, (public + PEER, 0))
    assert seen_as(lab.instance, lab.public, public + NEIGHBOR, 179, TCP) and seen_as(lab.instance, lab.public, public + PEER, 80, TCP)
    lab.deploy()
    assert sessions() == [public + HOST] * 2
    lab.deploy(peers=[public + PEER], ipv4_nat=False, ipv6_nat=False)
    assert seen_as(lab.instance, lab.public, public + PEER, 179, TCP) == inner + NEIGHBOR


def test_an_invalid_peer_address_is_rejected():
    for text in ("tor", "198.18.0.0/24", "fd42::1%x }"):
        with pytest.raises(InvalidInput) as error:
            read_bridge({**uplink(), "bgp_peer_addresses": ["198.18.0.1", text]})
        assert [fault.path for fault in error.value.faults] == ["bgp_peer_addresses[1]"]


@FAMILIES
@pytest.mark.parametrize("nat", [True, False])
def test_the_addresses_of_the_bridge_are_dropped_on_other_interfaces(lab, nat, public, private, inner):
    def forged():
        targets = [(lab.instance, inner + NEIGHBOR), (lab.private, private + NEIGHBOR)]
        return [seen_as(lab.public, *target, 5000, UDP, (f"{inner}9", 0)) for target in targets]

    lab.deploy(host_routing=True, ipv4_nat=nat, ipv6_nat=nat)
    assert forged() == [None, None if nat else f"{inner}9"]
    sh(f"nft flush chain inet {Names('UP0').table.name} forward")
    assert forged() == [f"{inner}9", private + HOST if nat else f"{inner}9"]


@FAMILIES
def test_the_host_does_not_route_between_its_physical_interfaces(lab, public, private, inner):
    def leaks():
        sh("nft 'table inet own { chain raw { type filter hook prerouting priority raw; udp dport 5001 notrack; }; }'")
        return [
            lab.routes(private),
            bool(seen_as(lab.private, lab.public, public + NEIGHBOR, 22, TCP)),
            bool(seen_as(lab.public, lab.private, private + NEIGHBOR, 5001)),
        ]

    assert not lab.routes(private)
    lab.deploy(host_routing=True)
    assert all(leaks())
    lab.deploy()
    assert not any(leaks())
    assert not seen_as(lab.public, lab.private, private + NEIGHBOR, 5002, UDP, (private + HOST, 0))
    for space, prefix in ((lab.public, public), (lab.private, private), (lab.instance, inner)):
        sh(f"ip -n {space} neighbor flush all; ip neighbor flush all")
        assert seen_as(space, None, public + HOST, 22, TCP) and seen_as(None, space, prefix + NEIGHBOR, 22, TCP)
    assert seen_as(None, None, public + HOST, 22, TCP)
    assert seen_as(lab.instance, lab.private, private + NEIGHBOR, 22, TCP) == private + HOST


@FAMILIES
def test_the_lan_does_not_route_into_a_nat_subnet(lab, public, private, inner):
    def enters():
        return [bool(seen_as(lab.public, lab.instance, inner + NEIGHBOR, 5000, kind)) for kind in (TCP, UDP)]

    ip = "ip6" if ":" in public else "ip"
    lab.deploy()
    assert enters() == [False, False]
    assert seen_as(None, lab.instance, inner + NEIGHBOR, 22, TCP) and seen_as(lab.instance, lab.public, public + NEIGHBOR, 22, TCP)
    dnat = f"tcp dport 8080 dnat {ip} to {inner}{NEIGHBOR}"
    sh(f"nft 'table inet own {{ chain in {{ type nat hook prerouting priority -100; {dnat}; }}; }}'")
    with socket_in(lab.public, public, TCP) as client, socket_in(lab.instance, inner, TCP) as server:
        server.bind((inner + NEIGHBOR, 8080))
        server.listen()
        assert client.connect_ex((public + HOST, 8080)) == 0
    routes = {"ipv4_routes": ["10.9.0.2/31"], "ipv6_routes": ["fd42:9::2/127"]}
    for options in (routes, {"host_routing": True}, {"ipv4_nat": False, "ipv6_nat": False}):
        lab.deploy(**options)
        assert enters() == [True, True], options


def test_a_postponed_update_keeps_the_route_into_the_subnet(lab, monkeypatch):
    """Release 2.0.0 had the other isolation rules."""
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(plan, "inbound_rules", lambda _bridge: ())
        lab.deploy()
    path = Names("UP0").file("json")
    path.write_text(re.sub(r' *"inbound_filter": true,\n', "", path.read_text()))
    monkeypatch.setenv(ACCEPT_FORMAT, LATER)
    assert not lab.host.run("uplink", **uplink(**IPV6))["changed"]
    assert seen_as(lab.public, lab.instance, "10.9.0.2", 5000)
    monkeypatch.delenv(ACCEPT_FORMAT)
    lab.deploy()
    assert not seen_as(lab.public, lab.instance, "10.9.0.2", 5001)


@FAMILIES
def test_other_software_keeps_forwarding(lab, namespaces, public, private, inner):
    lab.deploy()
    for number, (link, kind) in enumerate((("virbr0", "type bridge mcast_snooping 0"), ("vpn0", "link wire type macvlan")), 2):
        guest, prefixes = namespaces.add(), (f"198.18.{number}.", f"fd42:18:{number}::")
        if link == "vpn0":
            sh(
                f"ip link add wire up type veth peer name eth0 netns {guest}; ip -n {guest} link set eth0 up; sysctl -w net.ipv4.conf.wire.arp_ignore=1"
            )
        sh(f"ip link add {link} up {kind}; ip address add {prefixes[0]}1/24 dev {link}; ip address add {prefixes[1]}1/64 dev {link} nodad")
        if link == "vpn0":
            for prefix, length in zip(prefixes, ("24", "64 nodad")):
                sh(f"ip -n {guest} address add {prefix}2/{length} dev eth0; ip -n {guest} route add default via {prefix}1")
                sh(f"ip netns exec {guest} ping -c 1 -w 20 {prefix}1")
        else:
            attach(guest, "vnet0", prefixes, bridge=link)
        address = prefixes[":" in public] + NEIGHBOR
        assert seen_as(guest, lab.private, private + NEIGHBOR, 22, TCP) == address and seen_as(lab.public, guest, address, 22, TCP)
        assert seen_as(guest, lab.instance, inner + NEIGHBOR, 22, TCP) == address

    ip = "ip6" if ":" in public else "ip"
    sh(f"""nft 'table inet own {{
        chain out {{ type nat hook postrouting priority 100; iifname eth1 oifname eth0 masquerade; }}
        chain in {{ type nat hook prerouting priority -100; iifname eth0 tcp dport 8080 dnat {ip} to {private}{NEIGHBOR}; }}
    }}'""")
    assert seen_as(lab.private, lab.public, public + NEIGHBOR, 22, TCP) == public + HOST
    with socket_in(lab.public, public, TCP) as client, socket_in(lab.private, private, TCP) as server:
        server.bind((private + NEIGHBOR, 8080))
        server.listen()
        assert client.connect_ex((public + HOST, 8080)) == 0
    assert not lab.routes(private)


@FAMILIES
def test_a_host_that_already_routed_keeps_routing(lab, public, private, inner):
    sh("sysctl -w net.ipv4.ip_forward=1" if "." in public else "sysctl -w net.ipv6.conf.all.forwarding=1")
    lab.deploy()
    assert lab.routes(private) and not lab.routes("fd42:18:1::" if "." in public else "198.18.1.")


def test_an_interface_that_already_forwarded_keeps_forwarding(lab):
    sh("sysctl -w net.ipv4.conf.eth0.forwarding=1")
    assert lab.routes("198.18.1.")
    lab.deploy()
    assert lab.routes("198.18.1.") and not seen_as(lab.private, lab.public, "198.18.0.2", 5001)


def test_the_second_bridge_keeps_the_host_closed(lab):
    lab.deploy()
    lab.host.four_steps("uplink", **uplink(1))
    sh("ip link delete instance")
    lab.host.run("uplink", name="UP0", state="absent")
    assert not lab.routes("198.18.1.")
    sh("nft flush ruleset")
    assert lab.routes("198.18.1.")
    start(lab.host)
    assert not lab.routes("198.18.1.")
    lab.host.four_steps("uplink", name="UP1", state="absent")
    assert not lab.routes("198.18.1.") and not sh("nft list ruleset")


def test_a_host_of_an_earlier_release_is_reported_and_updated(lab, monkeypatch):
    """Release 1.1.0 wrote these records and this table."""
    names = Names("UP0")
    lab.host.run("uplink", **uplink())
    record = {"ipv4": {"bridges": [], "original": {"all/accept_redirects": "1", "all/forwarding": "0"}, "uplinks": ["UP0"]}}
    names.file("json").with_name("forwarding.json").write_text(json.dumps(record, indent=2, sort_keys=True))
    own = {key: value for key, value in json.loads(names.file("json").read_text()).items() if value is not True}
    names.file("json").write_text(json.dumps(own, indent=2, sort_keys=True))
    rule = 'ip saddr 10.9.0.0/24 ip daddr != 10.9.0.0/24 oifname != "br0" masquerade'
    names.file("nft").write_text(
        f"table inet {names.table.name} {{\nchain postrouting {{\ntype nat hook postrouting priority 100;\n{rule}\n}}\n}}"
    )
    sh(f"nft flush ruleset; nft -f {names.file('nft')}")
    assert lab.routes("198.18.1.")
    assert [(each.severity, each.id) for each in findings(lab.host)] == [("warning", "bridge-drift")]

    monkeypatch.setenv(ACCEPT_FORMAT, LATER)
    sh("nft flush ruleset")
    lab.host.four_steps("uplink", **uplink())
    assert lab.routes("198.18.1.") and "masquerade" in names.table.listing()

    monkeypatch.delenv(ACCEPT_FORMAT)
    assert "iifkind" in str(lab.host.four_steps("uplink", **uplink())["diff"])
    assert not lab.routes("198.18.1.") and not findings(lab.host)


def test_postponing_the_update_opens_no_current_bridge(lab, monkeypatch):
    monkeypatch.setenv(ACCEPT_FORMAT, LATER)
    lab.deploy()
    assert not lab.host.run("uplink", **uplink(**IPV6))["changed"]
    assert not lab.routes("198.18.1.")


def test_damaged_rules_are_repaired_and_a_listing_can_be_restored(lab):
    table, options = Names("UP0").table, {**uplink(**IPV6), "bgp_peer_addresses": ["198.18.0.79", "fd42:18::79"]}
    lab.host.run("uplink", **options)
    for chain in ("forward", "translated", "physical", "inbound"):
        sh(f"nft flush chain inet {table.name} {chain}")
        lab.host.four_steps("uplink", **options)
    listing = table.listing()
    plan.Run(table.restore(listing)).perform()
    assert table.listing() == listing
    sh(f"nft flush chain inet {table.name} postrouting")
    assert "error" in {each.severity for each in findings(lab.host)}
