# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Network edits with --tags networks and a limit to a host that is no gateway, database host or DNS server."""

import json
import re
import shlex
import subprocess

import pytest
from lab import INVENTORY as LAB_INVENTORY
from lab import PROGRAMS, comes_true, host, install_programs, variables
from test_bgp import INVENTORY, ROUTER, assert_announced, expected, play

LIMITED = ("--tags", "networks", "--limit", "host3")
BEFORE = variables(INVENTORY)
ZONE = {"name": "lab.example", "dns_nameservers": ["ns.example.com"]}
DNS = {"ovn_dns_group": "ovn_central", "ovn_dns_addresses": ["198.18.0.11"], "ovn_dns_zones": [ZONE]}
RULES = [{"action": "allow", "protocol": "tcp", "destination_port": "80"}, {"action": "allow", "protocol": "udp"}]
PORTS = [{"protocol": each, "listen_port": 80, "target_address": "10.10.2.10"} for each in ("tcp", "udp")]
EDITED = {
    **DNS,
    "ovn_network_acls": [{"name": "web", "ingress": RULES}],
    "ovn_networks": [
        BEFORE["ovn_networks"][0],
        {**BEFORE["ovn_networks"][1], "security_acls": ["web"], "dns_zone_forward": ["lab.example"]},
    ],
    "ovn_network_forwards": [*BEFORE["ovn_network_forwards"], {"network": "net2", "listen_address": "198.19.0.4", "ports": PORTS}],
}
STREAM = """
import os, socket, time
stream = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
stream.settimeout(0.2)
while True:
    stream.sendto(b"?", ("198.19.0.2", 80))
    try:
        answer = stream.recv(100)
    except OSError:
        continue
    with open("/run/stream.new", "wb") as file:
        file.write(answer)
    os.replace("/run/stream.new", "/run/stream")
    time.sleep(0.1)
"""


def knock(target):
    return json.loads(ROUTER.check_output(f"python3 {PROGRAMS}/knock.py any 3 {target}"))[0].split()[0]


def resolve(name):
    return ROUTER.run(f"dig +short +tries=2 +time=2 @198.18.0.11 {name}.lab.example").stdout.strip()


def stream_target():
    return ROUTER.run("cut -d' ' -f1 /run/stream").stdout.strip()


@pytest.fixture(scope="module", autouse=True)
def servers():
    install_programs("host1", "outside")
    for name, ports in (("old", "80 81"), ("new", "82")):
        host("host1").check_output(
            f"systemd-run --collect --unit=listen-{name} ip netns exec d1 python3 {PROGRAMS}/listen.py {name} {ports}"
        )
    play("site.yml", **DNS)
    yield
    host("host1").check_output("systemctl stop listen-old listen-new")
    ROUTER.run("systemctl stop stream")
    play("dns.yml", **DNS, ovn_state="absent")
    play("site.yml", ovn_prune=True, ovn_prune_max_deletes="100%", ovn_prune_allow_empty=True, ovn_network_acls=[])
    assert_announced(expected())


def test_acls_forwards_prefixes_and_dns_records_are_applied_completely():
    assert comes_true(lambda: knock("tcp,198.19.0.2,81") == "old") and not resolve("d1")
    run = play("site.yml", *LIMITED, **EDITED)
    assert "This run does not attach" not in run.text
    assert comes_true(lambda: knock("tcp,198.19.0.2,81") == "refused") and knock("tcp,198.19.0.2,80") == "old"
    assert comes_true(lambda: knock("tcp,198.19.0.4,80") == knock("udp,198.19.0.4,80") == "old")
    assert resolve("d1") == "10.10.2.10"
    play("site.yml", "--check", ovn_plan_verify=True, **EDITED)


def test_the_run_names_the_streams_nics_and_settings_that_it_leaves_out():
    ROUTER.check_output("systemd-run --collect --unit=stream python3 -c %s", STREAM)
    assert comes_true(lambda: stream_target() == "old")
    first, *others = EDITED["ovn_network_forwards"]
    edits = {
        **EDITED,
        "ovn_network_forwards": [{**first, "ports": [{**PORTS[1], "target_port": 82}]}, *others],
        "ovn_dns_zones": [{**ZONE, "records": [{"name": "www", "entries": [{"type": "A", "value": "10.10.2.80"}]}]}],
        "ovn_instances": [*BEFORE["ovn_instances"], {"name": "d9", "host": "host2", "nics": [{"network": "net2", "netns": "d9"}]}],
    }
    text = play("site.yml", *LIMITED, **edits).text
    assert "does not attach, move or remove the NICs of d9." in text
    assert "the settings of bgp on host1, host2; dns_zone on host1." in text and not resolve("www")
    assert comes_true(lambda: knock("udp,198.19.0.2,80") == "new") and stream_target() == "old"
    (command,) = set(re.findall(r"^\[WARNING\]: UDP streams that are running through host1, host2 .* command: (.*)$", text, re.MULTILINE))
    subprocess.run([*shlex.split(command), "-i", LAB_INVENTORY, "-i", INVENTORY], check=True, stdin=subprocess.DEVNULL)
    assert comes_true(lambda: stream_target() == "new")
