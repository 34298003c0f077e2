# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Docker and Podman NICs and a pool on the kernel datapath. Each test continues from the state that the previous one left."""

from __future__ import annotations

import json
import re
import shlex
import subprocess

from conftest import HERE, comes_true, output, run

INSTALL = HERE.parents[1] / "molecule/containers/files/install-runtimes"
PACKAGES = {1: "busybox-static crun dnsmasq-base docker-cli docker.io nftables", 2: "busybox-static crun podman runc"}
# The kernel has no iptables extensions, and no BPF for the control groups of a container.
DOCKER_CONFIG = json.dumps({"storage-driver": "vfs", "iptables": False, "bridge": "none", "exec-opts": ["native.cgroupdriver=cgroupfs"],
                            "runtimes": {"crun": {"path": "/usr/bin/crun", "runtimeArgs": ["--cgroup-manager=disabled"]}}})
RUN = "run --detach --runtime crun --network net1"
VARIABLES = {"ovn_docker_firewall": False, "ovn_container_pools": [
    {"name": "apps", "host": "host1", "network": "net1", "ipv4_range": "10.173.1.64/26", "size": 2, "security_acls": ["web"]}]}


def play(name: str) -> str:
    """Run a playbook of the collection and return its output."""
    done = subprocess.run(["ansible-playbook", f"--inventory={HERE}/containers", f"overlay.ovn.{name}",
                           "-e", f"@{INSTALL.with_name('named_nics.yml')}", "-e", json.dumps(VARIABLES)],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=1500, check=False)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return done.stdout


def test_install_runtimes() -> None:
    output("host1", f"mkdir -p /etc/docker && echo '{DOCKER_CONFIG}' > /etc/docker/daemon.json")
    for number, packages in PACKAGES.items():
        suite = output(f"host{number}", ". /etc/os-release && echo $VERSION_CODENAME").strip()
        subprocess.run([HERE.parent / "tools/kernel-lab", "packages", str(number), suite, *packages.split()], check=True, capture_output=True)
        done = run(f"host{number}", f"sh -c {shlex.quote(INSTALL.read_text(encoding='utf-8'))} install {packages}", 900)
        assert done.returncode == 0, done.stderr


def test_deploy_before_the_containers_exist() -> None:
    play("site")
    assert "system@ovs-system" in output("host1", "ovs-appctl dpctl/dump-dps")


def test_packets_before_and_after_a_restart() -> None:
    for command in (f"{RUN} --name {{}} app", "restart {}"):
        output("host1", "docker " + command.format("web"))
        output("host2", "podman " + command.format("db").replace("--name", "--cgroups disabled --name"))
        assert comes_true(lambda: run("host2", "curl -sf -m 5 http://198.18.0.11").stdout) == "client 198.18.0.12\n"
        assert comes_true(lambda: "client 10.173.1." in run("host1", "docker exec web timeout 10 wget -qO- db:6379").stdout)
        assert "(7)" in run("host1", "ip netns exec c1 curl -sS -m 10 db:6379").stderr


def test_pool() -> None:
    # Docker's DNS server needs iptables extensions.
    command = "docker run --rm --runtime crun --network 0-apps app sh -c 'echo nameserver 10.173.0.1 > /etc/resolv.conf; timeout 20 wget -qO- db.ovn:{}'"
    assert output("host1", command.format(6379)).strip() == "client 10.173.1.65"
    assert "refused" in run("host1", command.format(80)).stderr


def test_second_run_and_teardown() -> None:
    assert not re.search(r"changed=[1-9]", play("site"))
    play("teardown")
    for host, runtime in (("host1", "docker"), ("host2", "podman")):
        assert "ovn" not in output(host, f"{runtime} network ls && ip netns")
