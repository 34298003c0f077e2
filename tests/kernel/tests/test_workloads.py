# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Published ports and live migration on the kernel datapath. The tests need fresh hosts and run in order."""

from __future__ import annotations

import json
import os
import re
import subprocess
from pathlib import Path

from conftest import HERE, comes_true, run
from migration import ADDRESS, Guest
from published import ASK, FORWARD, SERVE

ROOT, FILES = HERE.parents[1], Path(os.environ["KERNEL_FILES"])
KERNEL_LAB = ROOT / "tests/tools/kernel-lab"
NAMESPACES = [{"name": name, "host": host, "nics": [{"network": "net1", "netns": name, "configure_netns": True}]}
              for name, host in (("client", "host1"), ("c1", "host2"))]
MACHINE = {"name": "vm1", "host": "host1", "migrate_to": "host2",
           "nics": [{"network": "net1", "type": "tap", "host_name": "tap-vm1", "hwaddr": "02:42:0e:00:00:21", "ipv4_address": ADDRESS}]}


def sh(host: str, command: str) -> str:
    done = run(host, command, 900)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr
    return done.stdout


def play(name: str) -> str:
    variables = json.dumps({"ovn_instances": [MACHINE, *NAMESPACES], "ovn_network_forwards": [FORWARD]})
    done = subprocess.run(["ansible-playbook", "-i", HERE / "workloads", "-e", variables, ROOT / "playbooks" / name],
                          capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return done.stdout


def test_deployment() -> None:
    for number in "12":
        subprocess.run([KERNEL_LAB, "packages", number, FILES.name, "dnsmasq-base", "nftables"], check=True, stdout=subprocess.DEVNULL)
    play("site.yml")
    assert "system@ovs-system" in sh("host1", "ovs-appctl dpif/show")
    assert not re.search("changed=[1-9]", play("site.yml"))


def test_port_of_an_instance_on_another_host() -> None:
    sh("host2", SERVE)
    assert comes_true(lambda: sh("host2", ASK).split() == ["198.18.0.12"] * 2)
    assert comes_true(lambda: sh("host1", f"ip netns exec client {ASK}").split() == ["10.173.0.1"] * 2)
    sh("host2", "systemctl stop published")


def test_live_migration() -> None:
    guest = Guest(sh, "host1")
    for number in "12":
        guest.install(f"host{number}", f"kernel:{number}", FILES.name)
        for name in ("vmlinuz", "guest.cpio.gz"):
            subprocess.run([KERNEL_LAB, "exec", number, "dd", f"of=/srv/{name}", "status=none"], input=(FILES / name).read_bytes(), check=True)
    guest.start()
    # As the manual says: the network has a forward, and the test connects just before the migration.
    sh("host2", "sysctl net.netfilter.nf_conntrack_tcp_timeout_syn_sent=5")
    assert guest.migrate("host1", "host2") <= 0.5
    sh("host2", "virsh destroy vm1")


def test_teardown() -> None:
    play("teardown.yml")
    for host in ("host1", "host2"):
        assert not re.search("tap-vm1|published", sh(host, "ip link; nft list ruleset; ls -R /etc/systemd/system"))
