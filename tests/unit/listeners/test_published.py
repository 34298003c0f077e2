# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The database side of ports that are published on a host's own address."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.published_ports import BRIDGE, SITE, forward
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
