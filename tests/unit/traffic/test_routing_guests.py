# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A Linux guest routes with port_security: false, and another uses the shared addresses that it declares."""

from __future__ import annotations

import pytest

from ...support.tenants import nic
from ..acl.conftest import ALLOW
from .model import REMOTE, Request
from .test_workloads import hold, site


@pytest.mark.each_release
def test_guests_route_and_use_further_addresses(world) -> None:
    rules = [{**ALLOW, "source": ["10.0.1.11", "fd42:10:1::11"]}]
    world.apply(
        **site(),
        network_acls=[{"name": "db", "ingress": rules}],
        network_nics=[
            nic("a1", 10, "db"),
            nic("a1", 11),
            nic("a1", 12, port_security=False),
            nic("a1", 13, shared_addresses=["10.0.1.99", "fd42:10:1::abcd"]),
        ],
    )
    named, gateway, guest = (world.machines[f"a1h{host}"] for host in (11, 12, 13))
    gateway.run("cd /proc/sys/net; echo 1 | tee ipv4/ip_forward ipv6/conf/all/forwarding")
    hold(gateway, ["10.88.0.1/32"])
    hold(guest, ["10.0.1.99/32", "fd42:10:1::abcd/128"])
    named.run(
        f"ip route add {REMOTE[4]} via 10.0.1.12; ip route add {REMOTE[6]} via fd42:10:1::12; ip route add 10.88.0.0/24 via 10.0.1.12"
    )
    guest.run("ip route add 10.0.1.12 dev eth0 src 10.0.1.99; ip route add fd42:10:1::12 dev eth0 src fd42:10:1::abcd")
    allowed = [
        *(Request("a1h11", "tcp", address, 80) for address in ("10.0.1.10", "fd42:10:1::10", "10.88.0.1")),
        # The replies do not pass the gateway, which connection tracking tolerates only for UDP.
        *(Request("a1h11", "udp", address, 80) for address in REMOTE.values()),
        *(Request("a1h13", "tcp", address, 80) for address in ("10.0.1.12", "fd42:10:1::12")),
    ]
    answers = world.send(allowed)
    assert all(answers.values()), answers
    assert [answers[each].split()[-1] for each in allowed[-2:]] == ["10.0.1.99", "fd42:10:1::abcd"]
