# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Planned gateway moves keep established connections on the kernel datapath. The tests need fresh hosts and run in order."""

import re
import subprocess
from collections import Counter

import pytest
from conftest import HERE, comes_true, output, run
from guides import GUIDES, blocks
from handover import OUTSIDE, Flows, deploy, gateway, play, southbound, tcp_timeouts, working_reboots
from test_home import lab

THREE = {"ovn_gateways_group": "ovn_chassis", "ranking": ["host3", "host1", "host2"]}
COLD = {"ovn_max_gateways": 1}
# The conntrack table is then over 90% full, and still has room for the host's own connections.
FILL_TABLE = """set -e; cd /proc/sys/net/netfilter; echo 600 > nf_conntrack_udp_timeout
python3 -c 'import socket; s = socket.socket(type=socket.SOCK_DGRAM); [s.sendto(b".", ("127.0.0.1", 50000 + n)) for n in range(5000)]'
echo 30 > nf_conntrack_udp_timeout; test $(cat nf_conntrack_count) -gt 5000; echo $(($(cat nf_conntrack_count) + 400)) > nf_conntrack_max"""
SHOP_HOSTS, SHOP_ADDRESS = ("host1", "host3"), "198.18.1.53"
SHOP = {
    "more_instances": [
        {"name": f"shop-{host}", "host": host, "nics": [{"network": "net1", "netns": "shop", "configure_netns": True}]}
        for host in SHOP_HOSTS
    ],
    "more_load_balancers": [
        {
            "network": "net1",
            "listen_address": SHOP_ADDRESS,
            "pools": [{"name": "web", "target_port": 80, "instances": [f"shop-{host}" for host in SHOP_HOSTS]}],
            "ports": [{"protocol": "tcp", "listen_port": "80", "target_pool": "web"}],
        }
    ],
}
# The service stops after ovn-controller, so no health check can take the backend out of the pool during a shutdown.
START_SHOP = """set -e; mkdir -p /srv/shop; hostname > /srv/shop/index.html
cat > /etc/systemd/system/shop.service <<EOF
[Unit]
Before=ovn-controller.service
StartLimitIntervalSec=0
[Service]
ExecStart=ip netns exec shop python3 -c 'import http.server as h, socketserver as s; \
s.ThreadingTCPServer(("", 80), h.SimpleHTTPRequestHandler).serve_forever()'
WorkingDirectory=/srv/shop
StandardError=null
Restart=always
RestartSec=1
[Install]
WantedBy=multi-user.target
EOF
systemctl enable --now shop"""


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


def boot_ids(*hosts):
    return {output(host, "cat /proc/sys/kernel/random/boot_id") for host in hosts}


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
    # An entry that has lost track of the transfer would expire after five idle minutes instead of five days.
    flows.transfer()
    assert not flows.broken()
    assert comes_true(lambda: min(tcp_timeouts("host1")) > 4 * 86400), sorted(tcp_timeouts("host1"))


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
    boots = boot_ids("host1", "host2")
    tasks = {"ovn_upgrade_tasks": str(HERE / "reboot.yml"), "ovn_upgrade_tasks_always": True}
    move(flows, "upgrade", "host1", ovn_manage_packages=False, ovn_upgrade_timeout=300, **tasks)
    assert boot_ids("host1", "host2").isdisjoint(boots)


def test_a_cold_standby(flows):
    move(flows, "site", "host1", **COLD)
    move(flows, "evacuate", "host2", ovn_hosts="host1", **COLD)
    move(flows, "return_to_service", "host1", ovn_hosts="host1", **COLD)


def test_the_patch_run_of_the_guide_loses_no_request(tmp_path, monkeypatch):
    """host1 is a gateway with a backend, host2 a gateway without one, and host3 the witness with the other backend."""
    guide = (GUIDES / "guide_maintenance.rst").read_text(encoding="utf-8")
    (tmp_path / "os-upgrade.yml").write_text(blocks(guide, "yaml")[0])
    options = blocks(guide, "console")[0].partition("overlay.ovn.upgrade")[2].split()
    monkeypatch.chdir(tmp_path)
    play("site", **SHOP)
    for host in SHOP_HOSTS:
        output(host, START_SHOP)
    assert comes_true(lambda: southbound("--bare --columns=status find Service_Monitor port=80").split() == ["online"] * 2)
    boots = boot_ids("host1", "host2", "host3")
    command = [*OUTSIDE, "python3", HERE / "files/request_stream.py", f"http://{SHOP_ADDRESS}/"]
    with working_reboots(), subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
        play("upgrade", *options, ovn_upgrade_timeout=300, **SHOP)
        answers = Counter(client.communicate()[0].splitlines())
    print(dict(answers))
    assert answers.keys() == set(SHOP_HOSTS)
    assert boot_ids("host1", "host2", "host3").isdisjoint(boots)
    assert southbound("--bare --columns=status find Service_Monitor port=80").split() == ["online"] * 2
