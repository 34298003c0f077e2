# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Logical flows are not enough: a target is unreachable if the hosts cannot carry the traffic."""

from __future__ import annotations

import time
import uuid

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import drift_info, networks_info

from ...support.southbound import write
from .conftest import SITE, params

GATEWAY, WWW = "cr-overlay-front-lr-lrp-ext", "overlay-front-instance-www-eth0"
PORTS_BY_HOST = {"h1": "overlay-front-instance-c1-eth0", "h2": WWW, "h3": GATEWAY}
INSIDE, BALANCED = {"from": "c1", "to": "www", "port": 443}, {"from": "outside", "to": "203.0.113.6", "port": 443}


def bind(port: str, chassis: list) -> dict:
    return op.update("Port_Binding", [["logical_port", "==", port]], {"chassis": chassis, "up": True})


def evaluated(site, expectation: dict) -> dict:
    site.networks(network_address_sets=[{"name": f"s{uuid.uuid4().hex}"}], wait="sb")  # ovn-northd has processed all earlier changes
    return site.expect(expectation, ignore_down=False)["expectations"][0]["connections"][0]


@pytest.mark.parametrize(
    ("expectation", "chassis", "fault", "reason"),
    [
        (
            INSIDE,
            ["h1", "h2"],
            op.update("Chassis", [["name", "==", "h2"]], {"transport_zones": "far"}),
            "there is no tunnel between h1 and h2",
        ),
        (
            BALANCED,
            ["h3", "h1"],
            op.update("Chassis", [], {"other_config": ["map", []]}),
            "the gateway h3 has no bridge mapping for uplink UPLINK",
        ),
        (BALANCED, ["h3", "h1"], bind(GATEWAY, ["set", []]), "no chassis is the gateway of router overlay-front-lr"),
        (BALANCED, ["h3", "h1"], bind(WWW, ["set", []]), "www eth0 is down"),
    ],
    ids=["zones", "mapping", "gateway", "second backend"],
)
def test_a_missing_host_prerequisite_is_given_as_the_reason(site, expectation, chassis, fault, reason):
    site.networks(networks=[{**SITE["networks"][0], "chassis": ["h3"]}], wait="sb")
    for name, port in PORTS_BY_HOST.items():
        host, encap = str(uuid.uuid4()), str(uuid.uuid4())
        mapped = ["map", [["ovn-bridge-mappings", "other:br0,UPLINK:br1"]]]
        write(
            site.southbound,
            op.insert("Encap", encap, {"type": "geneve", "ip": f"198.18.0.{name[1]}", "chassis_name": name}),
            op.insert("Chassis", host, {"name": name, "encaps": ["uuid", encap], "other_config": mapped}),
            bind(port, ["uuid", host]),
        )
    whole = evaluated(site, expectation)
    assert (whole["reason"], whole["chassis"]) == ("", chassis)
    write(site.southbound, fault)
    assert reason in evaluated(site, expectation)["reason"]


def test_wrong_mac_bindings_are_reported(site):
    """Correct bindings and those of unknown neighbours are not."""
    asked = params(
        networks_info.ARGUMENTS, nb_connection=[site.northbound.endpoint], sb_connection=[site.southbound.endpoint], strangers=True
    )
    apart, back = networks_info.run_networks_info(asked, False)["networks"][:2]
    inner, outer, other = "overlay-front-lr-lrp-int", "overlay-front-lr-lrp-ext", "02:00:00:00:00:99"
    ((port,),) = site.southbound.session().read([op.select("Port_Binding", [["logical_port", "==", inner]], ["datapath"])])
    wrong = [(outer, back["uplink_ipv4_address"], other), (inner, "10.10.1.10", other)]
    for name, address, mac in (*wrong, (outer, apart["uplink_ipv4_address"], apart["hwaddr"]), (outer, "198.18.1.1", other)):
        row = {
            "logical_port": name,
            "ip": address,
            "mac": mac,
            "datapath": ["uuid", port["datapath"]],
            "timestamp": int(time.time() * 1000),
        }
        write(site.southbound, op.insert("MAC_Binding", str(uuid.uuid4()), row))
    assert [
        (row["logical_port"], row["ip"], row["mac"]) for row in networks_info.run_networks_info(asked, False)["wrong_mac_bindings"]
    ] == wrong
    told = drift_info.run_drift_info(
        params(drift_info.ARGUMENTS, nb_connection=asked["nb_connection"], sb_connection=asked["sb_connection"]), False
    )
    (learnt,) = site.southbound.session().read([op.select("MAC_Binding", [["ip", "==", back["uplink_ipv4_address"]]], ["_uuid"])])[0]
    router, nic = told["differences"]
    assert router == (
        f"router port {outer} has learned {other} for {back['uplink_ipv4_address']} instead of {back['hwaddr']}. "
        f"Check that no other device uses that address, then run the site playbook or: ovn-sbctl destroy MAC_Binding {learnt['_uuid']}"
    )
    assert nic.startswith(f"router port {inner} has learned {other} for 10.10.1.10 ")
