# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules of the underlay firewall, with packets between a guest behind a NAT bridge, its host and a second host."""

from __future__ import annotations

import json
import socket
from contextlib import closing, suppress
from dataclasses import dataclass

import pytest
from pyroute2 import netns

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Refused
from ansible_collections.overlay.ovn.plugins.module_utils.host.bridge.firewall.underlay import bridge_steps
from ansible_collections.overlay.ovn.plugins.module_utils.host.containers.interfaces import own_namespace, read_interfaces
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.executor import carry_out
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host import underlay_firewall

from ...support.host_system import sh, start
from .test_managed_bridge import _server, uplink  # noqa: F401  # pylint: disable=unused-import

pytestmark = pytest.mark.once
HOSTS = ["198.18.0.11", "198.18.0.12", "198.18.0.13", "fd42:18::11", "fd42:18::12", "fd42:18::13"]
FAMILIES = pytest.mark.parametrize(("lan", "inner"), [("198.18.0.", "10.9.0."), ("fd42:18::", "fd42:9::")])
TCP, UDP = socket.SOCK_STREAM, socket.SOCK_DGRAM


def apply(check=False, **options):
    defaults = {name: spec.get("default") for name, spec in underlay_firewall.ARGUMENTS.items()}
    return underlay_firewall.run_underlay_firewall({**defaults, "hosts": HOSTS, "ports": ["6081/udp", "6643/tcp"], **options}, check)


def socket_in(space, address, kind):
    if space:
        netns.pushns(space)
    created = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, kind)
    if space:
        netns.popns()
    created.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    created.setsockopt(socket.SOL_IP, socket.IP_TRANSPARENT, 1)
    # Packets pass within the sender's system call, so load does not delay them.
    created.settimeout(0.3)
    return closing(created)


def seen_as(sender, receiver, address, port, kind=UDP, source=("", 0)):
    """Return the source address with which a packet arrives, or None. The namespace None is the host."""
    with socket_in(sender, address, kind) as client, socket_in(receiver, address, kind) as server, suppress(TimeoutError):
        server.bind((address, port))
        client.bind(source)
        if kind == UDP:
            client.sendto(b"x" * 3000, (address, port))
            return server.recvfrom(9)[1][0]
        server.listen()
        client.connect((address, port))
        connection, peer = server.accept()
        connection.close()
        return peer[0]
    return None


@dataclass
class Lab:
    """The second host also has the address .99, which belongs to no OVN host."""

    guest: str
    peer: str

    def connect(self, bridge):
        sh("sysctl -w net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0; ip link set lo up")
        sh(
            "sysctl -w net.ipv4.conf.all.rp_filter=2; nft 'table inet own { chain nat { type nat hook postrouting priority 100; "
            "ip saddr 10.9.0.0/24 oifname eth0 masquerade; ip6 saddr fd42:9::/64 oifname eth0 masquerade; }; }'"
        )
        sh(
            f"ip link add {bridge} up type bridge mcast_snooping 0; ip link add port up master {bridge} type veth peer name eth0 netns {self.guest}"
        )
        sh(f"ip link add eth0 up type veth peer name eth0 netns {self.peer}")
        for space, link, four, six in ((self.peer, "eth0", "198.18.0.", "fd42:18::"), (self.guest, bridge, "10.9.0.", "fd42:9::")):
            sh(f"ip netns exec {space} sysctl -w net.ipv6.conf.eth0.accept_dad=0; ip -n {space} link set eth0 up")
            for prefix, length in ((four, "24"), (six, "64 nodad")):
                sh(f"ip address add {prefix}11/{length} dev {link}; ip -n {space} address add {prefix}12/{length} dev eth0")
                sh(f"ip -n {space} route add default via {prefix}11")
        sh(f"ip -n {self.peer} address add 198.18.0.99/24 dev eth0; ip -n {self.peer} address add fd42:18::99/64 dev eth0 nodad")
        sh(f"for each in 198.18.0.12 198.18.0.99 fd42:18::12 fd42:18::99; do ip netns exec {self.guest} ping -c 1 -w 20 $each; done")

    def exposures(self, lan, inner):
        """Return the ways in which the guest reaches a protected port."""
        guest, peer = self.guest, self.peer
        return {
            name
            for name, arguments in {
                "tunnel": (guest, peer, f"{lan}12", 6081),
                "vxlan": (guest, peer, f"{lan}12", 4789),
                "cluster": (guest, peer, f"{lan}12", 6643, TCP),
                "source port": (guest, peer, f"{lan}12", 50000, UDP, ("", 6081)),
                "forged": (guest, peer, f"{lan}12", 6081, UDP, (f"{lan}13", 0)),
                "own host forged": (guest, None, f"{lan}11", 6081, UDP, (f"{lan}12", 0)),
                "own host": (guest, None, f"{lan}11", 6081),
                "own bridge": (guest, None, f"{inner}11", 6643, TCP),
            }.items()
            if seen_as(*arguments)
        }


@pytest.fixture(name="lab")
def _lab(host, namespaces):
    return Lab(namespaces.add(), namespaces.add())


@FAMILIES
@pytest.mark.parametrize("bridge", ["docker0", "br-0123456789ab"])
def test_a_later_docker_bridge_is_filtered_without_a_change(lab, bridge, lan, inner):
    apply()
    lab.connect(bridge)
    result = apply()
    assert (result["changed"], result["addresses"], result["forwards"]) == (False, ["198.18.0.11", "fd42:18::11"], True)
    assert not lab.exposures(lan, inner)
    apply(state="absent")
    assert len(lab.exposures(lan, inner)) == 8


@FAMILIES
def test_other_traffic_passes(lab, lan, inner):
    lab.connect("virbr0")
    apply()
    for address, port, kind in ((f"{lan}99", 6081, UDP), (f"{lan}99", 4789, UDP), (f"{lan}99", 6643, TCP), (f"{lan}12", 6641, TCP)):
        assert seen_as(lab.guest, lab.peer, address, port, kind) == f"{lan}11"
    assert seen_as(lab.guest, None, f"{lan}11", 4789) and seen_as(None, lab.guest, f"{inner}12", 80, TCP, ("", 6643))
    assert seen_as(None, lab.peer, f"{lan}12", 6081) and seen_as(lab.peer, None, f"{lan}11", 6081)
    assert seen_as(lab.peer, lab.guest, f"{inner}12", 6643, TCP)


@FAMILIES
def test_clients_and_hosts_behind_the_bridge(lab, lan, inner):
    lab.connect("virbr0")
    apply(clients=[f"{inner}12"])
    assert lab.exposures(lan, inner) == {"cluster", "own bridge"}
    apply(hosts=[*HOSTS, f"{inner}12"])
    assert lab.exposures(lan, inner) == {"tunnel", "vxlan", "cluster", "source port", "own host", "own bridge"}


def test_an_unknown_bridge_is_filtered_fully_once_it_is_named_or_managed(host, lab):
    lab.connect("br-own")
    apply()
    assert lab.exposures("198.18.0.", "10.9.0.") == {"forged", "own host forged", "own host", "own bridge"}
    apply(bridges=["br-own"])
    assert not lab.exposures("198.18.0.", "10.9.0.")
    apply()
    carry_out(bridge_steps("br-own", present=True))
    record = host.folder / "etc/overlay-ovn/bridges/key.json"
    record.parent.mkdir()
    record.write_text(json.dumps({"uplink": "own", "name": "br-own"}))
    assert not lab.exposures("198.18.0.", "10.9.0.") and not apply()["changed"]


@pytest.mark.parametrize("bridge", ["br-data", "virbr1", 'br-a"x'])
def test_hosts_on_a_bridge_without_an_address_reach_each_other(lab, bridge):
    sh(f"ip link add '{bridge}' up type bridge; sysctl --ignore -w net.bridge.bridge-nf-call-iptables=1")
    for space, number in ((lab.guest, 13), (lab.peer, 12)):
        sh(f"ip link add p{number} up master '{bridge}' type veth peer name eth0 netns {space}; ip -n {space} link set eth0 up")
        sh(f"ip -n {space} address add 198.18.0.{number}/24 dev eth0")
    sh(f"ip netns exec {lab.guest} ping -c 1 -w 20 198.18.0.12")
    apply()
    assert seen_as(lab.guest, lab.peer, "198.18.0.12", 6081)


def test_the_unit_of_a_bridge_loads_the_firewall_with_its_nat(server):
    server.run("uplink", **uplink())
    apply()
    loaded = sorted(sh("nft list tables").splitlines())
    sh(f"nft flush ruleset; find {server.folder}/units -name '*.service' ! -name '*-bridge-*' -delete")
    start(server)
    assert sorted(sh("nft list tables").splitlines()) == loaded and len(loaded) == 2


def test_rules_are_installed_repaired_and_removed(host):
    many = [f"198.18.{number // 100}.{number % 100 * 2}" for number in range(1000)] + ["198.18.0.0/28"]
    assert [apply(check, hosts=many)["changed"] for check in (True, False, False)] == [True, True, False]
    table = "inet overlay_ovn_underlay"
    for damage in (
        f"flush chain {table} trusted",
        f"insert rule {table} postrouting accept",
        f"add table {table} {{ flags dormant; }}",
        "flush ruleset",
    ):
        sh(f"nft '{damage}'")
        assert [apply(check, hosts=[], keep_hosts=True)["changed"] for check in (True, False, False)] == [True, True, False], damage
    assert apply(hosts=many[1:])["changes"] == ["update the underlay firewall (remove 198.18.0.0)"]
    assert [apply(check, state="absent")["changed"] for check in (True, False, False)] == [True, True, False]
    assert not sh("nft list ruleset") and not list(host.folder.rglob("*underlay*"))


def test_a_host_whose_packages_are_not_managed_may_lack_nftables(host, monkeypatch):
    monkeypatch.setattr(underlay_firewall, "find_program", lambda name: name != "nft")
    sh("sysctl -w net.ipv4.ip_forward=1")
    result = apply(optional=True)
    assert not result["changed"] and result["warnings"] and "hosts" not in result


@pytest.fixture
def break_program(host, monkeypatch):
    """Return a function that makes a program run shell code first."""

    def wrap(name, code):
        program = host.folder / name
        program.write_text(f'#!/bin/sh\n{code}\nexec {sh(f"command -v {name}").strip()} "$@"\n')
        program.chmod(0o755)
        monkeypatch.setenv("PATH", str(host.folder), prepend=":")
        return program

    return wrap


def test_only_a_first_installation_by_default_may_fail(host, break_program):
    program = break_program("nft", "exit 1")
    result = apply(best_effort=True)
    assert not result["changed"] and result["warnings"] and not list(host.folder.rglob("*underlay*"))
    with pytest.raises(Refused):
        apply()
    program.unlink()
    apply(best_effort=True)
    break_program("nft", "exit 1")
    with pytest.raises(Refused):
        apply(best_effort=True)


def test_ip_may_crash_at_the_details_of_other_interfaces(lab, break_program):
    lab.connect("docker0")
    break_program("ip", 'case "$*" in *type*) ;; *-details*) exit 139 ;; esac')
    assert apply()["addresses"] == ["198.18.0.11", "fd42:18::11"]
    links = {each.get("ifname"): each for each in read_interfaces(own_namespace()).values()}
    assert "lo" in links and links["eth0"]["linkinfo"]["info_kind"] == "veth"
