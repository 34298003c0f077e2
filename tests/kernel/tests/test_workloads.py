# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Published ports, SSH into instances and live migration on the kernel datapath. The tests need fresh hosts and run in order."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import yaml
from conftest import ADDRESSES, HERE, comes_true, run
from guides import GUIDES, blocks
from migration import ADDRESS, Guest
from published import ASK, FORWARD, SERVE

ROOT, FILES = HERE.parents[1], Path(os.environ["KERNEL_FILES"])
STATE = Path(os.environ["KERNEL_STATE"])
KERNEL_LAB = ROOT / "tests/tools/kernel-lab"
NAMESPACES = [
    {"name": name, "host": host, "nics": [{"network": "net1", "netns": name, "configure_netns": True, "security_acls": acls}]}
    for name, host, acls in (("client", "host1", []), ("c1", "host2", []), ("open", "host2", ["ssh"]), ("closed", "host2", ["closed"]))
]
MACHINE = {
    "name": "vm1",
    "host": "host1",
    "migrate_to": "host2",
    "nics": [{"network": "net1", "type": "tap", "host_name": "tap-vm1", "hwaddr": "02:42:0e:00:00:21", "ipv4_address": ADDRESS}],
}
# The host that crashes comes first, because OVN does not document a list whose first chassis lacks the port.
LISTED = {"name": "vm1", "host": ["host2", "host1"], "nics": [{**MACHINE["nics"][0], "type": "link"}]}
JUMP, GUEST_VARIABLES = map(yaml.safe_load, blocks((GUIDES / "guide_instance_access.rst").read_text(), "yaml"))


def sh(host: str, command: str) -> str:
    done = run(host, command, 900)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr
    return done.stdout


def play(name: str, *arguments: str, machine: dict | None = None, succeeds: bool = True) -> str:
    variables = json.dumps(
        {
            "ovn_instances": [machine or MACHINE, *NAMESPACES, *JUMP["ovn_instances"]],
            "ovn_network_forwards": [FORWARD],
            "ovn_network_acls": [*JUMP["ovn_network_acls"], {"name": "closed"}],
        }
    )
    done = subprocess.run(
        ["ansible-playbook", "-i", HERE / "workloads", "-e", variables, ROOT / "playbooks" / name, *arguments],
        capture_output=True,
        text=True,
        check=False,
    )
    assert (done.returncode == 0) == succeeds, done.stdout[-4000:] + done.stderr
    return done.stdout


def has_main_chassis() -> bool:
    return bool(sh("host1", "ovn-sbctl --bare --columns=chassis list Port_Binding overlay-net1-instance-vm1-eth0").strip())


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


def test_undeclared_source_address() -> None:
    target = sh("host2", "ip -n c1 -4 -brief address show eth0").split()[2].partition("/")[0]
    source, ping = f"{target.rpartition('.')[0]}.99", f"ip netns exec client ping -c 2 -W 2 {target}"
    sh("host1", f"ip -n client address add {source}/32 dev eth0 && {ping}")
    assert run("host1", f"{ping} -I {source}").returncode == 1
    sh("host1", f"ip -n client address delete {source}/32 dev eth0")


def test_ansible_reaches_instances_as_in_the_manual(tmp_path: Path) -> None:
    names = ("c1", "open", "closed")
    sh("host2", "systemctl mask ssh.service ssh.socket && apt-get -qy install --no-install-recommends openssh-server && mkdir -p /run/sshd")
    for name in names:
        sh("host2", f"ip netns exec {name} /usr/sbin/sshd -o PidFile=none")
    (tmp_path / "config").write_text(
        f"User root\nIdentityFile {FILES}/key\nStrictHostKeyChecking no\nUserKnownHostsFile /dev/null\n"
        f"Host host1\nHostName {ADDRESSES['host1']}\n"
    )
    (tmp_path / "ssh").write_text(f'#!/bin/sh\nexec {shutil.which("ssh")} -F {tmp_path}/config "$@"\n')
    # c1 has no ACLs, and needs a jump namespace without any.
    hosts = {**dict.fromkeys(names), "c1": {name: value.replace("jump", "client") for name, value in GUEST_VARIABLES.items()}}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts, "vars": GUEST_VARIABLES}}))
    (tmp_path / "ssh").chmod(0o755)
    done = subprocess.run(
        [
            "nsenter",
            f"--net=/run/netns/{os.environ['LAB_NAME']}-kernel",
            "ansible",
            "all",
            "-i",
            tmp_path / "hosts.yml",
            "--connection=ssh",
            "--timeout=60",
            "-a",
            "ip netns identify",
        ],
        env={**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert dict(re.findall(r"(\w+) \| CHANGED.*\n(\w+)", done.stdout)) == {"c1": "c1", "open": "open"}, done.stdout + done.stderr
    assert "closed | UNREACHABLE" in done.stdout
    for name in names:
        sh("host2", f"kill $(ip netns pids {name})")


def test_libvirt_installation() -> None:
    guest = Guest(sh, "host1")
    for number in "12":
        guest.install(f"host{number}", f"kernel:{number}", FILES.name)
        for name in ("vmlinuz", "guest.cpio.gz"):
            subprocess.run(
                [KERNEL_LAB, "exec", number, "dd", f"of=/srv/{name}", "status=none"], input=(FILES / name).read_bytes(), check=True
            )


def test_live_migration() -> None:
    guest = Guest(sh, "host1")
    guest.start()
    # As the manual says: the network has a forward, and the test connects just before the migration.
    sh("host2", "sysctl net.netfilter.nf_conntrack_tcp_timeout_syn_sent=5")
    assert guest.migrate("host1", "host2") <= 0.5
    sh("host2", "virsh destroy vm1")


def test_conversion_to_a_host_list() -> None:
    for host in ("host1", "host2"):
        sh(host, "ip link delete tap-vm1 && sysctl net.netfilter.nf_conntrack_tcp_timeout_syn_sent=120")
    assert "does not exist on this host" not in play("instances.yml", "-e", "ovn_only=vm1", machine=LISTED)
    Guest(sh, "host1", managed=True).start("host1")


def test_migration_in_both_directions_without_a_playbook() -> None:
    guest = Guest(sh, "host1", managed=True)
    assert max(guest.migrate("host1", "host2"), guest.migrate("host2", "host1")) <= 0.5


def test_first_host_shuts_down_without_disturbing_the_guest() -> None:
    """While the first chassis is not registered, OVN makes the second one the main chassis."""

    def restart() -> None:
        for action, is_main in (("stop", True), ("start", False)):
            sh("host2", f"systemctl {action} ovn-controller")
            assert comes_true(lambda is_main=is_main: has_main_chassis() == is_main)

    assert Guest(sh, "host1", managed=True).outage(restart) <= 0.5


def test_playbooks_find_the_guest_on_its_second_host() -> None:
    assert re.search(rf"vm1 eth0 +net1 +{ADDRESS} +first\b(?! and)", play("status.yml", "-v", machine=LISTED))
    assert not re.search("changed=[1-9]", play("site.yml", machine=LISTED))
    assert "still uses" in play("instances.yml", "-e", "ovn_only=vm1", machine={**LISTED, "host": "host2"}, succeeds=False)


def test_start_on_another_host_after_a_crash() -> None:
    guest = Guest(sh, "host1", managed=True)
    guest.migrate("host1", "host2")
    sh("host2", "sync")
    subprocess.run([KERNEL_LAB, "crash", "2"], check=True)
    # The shared SSH connections to the dead host would hang.
    for path in (*STATE.glob("*.ssh"), *STATE.glob("ssh/*")):
        path.unlink(missing_ok=True)
    guest.start("host1")
    assert "bound to first and second" in play("status.yml", machine=LISTED, succeeds=False)


def test_crashed_host_returns_without_disturbing_the_guest() -> None:
    def boot() -> None:
        subprocess.run([KERNEL_LAB, "boot", "2"], check=True)
        assert comes_true(lambda: not has_main_chassis())

    assert Guest(sh, "host1", managed=True).outage(boot) <= 0.5
    sh("host1", "virsh destroy vm1")


def test_teardown() -> None:
    play("teardown.yml", "-e", "ovn_teardown_confirm=true")
    for host in ("host1", "host2"):
        assert not re.search("tap-vm1|published", sh(host, "ip link; nft list ruleset; ls -R /etc/systemd/system"))
