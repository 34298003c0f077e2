# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connect the containers to the router's container with veth pairs.

No interface is in the controller's network namespace, so no packet can leave the lab although it uses the real addresses. A Podman
network would not do: the controller answers for its own addresses on the bridge, and routes its replies to the real hosts.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from shlex import quote

from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import run

from ..settings.resources import Resource
from .podman import TIMEOUT, Container
from .substitutes import UNDERLAY_BRIDGE, UNDERLAY_INTERFACE
from .underlay import Underlay, with_prefix

UNDERLAY = "underlay"
RESOLVER = Path(__file__).parents[3] / "extensions/lab/resolver.py"
ADDRESS_SCRIPT = "/etc/lab/addresses"
# The image's unit creates an Open vSwitch bridge with the first address. Until then a Linux bridge has its name, so that facts stay the same.
DROP_IN = f"""[Service]
ExecStartPre=sh -c '[ ! -e /sys/class/net/{UNDERLAY_BRIDGE}/bridge ] || ip link delete {UNDERLAY_BRIDGE}'
ExecStartPost=sh -e {ADDRESS_SCRIPT}
"""


def connect_underlay(router: Container, hosts: Mapping[str, Container], underlay: Underlay) -> None:
    """Give the hosts their addresses, names and default routes. The router has only host routes, because an uplink may share a subnet."""
    router.shell(
        "\n".join(
            [
                "sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0",
                "sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.default.rp_filter=0",
                "sysctl -qw net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.default.send_redirects=0",
                _bridge(UNDERLAY, set(underlay.gateways.values())),
                *(f"ip route replace {address} dev {UNDERLAY}" for address in underlay.gateways),
            ]
        )
    )
    known = "".join(f"{addresses[0]} {hosts[host].hostname}\n" for host, addresses in underlay.addresses.items())
    for host, addresses in underlay.addresses.items():
        _link(router, UNDERLAY, hosts[host], UNDERLAY_INTERFACE, underlay.mtu)
        sources = {":" in each: each for each in reversed(addresses)}.values()
        script = "\n".join(
            [
                *(_address(with_prefix(each), UNDERLAY_BRIDGE) for each in addresses),
                *(f"ip route replace default via {underlay.gateways[each]} dev {UNDERLAY_BRIDGE}" for each in sources),
            ]
        )
        hosts[host].shell(f"""
            sysctl -qw net.ipv4.ip_forward=0 net.ipv6.conf.all.forwarding=0
            printf %s {quote(known)} >> /etc/hosts
            echo nameserver {underlay.gateways[addresses[0]]} > /etc/resolv.conf
            printf %s {quote(script)} > {ADDRESS_SCRIPT}
            mkdir -p /etc/systemd/system/lab-underlay.service.d
            printf %s {quote(DROP_IN)} > /etc/systemd/system/lab-underlay.service.d/addresses.conf
            ip link add name {UNDERLAY_BRIDGE} up type bridge mcast_snooping 0
            ip link set dev {UNDERLAY_INTERFACE} master {UNDERLAY_BRIDGE}
            sh -e {ADDRESS_SCRIPT}
        """)


def connect_uplink(router: Container, host: Container, parent: str, uplink: Resource) -> None:
    """Create the parent of an uplink. The router has the gateway addresses, unless the parent is a private bridge of the host."""
    options = [f"ipv{version}_{'address' if uplink.get('type') == 'bridge' else 'gateway'}" for version in (4, 6)]
    addresses = [uplink[option] for option in options if "/" in str(uplink.get(option))]
    mac, mtu = uplink.get("ipv4_gateway_hwaddr") or uplink.get("ipv6_gateway_hwaddr"), int(uplink.get("mtu") or 1500)
    if uplink.get("type") == "bridge":
        host.shell(_bridge(parent, addresses, mac))
    else:
        router.shell(_bridge(_name(uplink["name"]), addresses, mac))
        for subnet in filter(None, map(uplink.get, ("ipv4_subnet", "ipv6_subnet"))):
            router.shell(f"ip route replace {quote(subnet)} dev {_name(uplink['name'])}")
        _link(router, _name(uplink["name"]), host, parent, mtu)


def add_addresses(container: Container, addresses: Iterable[str]) -> None:
    """Let a container answer for addresses that it does not have yet."""
    if commands := [f"ip address show to {each} | grep -q . || {_address(each, 'lo')}" for each in addresses]:
        container.shell("\n".join(commands))


def route_to_host(router: Container, addresses: Iterable[str], underlay: Sequence[str]) -> None:
    """Let the router reach further addresses of a host, through the host's first `underlay` address of the same IP version."""
    next_hops = {":" in each: each for each in reversed(underlay)}
    routed = [each for each in addresses if each not in underlay and (":" in each) in next_hops]
    if routed:
        router.shell("\n".join(f"ip route replace {each} via {next_hops[':' in each]} dev {UNDERLAY} onlink" for each in routed))


def serve_dns(router: Container, servers: Sequence[str]) -> None:
    """Answer DNS queries at these addresses and the router's own. A server on the link also needs answers to neighbor solicitations."""
    add_addresses(router, servers)
    router.shell(f"""
        for bridge in $(ip -brief link show type bridge | cut -d' ' -f1); do
            sysctl -qw net.ipv6.conf.all.proxy_ndp=1 net.ipv6.conf.$bridge.proxy_ndp=1
            for server in {" ".join(each for each in servers if ":" in each)}; do ip neighbor replace proxy $server dev $bridge; done
        done
        printf %s {quote(RESOLVER.read_text(encoding="utf-8"))} > /run/resolver.py
        ! systemctl is-active lab-resolver || systemctl stop lab-resolver
        addresses=$(ip -oneline address show scope global | awk -F'[ /]+' '{{print $4}}' | sort -u)
        systemd-run --collect --unit=lab-resolver python3 /run/resolver.py $addresses
    """)


def add_routes(router: Container, routes: Mapping[str, Mapping[str, str]]) -> None:
    """Route prefixes to their OVN routers. `routes` is a result of the bgp_info module, and may include uplinks without the router."""
    router.shell(
        "\n".join(
            f"[ ! -e /sys/class/net/{_name(uplink)} ] || ip route replace {quote(prefix)} via {quote(next_hop)} dev {_name(uplink)}"
            for uplink, own in routes.items()
            for prefix, next_hop in own.items()
        )
    )


def _link(router: Container, bridge: str, host: Container, interface: str, mtu: int) -> None:
    """Connect a host to a bridge of the router. The userspace datapath cannot complete offloaded checksums."""
    port = _name(f"{host.name} {interface}")
    if port not in router.shell("ls /sys/class/net").split():
        run(
            "ip",
            "link",
            "add",
            "name",
            port,
            "netns",
            router.pid,
            "type",
            "veth",
            "peer",
            "name",
            interface,
            "netns",
            host.pid,
            timeout=TIMEOUT,
        )
        host.shell(f"ethtool -K {quote(interface)} tx off\nip link set dev {quote(interface)} mtu {mtu} up")
    router.shell(f"ethtool -K {port} tx off\nip link set dev {port} master {bridge} mtu {mtu} up")


def _bridge(name: str, addresses: Iterable[str], mac: str | None = None) -> str:
    """Return the commands that create a bridge. Without a MAC address of its own, it would change with the ports."""
    device, mac = quote(name), mac or f"02:{hashlib.sha256(name.encode()).digest()[:5].hex(':')}"
    return "\n".join(
        [
            f"[ -e /sys/class/net/{device} ] || ip link add name {device} type bridge mcast_snooping 0",
            f"ethtool -K {device} tx off",
            f"ip link set dev {device} address {quote(mac)} up",
            *(_address(each, device) for each in addresses),
        ]
    )


def _address(address: str, device: str) -> str:
    return f"ip address replace {quote(address)} dev {device}{' nodad' if ':' in address else ''}"


def _name(text: str) -> str:
    """Return a valid interface name for any string."""
    return f"lab{hashlib.sha256(text.encode()).hexdigest()[:10]}"
