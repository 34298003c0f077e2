# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A home server: one interface in br0, Docker, udev and Debian's sysctl defaults. Each test continues where the previous one ended."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from shlex import quote
from typing import Any

import pytest
import yaml
from conftest import COMMAND, HERE, comes_true, link, run
from guides import GUIDES, blocks
from test_containers import DOCKER_CONFIG, INSTALL

PACKAGES = (
    "bridge-utils busybox-static crun dnsmasq-base docker-cli docker.io ifupdown iptables libnss-resolve linux-sysctl-defaults netplan.io "
    "network-manager nftables systemd-resolved udev"
)
SECTION = (GUIDES / "guide_shared_interface.rst").read_text(encoding="utf-8")
NETPLAN, LAN = blocks(SECTION, "yaml")[0], yaml.safe_load(blocks(SECTION, "yaml")[1])
TRY_NETPLAN, KEEP_NETPLAN, TRY_PROFILES, KEEP_PROFILES = (
    "set -e\n" + each.replace("host1# ", "").replace("FILE", "eth0.yaml") for each in blocks(SECTION, "console")
)
TRY_NETPLAN = f"mkdir -p /run/netplan && echo {quote(NETPLAN)} > /run/netplan/eth0.yaml\n{TRY_NETPLAN}"
OLD_PROFILE = "nmcli connection add type ethernet con-name OLD ifname eth0 ip4 198.18.0.11/24 gw4 198.18.0.1 && nmcli connection up OLD"
ADDRESS, WRONG_ADDRESS, HWADDR = "198.18.0.11", "198.18.9.11", "52:54:00:00:00:11"
MANAGED = {
    "name": "ovnbr0",
    "type": "bridge",
    "managed": True,
    "ipv4_address": "10.173.0.1/24",
    "ipv4_nat": True,
    "ipv4_ovn_ranges": ["10.173.0.100-10.173.0.199"],
    "ipv6_address": "fd42:173::1/64",
    "ipv6_nat": False,
}
VARIABLES = {
    "ovn_uplinks": [MANAGED, *LAN["ovn_uplinks"]],
    "ovn_networks": [{**LAN["ovn_networks"][0], "ipv4_address": "10.173.1.1/24", "ipv4_nat": True}],
    "ovn_instances": [{"name": "web", "host": "host1", "nics": [{"network": "office", "netns": "web", "configure_netns": True}]}],
    "ovn_container_pools": [{"name": "apps", "host": "host1", "network": "office", "ipv4_range": "10.173.1.128/25", "size": 100}],
    "ovn_gather_network_facts": False,
}
URL = "http://198.18.0.1/hosts.yml"
# The server tells each client the address that it sees.
PEER_SERVER = """
import socket
server = socket.create_server(("::", 7000), family=socket.AF_INET6, dualstack_ipv6=True)
while True:
    connection, peer = server.accept()
    connection.sendall(peer[0].removeprefix("::ffff:").encode())
    connection.close()
"""
PEER_CLIENT = "import socket, sys; print(socket.create_connection((sys.argv[1], 7000), 10).recv(100).decode())"
ON_ROUTER = ["nsenter", f"--net=/run/netns/{os.environ['LAB_NAME']}-kernel"]


def sh(command):
    done = run("host1", command, 900)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr
    return done.stdout.strip()


def lab(*arguments):
    subprocess.run([HERE.parent / "tools/kernel-lab", *arguments], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True)


def play(name, fails=False, **variables):
    done = subprocess.run(
        ["ansible-playbook", f"--inventory={HERE}/home", f"overlay.ovn.{name}", "-e", json.dumps(VARIABLES | variables)],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=1500,
        check=False,
    )
    assert bool(done.returncode) == fails, done.stdout[-5000:]
    return " ".join(done.stdout.split())


def reboot():
    lab("reboot", "1")
    assert comes_true(lambda: run("host1", "systemctl is-system-running --wait", 600).stdout.strip() in ("running", "degraded"), 600)
    assert "ovn" not in sh("systemctl --failed")


def reaches_router(prefix="ip netns exec web"):
    return "host1" in run("host1", f"{prefix} busybox timeout 5 busybox wget -qO- {URL}").stdout


def assert_bridge_works():
    for prefix in ("", "ip netns exec web", "docker exec app"):
        assert comes_true(lambda prefix=prefix: reaches_router(prefix), 120), sh("ip -brief address | grep -v @if; bridge link")
    assert link("host1", "br0")["address"] == HWADDR
    assert "via 198.18.0.1 dev br0" in sh("ip route show default")


def assert_uplink_returns(command):
    index = link("host1", "br0")["ifindex"]
    sh(command)
    assert_bridge_works()
    assert link("host1", "br0")["ifindex"] != index


def on_router(command: str) -> str:
    return subprocess.check_output([*ON_ROUTER, "sh", "-ec", command], text=True, timeout=120)


def accepts_ssh() -> bool:
    """Open a new connection through eth0, whereas sh() uses the console."""
    command = [COMMAND[0], "-o", "ControlPath=none", "-o", "ConnectTimeout=20", *COMMAND[1:], f"root@{ADDRESS}", "true"]
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=False).returncode == 0


def bridge_has(address: str) -> bool:
    return f" {address}/" in run("host1", "ip address show br0").stdout


def reboot_is_scheduled() -> bool:
    return "Reboot scheduled" in run("host1", "shutdown --show 2>&1").stdout


def configure_eth0(addresses: list[str], gateways: list[str]) -> None:
    routes = [{"to": "default", "via": gateway} for gateway in gateways]
    config = {"network": {"version": 2, "ethernets": {"eth0": {"addresses": addresses, "routes": routes}}}}
    sh(f"install --mode=600 /dev/null /etc/netplan/eth0.yaml && echo {quote(json.dumps(config))} > /etc/netplan/eth0.yaml")
    sh("netplan apply")
    assert comes_true(accepts_ssh)


def assert_reboot_undoes_a_wrong_address(commands: str) -> None:
    sh(commands.replace(ADDRESS, WRONG_ADDRESS))
    assert comes_true(lambda: bridge_has(WRONG_ADDRESS))
    assert not accepts_ssh()
    assert reboot_is_scheduled()
    reboot()  # User Mode Linux loses its TAP devices if it restarts itself
    assert comes_true(accepts_ssh)
    assert "br0" not in sh("ls /sys/class/net")


def create_bridge(try_it: str, keep_it: str) -> None:
    sh(try_it)
    assert comes_true(lambda: bridge_has(ADDRESS) and accepts_ssh())
    sh(keep_it)
    assert not reboot_is_scheduled()


def assert_bridge_survives_a_reboot() -> None:
    reboot()
    assert comes_true(lambda: bridge_has(ADDRESS) and accepts_ssh())


def example(page: str, kind: str, word: str) -> str:
    """Return the first code block of a guide that contains the word."""
    text = (GUIDES / f"guide_{page}.rst").read_text(encoding="utf-8")
    return next(each for each in blocks(text, kind) if word in each)


@pytest.fixture(scope="module", autouse=True)
def _router():
    on_router("ip address replace 198.18.0.1/24 dev wire1")
    with subprocess.Popen(
        [*ON_ROUTER, sys.executable, "-m", "http.server", "--bind", "198.18.0.1", "80"],
        cwd=HERE / "home",
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    ) as server:
        yield
        server.terminate()


def test_install():
    sh(f"mkdir -p /etc/docker && echo {quote(DOCKER_CONFIG)} > /etc/docker/daemon.json && systemctl mask --runtime NetworkManager")
    lab("packages", "1", sh(". /etc/os-release && echo $VERSION_CODENAME"), *PACKAGES.split())
    sh(f"sh -c {quote(INSTALL.read_text(encoding='utf-8'))} install {PACKAGES} && systemctl unmask --runtime NetworkManager")
    sh((HERE / "files/home.sh").read_text(encoding="utf-8"))
    reboot()
    assert "-P FORWARD DROP" in sh("iptables -S") and sh("sysctl -n net.ipv4.conf.eth0.rp_filter") == "2"


@pytest.fixture
def _without_ifupdown() -> Iterator[None]:
    sh("ifdown eth0 && mv /etc/network/interfaces /etc/network/interfaces.off")
    yield
    sh("mv /etc/network/interfaces.off /etc/network/interfaces && ip address flush eth0 && ifup eth0")


@pytest.mark.usefixtures("_without_ifupdown")
def test_network_manager_needs_no_console() -> None:
    sh(f"systemctl enable --now NetworkManager && {OLD_PROFILE}")
    assert_reboot_undoes_a_wrong_address(TRY_PROFILES)
    sh("nmcli connection delete br0-eth0 br0")
    create_bridge(TRY_PROFILES, KEEP_PROFILES)
    assert_bridge_survives_a_reboot()
    sh("nmcli connection delete br0-eth0 br0 OLD && while ip link show br0; do sleep 1; done && systemctl disable --now NetworkManager")


@pytest.mark.usefixtures("_without_ifupdown")
def test_netplan_needs_no_console() -> None:
    configure_eth0([f"{ADDRESS}/24"], ["198.18.0.1"])
    assert_reboot_undoes_a_wrong_address(TRY_NETPLAN)
    create_bridge(TRY_NETPLAN, KEEP_NETPLAN)
    assert_bridge_survives_a_reboot()
    sh("rm /etc/netplan/eth0.yaml && netplan apply && ip link delete br0")


def test_managed_bridge_comes_first():
    assert "accept_ra=2" not in play("site", ovn_uplinks=[MANAGED], ovn_networks=[], ovn_instances=[], ovn_container_pools=[])
    sh(f"echo {quote(blocks(SECTION, 'text')[0])} > /etc/network/interfaces")
    reboot()


def test_site_and_status_name_the_firewall_and_the_lost_advertisements():
    unprepared = {"ovn_docker_firewall": False, "ovn_container_pools": []}
    reports = play("site", **unprepared), play("status", fails=True, **unprepared)
    assert reaches_router("") and not reaches_router()
    for report in reports:
        assert "-i br0 -o br0" in report and "net/ipv6/conf/br0/accept_ra=2" in report, report[-5000:]
    assert set(re.findall(r"ERROR ([a-z-]+):", reports[1])) == {"uplink-firewall"} and "WARNING router-path" not in reports[1]


def test_remedies():
    sh("echo net/ipv6/conf/br0/accept_ra=2 > /etc/sysctl.d/br0.conf && sysctl --load /etc/sysctl.d/br0.conf")
    report = play("site")
    assert "br_netfilter" not in report and "accept_ra=2" not in report
    sh("docker run --detach --restart always --name app --network 0-apps app")
    assert_bridge_works()


def test_ifupdown_recreates_the_bridge():
    assert_uplink_returns("systemctl restart networking")


def test_reboot_causes_no_drift():
    reboot()
    assert_bridge_works()
    assert (
        "pool" not in sh("systemctl show --property After network.target")
        and len(sh("ls /etc/systemd/system/overlay-ovn-nic-*").split()) == 1
    )
    assert "pool" in sh("systemctl show --property Before networking.service")
    # udev applies the defaults to each new interface, but may or may not be the last writer.
    sh("systemctl restart systemd-sysctl")
    play("drift")


def test_site_and_status_name_a_detached_port():
    port = sh("ls /sys/class/net/br0/brif | grep ovn")
    sh(f"ip link set {port} nomaster")
    report = play("status", fails=True)
    assert set(re.findall(r"(?:ERROR|WARNING) ([a-z-]+):", report)) - {"container-resolver"} == {"uplink-down"} and port in report, report[
        -5000:
    ]
    assert f"{port} was no longer" in play("site")
    assert_bridge_works()


def test_service_keeps_its_resolver():
    (unit,) = (each for each in blocks((GUIDES / "guide_instances.rst").read_text(encoding="utf-8"), "ini") if "BindReadOnlyPaths" in each)
    sh(f"printf '%s\\n' {quote(unit)} Type=exec 'ExecStart=sleep infinity' > /etc/systemd/system/web.service && systemctl start web")
    sh("resolvectl dns br0 198.18.0.53 && resolvectl domain br0 home.test")
    assert comes_true(lambda: "home.test" in sh("cat /etc/resolv.conf"))
    assert "10.173.1." in sh("nsenter --net --mount --target $(systemctl show --value --property MainPID web) getent ahostsv4 web.ovn")
    sh("systemctl stop web")


def test_network_manager():
    sh("ifdown br0 && : > /etc/network/interfaces && systemctl start NetworkManager")
    sh(OLD_PROFILE)
    create_bridge(TRY_PROFILES, KEEP_PROFILES)
    assert_bridge_works()
    assert_uplink_returns("nmcli connection down br0 && while ip link show br0; do sleep 1; done && nmcli connection up br0-eth0")


def test_netplan():
    sh("nmcli connection delete br0-eth0 br0 && while ip link show br0; do sleep 1; done && systemctl stop NetworkManager")
    create_bridge(TRY_NETPLAN, KEEP_NETPLAN)
    assert_bridge_works()
    assert_uplink_returns("ip link delete br0 && systemctl restart systemd-networkd")


def test_teardown():
    play("teardown", ovn_teardown_confirm=True)
    assert not re.findall(
        r".*(?:overlay-ovn-(?:uplink|pool|docker)|br0\.device).*", sh("iptables -S; ip6tables -S; find /etc/systemd /usr/local")
    )
    assert reaches_router("")


@pytest.fixture(scope="module")
def _rented_server() -> None:
    """Turn the host into a rented server, and deploy three examples of the manual at once."""
    on_router(f"""
        ip address replace fe80::1/64 dev wire1 nodad
        ip address replace fd42:18::1/128 dev wire1 nodad
        ip route replace 198.18.8.0/29 via {ADDRESS}
        ip route replace fd42:18:8::/64 via fe80::5054:ff:fe00:11 dev wire1
    """)
    sh("ip link delete br0")
    configure_eth0([f"{ADDRESS}/24", "fd42:18:8::2/128"], ["198.18.0.1", "fe80::1"])
    on_router("ip link set wire1 type bridge fdb_flush")
    sh("ip link add vmbr101 up type bridge")

    variables: dict[str, Any] = yaml.safe_load(example("managed_bridge", "yaml", "ipv4_address_external"))
    variables |= yaml.safe_load(example("containers", "yaml", "ovn_container_pools"))
    (machine,) = yaml.safe_load(example("virtual_machines", "yaml", "vmbr101"))
    machine["nics"][0]["security_acls"] = ["web"]
    namespace = {"name": "c1", "host": "host1", "nics": [{"network": "net1", "netns": "c1", "configure_netns": True}]}
    variables["ovn_instances"] += [machine, namespace]
    variables["ovn_network_acls"] = [{"name": "web", "egress": [{"action": "allow", "protocol": "tcp", "destination_port": "80"}]}]
    variables["ovn_networks"] = [
        {"name": "apps", "network": "ovnbr0"},
        {"name": "net1", "network": "ovnbr0", "ipv4_address": "10.173.1.1/24", "ipv4_nat": True, "ipv6_address": "none"},
    ]
    play("site", **variables)


@pytest.mark.usefixtures("_rented_server")
@pytest.mark.parametrize(("public", "client"), [("198.18.8.2", "198.18.0.1"), ("fd42:18:8:0:1::2", "fd42:18::1")])
def test_rented_server_routes_public_addresses(public: str, client: str) -> None:
    sh(f"systemctl stop echo; systemd-run --collect --unit=echo ip netns exec mail python3 -c {quote(PEER_SERVER)}")
    assert comes_true(lambda: client in on_router(f"{sys.executable} -c {quote(PEER_CLIENT)} {public} || true"))

    with subprocess.Popen([*ON_ROUTER, sys.executable, "-c", PEER_SERVER]) as server:
        try:
            ask = f"ip netns exec mail python3 -c {quote(PEER_CLIENT)} {client}"
            assert comes_true(lambda: run("host1", ask).stdout.rstrip("\n")) == public
        finally:
            server.terminate()

    learned = json.loads(on_router("bridge -json fdb show br wire1 dynamic"))
    assert {each["mac"] for each in learned} == {HWADDR}


@pytest.mark.usefixtures("_rented_server")
def test_guest_on_a_linux_bridge_keeps_its_acl_after_a_restart() -> None:
    guest = "ip netns exec vm101"
    for _start in range(2):
        sh("ip netns add vm101")
        sh("ip link add tap101 mtu 1442 master vmbr101 up type veth peer eth0 netns vm101 mtu 1442 address 52:54:00:00:01:01")
        sh(f"{guest} ip link set eth0 up")
        lease = sh(f"{guest} busybox udhcpc --quit --now --retries 20 --script /bin/true 2>&1")
        (leased,) = re.findall(r"lease of (\S+) obtained", lease)
        sh(f"{guest} ip address add {leased}/24 dev eth0 && {guest} ip route add default via 10.173.1.1")
        assert comes_true(lambda: reaches_router(guest))
        assert run("host1", f"{guest} ping -c 2 -W 2 198.18.0.1").returncode == 1
        sh("ip link delete tap101 && ip netns delete vm101")
    sh("ip netns exec c1 ping -c 1 -w 20 198.18.0.1")


@pytest.mark.usefixtures("_rented_server")
def test_first_container_reaches_an_instance_by_name() -> None:
    sh("docker tag app docker.io/library/busybox")
    command = example("containers", "console", "busybox").partition("host1# ")[2]
    assert "bytes from 10.173.1." in sh(command)
