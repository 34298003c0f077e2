# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _ping_routers module, with a network namespace in place of a router."""

from __future__ import annotations

import threading

import pytest
from pyroute2 import netns

from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink import router_pings

from .conftest import ip


@pytest.fixture
def router(namespaces):
    """Enter the namespace of a gateway host, and return the namespace of a router that has no address yet."""
    name = namespaces.add()
    netns.pushns(namespaces.add())
    try:
        ip("link", "add", "eth1", "up", "type", "veth", "peer", "name", "eth0", "netns", name)
        ip("address", "add", "198.18.1.1/24", "dev", "eth1")
        ip("-n", name, "link", "set", "eth0", "up")
        yield name
    finally:
        netns.popns()


def ping(*addresses, check_mode=False):
    routers = [{"address": address, "through": ["-I", "eth1"], "optional": False} for address in addresses]
    return router_pings.run_ping_routers({"routers": routers}, check_mode)


def test_a_router_that_starts_late_learns_the_host(router):
    timer = threading.Timer(1.5, ip, ["-n", router, "address", "add", "198.18.1.100/24", "dev", "eth0"])
    timer.start()
    assert ping("198.18.1.100") == {"changed": False, "unanswered": []}
    assert "198.18.1.1 " in ip("-n", router, "neighbour")


def test_silent_and_unreachable_routers_are_no_error(router, monkeypatch):
    monkeypatch.setattr(router_pings, "ATTEMPTS", 2)
    ip("-n", router, "address", "add", "198.18.1.100/24", "dev", "eth0")
    assert ping("198.18.1.101", "198.18.1.100", "fd42:18:1::100")["unanswered"] == ["198.18.1.101", "fd42:18:1::100"]


def test_check_mode_sends_nothing(router):
    ip("-n", router, "address", "add", "198.18.1.100/24", "dev", "eth0")
    ping("198.18.1.100", check_mode=True)
    assert not ip("-n", router, "-4", "neighbour")
