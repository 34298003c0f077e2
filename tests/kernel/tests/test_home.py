# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A home server: one interface in br0, Docker, udev and Debian's sysctl defaults. Each test continues where the previous one ended."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from shlex import quote

import pytest
import yaml
from conftest import HERE, comes_true, link, run
from guides import GUIDES, blocks
from test_containers import DOCKER_CONFIG, INSTALL

PACKAGES = (
    "bridge-utils busybox-static crun dnsmasq-base docker-cli docker.io ifupdown iptables libnss-resolve linux-sysctl-defaults netplan.io "
    "network-manager nftables systemd-resolved udev"
)
SECTION = (GUIDES / "guide_shared_interface.rst").read_text(encoding="utf-8")
NETPLAN, LAN = blocks(SECTION, "yaml")[0], yaml.safe_load(blocks(SECTION, "yaml")[1])
MANAGED = {
    "name": "ovnbr0",
    "type": "bridge",
    "managed": True,
    "ipv4_address": "10.173.0.1/24",
    "ipv4_nat": True,
    "ipv4_ovn_ranges": ["10.173.0.100-10.173.0.199"],
    "ipv6_address": "fd42:173::1/64",
}
VARIABLES = {
    "ovn_docker_firewall": True,
    "ovn_uplinks": [MANAGED, *LAN["ovn_uplinks"]],
    "ovn_networks": [{**LAN["ovn_networks"][0], "ipv4_address": "10.173.1.1/24", "ipv4_nat": True}],
    "ovn_instances": [{"name": "web", "host": "host1", "nics": [{"network": "office", "netns": "web", "configure_netns": True}]}],
    "ovn_container_pools": [{"name": "apps", "host": "host1", "network": "office", "ipv4_range": "10.173.1.128/25", "size": 100}],
    "ovn_gather_network_facts": False,
}
URL = "http://198.18.0.1/hosts.yml"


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
    assert link("host1", "br0")["address"] == "52:54:00:00:00:11"
    assert "via 198.18.0.1 dev br0" in sh("ip route show default")


def assert_uplink_returns(command):
    index = link("host1", "br0")["ifindex"]
    sh(command)
    assert_bridge_works()
    assert link("host1", "br0")["ifindex"] != index


@pytest.fixture(scope="module", autouse=True)
def _router():
    inside = ["nsenter", f"--net=/run/netns/{os.environ['LAB_NAME']}-kernel"]
    subprocess.run([*inside, "ip", "address", "replace", "198.18.0.1/24", "dev", "wire1"], check=True)
    with subprocess.Popen(
        [*inside, sys.executable, "-m", "http.server", "--bind", "198.18.0.1", "80"],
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
    sh("nmcli connection add type ethernet con-name OLD ifname eth0 ip4 198.18.0.11/24 gw4 198.18.0.1 && nmcli connection up OLD")
    sh("set -e\n" + blocks(SECTION, "console")[0].replace("host1# ", ""))
    assert_bridge_works()
    assert_uplink_returns("nmcli connection down br0 && while ip link show br0; do sleep 1; done && nmcli connection up br0-eth0")


def test_netplan():
    sh("nmcli connection delete br0-eth0 br0 && while ip link show br0; do sleep 1; done && systemctl stop NetworkManager")
    sh(f"umask 077 && echo {quote(NETPLAN)} > /etc/netplan/br0.yaml && umask 022 && netplan apply")
    assert_bridge_works()
    assert_uplink_returns("ip link delete br0 && systemctl restart systemd-networkd")


def test_teardown():
    play("teardown")
    assert not re.findall(
        r".*(?:overlay-ovn-(?:uplink|pool|docker)|br0\.device).*", sh("iptables -S; ip6tables -S; find /etc/systemd /usr/local")
    )
    assert reaches_router("")
