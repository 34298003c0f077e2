# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Three hosts with sudo, umask 027, ufw or firewalld, and rules and package holds of their own. Each test continues where the previous one ended."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest
import stored_data
from conftest import HERE, comes_true, run

# The test kernel lacks the iptables extensions that ufw uses for logging, IPv6 and lists of ports. Only DHCP on the bridge needs such a list.
UFW = """rm /usr/sbin/iptables-restore
printf '%s\\n' '#!/bin/sh' 'grep -v multiport | iptables-nft-restore "$@"' | install /dev/stdin /usr/sbin/iptables-restore
sed -i s/^IPV6=.*/IPV6=no/ /etc/default/ufw; ufw logging off
ufw allow 22/tcp; ufw allow from 198.18.0.12 to any port 6081 proto udp; ufw --force enable"""
FIREWALLS = {
    "host1": ("ufw", UFW),
    "host2": ("firewalld", "systemctl enable --now dbus firewalld; firewall-cmd --add-port=8080/tcp"),
    "host3": ("ufw", UFW),
}
LOGIN = """useradd --create-home --password '*' deploy; cp -r /root/.ssh /home/deploy; chown -R deploy /home/deploy
printf '%s\\n' 'deploy ALL=(ALL) NOPASSWD: ALL' 'Defaults umask=0027, !fqdn' > /etc/sudoers.d/deploy"""
SETTINGS = "apt-mark showhold; ufw show added || { firewall-cmd --list-all-zones; firewall-cmd --permanent --list-all-zones; }"
INSTANCES = [
    {
        "name": f"c{number}",
        "host": f"host{number}",
        "nics": [{"network": "net1", "netns": f"c{number}", "configure_netns": True, "ipv4_address": f"10.173.1.1{number}"}],
    }
    for number in (1, 2, 3)
]
CLIENT = """import http.client, sys
for _ in range(20):
    connection = http.client.HTTPConnection(sys.argv[1], 8000, timeout=10)
    connection.request("GET", "/")
    print(connection.getresponse().read().decode())"""
ORIGINAL = Path(os.environ.get("KERNEL_STATE", "")) / "original-settings"
OFF = dict.fromkeys(("ovn_host_firewall", "ovn_package_holds", "ovn_dns_auto_update"), False)


def sh(host, command):
    done = run(host, f"set -e; {command}", 900)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr
    return done.stdout.strip()


def play(name, *options, **variables):
    return ansible("ansible-playbook", f"overlay.ovn.{name}", *options, "-e", json.dumps({"ovn_instances": INSTANCES} | variables))


def set_backend(instance, state):
    ansible("ansible", "host3", "-m", "overlay.ovn.network_backend", "-a", f"network=net1 instance={instance} state={state}")


def ansible(program, *arguments):
    done = subprocess.run(
        [program, f"--inventory={HERE}/hardened", "--timeout=60", *arguments],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=2400,
        check=False,
    )
    print(done.stdout.partition("Show the summary of changes")[2])
    assert done.returncode == 0, done.stdout[-6000:]
    return done.stdout


def settings():
    return {host: sh(host, SETTINGS) for host in FIREWALLS}


def assert_connected(*numbers):
    for number in numbers:
        command = f"ip netns exec c{number} sh -ec 'busybox ping -c 1 10.173.1.12; busybox timeout 5 busybox wget -qO- http://198.18.0.1/hosts.yml'"
        assert comes_true(lambda number=number, command=command: "ovn_central" in run(f"host{number}", command).stdout, 120), number


def resolves(number):
    return f"10.173.1.1{number}" in run("host2", f"busybox nslookup -type=a c{number}.lab.example 198.18.0.12").stdout


def on_router(*command):
    return ["nsenter", f"--net=/run/netns/{os.environ['LAB_NAME']}-kernel", *command]


def servers(address):
    """Return the instances that answer 20 requests to a published port, or nothing if one request fails."""
    done = subprocess.run(on_router(sys.executable, "-c", CLIENT, address), capture_output=True, text=True, check=False)
    return set(done.stdout.split()) if done.returncode == 0 else set()


@pytest.fixture(scope="module", autouse=True)
def _router():
    inside = on_router()
    subprocess.run([*inside, "ip", "address", "replace", "198.18.0.1/24", "dev", "wire1"], check=True)
    with ExitStack() as stack:
        for server in (["-m", "http.server", "--bind", "198.18.0.1", "80"], [HERE.parents[1] / "extensions/lab/resolver.py", "198.18.0.1"]):
            process = subprocess.Popen(
                [*inside, sys.executable, *server], cwd=HERE / "hardened", stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
            )
            stack.callback(stack.enter_context(process).terminate)
        yield


def test_install():
    for host, (package, enable) in FIREWALLS.items():
        packages = [package, "busybox-static", "dbus", "dnsmasq-base", "sudo"]
        subprocess.run(
            [HERE.parent / "tools/kernel-lab", "packages", host[-1], os.environ["LAB_SUITE"], *packages, "nsd", "nftables"],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            check=True,
        )
        sh(host, f"DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends {' '.join(packages)}; {LOGIN}")
        sh(
            host,
            f"ip route replace default via 198.18.0.1; echo nameserver 198.18.0.1 > /etc/resolv.conf; apt-mark hold ovn-common; {enable}",
        )
    ORIGINAL.write_text(json.dumps(settings()), encoding="utf-8")


def test_one_run_deploys_the_site():
    summary = play("site", ovn_instances=INSTANCES[:2]).partition("Show the summary of changes")[2]
    assert summary and not re.search("(ufw|firewalld) (blocks|drops)", summary)
    assert_connected(1, 2)
    assert comes_true(lambda: resolves(2)) and all("ovn-host" in each for each in settings().values())


def test_a_new_instance_gets_a_dns_record():
    assert not resolves(3)
    play("instances", ovn_only="c3")
    assert comes_true(lambda: resolves(3))
    assert_connected(3)


def test_a_load_balancer_on_a_hosts_address_can_be_drained():
    for number in (1, 2):
        page = f"mkdir -p /run/shop; echo c{number} > /run/shop/index.html"
        sh(f"host{number}", f"{page}; ip netns exec c{number} busybox httpd -p 8080 -h /run/shop")
    assert comes_true(lambda: servers("198.18.0.11") == {"c1", "c2"}, 180)
    set_backend("c1", "drained")
    assert servers("198.18.0.11") == {"c2"}


def test_a_second_run_changes_nothing():
    assert not re.search("changed=[1-9]", play("site"))
    assert servers("198.18.0.11") == {"c2"}
    stored_data.record("hardened", FIREWALLS)


def test_status_finds_no_problem():
    report = " ".join(play("status").split())
    assert "No problems found" in report and "c1 in network net1" in report


def test_the_drained_instance_returns():
    set_backend("c1", "active")
    assert comes_true(lambda: servers("198.18.0.11") == {"c1", "c2"})


def test_the_election_timer_changes():
    play("site", "--tags=central", ovn_central_election_timer=9000)
    for short, name in (("nb", "OVN_Northbound"), ("sb", "OVN_Southbound")):
        assert "Election timer: 9000" in sh("host3", f"ovn-appctl -t /run/ovn/ovn{short}_db.ctl cluster/status {name}")


def test_the_gateway_with_firewalld_takes_over():
    play("evacuate", ovn_hosts="host1", ovn_evacuate_nics="stop")
    sh("host1", "sysctl -w net.ipv4.conf.ovnbr0.forwarding=0")
    assert_connected(2, 3)
    assert comes_true(lambda: "c2" in servers("198.18.0.12"))
    sh("host1", "sysctl -w net.ipv4.conf.ovnbr0.forwarding=1")
    play("return_to_service", ovn_hosts="host1")


def test_turning_the_features_off_restores_the_settings():
    assert "Without the rules" in play("site", **OFF)
    assert settings() == json.loads(ORIGINAL.read_bytes()) and resolves(1)


def test_turning_them_on_again_restores_the_traffic():
    play("site")
    assert_connected(1, 2, 3)
    assert comes_true(lambda: servers("198.18.0.11") == {"c1", "c2"}, 180)


def test_teardown_keeps_the_ports_of_running_databases():
    assert "Without the rules" not in play("teardown", ovn_teardown_confirm=True)
    assert all("6643" in each and "ovnbr0" not in each and "ovn-host" not in each for each in settings().values())


def test_teardown_of_the_databases_restores_the_settings():
    play("teardown", ovn_teardown_confirm=True, ovn_teardown_central=True)
    assert settings() == json.loads(ORIGINAL.read_bytes())
