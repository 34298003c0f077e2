# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Linux guests get their addresses by DHCP and SLAAC, and fail over a shared address with Debian's keepalived."""

from __future__ import annotations

import os
import subprocess
import sysconfig
import time
from contextlib import ExitStack
from pathlib import Path

import pytest

from ...support.fabric import Fabric
from ...support.guest import Guest
from ...support.tenants import OUTSIDE_HOST, WAN, network, nic, uplinked
from .conftest import ALLOW, Site

pytestmark = [pytest.mark.long, pytest.mark.skipif(os.geteuid() != 0, reason="network namespaces need root")]
# The listen address of the forward to each shared address.
FORWARDS = {"10.0.1.250": "198.18.1.200", "fd42:10:1::250": "fd42:18:1::210"}
VRRP = """
vrrp_instance vip{number} {{
    version 3
    interface eth0
    virtual_router_id {number}
    priority {priority}
    virtual_ipaddress {{
        {address}
    }}
}}
"""


@pytest.fixture
def programs(tmp_path: Path) -> str:
    """Unpack keepalived and BusyBox without installing a service, and return the prefix for their commands."""
    subprocess.run(
        [
            "apt-get",
            "install",
            "-qqy",
            "--download-only",
            "--reinstall",
            "--no-install-recommends",
            "-o",
            "Debug::NoLocking=1",
            "-o",
            f"Dir::Cache::archives={tmp_path}",
            "keepalived",
            "busybox",
        ],
        check=True,
    )
    for package in tmp_path.glob("*.deb"):
        subprocess.run(["dpkg-deb", "--extract", package, tmp_path], check=True)
    libraries = ":".join(f"{tmp_path}/{directory}/{sysconfig.get_config_var('MULTIARCH')}" for directory in ("lib", "usr/lib"))
    return f"env LD_LIBRARY_PATH={libraries} PATH={tmp_path}/usr/sbin:{tmp_path}/usr/bin:{tmp_path}/bin:$PATH"


def wait_for_output(guest: Guest, command: str, expected: str) -> None:
    deadline = time.monotonic() + 30
    while expected not in (output := guest.run(command, check=False)):
        assert time.monotonic() < deadline, (command, expected, output)
        time.sleep(0.2)


@pytest.mark.parametrize("security", [None, True, False], ids=["default", "strict", "undeclared addresses"])
def test_keepalived_fails_over_between_two_chassis(
    site: Site, fabric: Fabric, programs: str, tmp_path: Path, security: bool | None
) -> None:
    is_secured = security is not False
    # Behind the router, the name of an ACL does not match a temporary address.
    clients = "@internal" if security is None else "client"
    nics = [
        *(nic("a1", host, "lb", ipv6_address=None, shared_addresses=list(FORWARDS) if is_secured else []) for host in (10, 11)),
        nic("a1", 12, "client", ipv6_address=None),
    ]
    site.document(
        uplinks=[WAN],
        networks=[network("a1", **uplinked(nat=True), ipv6_dhcp_stateful=False, port_security=security)],
        network_nics=nics,
        network_acls=[
            {"name": "lb", "ingress": [{**ALLOW, "source": ["lb", clients, "@external"]}], "egress": [{**ALLOW, "destination": ["lb"]}]},
            {"name": "client", "egress": [{**ALLOW, "destination": ["lb" if is_secured else "@internal"]}]},
        ],
        network_forwards=[{"network": "a1", "listen_address": listen, "target_address": target} for target, listen in FORWARDS.items()],
    )
    fabric.attach(nics)
    with ExitStack() as stack:
        first, second, client, outside = guests = [
            Guest(fabric.chassis_of(each["instance"]), each["instance"], each["hwaddr"], stack) for each in (*nics, OUTSIDE_HOST)
        ]
        outside.run("ip address add 198.18.1.1/24 dev eth0; ip address add fd42:18:1::1/64 dev eth0 nodad")
        if security is None:  # random link-local and SLAAC addresses, and temporary ones
            client.run(
                "ip link set eth0 down; sysctl net.ipv6.conf.eth0.addr_gen_mode=3 net.ipv6.conf.eth0.use_tempaddr=2; ip link set eth0 up"
            )
            wait_for_output(client, "ip -6 address show -tentative", "temporary")
        for guest, each in zip(guests, nics):
            assert f"lease of {each['ipv4_address']}" in guest.run(f"{programs} busybox udhcpc -fnq -s /bin/true 2>&1")
            guest.run(f"ip address add {each['ipv4_address']}/24 dev eth0; ip route add default via 10.0.1.1")
            wait_for_output(guest, "ip -6 address show -tentative", "fd42:10:1:")
        for guest, name, priority in ((first, "first", 200), (second, "second", 100)):
            config = tmp_path / name
            config.write_text(
                "".join(VRRP.format(number=number, priority=priority, address=address) for number, address in enumerate(FORWARDS, 1))
            )
            guest.start(
                f"{programs} keepalived --dont-fork --vrrp --log-console --no-syslog -f {config} -p {config}.pid -r {config}.vrrp.pid"
            )
            guest.start(f"{programs} busybox nc -ll -p 80 -e echo {name}")

        def wait_for_holder(name: str) -> None:
            for shared, listen in FORWARDS.items():
                for guest, address in ((client, shared), (outside, listen), (client, listen)):
                    wait_for_output(guest, f"{programs} busybox nc -w 1 {address} 80", name)

        wait_for_holder("first")
        assert not any(address in second.run("ip address") for address in FORWARDS)
        client.run("ip address add 10.0.1.99/24 dev eth0")
        assert ("1 packets received" in client.run(f"{programs} busybox ping -c1 -W1 -I 10.0.1.99 10.0.1.250", check=False)) != is_secured
        first.run("ip link set eth0 down")
        wait_for_holder("second")
