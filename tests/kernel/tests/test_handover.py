# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Planned gateway moves keep established connections on the kernel datapath. The tests need fresh hosts and run in order."""

import re

import pytest
from conftest import HERE, comes_true, output, run
from handover import Flows, deploy, gateway, play, southbound
from test_home import lab

THREE = {"ovn_gateways_group": "ovn_chassis", "ranking": ["host3", "host1", "host2"]}
COLD = {"ovn_max_gateways": 1}
# The conntrack table is then over 90% full, and still has room for the host's own connections.
FILL_TABLE = """set -e; cd /proc/sys/net/netfilter; echo 600 > nf_conntrack_udp_timeout
python3 -c 'import socket; s = socket.socket(type=socket.SOCK_DGRAM); [s.sendto(b".", ("127.0.0.1", 50000 + n)) for n in range(5000)]'
echo 30 > nf_conntrack_udp_timeout; test $(cat nf_conntrack_count) -gt 5000; echo $(($(cat nf_conntrack_count) + 400)) > nf_conntrack_max"""


@pytest.fixture
def flows():
    with Flows() as opened:
        opened.open_all()
        yield opened


def move(flows, playbook, to, *options, **variables):
    """Run a playbook that moves net1, and return its output."""
    text = play(playbook, *options, **variables)
    assert gateway() == to
    assert not re.findall(r".*(?:NAT state cannot|Cannot copy|Cannot start BFD|\.\.\.ignoring).*", text)
    assert not (broken := flows.broken()), "\n".join(broken)
    assert comes_true(lambda: "temporary" not in southbound("--columns=name list HA_Chassis_Group"))
    return text


def test_deployment():
    deploy()
    assert comes_true(lambda: (gateway("net1"), gateway("net2")) == ("host1", "host2"))


def test_evacuation_reboot_and_return(flows):
    text = move(flows, "evacuate", "host2", "-vvvv", ovn_hosts="host1")
    # Each zone is a zlib stream in Base64.
    assert "_dnat" not in text and '/snat": "eA' not in text and "/snat" not in text
    assert "/snat" not in output("host1", "journalctl -b") + output("host2", "journalctl -b")
    lab("reboot", "1")
    assert comes_true(lambda: run("host1", "systemctl is-active ovn-controller").returncode == 0, 400)
    assert not flows.broken()
    move(flows, "return_to_service", "host1", ovn_hosts="host1")


def test_without_the_handover_connections_break(flows):
    text = play("evacuate", ovn_hosts="host1", ovn_gateway_handover=False)
    broken = flows.broken(10)
    print(f"Without the handover, {len(broken)} of {len(flows.names)} flows broke.")
    assert {"snat4", "snat6", "forward4", "forward6", "balancer4", "balancer6"} <= {name.partition("/")[0] for name in broken}
    assert not any(name.startswith("net2") for name in broken) and "established connections to the next" not in text


def test_a_failed_copy_only_warns():
    with Flows() as flows:
        flows.open_all()
        limit = output("host1", "sysctl -n net.netfilter.nf_conntrack_max").strip()
        output("host1", FILL_TABLE)
        try:
            text = play("return_to_service", ovn_hosts="host1")
        finally:
            output("host1", f"sysctl net.netfilter.nf_conntrack_max={limit}")
    assert gateway() == "host1" and text.count("[WARNING]: Established connections can break") == 1 and "nf_conntrack_max" in text


def test_a_third_gateway_takes_over_and_two_hosts_leave_together(flows):
    move(flows, "site", "host3", **THREE)
    # The network passes through host1, which has stale entries of the same connections.
    move(flows, "evacuate", "host2", ovn_hosts="host3,host1", **THREE)
    move(flows, "return_to_service", "host3", ovn_hosts="host1,host3", **THREE)
    move(flows, "site", "host1", ranking=THREE["ranking"])


def test_an_upgrade_reboots_both_gateways(flows):
    boots = [output(host, "cat /proc/sys/kernel/random/boot_id") for host in ("host1", "host2")]
    tasks = {"ovn_upgrade_tasks": str(HERE / "reboot.yml"), "ovn_upgrade_tasks_always": True}
    move(flows, "upgrade", "host1", ovn_manage_packages=False, ovn_upgrade_timeout=300, **tasks)
    assert not {output(host, "cat /proc/sys/kernel/random/boot_id") for host in ("host1", "host2")}.intersection(boots)


def test_a_cold_standby(flows):
    move(flows, "site", "host1", **COLD)
    move(flows, "evacuate", "host2", ovn_hosts="host1", **COLD)
    move(flows, "return_to_service", "host1", ovn_hosts="host1", **COLD)
