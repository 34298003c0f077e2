# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The host's side of published ports, with real nftables. A namespace on the bridge takes the place of the OVN router."""

from __future__ import annotations

import shlex
import shutil
import socket
import subprocess
import sys
import time
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.host.bridge.firewall import published
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.published_ports import run_published_ports

from ...support.host_system import sh
from .conftest import Host, Namespaces

pytestmark = pytest.mark.once
MAIN, EARLY = "overlay-ovn-bridge-published", "early-overlay-ovn-bridge-published"

# Replies to one datagram with the address of its sender.
SERVER = """import socket
s = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM); s.bind(("::", 81)); s.settimeout(30); print(flush=True)
peer = s.recvfrom(9)[1]; s.sendto(peer[0].encode(), peer)"""


def publish(address: str = "198.18.0.11", protocol: str = "udp", check: bool = False, **options: Any) -> dict[str, Any]:
    forward = {
        "listen_address": address,
        "bridge": "br0",
        "router_address": "fd42:9::100" if ":" in address else "10.9.0.100",
        "ports": [{"protocol": protocol, "listen_port": ["80-82", "443"]}],
        **options,
    }
    return run_published_ports({"forwards": [forward], "timeout": 60}, check)


@pytest.fixture(name="spaces")
def _spaces(host: Host, namespaces: Namespaces) -> tuple[str, str]:
    """Return the namespaces of a client and of the router."""
    client, router = namespaces.add(), namespaces.add()
    sh("sysctl -w net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0; ip link set lo up")
    for space, link, four, six in ((client, "eth0", "198.18.0.", "fd42:18::"), (router, "br0", "10.9.0.", "fd42:9::")):
        sh(f"ip link add {link} up type veth peer name eth0 netns {space}; ip -n {space} link set eth0 up")
        for prefix, length in ((four, "24"), (six, "64 nodad")):
            sh(f"""ip address add {prefix}11/{length} dev {link}
                ip -n {space} address add {prefix}100/{length} dev eth0
                ip -n {space} route add default via {prefix}11""")
    return client, router


def seen_as(client: str, router: str, address: str = "198.18.0.11") -> str:
    with subprocess.Popen(["ip", "netns", "exec", router, sys.executable, "-c", SERVER], stdout=subprocess.PIPE) as server:
        assert server.stdout and server.stdout.readline()
        return sh(f"ip netns exec {client} timeout 20 bash -c 'exec 3<>/dev/udp/{address}/81; echo >&3; dd count=1 <&3'").removeprefix(
            "::ffff:"
        )


@pytest.mark.parametrize(("outer", "inner"), [("198.18.0.", "10.9.0."), ("fd42:18::", "fd42:9::")])
def test_translation_and_removal(host: Host, spaces: tuple[str, str], outer: str, inner: str) -> None:
    assert [publish(f"{outer}11", check=check)["changed"] for check in (True, False, False)] == [True, True, False]
    assert seen_as(*spaces, f"{outer}11") == f"{outer}100"
    assert seen_as(spaces[1], spaces[1], f"{outer}11") == f"{inner}11"
    assert [run_published_ports({"forwards": [], "timeout": 60}, check)["changed"] for check in (True, False, False)] == [True, True, False]
    assert not sh("nft list ruleset") and not list(host.folder.rglob("*published*.*"))


@pytest.mark.parametrize(("outer", "inner"), [("198.18.0.", "10.9.0."), ("fd42:18::", "fd42:9::")])
def test_a_running_udp_stream_follows_the_rules(spaces: tuple[str, str], outer: str, inner: str) -> None:
    family = socket.AF_INET6 if ":" in outer else socket.AF_INET
    sh("nft 'table inet own { chain out { type nat hook output priority 0; udp dport 9 redirect; }; }'")  # keeps NAT active
    with socket.socket(family, socket.SOCK_DGRAM) as client, socket.socket(family, socket.SOCK_DGRAM) as local:
        client.settimeout(20)
        local.settimeout(20)
        client.sendto(b"unpublished", (f"{outer}11", 81))
        publish(f"{outer}11", router_address=f"{inner}99")
        client.sendto(b"old router", (f"{outer}11", 81))
        publish(f"{outer}11")
        with subprocess.Popen(["ip", "netns", "exec", spaces[1], sys.executable, "-c", SERVER], stdout=subprocess.PIPE) as server:
            assert server.stdout and server.stdout.readline()
            client.sendto(b"router", (f"{outer}11", 81))
            assert client.recv(99)
        run_published_ports({"forwards": [], "timeout": 60}, False)
        local.bind((f"{outer}11", 81))
        client.sendto(b"host", (f"{outer}11", 81))
        assert local.recv(99) == b"host"


@pytest.mark.usefixtures("spaces")
@pytest.mark.parametrize(("protocol", "bound"), [("tcp", "0.0.0.0"), ("tcp", "::"), ("udp", "198.18.0.11"), ("udp", "::ffff:198.18.0.11")])
def test_port_of_the_host_is_rejected(protocol: str, bound: str) -> None:
    with socket.socket(
        socket.AF_INET6 if ":" in bound else socket.AF_INET, socket.SOCK_STREAM if protocol == "tcp" else socket.SOCK_DGRAM
    ) as service:
        service.bind((bound, 81))
        if protocol == "tcp":
            service.listen()
        with pytest.raises(InvalidInput, match=r"forwards\[0\].ports.*port 81"):
            publish(protocol=protocol)
    assert not sh("nft list ruleset")


def start_unit(host: Host, name: str) -> None:
    text = next(host.folder.rglob(f"{name}.service")).read_text()
    subprocess.run(shlex.split(text.partition("ExecStart=")[2].splitlines()[0].removeprefix("-")), check=False)


@pytest.mark.parametrize("outer", ["198.18.0.", "fd42:18::"])
def test_a_udp_stream_that_starts_during_the_boot_is_translated(host: Host, spaces: tuple[str, str], outer: str) -> None:
    def send():
        script = f"""import socket
s = socket.socket(socket.AF_INET{"6" if ":" in outer else ""}, socket.SOCK_DGRAM); s.bind(("", 5000)); s.settimeout(20)
s.connect(("{outer}11", 81)); s.send(b"x"); s.recv(99)"""
        return subprocess.run(["ip", "netns", "exec", spaces[0], sys.executable, "-c", script], capture_output=True, text=True, check=False)

    publish(f"{outer}11")
    sh("nft 'flush ruleset; table inet own { chain in { type filter hook input priority 0; ct state established accept; }; }'")
    start_unit(host, EARLY)
    assert "Connection refused" in send().stderr
    start_unit(host, MAIN)
    start_unit(host, EARLY)
    with subprocess.Popen(["ip", "netns", "exec", spaces[1], sys.executable, "-c", SERVER], stdout=subprocess.PIPE) as server:
        assert server.stdout and server.stdout.readline()
        assert send().returncode == 0
    assert not publish(f"{outer}11", check=True)["changed"]


@pytest.mark.parametrize("main_unit", ["disabled", "failed"])
def test_other_nat_works_without_the_main_unit(host: Host, spaces: tuple[str, str], monkeypatch, main_unit: str) -> None:
    if main_unit == "failed":
        monkeypatch.setattr(published, "EXEMPTION_SECONDS", 1)
    publish()
    if main_unit == "disabled":
        next(host.folder.rglob(f"*.wants/{MAIN}.service")).unlink()
    sh("nft 'flush ruleset; table ip own { chain in { type nat hook prerouting priority -100; udp dport 81 dnat to 10.9.0.100; }; }'")
    start_unit(host, EARLY)
    assert ("notrack" in sh("nft list ruleset")) == (main_unit == "failed")
    time.sleep(1.1)
    assert seen_as(*spaces) == "198.18.0.100"


def test_the_host_gets_replies_on_a_published_port_during_the_boot(host, spaces):
    publish(ports=[{"protocol": "udp", "listen_port": ["49152-65535"]}])
    sh("nft 'flush ruleset; table inet own { chain in { type filter hook input priority 0; ct state untracked drop; }; }'")
    start_unit(host, EARLY)
    assert "notrack" in sh("nft list ruleset")
    with subprocess.Popen(["ip", "netns", "exec", spaces[0], sys.executable, "-c", SERVER], stdout=subprocess.PIPE) as server:
        assert server.stdout.readline()
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
            client.settimeout(20)
            client.bind(("", 50000))
            client.sendto(b"query", ("198.18.0.100", 81))
            assert client.recv(99)


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="needs systemd")
@pytest.mark.usefixtures("spaces")
@pytest.mark.parametrize(
    ("directory", "setting"),
    [
        ("overlay-ovn-", "Wants=network-online.target\nAfter=network-online.target"),
        ("overlay-ovn-bridge-", "Wants=network-online.target\nAfter=network-online.target"),
        (MAIN, "Before=network-pre.target"),
    ],
)
def test_drop_ins_cause_no_ordering_cycle(host, directory, setting):
    publish()
    units = next(host.folder.rglob("multi-user.target.wants")).parent
    (units / f"{directory}.service.d").mkdir()
    (units / f"{directory}.service.d/own.conf").write_text(f"[Unit]\n{setting}\n")
    (units / "own.target").write_text(f"[Unit]\nWants={EARLY}.service {MAIN}.service network.target\n")
    output = sh(f"SYSTEMD_UNIT_PATH={units}: systemd-analyze verify --man=no own.target 2>&1")
    assert "cycle" not in output


@pytest.mark.usefixtures("spaces")
def test_the_early_unit_is_only_for_udp_and_its_absence_is_drift(host: Host) -> None:
    publish()
    for file in list(host.folder.rglob(f"{EARLY}.service")):
        file.unlink()
    assert publish(check=True)["changed"]
    publish()
    publish(protocol="tcp")
    assert not list(host.folder.rglob(f"{EARLY}.service"))


@pytest.mark.usefixtures("spaces")
def test_other_conflicts() -> None:
    for option, value in (("listen_address", "198.18.0.12"), ("bridge", 'br0"'), ("router_address", "")):
        with pytest.raises(InvalidInput, match=f"{option}.*{value}"):
            publish(**{option: value})
    with socket.create_server(("127.0.0.1", 80)):
        assert not publish(protocol="tcp")["warnings"]
    with socket.create_server(("198.18.0.11", 80)):
        assert "port 80" in publish(protocol="tcp")["conflicts"][0]


@pytest.mark.parametrize(
    "firewall",
    [
        "nft 'table inet own { chain through { type filter hook forward priority 0; policy drop; iifname br0 accept; }; }'",
        "iptables -N DOCKER-USER; iptables -A FORWARD -j DOCKER-USER; iptables -A FORWARD -i br0 -j ACCEPT; iptables -P FORWARD DROP",
    ],
    ids=["nftables", "docker"],
)
def test_firewall_remedy(spaces: tuple[str, str], firewall: str) -> None:
    if not shutil.which(firewall.split()[0]):
        pytest.skip("the firewall is not installed")
    sh(firewall)
    (warning,) = publish()["firewalls"]
    assert publish()["blocking_firewalls"] == [warning]
    sh(warning.partition("run: ")[2])
    assert not publish()["firewalls"] and seen_as(*spaces) == "198.18.0.100"
