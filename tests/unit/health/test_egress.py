# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follow the router probe through the Linux bridge, firewall and NAT of a host, which is the network namespace of ovs-vswitchd."""

from __future__ import annotations

import os
import subprocess
from contextlib import ExitStack

import pytest
from pyroute2 import netns

from ansible_collections.overlay.ovn.plugins.module_utils.health.capture import open_capture
from ansible_collections.overlay.ovn.plugins.module_utils.health.packets import IPV4
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import uplink_pair

from .conftest import summary
from .test_routers import IGNORE_PINGS, IGNORE_TCP, UPLINK, Gateway, network

pytestmark = pytest.mark.skipif(os.geteuid() != 0 or not os.path.exists("/dev/net/tun"), reason="needs root and /dev/net/tun")
INNER, OUTER = uplink_pair("UPLINK")
DEAD, UNCONFIRMED = ["error router-path hv0"], ["warning router-path-unconfirmed hv0"]


def sh(*commands):
    subprocess.run(["sh", "-ec", "; ".join(commands)], check=True)


@pytest.fixture(name="host")
def _host(fabric):
    name = f"egress{os.getpid()}"
    sh(f"ip netns attach {name} $(cat {fabric.chassis_of('outside').folder}/vswitchd.pid)")
    netns.pushns(name)
    try:
        sh("ip link set lo up")
        yield
    finally:
        netns.popns()
        sh(f"ip netns delete {name}")


@pytest.fixture(name="gateway")
def _gateway(host, fabric):
    """The uplink is the Linux bridge br0, and eth0 leads to the upstream router."""
    with ExitStack() as stack:
        gateway = Gateway(fabric, stack)
        sh(
            "ip link add br0 up type bridge",
            f"ip link add {INNER} up master br0 type veth peer {OUTER}",
            f"ip link set {OUTER} up arp off",
            f"ip link add eth0 up type veth peer lan netns {gateway.upstream.netns}",
        )
        gateway.upstream.run("ip address flush dev eth0", "ip link set lan up", "ip address add 198.18.1.1/24 dev lan")
        gateway.chassis.vsctl("del-port outside", "set Port up tag=9", f"add-port br-ext {OUTER}")
        yield gateway


@pytest.mark.once
def test_a_loss_in_the_provider_bridge_is_no_silent_gateway(gateway):
    sh("ip link set eth0 master br0")
    gateway.deploy(network(1, ipv6_address="none"))
    gateway.upstream.run(IGNORE_PINGS, IGNORE_TCP)
    gateway.expect("SENT", *UNCONFIRMED)
    with open_capture(gateway.chassis.folder / "br-ext.mgmt", 60, 600) as bridge:
        bridge.consume(20, 0, {"eth_type": IPV4})
        list(bridge.collect())
        gateway.expect("SENT", *DEAD)


@pytest.mark.long
def test_a_loss_in_the_linux_bridge(gateway):
    sh("ip link set eth0 master br0", "bridge link set dev eth0 learning off flood off", "ip link set eth0 type bridge_slave fdb_flush")
    gateway.deploy(network(1, ipv6_address="none"))
    assert INNER in gateway.expect("SENT", *DEAD)["findings"][0]["message"]


@pytest.mark.long
def test_the_path_through_a_managed_bridge(gateway):
    def check(**options):
        return summary(gateway.status(gateway.plan(**options)))

    sh(
        "ip address add 10.173.0.1/24 dev br0",
        "ip address add 198.18.1.11/24 dev eth0",
        "ip route add default via 198.18.1.1",
        "sysctl -qw net.ipv4.ip_forward=1",
    )
    gateway.deploy(
        network(1, ipv6_address="none"),
        **{**dict.fromkeys(UPLINK.keys() - {"name"}), "ipv4_ovn_ranges": ["10.173.0.100-10.173.0.199"]},
        type="bridge",
        managed=True,
        ipv4_address="10.173.0.1/24",
        ipv4_nat=True,
    )
    assert check() == DEAD
    sh("nft 'table ip test { chain out { type nat hook postrouting priority 100; oifname eth0 masquerade; }; }'")
    assert check(answering=["UPLINK"]) == []
    gateway.upstream.run("ip link set lan mtu 1300")
    assert check() == ["error packet-size"]
    sh("ip link set eth0 mtu 1300")
    assert check() == []
    gateway.upstream.run(IGNORE_PINGS, IGNORE_TCP)
    assert (check(), check(answering=["UPLINK"])) == (UNCONFIRMED, DEAD)
    sh("ip rule add iif br0 blackhole")
    assert check() == DEAD
    sh("ip rule delete iif br0", "nft 'table ip test { chain lan { type filter hook forward priority 0; ip daddr 198.18.1.0/24 drop; }; }'")
    assert (check(), check(outside=["198.18.9.1"]), check(outside=["198.18.1.1"])) == (UNCONFIRMED, DEAD, DEAD)
    sh("ip route delete default")
    assert (check(), check(answering=["UPLINK"])) == (UNCONFIRMED, DEAD)
    site = gateway.plan()
    site.networks["net1"]["services"]["dns_nameservers"] = ["9.9.9.9"]  # only evaluated: this test sends no queries
    assert summary(gateway.status(site)) == UNCONFIRMED
    sh("ip route add default dev eth0 table 52")
    assert check() == []
