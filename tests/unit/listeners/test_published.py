# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The database side of ports that are published on a host's own address."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.published_ports import BRIDGE, SITE, balancer, forward
from ...support.servers import Server
from .conftest import SITE as PHYSICAL
from .conftest import Tasks, faults


@pytest.mark.parametrize(
    ("site", "forwards", "option", "value"),
    [
        (SITE, [forward(target_instance="www1")], "target_instance", "198.18.0.11"),
        (SITE, [forward(target_address="10.9.1.2", ports=[])], "target_address", "10.9.1.2"),
        (SITE, [forward(ports=[])], "ports", "host"),
        (SITE, [forward("6642")], "ports", "6642"),
        *((SITE, [forward(listen_address=each)], "listen_address", each) for each in ("0.0.0.0", "127.0.0.1", "10.9.0.1", "10.9.1.9")),
        ({**SITE, "uplinks": [{**BRIDGE, "ipv4_routing": False}]}, [forward()], "listen_address", "ipv4_routing"),
        (PHYSICAL, [forward()], "host", "h1"),
        (SITE, [forward(), forward(network="net2")], "ports", "80"),
        (SITE, [forward(), forward("80", "81", host="h2", listen_address="198.18.0.12")], "ports", "80"),
        (SITE, [forward("80", "81", host=None, listen_address="10.9.0.100"), forward()], "ports", "80"),
        (SITE, [forward(host=None)], "listen_address", "host option"),
    ],
)
def test_invalid_forwards(site: dict[str, Any], forwards: list[dict[str, Any]], option: str, value: str) -> None:
    assert value in faults(site, {"network_forwards": forwards})[f"network_forwards[0].{option}"]


@pytest.mark.parametrize(("first", "second"), [("h1", "h2"), ("h2", "h1")])
def test_a_publishing_host_is_the_active_gateway(northbound: Server, first: str, second: str) -> None:
    tasks, site = Tasks(northbound), {kind: items[:1] for kind, items in SITE.items()}
    tasks.networks(site)
    for change, active in (
        (forward(host=first), first),
        (forward(host=second, listen_address="198.18.0.12"), first),
        (forward(state="absent"), second),
    ):
        assert [tasks.forward(check, **change)["changed"] for check in (True, False, False)] == [True, True, False]
        assert max(tasks.rows("HA_Chassis"), key=lambda row: row["priority"])["chassis_name"] == active
        assert not tasks.networks(site)["changed"]


def test_networks_share_an_address_that_bgp_does_not_announce(northbound: Server) -> None:
    tasks = Tasks(northbound)
    tasks.networks(SITE)
    tasks.forward(**forward())
    with pytest.raises(InvalidInput, match="80"):
        tasks.forward(**forward(network="net2"))
    assert tasks.networks({"network_forwards": [forward("443", network="net2")]}, return_bgp_routes=True)["bgp_routes"] == {"br0": {}}
    assert {vip for row in tasks.rows("Load_Balancer") for vip in row["vips"]} == {"10.9.0.100:80", "10.9.0.101:443"}


@pytest.mark.parametrize(
    ("others", "given", "option", "value"),
    [
        ({"network_forwards": [forward()]}, balancer(), "ports", "80"),
        ({"network_forwards": [forward(network="net2")]}, balancer(), "ports", "80"),
        ({"network_forwards": [forward(host="h2", listen_address="198.18.0.12")]}, balancer(), "ports", "80"),
        ({}, balancer("6642"), "ports", "6642"),
        ({}, balancer(listen_address="0.0.0.0"), "listen_address", "0.0.0.0"),
    ],
)
def test_invalid_load_balancers(others: dict[str, Any], given: dict[str, Any], option: str, value: str) -> None:
    assert value in faults(SITE, others, {"network_load_balancers": [given]})[f"network_load_balancers[0].{option}"]


@pytest.mark.parametrize("first", ["forward", "balancer"])
def test_a_forward_and_a_load_balancer_share_an_address(northbound: Server, first: str) -> None:
    tasks, given = Tasks(northbound), {"forward": forward("22", host="h2"), "balancer": balancer(host="h2")}
    vips, order = {"forward": "10.9.0.100:22", "balancer": "10.9.0.100:80"}, sorted(given, key=lambda kind: kind != first)
    tasks.networks(SITE)
    for kind in order:
        assert [getattr(tasks, kind)(check, **given[kind])["changed"] for check in (True, False, False)] == [True, True, False]
        (group,) = (row for row in tasks.rows("HA_Chassis_Group") if "net1" in row["name"])
        members = [row for row in tasks.rows("HA_Chassis") if row["_uuid"] in group["ha_chassis"]]
        assert max(members, key=lambda row: row["priority"])["chassis_name"] == "h2"
    assert [row["vip"] for row in tasks.rows("Load_Balancer_Health_Check")] == [vips["balancer"]]
    published = tasks.networks(SITE, return_published_ports=True)["published_ports"]["h2"]
    assert [each["ports"][0]["listen_port"] for each in published] == [["22"], ["80"]]
    for index, kind in enumerate(order):
        assert {vip for row in tasks.rows("Load_Balancer") for vip in row["vips"]} == {vips[each] for each in order[index:]}
        name = {"network": "net1", "listen_address": "198.18.0.11", "state": "absent"}
        assert [getattr(tasks, kind)(**name)["changed"] for _run in range(2)] == [True, False]
    assert not tasks.rows("Load_Balancer")


def test_a_standby_host_can_publish_the_same_load_balancer(northbound: Server) -> None:
    both = [balancer(), balancer(host="h2", listen_address="198.18.0.12")]
    result = Tasks(northbound).networks({**SITE, "network_load_balancers": both}, return_published_ports=True)
    assert result["published_ports"].keys() == {"h1", "h2"}
