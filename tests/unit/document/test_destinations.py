# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The destinations of a router do not conflict, whichever task comes last."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.destinations import RouterCheck
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.session import Session

from ...support.tasks import as_module
from .conftest import UPLINK, Site, network

pytestmark = pytest.mark.once
Change = dict[str, list[dict[str, Any]]]


def route(of: str, prefix: str, option: str = "ipv4_routes", instance: str = "x") -> Change:
    return {"network_nics": [{"network": of, "instance": instance, option: [prefix]}]}


def peer(name: str) -> Change:
    return {"network_peers": [{"network": "hub", "target_network": name}]}


CAPTURE = route("red", "10.10.4.8/29")
# Pairs of changes that are each valid, but not together.
CONFLICTS = {
    "route and peering": (CAPTURE, peer("green")),
    "route of the hub and peering": (route("hub", "10.10.4.8/29"), peer("green")),
    "IPv6": (route("red", "fd42:10:4::/80", "ipv6_routes"), peer("green")),
    "route and subnet": (route("red", "10.10.8.0/21"), {"networks": [network("blue", 9)]}),
    "subnets": ({"networks": [network("red", 9)]}, {"networks": [network("blue", 9)]}),
    "routes of two peers": (route("red", "10.20.0.0/16"), route("blue", "10.20.1.0/24")),
    "routes of the hub and a peer": (route("hub", "10.20.0.0/24"), route("blue", "10.20.0.0/24")),
    "internal and external route": (route("red", "198.18.2.0/30"), route("blue", "198.18.2.0/28", "ipv4_routes_external")),
    "routes of one network": (route("green", "10.20.0.0/24"), route("green", "10.20.0.0/24", instance="y")),
    "external route of one network": (route("red", "198.18.2.0/30"), route("red", "198.18.2.0/30", "ipv4_routes_external", "y")),
    "route and forward": (route("red", "198.18.2.8/29"), {"network_forwards": [{"network": "blue", "listen_address": "198.18.2.10"}]}),
    "uplink and peering": (route("green", "198.18.1.0/28"), peer("green")),
    "route and uplink": (route("red", "198.18.0.0/28"), {"uplinks": [{**UPLINK, "ipv4_gateway": "198.18.1.1/23"}]}),
}


@pytest.fixture(autouse=True)
def hub(site: Site) -> None:
    """Peer hub with red and blue. The network green is isolated."""
    green = network("green", 4, network=None, ipv4_nat=False, ipv6_nat=False)
    red, blue = network("red", 2, ipv4_nat_routes=True), network("blue", 3, ipv4_nat_routes=False)
    site.apply(
        {
            "uplinks": [UPLINK],
            "networks": [network("hub", 1), red, blue, green],
            "network_peers": peer("red")["network_peers"] + peer("blue")["network_peers"],
        }
    )


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("name", CONFLICTS)
def test_the_task_that_commits_last_is_rejected(site: Site, monkeypatch: pytest.MonkeyPatch, name: str, order: int) -> None:
    first, second = CONFLICTS[name][::order]
    expected = {}

    def commit_late(*args: Any, **options: Any) -> Any:
        monkeypatch.undo()
        site.apply(first)
        expected.update(site.rows())
        return Session.commit(*args, **options)

    monkeypatch.setattr(Session, "commit", commit_late)
    for _attempt in ("concurrent", "sequential"):
        with pytest.raises(InvalidInput, match="overlaps") as caught:
            site.apply(second)
        assert "uplinks" in second or {fault.path.partition("[")[0] for fault in caught.value.faults} == second.keys()
    assert site.rows() == expected


def test_one_task_gets_one_error_at_the_route(site: Site) -> None:
    with pytest.raises(InvalidInput) as caught:
        site.apply({**CAPTURE, **peer("green")})
    assert [fault.path for fault in caught.value.faults] == ["network_nics[0].ipv4_routes[0]"]


def test_anycast_and_nested_routes_of_one_network_are_accepted(site: Site) -> None:
    site.apply({"uplinks": [{**UPLINK, "ovn_ingress_mode": "routed", "ipv4_routes_anycast": True}]})
    for change in (
        *(route(name, "198.18.2.0/28", "ipv4_routes_external") for name in ("hub", "red", "blue")),
        route("red", "10.20.0.0/16", instance="y"),
        route("red", "10.20.1.0/24", instance="z"),
    ):
        result = site.apply(change)
        assert result["changed"] and not result.get("warnings")


def test_a_stored_conflict_is_a_warning(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(RouterCheck, "run", lambda _self: [])
        site.apply({**CAPTURE, **peer("green")})
    for change in (site.info()["document"], CAPTURE, route("blue", "10.20.0.0/24"), {"networks": [network("hub", 1, dns_domain="other")]}):
        assert ["10.10.4.8/29" in each for each in site.apply(change, strict=True)["warnings"]] == [True]
    with pytest.raises(InvalidInput):
        site.apply(route("red", "10.10.4.0/25"))
    assert not site.apply(route("red", "10.30.0.0/24")).get("warnings")


def test_an_overlap_with_a_manual_route_is_a_warning(site: Site, capsys: pytest.CaptureFixture[str]) -> None:
    def add(prefix: str) -> dict[str, Any]:
        options = {
            "router": "overlay-hub-lr",
            "ip_prefix": prefix,
            "nexthop": "10.10.1.9",
            "nb_connection": [site.server.endpoint],
            "strict": True,
        }
        return as_module(capsys, "static_route", options)

    assert "10.10.3.0/24" in add("10.10.3.8/29")["msg"]
    assert add("10.20.0.0/16")["changed"]
    assert "10.20.0.0/16" in site.apply(route("red", "10.20.1.0/24"))["warnings"][0]
