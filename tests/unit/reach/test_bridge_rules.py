# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reachability agrees with the packets of tests/unit/host/test_bridge_isolation.py. A stand-in replaces the metadata services."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.state import managed_bridge

from ...support.published_ports import BRIDGE, SITE, forward
from .conftest import Site
from .test_paths import forbid

pytestmark = pytest.mark.each_release
METADATA = "198.18.0.9"


@pytest.mark.parametrize("shared", [False, True], ids=["own switch", "shared switch"])
def test_a_managed_bridge_blocks_the_metadata_service(site: Site, monkeypatch: pytest.MonkeyPatch, shared: bool) -> None:
    # The range includes the address of the published port.
    monkeypatch.setattr(managed_bridge, "METADATA_SERVICES", ("198.18.0.8/29",))
    bridge = {**BRIDGE, "shared_switch": shared}
    nics = [{"network": "net1", "instance": "www1"}, {"network": "net2", "instance": "client"}]
    site.networks(wait="sb", **{**SITE, "uplinks": [bridge], "network_nics": nics}, network_forwards=[forward()])
    request = {"from": "client", "to": METADATA, "port": 80}
    result = site.expect(
        forbid("client", METADATA, 80),
        {**request, "port": 53},
        {**request, "port": 123, "protocol": "udp"},
        {**request, "to": "198.18.0.2"},
        {**request, "to": "198.18.0.11"},
        {"from": METADATA, "to": "198.18.0.11", "port": 80},
    )
    assert "failed" not in result, result["msg"]
    (unmet,) = site.expect(request)["expectations"]
    assert not unmet["met"] and "host_metadata: true" in unmet["connections"][0]["remedy"]

    site.networks(wait="sb", uplinks=[{**bridge, "host_metadata": True}])
    assert [each["met"] for each in site.expect(request, forbid("client", METADATA, 80))["expectations"]] == [True, False]


def test_the_outside_reaches_a_nat_bridge_only_through_published_ports(site: Site) -> None:
    bridge = {**BRIDGE, "ipv4_nat": True}
    networks = [{**SITE["networks"][0], "volatile_network_ipv4_address": "10.9.0.100"}]
    private = {**forward("81"), "host": None, "listen_address": "10.9.0.100"}
    nics = [{"network": "net1", "instance": "www1"}]
    site.networks(wait="sb", uplinks=[bridge], networks=networks, network_nics=nics, network_forwards=[forward(), private])
    request = {"from": "outside", "to": "10.9.0.100", "port": 81}
    result = site.expect({**request, "to": "198.18.0.11", "port": 80}, {**request, "from": "10.9.0.1"}, forbid("outside", "10.9.0.100", 81))
    assert "failed" not in result, result["msg"]
    (unmet,) = site.expect(request)["expectations"]
    assert not unmet["met"] and "host_routing: true" in unmet["connections"][0]["remedy"]

    site.networks(wait="sb", uplinks=[{**bridge, "host_routing": True}])
    assert site.expect(request)["expectations"][0]["met"]
