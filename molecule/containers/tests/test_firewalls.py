# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A managed bridge beside real Docker and ufw, without any firewall variable. Each test starts where the previous one ended."""

from __future__ import annotations

import json
import re

import pytest
from container_lab import EACH_HOST, HOSTS, RUN, SCENARIO, load, play, sh
from lab import comes_true, host, run_playbook_command

QUICK_START = {
    "ovn_container_pools": [],
    "ovn_network_acls": [],
    "ovn_network_forwards": [],
    "ovn_instances": [{"name": "c1", "host": "host1", "nics": [{"network": "net1", "netns": "c1", "configure_netns": True}]}],
}
BRIDGE = {"ipv4_address": "10.174.0.1/24", "ipv4_nat": True, "ipv4_ovn_ranges": ["10.174.0.100-10.174.0.199"]}
CLIENT = """ip netns add plain && ip link add plain up master plainbr0 type veth peer eth0 netns plain &&
    ip -n plain address add 10.174.0.2/24 dev eth0 && ip -n plain link set eth0 up && ip -n plain route add default via 10.174.0.1"""


def uplink(on: str, **options: object) -> None:
    arguments = json.dumps({"name": "PLAIN", "parent": "plainbr0", "managed_bridge": BRIDGE, **options})
    done = run_playbook_command(["ansible", on, "-i", str(SCENARIO / "inventory"), "-m", "overlay.ovn.uplink", "-a", arguments])
    assert not done.rc, done.text


def connects(client: str, address: str, on: str) -> bool:
    return not host(on).run(f"ip netns exec {client} curl -sf -m 2 http://{address}").rc


def unpublished(on: str) -> str:
    return sh("docker inspect --format {{.NetworkSettings.Networks.bridge.IPAddress}} private", on) + ":6379"


def assert_only_published_port_is_open(client: str, on: str = "host1") -> None:
    assert comes_true(lambda: connects(client, "198.18.0.1", on))
    assert comes_true(lambda: connects(client, f"198.18.0.1{on[-1]}:8080", on))
    assert sh(f"curl -sf -m 2 http://{unpublished(on)}", on) and not connects(client, unpublished(on), on)


@pytest.fixture(scope="module", autouse=True)
def _containers():
    for on in HOSTS:
        # Docker sets this policy only if it finds forwarding disabled, and a lab host inherits that setting.
        sh(f"iptables -P FORWARD DROP && docker {RUN} --detach --restart always --name private --publish 8080:80 app", on)
    yield
    sh("ufw disable && ufw --force reset && iptables -F && iptables -X")
    play("teardown", ovn_teardown_confirm=True, **QUICK_START)
    for on in HOSTS:
        assert "overlay-ovn" not in sh("iptables -S", on)
        sh("docker rm --force private && systemctl reset-failed docker && systemctl restart docker", on)


def test_quick_start() -> None:
    assert "firewall drops" not in play("site", **QUICK_START).text
    assert_only_published_port_is_open("c1")


@EACH_HOST
def test_module_alone_and_a_restart_of_docker(on: str) -> None:
    uplink(on)
    sh(CLIENT, on)
    assert_only_published_port_is_open("plain", on)
    sh("iptables -F FORWARD && systemctl restart docker", on)
    assert_only_published_port_is_open("plain", on)


def test_rule_of_an_earlier_release_gets_the_jump() -> None:
    sh("iptables -S FORWARD | sed -n '/plainbr0.*ISOLATION/s/^-A/-D/p' | xargs iptables")
    assert connects("plain", unpublished("host1"), "host1")
    uplink("host1", docker_firewall=True)
    assert_only_published_port_is_open("plain")
    for on in HOSTS:
        sh("ip link delete plain && ip netns delete plain", on)
        uplink(on, state="absent")


def test_ufw_is_refused_until_the_printed_commands_ran() -> None:
    sh("sed -i /^IPT_SYSCTL/d /etc/default/ufw && ufw logging off && ufw allow from 198.18.0.0/24 && ufw --force enable")
    uplinks = [
        *load("inventory/example.yml")["all"]["vars"]["ovn_uplinks"],
        {"name": "plainbr0", "type": "bridge", "managed": True, **BRIDGE},
    ]
    refused = play("site", fails=True, ovn_uplinks=uplinks, **QUICK_START)
    assert not any(refused.changed.values()) and "plainbr0" not in sh("ip link")
    summary = " ".join(refused.text.rpartition("FAILED")[2].split())
    sh(re.findall(r"run: `(ufw [^`]+)`", summary)[-1])
    play("site", ovn_uplinks=uplinks, **QUICK_START)
    sh(CLIENT)
    assert_only_published_port_is_open("plain")
    sh("ip link delete plain && ip netns delete plain")
    uplink("host1", name="plainbr0", state="absent")
