# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A NIC with several requested chassis. OVN does not document a list whose first chassis lacks the port, so each release is tested."""

from __future__ import annotations

from contextlib import closing

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.southbound import Bound, _read_registered
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.endpoint import Tls, parse_endpoints
from ansible_collections.overlay.ovn.plugins.module_utils.reach.placement import activated_chassis
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks_info
from ansible_collections.overlay.ovn.plugins.plugin_utils.eda.events import Watch

from ...support.cloud import UPLINK
from ...support.frames import ACK, SYN, Segment
from ..health.conftest import run
from ..listeners.conftest import Tasks, compiled
from ..reach.conftest import Site, params
from ..traffic.test_rules import SITE, balancer

NETWORK = {"name": "net1", "ipv4_address": "10.10.1.1/24", "ipv6_address": "none"}
ACL = {"name": "web", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "80"}]}
VM = {
    "network": "net1",
    "instance": "vm",
    "hwaddr": "02:00:00:00:00:21",
    "ipv4_address": "10.10.1.21",
    "requested_chassis": "hv0,hv1",
    "security_acls": ["web"],
    "limits_max": "10Mbit",
}
CLIENTS = [
    {
        "network": "net1",
        "instance": f"c{number}",
        "hwaddr": f"02:00:00:00:00:1{number}",
        "ipv4_address": f"10.10.1.1{number}",
        "requested_chassis": f"hv{number}",
    }
    for number in range(2)
]
PORT = "overlay-net1-instance-vm-eth0"


@pytest.mark.each_release
def test_traffic_and_reports_follow_the_interface(fabric):
    site = Site(fabric.northbound, fabric.southbound)
    Tasks(fabric.northbound).networks({"networks": [NETWORK], "network_acls": [ACL], "network_nics": [VM, *CLIENTS]})
    fabric.attach(CLIENTS)
    first, second = map(fabric.chassis_of, ("c0", "c1"))
    arguments = params(
        networks_info.ARGUMENTS, nb_connection=[site.northbound.endpoint], sb_connection=[site.southbound.endpoint], instances=["vm"]
    )

    def expect_bindings(*names):
        def matches():
            (nic,) = networks_info.run_networks_info(arguments, False)["nics"]
            return (nic["bindings"], bool(nic["up"]), nic["chassis"]) == (list(names), bool(names), names[0] if names else None)

        assert fabric.wait(matches, 60)
        with closing(Watch(parse_endpoints([site.southbound.endpoint], "")[0], Tls())) as watch:
            assert watch.facts["port", PORT] == ("up" if names else "down")

    def connects(client, chassis, interface):
        syn = Segment(client["hwaddr"], VM["hwaddr"], client["ipv4_address"], VM["ipv4_address"], 0, 80)
        denied, allowed = (fabric.connect(client["instance"], each) for each in (syn._replace(port=81), syn))
        if not fabric.wait(lambda: interface in dict(fabric.seen(allowed, SYN)), 2):
            return False
        chassis.appctl("netdev-dummy/receive", interface, dict(fabric.seen(allowed, SYN))[interface].accepted().frame().hex())
        return fabric.wait(lambda: fabric.seen(allowed, SYN | ACK), 2) and not fabric.seen(denied, SYN)

    def expect_traffic(chassis, interface):
        chassis.wait_installed([interface])
        assert fabric.wait(lambda: all(connects(each, chassis, interface) for each in CLIENTS), 60)

    def vanish(chassis, interface):
        """Keep the Open vSwitch port without a device, as after a virtual machine has left."""
        chassis.vsctl(f"set Interface {interface} type=missing")

    expect_bindings()
    second.plug({"booted": PORT})
    expect_bindings("hv1")
    expect_traffic(second, "booted")
    assert not site.expect({"from": "c0", "to": "vm", "protocol": "tcp", "port": 80}, ignore_down=False).get("failed")
    with site.southbound.session() as session:
        assert _read_registered(session, "hv1", [PORT]).ports[PORT] == Bound("", "hv1", True)

    first.plug({"migrated": PORT})
    expect_bindings("hv0", "hv1")
    expect_traffic(second, "booted")
    vanish(second, "booted")
    expect_bindings("hv0")
    expect_traffic(first, "migrated")

    second.plug({"returned": PORT})
    expect_bindings("hv0", "hv1")
    expect_traffic(second, "returned")
    vanish(first, "migrated")
    expect_bindings("hv1")
    expect_traffic(second, "returned")
    vanish(second, "returned")
    expect_bindings()


@pytest.mark.parametrize(("chassis", "is_checked"), [("hv0", True), ("hv0,hv1", False)])
def test_health_checks_skip_the_nic(chassis, is_checked):
    result = compiled(
        SITE,
        {"network_nics": [{"network": "a1", "instance": "vm", "ipv4_address": "10.0.1.10", "requested_chassis": chassis}]},
        balancer(10),
    )
    assert any(row.ref.table.name == "Load_Balancer_Health_Check" for row in result.want.rows) == is_checked
    assert any("10.0.1.10" in each for each in result.document.notices) != is_checked


def test_the_activation_of_an_earlier_migration_is_ignored():
    options = {"requested-chassis": "hv0,hv1", "additional-chassis-activated": "hv1"}
    assert (activated_chassis(options), activated_chassis({**options, "activation-strategy": "rarp"})) == ("", "hv1")


def test_restrictive_acls_cause_one_warning(northbound):
    tasks, document = Tasks(northbound), {"networks": [NETWORK], "network_acls": [ACL], "network_nics": [VM]}
    assert [any("Connection tracking" in each for each in tasks.networks(document).get("warnings", ())) for _run in range(2)] == [
        True,
        False,
    ]


def test_witness_ports_follow_the_additional_chassis(northbound):
    north = {"nb_connection": [northbound.endpoint]}
    run("networks", uplinks=[UPLINK], networks=[{**NETWORK, "network": "UPLINK", "ipv4_nat": True, "chassis": ["hv0"]}], **north)

    def witnesses(instance, **options):
        run("network_nic", network="net1", instance=instance, **options, **north)
        assert not run("networks_info", **north)["drift"]
        columns = {"Logical_Switch_Port": "name", "HA_Chassis": "chassis_name"}
        ports, members = northbound.session().read([op.select(table, [], [name]) for table, name in columns.items()])
        found = sorted(row["chassis_name"] for row in members if row["chassis_name"] != "hv0")
        assert sum(row["name"].endswith("-witness") for row in ports) == len(found)
        return found

    assert witnesses("a", requested_chassis="hv1") == []
    assert witnesses("a", requested_chassis="hv1,hv2,hv3") == ["hv2", "hv3"]
    assert witnesses("b", requested_chassis="hv1", migrate_to="hv2", owner="other") == ["hv2", "hv3"]
    assert witnesses("a", state="absent") == ["hv2"]
    assert witnesses("b", requested_chassis="hv2", owner="other") == []
