# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Outages of what instances get, on a site that also has a managed bridge. Independent ones share a run of the status playbook."""

from __future__ import annotations

from typing import NamedTuple

from faults import NBCTL
from site_model import BALANCER, MTU, ROUTER


class Outage(NamedTuple):
    """A command that damages a host, and the finding that must name it. Without `manual`, the printed remedy must repair it."""

    host: str
    damage: str
    finding: str
    # A host and a command that fails only during the outage.
    client: tuple[str, str]
    manual: str = ""


def _ping(netns: str, size: int = 100) -> tuple[str, str]:
    return "host3", f"ip netns exec {netns} ping -nq -c1 -w2 -Mdo -s{size - 28} {ROUTER}"


def _lookup(netns: str, server: str) -> tuple[str, str]:
    return "host3", f"ip netns exec {netns} dig +tries=1 +time=2 @{server} $(date +%N).example.com | grep NXDOMAIN"


USE_ROUTER = "ip route replace default via 198.18.0.1; echo nameserver 198.18.0.1 > /etc/resolv.conf"
SERVE = "systemctl is-active app || systemd-run --collect --unit=app ip netns exec app busybox httpd -f -p 80 -h /var/www/lab"
LEASE = ("host3", "ip netns exec a3 busybox udhcpc -fnq -t2 -T1 -s /bin/true -i eth0")
BRIDGE_DNS, INBOUND = _lookup("app", "10.173.0.1"), ("host2", f"nc -z -w2 {BALANCER} 80")
DNSMASQ, PROVIDER = "'overlay-ovn-dnsmasq-*'", "$(ovs-vsctl port-to-br eth1)"
DUPLICATE = (
    "ip netns add other; ip link add other up master ovnbr0 type veth peer eth0 address 02:00:00:00:00:77 netns other; "
    f"ip -n other link set eth0 up; ip -n other address add {BALANCER}/16 dev eth0; "
    f"ip neighbor replace {BALANCER} lladdr 02:00:00:00:00:77 dev ovnbr0"
)
VPN = "ip link add vpn0 up type veth peer vpn1; ip link set vpn1 up; ip address add 10.200.0.2/24 dev vpn0; ip rule add lookup 52"
NO_VPN = "ip link delete vpn0; ip rule delete lookup 52"
NO_PINGS = "table inet own { chain input { type filter hook input priority 0; meta l4proto icmp drop; }; }"
# This keeps a TAP device open, like a virtual machine that ignores pings.
START_VM = (
    'systemd-run --collect --unit=vm python3 -c "import fcntl, os, signal, struct; '
    "fcntl.ioctl(os.open('/dev/net/tun', os.O_RDWR), 0x400454CA, struct.pack('16sH22x', b'tap-vm', 0x1002)); signal.pause()\""
)
# A flush also deletes the rules that protect the host.
SIDE_EFFECTS = {"flush": ["firewall-missing"]}
# Each group lists its outages in the order of the report.
OUTAGES = {
    "flush": [
        Outage("host2", "nft flush ruleset", "bridge-drift", _ping("app")),
        Outage("host1", f"{NBCTL} lsp-set-dhcpv4-options overlay-net1-instance-a3-eth0", "configuration-drift", LEASE),
        Outage(
            "outside",
            "ip rule add from 198.18.1.1 ipproto udp blackhole",
            "resolver-down",
            _lookup("a3", ROUTER),
            "ip rule delete ipproto udp",
        ),
        Outage("host3", "systemctl stop app", "backend-offline", INBOUND, SERVE),
    ],
    "forwarding": [
        Outage("host2", "sysctl net.ipv4.ip_forward=0", "bridge-drift", _ping("app")),
        Outage("host2", f"systemctl stop {DNSMASQ}", "bridge-drift", BRIDGE_DNS),
        Outage(
            "host2",
            f"ovs-ofctl add-flow {PROVIDER} priority=77,ip,actions=drop",
            "router-path",
            _ping("a3"),
            f"ovs-ofctl del-flows {PROVIDER} ip",
        ),
    ],
    "firewall": [
        Outage(
            "host2",
            "nft 'table inet fault { chain forward { type filter hook forward priority 0; policy drop; }; }'",
            "bridge-firewall",
            _ping("app"),
            "nft delete table inet fault",
        ),
        Outage(
            "host2",
            DUPLICATE,
            "address-conflict",
            INBOUND,
            f"ip link delete other; ip netns delete other; ip neighbor delete {BALANCER} dev ovnbr0",
        ),
        Outage("host2", f"systemctl kill --signal=STOP {DNSMASQ}", "resolver-down", BRIDGE_DNS, f"systemctl kill --signal=CONT {DNSMASQ}"),
        Outage("outside", "ip link set eth1 mtu 1300", "packet-size", _ping("a3", MTU), "ip link set eth1 mtu 1500"),
    ],
    "upstream": [
        Outage("host1", f"{NBCTL} acl-add overlay-net1-ls-int from-lport 32000 udp.dst==67 drop", "unmanaged-drop", LEASE),
        Outage("outside", "ip rule add from 198.18.0.1 ipproto udp blackhole", "resolver-down", BRIDGE_DNS, "ip rule delete ipproto udp"),
        Outage("outside", "ip link set eth0 mtu 1300", "packet-size", _ping("app", MTU), "ip link set eth0 mtu 1500"),
    ],
    "inbound": [Outage("host2", "ovs-ofctl -O OpenFlow15 del-groups br-int", "inbound-path", INBOUND)],
    "routes": [
        Outage("host2", f"{VPN}; ip route add 10.173.0.0/16 dev vpn0 table 52", "bridge-drift", _ping("app"), NO_VPN),
        Outage("outside", "ip rule add to 198.18.1.100 blackhole", "router-path", _ping("a3"), "ip rule delete to 198.18.1.100"),
    ],
}
# What must cause no error: the host, the change, its reversal, and the warnings. Each adds to the previous ones.
HARMLESS = [
    # This breaks TCP on the userspace datapath, but only the instance could tell.
    ("host3", "ip netns exec a3 ethtool -K eth0 tx on", "ip netns exec a3 ethtool -K eth0 tx off", set()),
    # On the userspace datapath, the host of a managed bridge does not forward the reset that answers the TCP probe.
    ("outside", "sysctl net.ipv4.icmp_echo_ignore_all=1", "sysctl net.ipv4.icmp_echo_ignore_all=0", {"router-path-unconfirmed"}),
    ("outside", "ip rule add ipproto tcp sport 9 blackhole", "ip rule delete ipproto tcp sport 9", {"router-path-unconfirmed"}),
]
# The same for events that are no drift either. They happen while the site has a virtual machine, which is stopped at first.
ROUTINE = [
    ("host3", f"ip -n a3 route add {ROUTER} via 10.10.1.99", f"ip -n a3 route delete {ROUTER}", {"nic-down", "ping-failed"}),
    ("host3", f"ip netns exec a3 nft '{NO_PINGS}'", "ip netns exec a3 nft delete table inet own", {"nic-down", "ping-failed"}),
    ("host1", START_VM, "systemctl stop vm", {"ping-failed"}),
    (
        "host2",
        f"{VPN}; ip route add 10.201.0.0/16 dev vpn0 table 52; ip route delete default",
        f"{NO_VPN}; {USE_ROUTER}",
        {"ping-failed", "underlay-firewall", "router-path-unconfirmed"},
    ),
    (
        "host2",
        f": > /etc/resolv.conf; systemctl restart {DNSMASQ}",
        f"{USE_ROUTER}; systemctl restart {DNSMASQ}",
        {"ping-failed", "underlay-firewall", "router-path-unconfirmed", "resolver-unconfirmed"},
    ),
]
