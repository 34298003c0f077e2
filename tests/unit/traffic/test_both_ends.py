# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A connection needs the consent of both ends, and the stage of the sender's rules blocks none of OVN's services."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.fabric import Fabric
from ...support.frames import ACK, RST, SYN
from ...support.long import rounds
from ...support.probes import BROADCAST, misdelivered, probe
from ...support.tenants import network, nic, syn
from ..acl.conftest import ALLOW, Site
from .dhcp_clients import DhcpClient
from .model import Request
from .test_pools import ADDRESSES, balancer
from .test_resolvers import assert_traffic
from .test_workloads import SWITCH, site

pytestmark = pytest.mark.each_release
EACH_FLAVOR = pytest.mark.parametrize("flavor", ["incus", "lxd"][: rounds(1, 2)])
LENIENT = {"security_acls_default_egress_action": "allow"}
VRRP = {"destination": "224.0.0.18", "destination_mac": "01:00:5e:00:00:12"}


@EACH_FLAVOR
def test_an_ingress_rule_alone_admits_only_the_nic_itself(world, flavor):
    stateless = [{"action": "allow-stateless"}]
    rules = {
        "server": {"ingress": [ALLOW]},
        "client": {"egress": [{**ALLOW, "destination": ["server", "fast", "mute"]}]},
        "fast": {"ingress": stateless, "egress": stateless},
        "mute": {"ingress": stateless},
    }
    acls = {10: "server", 11: "server", 12: "server", 13: "client", 15: "fast", 16: "mute"}
    world.apply(
        networks=[network("a1", flavor=flavor), network("a2", flavor=flavor)],
        network_peers=[{"network": "a1", "target_network": "a2"}],
        network_acls=[{"name": name, "flavor": flavor, **each} for name, each in rules.items()],
        network_nics=[*(nic("a1", host, acl) for host, acl in acls.items()), nic("a2", 10, "server"), nic("a2", 11, "client")],
        network_forwards=[{"network": "a1", "listen_address": "10.0.1.200", "target_address": "10.0.1.10"}],
    )

    def requests(senders, addresses):
        return [Request(sender, protocol, address, 80) for sender in senders for address in addresses for protocol in ("tcp", "udp")]

    server = ["10.0.1.10", "fd42:10:1::10", "10.0.1.200"]
    allowed = [
        *requests(["a1h13", "a2h11"], server),
        *requests(["a1h10"], ["10.0.1.200"]),
        *requests(["a1h13"], ["10.0.1.15"]),
        *requests(["a1h15"], ["10.0.1.10"]),
    ]
    assert_traffic(world, allowed, [*requests(["a1h11", "a1h12", "a2h10"], server), *requests(["a1h13"], ["10.0.1.16"])])


@pytest.mark.parametrize("protocol", ["tcp", "udp"])
def test_health_checks_and_dhcp_pass_whatever_the_acls_say(world, protocol, tmp_path: Path):
    """World.settle() fails unless the health checks report the state of each service."""
    acls = [
        {"name": "closed"},
        {"name": "sealed", "ingress": [{"action": "drop"}], "egress": [{"action": "drop"}]},
        {"name": "reversed", "flavor": "incus", "ingress": [ALLOW], "egress": [{"action": "drop", "destination": ["@internal"]}]},
    ]
    nics = [nic("a1", 11, "closed"), nic("a1", 12, "sealed"), nic("a1", 13, "reversed", **LENIENT)]
    balancers = [balancer(address) for address in ADDRESSES.values()]
    for each in (each for given in balancers for each in (*given["pools"], *given["ports"])):
        each["protocol"] = protocol
    world.apply(**site(), network_acls=acls, network_nics=nics, network_load_balancers=balancers)
    for stopped in ({(each["instance"], 80) for each in nics}, set()):
        world.model.stopped = stopped
        world.settle()
    assert len(world.southbound("Service_Monitor", "ip")) == 2 * len(nics)
    if protocol == "tcp":
        sealed = world.machines["a1h12"]
        sealed.run("ip -4 address flush dev eth0")
        DhcpClient(sealed, "dhclient", ["eth0"], tmp_path, world.stack)
        assert "10.0.1.12" in sealed.run("ip -4 address show dev eth0")


@EACH_FLAVOR
def test_multicasts_dns_ports_and_dhcp_servers(northbound, fabric: Fabric, flavor):
    def udp(port):
        return [{**ALLOW, "protocol": "udp", "destination_port": [str(port)]}]

    rules = {
        "lb": {"ingress": [{**ALLOW, "source": ["lb"]}], "egress": [{**ALLOW, "destination": ["lb"]}]},
        "closed": {"ingress": udp(68)},
        "dhcp": {"ingress": udp(67), "egress": udp(68)},
    }
    nics = one, two, closed, server, resolver, bare = [
        nic("a1", 10, "lb"),
        nic("a1", 11, "lb"),
        nic("a1", 12, "closed"),
        nic("a1", 13, "dhcp", port_security=False),
        nic("a1", 14),
        nic("a1", 15),
    ]
    ovn_serves = flavor == "lxd"  # whose static addresses require OVN's DHCP server
    Site(northbound).document(
        networks=[network("a1", flavor=flavor, ipv4_dhcp=ovn_serves, dns_nameservers=[resolver["ipv4_address"]])],
        network_acls=[{"name": name, "flavor": flavor, **each} for name, each in rules.items()],
        network_nics=nics,
    )
    fabric.attach(nics)
    probes = [
        probe(one, two, True, **VRRP),
        probe(two, one, True, **VRRP),
        probe(one, closed, False, **VRRP),
        probe(one, bare, False),
        probe(closed, bare, False, **VRRP),
        probe(closed, bare, False, port=53),
        probe(closed, resolver, True, port=53),
        probe(server, closed, True, port=68, **BROADCAST),
        probe(server, closed, True, port=68),
    ]
    assert misdelivered(fabric, probes) == []
    requests = () if ovn_serves else ({**BROADCAST, "source": "0.0.0.0"}, {})
    for number, fields in enumerate(requests, 1):
        fabric.send("a1h12", probe(closed, server, True, port=67, **fields).segment._replace(source_port=68, sequence=number))
        assert fabric.wait(lambda number=number: "a1h13" in dict(fabric.seen(number, SYN)))


def test_each_rule_of_the_sender_logs_once(northbound, fabric: Fabric, short_path: Path):
    client, server = nics = [nic("a1", 10, "out", security_acls_default_egress_logged=True), nic("a1", 12)]
    rule = {**ALLOW, "protocol": "tcp", "destination_port": ["80"], "state": "logged"}
    Site(northbound).document(networks=[network("a1")], network_acls=[{"name": "out", "egress": [rule]}], network_nics=nics)
    fabric.attach(nics)

    def logged():
        text = (short_path / "hv0/controller.log").read_text()
        return re.findall(r'name="([^"]+)", verdict=(\w+).*tp_dst=8[01]\b', text)

    for port, flags in ((80, SYN), (81, RST | ACK)):
        number = fabric.connect("a1h10", syn(client, server, 4, port))
        assert fabric.wait(lambda number=number, flags=flags: fabric.seen(number, flags))
    assert fabric.wait(lambda: len(logged()) > 1)
    assert logged() == [("overlay_acl_out-egress-0", "allow"), ("a1h10-eth0-egress", "reject")]


def test_the_update_keeps_the_open_connections_that_both_ends_allow(world, database):
    acls = [{"name": "server", "ingress": [ALLOW]}, {"name": "client", "egress": [{**ALLOW, "destination": ["server"]}]}]
    nics = [nic("a1", 10, "server"), nic("a1", 11, "client"), nic("a1", 12, "client"), nic("a1", 13, "server"), nic("a1", 15)]
    config = {"networks": [network("a1")], "network_acls": acls, "network_nics": nics}
    world.apply(**config)
    # In format 8, one stage decided for both ends.
    moved = [row["_uuid"] for row in world.site.rows("ACL") if row["options"].get("apply-after-lb")]
    deletion = [["acls", "delete", ["set", [["uuid", each] for each in moved]]]]
    defaults = [row for row in world.site.rows("ACL") if (row["direction"], row["priority"]) == ("to-lport", 111)]
    world.site.write(
        *(op.mutate(table, [], deletion) for table in ("Port_Group", "Logical_Switch")),
        *(
            {"op": "update", "table": "ACL", "where": [op.by_uuid(row["_uuid"])], "row": {"match": row["match"].split(" && ")[0]}}
            for row in defaults
        ),
    )
    database.nbctl("set", "Logical_Switch", SWITCH, "external_ids:overlay_format=8")
    world.settle()
    senders = ("a1h11", "a1h12", "a1h13", "a1h15")
    streams = [Request(sender, "tcp", address, 80, address) for sender in senders for address in ("10.0.1.10", "fd42:10:1::10")]
    before = world.send(streams)
    assert all(before.values())

    assert any("a1h13 eth0 connect to a1h10" in line for line in world.apply(**config)["format_changes"])
    kept = {each: answer for each, answer in before.items() if each.sender != "a1h13"}
    assert {each: answer for each, answer in world.send(streams, set(kept)).items() if answer} == kept
