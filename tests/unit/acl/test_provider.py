# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Packets in a provider network, with NICs on two chassis and a machine on the physical network."""

from __future__ import annotations

import json
import re
import subprocess
from contextlib import ExitStack

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health.packets import solicitation
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl import splitting
from ansible_collections.overlay.ovn.plugins.module_utils.picture.views import logical

from ...support.fabric import OUTSIDE, PCAP_HEADER, PCAP_RECORD, wait_for_chassis
from ...support.frames import ACK, RST, SYN, Segment
from ...support.guest import Guest
from ...support.long import rounds, seeds
from ...support.probes import link_local
from ...support.recompute import recompute_differences
from ...support.tasks import as_module
from ...support.tenants import network, nic, syn, uplinked
from .comparison import GROUP_MACS, snapshot
from .conftest import ALLOW
from .provider_sites import LAN, MACHINE, NETWORK, ProviderComparison, ProviderModel, ProviderSite

WEB = {"name": "web", "ingress": [{**ALLOW, "protocol": "tcp", "destination_port": ["80"]}]}


@pytest.fixture(autouse=True)
def _cable(fabric):
    fabric.extend_uplink()


def frames(fabric, interface):
    data = (fabric.chassis_of(interface).folder / f"{interface}.pcap").read_bytes()[PCAP_HEADER:]
    while data:
        end = PCAP_RECORD + int.from_bytes(data[8:12], "little")
        yield data[PCAP_RECORD:end]
        data = data[end:]


def are_met(fabric, *expectations):
    entries = [{"from": [source], "to": [target], **options} for source, target, options in expectations]
    return [each.is_met for each in snapshot(fabric).evaluate(entries)]


@pytest.mark.each_release
@pytest.mark.parametrize("seed", seeds(rounds(1, 6)))
def test_random_sites_follow_the_model(site, fabric, monkeypatch, seed):
    random_site = ProviderSite(seed)
    config = random_site.config
    for is_split in (False, True):
        if is_split:
            monkeypatch.setattr(splitting, "LONGEST_LIST", 1)
            monkeypatch.setattr(splitting, "BUCKET_SIZE", 1)
            # With a stateless rule anywhere in the site, the reachability code checks where each reply is tracked.
            stateless = {"name": "elsewhere", "ingress": [{"action": "allow-stateless"}]}
            site.document(uplinks=[], networks=[network("a2", security_acls=["elsewhere"])], network_acls=[stateless])
        site.document(**config)
        fabric.attach(config["network_nics"])
        for _step in range(5):
            task = random_site.change()
            site.document(uplinks=[], **task)
            assert not site.document(check=True, **config)["changed"], task
        comparison = ProviderComparison(fabric, ProviderModel(config))
        found = comparison.disagreements([random_site.probe() for dummy in range(150)]) + comparison.wrong_one_way_segments()
        found += recompute_differences(fabric.northbound, fabric.southbound)
        assert not found, "\n".join([*found, json.dumps(config)])


@pytest.mark.parametrize("states", [("enabled", "logged"), ("logged", "enabled"), ("logged", "logged")], ids="+".join)
@pytest.mark.parametrize(("direction", "side"), [("ingress", "source"), ("egress", "destination")])
def test_rules_that_name_acls_with_the_same_nics_share_a_row(site, direction, side, states):
    rules = [{**ALLOW, side: [name], "state": state} for name, state in zip(("one", "two"), states)]
    acls = [{"name": "web", direction: rules, "log_rate_limit": 5}, {"name": "one"}, {"name": "two"}]
    member = nic("a1", 11, "one", "two")
    config = {"uplinks": [LAN], "networks": [NETWORK], "network_acls": acls, "network_nics": [nic("a1", 10, "web"), member]}
    logs = [(True, f"overlay_acl_web-{direction}-{index}", "overlay-log-acl-overlay_acl_web") for index in (0, 1)]
    separate = [log if state == "logged" else (False, None, None) for log, state in zip(logs, states)]

    def rows():
        found = [row for row in site.rows("ACL") if row["action"] == "allow-related" and member["hwaddr"] in row["match"]]
        return [(row["log"], row["name"], row["meter"]) for row in sorted(found, key=lambda row: -len(row["match"]))]

    site.document(**config)
    assert rows() == [logs[states.index("logged")]]
    site.document(network_nics=[nic("a1", 12, "one")])
    assert rows() == separate
    site.document(network_nics=[nic("a1", 12)], state="absent")
    assert rows() == [logs[states.index("logged")]]
    assert not site.document(check=True, **config)["changed"]


@pytest.mark.each_release
def test_ovn_answers_neither_broadcasts_nor_neighbor_requests(site, fabric):
    nics = [nic("a1", 10, "web"), nic("a1", 11, "web"), nic("a1", 12, "rude"), nic("a1", 13, "rude"), nic("a1", 15)]
    acls = [WEB, {"name": "rude", "ingress": [{"action": "reject"}]}]
    site.document(uplinks=[LAN], networks=[NETWORK], network_acls=acls, network_nics=nics)
    fabric.attach(nics)
    for group in ("10.0.1.255", "255.255.255.255", *GROUP_MACS):
        request = syn(MACHINE, nics[0], 6 if ":" in group else 4, 81)._replace(protocol="udp", destination=group)
        number = fabric.connect(OUTSIDE, request._replace(destination_mac=GROUP_MACS.get(group, "ff:ff:ff:ff:ff:ff")))
        assert fabric.wait(lambda number=number: [name for name, _frame in fabric.seen(number, SYN)] == ["a1h15"])
    for each in nics[:4]:
        for option in ("ipv4_address", "ipv6_address"):
            request = solicitation(int(MACHINE["hwaddr"].replace(":", ""), 16), each[option], MACHINE[option])
            fabric.chassis_of(OUTSIDE).appctl("netdev-dummy/receive", OUTSIDE, request.hex())
        # Any other answer of this chassis would precede the reset.
        number = fabric.connect(OUTSIDE, syn(MACHINE, each, 4, 81))
        assert fabric.wait(lambda number=number: fabric.seen(number, RST | ACK))
    # OVN announces each port to the physical switches with RARP.
    assert [frame[23] for frame in frames(fabric, OUTSIDE) if frame[12:14] != b"\x80\x35"] == [6] * 4


@pytest.mark.each_release
def test_only_unsecured_nics_send_other_protocols_and_a_move_is_announced(site, fabric):
    plain, allowed, secured = nic("a1", 10), nic("a1", 11, "open"), nic("a1", 12, port_security=True)
    rejected, dropped = nic("a1", 13, "web"), nic("a1", 14, "web", security_acls_default_egress_action="drop")
    nics = [secured, rejected, dropped, plain, allowed]
    site.document(uplinks=[LAN], networks=[NETWORK], network_acls=[WEB, {"name": "open", "egress": [ALLOW]}], network_nics=nics)
    fabric.attach(nics)

    def sources(interface, protocol):
        return [frame[6:12].hex(":") for frame in frames(fabric, interface) if frame[12:14].hex() == protocol]

    for protocol in ("8863", "0842"):  # PPPoE discovery and Wake-on-LAN
        # The permitted frames are the last ones of each chassis.
        for sender, source in [(plain, "02:00:00:00:00:99"), *((each, each["hwaddr"]) for each in nics)]:
            frame = "ff" * 6 + source.replace(":", "") + protocol + "00" * 46
            fabric.chassis_of(sender["instance"]).appctl("netdev-dummy/receive", sender["instance"], frame)
        assert fabric.wait(lambda protocol=protocol: {plain["hwaddr"], allowed["hwaddr"]} <= set(sources(OUTSIDE, protocol)))
        assert sorted(sources(OUTSIDE, protocol)) == [plain["hwaddr"], allowed["hwaddr"]]
        assert not sources(rejected["instance"], protocol) and not sources(dropped["instance"], protocol)

    # A guest that sends nothing moves to the other chassis. The physical network has learned its former place.
    for guest in (plain, dropped):
        fabric.chassis_of(guest["instance"]).vsctl(f"del-port {guest['instance']}")
        moved = {**guest, "requested_chassis": "hv1"}
        site.document(network_nics=[moved])
        fabric.attach([moved])
        uplink = fabric.chassis_of(OUTSIDE)
        cable = uplink.appctl("dpif/show").partition(" cable ")[2].partition("/")[0]
        place = re.compile(rf"^ *{cable} +0 +{guest['hwaddr']}", re.MULTILINE)
        assert fabric.wait(lambda uplink=uplink, place=place: place.search(uplink.appctl("fdb/show", "br-ext")), 30)


@pytest.mark.parametrize("tool", ["ovn-nbctl", "modules"])
def test_a_custom_load_balancer_serves_nics_without_acls(site, fabric, capsys, tool):
    client, backend = nic("a1", 10), nic("a1", 12)
    config = {"uplinks": [LAN], "networks": [NETWORK], "network_acls": [WEB], "network_nics": [client, backend, nic("a1", 11, "web")]}
    site.document(**config)
    if tool == "modules":
        connection = {"nb_connection": [site.server.endpoint]}
        assert as_module(capsys, "load_balancer", {"name": "mine", "vips": {"10.0.1.99:80": "10.0.1.12:80"}, **connection})["changed"]
        assert as_module(capsys, "logical_switch", {"name": "overlay-a1-ls-int", "load_balancer": ["mine"], **connection})["changed"]
    else:
        command = "lb-add mine 10.0.1.99:80 10.0.1.12:80 -- ls-lb-add overlay-a1-ls-int mine"
        subprocess.run(["ovn-nbctl", f"--db={site.server.endpoint}", *command.split()], check=True)
        site.document(**config)
    fabric.attach(config["network_nics"])
    number = fabric.connect("a1h10", syn(client, backend, 4, 80)._replace(destination="10.0.1.99"))
    assert fabric.wait(lambda: fabric.seen(number, SYN))
    assert [segment.destination for _interface, segment in fabric.seen(number, SYN)] == ["10.0.1.12"]


@pytest.mark.each_release
def test_an_ipv4_rule_closes_the_lan_only_without_ipv6(site, fabric):
    acl = {"name": "no-lan", "egress": [ALLOW, {"action": "reject", "destination": ["10.0.1.0/24"]}]}
    closed, leaking = (nic("a1", host, "no-lan", port_security=True) for host in (10, 12))
    nics = [{**closed, "ipv6_address": "none"}, {**leaking, "ipv6_address": None}]
    site.document(uplinks=[LAN], networks=[NETWORK], network_acls=[acl], network_nics=nics)
    fabric.attach(nics)

    def connect(sender, **addresses):
        return fabric.connect(sender["instance"], syn(sender, MACHINE, 4, 80)._replace(**addresses))

    blocked = [connect(closed), connect(closed, source=closed["ipv6_address"], destination=MACHINE["ipv6_address"])]
    blocked.append(connect(closed, source=link_local(closed), destination=link_local(MACHINE)))
    passing = [connect(closed, destination="198.18.7.7"), connect(leaking, source=link_local(leaking), destination=link_local(MACHINE))]
    assert fabric.wait(lambda: all(fabric.seen(number, SYN) for number in passing))
    assert not any(fabric.seen(number, SYN) for number in blocked)


def test_dhcp_clients_need_no_rules_and_only_an_unsecured_nic_can_serve(site, fabric):
    client, rogue, server = nic("a1", 10, "web"), nic("a1", 11, "dhcp", port_security=True), nic("a1", 13, "dhcp")
    rules = {side: [{**ALLOW, "protocol": "udp", "destination_port": [port]}] for side, port in (("ingress", "67"), ("egress", "68"))}
    site.document(uplinks=[LAN], networks=[NETWORK], network_acls=[WEB, {"name": "dhcp", **rules}], network_nics=[client, rogue, server])
    fabric.attach([client, rogue, server])
    cases = [(client, 68, 67, {OUTSIDE, "a1h11", "a1h13"}), (rogue, 67, 68, set()), (server, 67, 68, {OUTSIDE, "a1h10", "a1h11"})]
    for number, (sender, source_port, port, _receivers) in enumerate(cases):
        source = "0.0.0.0" if sender is client else sender["ipv4_address"]
        broadcast = Segment(sender["hwaddr"], "ff:ff:ff:ff:ff:ff", source, "255.255.255.255", source_port, port, number, protocol="udp")
        fabric.send(sender["instance"], broadcast)
    assert fabric.wait(lambda: all({name for name, _frame in fabric.seen(number, SYN)} == case[3] for number, case in enumerate(cases)))


@pytest.mark.root
@pytest.mark.each_release
def test_linux_guests_exchange_full_size_packets_beside_a_nat_network(site, fabric):
    client, server = nic("a2", 11), nic("a1", 11, "ping", port_security=True)
    dynamic = nic("a1", 12, "ping", port_security=True)
    site.document(
        uplinks=[LAN],
        networks=[NETWORK, network("a2", **uplinked(nat=True))],
        network_acls=[{"name": "ping", "ingress": [{**ALLOW, "protocol": f"icmp{version}"} for version in (4, 6)]}],
        network_nics=[client, server, {**dynamic, "ipv4_address": None, "ipv6_address": None}],
    )
    fabric.attach([client, server, dynamic])
    with ExitStack() as stack:
        guests = []
        for each in (MACHINE, client, server, dynamic):
            guests.append(Guest(fabric.chassis_of(each["instance"]), each["instance"], each["hwaddr"], stack))
            guests[-1].run(f"ip address add {each['ipv4_address']}/24 dev eth0; ip address add {each['ipv6_address']}/64 dev eth0 nodad")
        guests[1].run("ip route add default via 10.0.2.1; ip route replace default via fd42:10:2::1")
        for shared in (False, True):
            site.document(uplinks=[{**LAN, "shared_switch": shared}])
            fabric.attach([])
            for address in (each[f"ipv{version}_address"] for each in (server, dynamic) for version in (4, 6)):
                guests[0].run(f"ping -c1 -i0.2 -w30 -Mdo -s{1452 if ':' in address else 1472} {address}")
                guests[1].run(f"ping -c1 -i0.2 -w30 {address}")
            assert all(are_met(fabric, ("a2h11", "a1h11", {}), ("a2h11", "a1h11", {"port": 80, "reachable": False})))


def test_expectations_cover_the_physical_network_and_a_lost_uplink(site, fabric):
    nics = [nic("a1", 10), nic("a1", 11, "web"), nic("a2", 10)]
    mdns = {**ALLOW, "protocol": "udp", "destination": ["224.0.0.251"]}
    site.document(
        uplinks=[{**LAN, "ipv4_routes": ["10.0.1.200/32"]}],
        networks=[NETWORK, network("a2", **uplinked(nat=True))],
        network_acls=[{**WEB, "ingress": [*WEB["ingress"], mdns]}],
        network_nics=nics,
        network_forwards=[{"network": "a2", "listen_address": "10.0.1.200", "target_address": "10.0.2.10"}],
    )
    fabric.attach(nics)
    works, blocked = {"port": 80}, {"port": 81, "reachable": False}
    met = [(source, "a1h11", options) for source in ("10.0.1.2", "outside") for options in (works, blocked)]
    met += [("a1h10", "outside", works), ("a1h10", "10.0.1.200", works), ("a1h11", "outside", blocked), ("a1h11", "a2h10", blocked)]
    assert are_met(fabric, *met) == [True] * len(met)
    unmet = [("a1h10", "outside", blocked), ("a1h10", "a2h10", blocked), ("10.0.1.2", "a1h11", {**blocked, "protocol": "udp"})]
    assert are_met(fabric, *unmet) == [False] * len(unmet)
    # On the uplink, a NIC can use a router as its next hop to the addresses behind NAT, if their network allows that.
    for is_allowed in (False, True):
        site.document(uplinks=[], networks=[network("a2", **uplinked(nat=True), allow_direct_routing=is_allowed)])
        wait_for_chassis(fabric.northbound)
        assert are_met(fabric, ("a1h10", "fd42:10:2::10", blocked)) == [not is_allowed]
    fabric.chassis_of("a1h11").vsctl("remove Open_vSwitch . external_ids ovn-bridge-mappings")
    wait_for_chassis(fabric.northbound)
    assert are_met(fabric, met[0], ("10.0.1.2", "a1h10", works)) == [False, True]


def test_isolation_is_not_confirmed_for_a_network_with_a_dhcp_client(site, fabric):
    static, dynamic = nic("a1", 11, "web"), {**nic("a1", 12), "ipv4_address": None, "ipv6_address": None}
    isolated = ("10.0.1.2", "network a1", {"port": 81, "reachable": False})
    for added, is_met in ((static, True), (dynamic, False)):
        site.document(uplinks=[LAN], networks=[NETWORK], network_acls=[WEB], network_nics=[added])
        fabric.attach([added])
        assert are_met(fabric, isolated) == [is_met]


def test_the_graph_shows_an_empty_network_on_its_uplink(site, fabric):
    site.document(uplinks=[LAN], networks=[NETWORK])
    view = logical(snapshot(fabric))
    assert (view.sections[0].title, [box.title for box in view.boxes]) == (LAN["name"], ["a1"])


@pytest.mark.long
def test_a_broadcast_reaches_200_nics_on_a_host_and_a_warning_comes_earlier(site, fabric):
    nics = [{"network": "a1", "instance": f"n{number}", "requested_chassis": "hv0"} for number in range(200)]
    secured = {**NETWORK, "port_security": True, "security_acls": ["open"]}
    first = site.document(uplinks=[LAN], networks=[secured], network_acls=[{"name": "open", "ingress": [ALLOW]}], network_nics=nics[:100])
    assert (
        not first.get("warnings") and "The provider network a1 has 200 NICs on hv0" in site.document(network_nics=nics[100:])["warnings"][0]
    )
    fabric.attach(nics)
    request = syn(MACHINE, MACHINE, 4, 81)._replace(protocol="udp", destination="10.0.1.255", destination_mac="ff:ff:ff:ff:ff:ff")
    number = fabric.connect(OUTSIDE, request)
    assert fabric.wait(lambda: len(fabric.seen(number, SYN)) == len(nics))
