# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Docker and Podman NICs and a pool on the kernel datapath. Each test continues from the state that the previous one left.

With KERNEL_BASELINE=COMMIT, an earlier release deploys the site, and the checkout updates it while a ping and containers run.
"""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil
import subprocess

import forgery
import pytest
import yaml
from conftest import HERE, comes_true, output, run

INSTALL = HERE.parents[1] / "molecule/containers/files/install-runtimes"
PACKAGES = {
    1: "busybox-static crun dnsmasq-base docker-cli docker-compose docker.io iptables nftables",
    2: "busybox-static crun podman runc",
}
# The kernel has no BPF for the control groups of a container.
DOCKER_CONFIG = json.dumps(
    {
        "storage-driver": "vfs",
        "default-runtime": "crun",
        "exec-opts": ["native.cgroupdriver=cgroupfs"],
        "runtimes": {"crun": {"path": "/usr/bin/crun", "runtimeArgs": ["--cgroup-manager=disabled"]}},
    }
)
RUN = "run --detach --runtime crun --network net1"
VARIABLES = {
    "ovn_container_pools": [
        {
            "name": "apps",
            "host": "host1",
            "network": "net1",
            "ipv4_range": "10.173.1.64/26",
            "size": 6,
            "security_acls": ["web"],
            "fixed_addresses": [{"name": "proxy", "ipv4_address": "10.173.1.200"}],
        }
    ]
}
EXAMPLE = {
    **yaml.safe_load((HERE / "containers/example.yml").read_text(encoding="utf-8"))["all"]["vars"],
    **yaml.safe_load(INSTALL.with_name("named_nics.yml").read_text(encoding="utf-8")),
}
VARIABLES |= {"ovn_networks": [*EXAMPLE["ovn_networks"], forgery.NETWORK], "ovn_instances": [*EXAMPLE["ovn_instances"], forgery.INSTANCE]}
DNS = "10.173.0.1"
PROJECTS = ("blog", "shop")
TRAEFIK = shutil.which("traefik")
# The commit of an earlier release, which then deploys the site.
BASELINE = os.environ.get("KERNEL_BASELINE")


def play(name: str, **variables: object) -> str:
    """Run a playbook of the collection and return its output."""
    done = subprocess.run(
        [
            "ansible-playbook",
            f"--inventory={HERE}/containers",
            f"overlay.ovn.{name}",
            "-e",
            f"@{INSTALL.with_name('named_nics.yml')}",
            "-e",
            json.dumps({**VARIABLES, **variables}),
        ],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=1500,
        check=False,
    )
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return done.stdout


def test_install_runtimes() -> None:
    output("host1", f"mkdir -p /etc/docker && echo '{DOCKER_CONFIG}' > /etc/docker/daemon.json")
    for number, packages in PACKAGES.items():
        suite = output(f"host{number}", ". /etc/os-release && echo $VERSION_CODENAME").strip()
        subprocess.run(
            [HERE.parent / "tools/kernel-lab", "packages", str(number), suite, *packages.split()], check=True, capture_output=True
        )
        done = run(f"host{number}", f"sh -c {shlex.quote(INSTALL.read_text(encoding='utf-8'))} install {packages}", 900)
        assert done.returncode == 0, done.stderr


def test_deploy_before_the_containers_exist(tmp_path, monkeypatch) -> None:
    if BASELINE:
        archive = subprocess.check_output(["git", "-C", HERE.parents[1], "archive", "--prefix=ansible_collections/overlay/ovn/", BASELINE])
        subprocess.run(["tar", "-xC", tmp_path], input=archive, check=True)
        monkeypatch.setenv("ANSIBLE_COLLECTIONS_PATH", str(tmp_path))
    play("site")
    assert "system@ovs-system" in output("host1", "ovs-appctl dpctl/dump-dps")


def test_packets_before_and_after_a_restart() -> None:
    for command in (f"{RUN} --name {{}} app", "restart {}"):
        output("host1", "docker " + command.format("web"))
        output("host2", "podman " + command.format("db").replace("--name", "--cgroups disabled --name"))
        assert comes_true(lambda: run("host2", "curl -sf -m 5 http://198.18.0.11").stdout) == "client 198.18.0.12\n"
        assert comes_true(lambda: "client 10.173.1." in run("host1", "docker exec web timeout 10 wget -qO- db:6379").stdout)
        assert "(7)" in run("host1", "ip netns exec c1 curl -sS -m 10 db:6379").stderr


@pytest.mark.skipif(not BASELINE, reason="KERNEL_BASELINE is not set")
def test_update_of_the_collection_disturbs_no_workload() -> None:
    output("host1", "docker run --detach --runtime crun --network 0-apps --name pooled app")
    inspect = "docker inspect --format '{{ .State.Pid }} {{ json .NetworkSettings.Networks }}' web pooled"
    containers = output("host1", inspect)
    output(
        "host1",
        "systemd-run --unit update-ping --property KillSignal=SIGINT --property StandardOutput=file:/run/update-ping "
        "ip netns exec c1 ping -q -i 0.2 198.18.0.12",
    )
    report = play("site", ovn_accept_format=9)
    sent, received = map(
        int,
        re.search(
            r"(\d+) packets transmitted, (\d+) received", output("host1", "systemctl stop update-ping && cat /run/update-ping")
        ).groups(),
    )
    print(f"{report[-3000:]}\nThe update lost {sent - received} of {sent} pings.")
    assert re.search("changed=[1-9]", report) and received > 20 and sent - received <= 5
    assert output("host1", inspect) == containers
    assert output("host2", "curl -sf -m 10 http://198.18.0.11") == "client 198.18.0.12\n"
    database = output("host1", "ip netns exec c1 getent ahostsv4 db").split()[0]
    for name in ("web", "pooled"):
        assert "client 10.173.1." in output("host1", f"docker exec {name} timeout 10 wget -qO- {database}:6379")
    output("host1", "docker rm --force pooled")
    play("drift")


def test_masqueraded_packets_enter_no_tunnel() -> None:
    output("host1", "docker network create own")
    senders = ["ip netns exec c1"]
    for network in ("bridge", "own"):
        output("host1", f"docker run --detach --name on-{network} --network {network} app")
        senders.append("nsenter --net --target " + output("host1", f"docker inspect --format '{{{{.State.Pid}}}}' on-{network}").strip())
    assert [forgery.arrives(output, sender) for sender in senders] == [False] * 3
    output("host1", "nft delete table inet overlay_ovn_underlay")
    assert [forgery.arrives(output, sender) for sender in senders] == [True] * 3
    output("host1", "systemctl restart overlay-ovn-underlay-firewall && docker rm --force on-bridge on-own")


def compose(project: str, services: dict) -> None:
    file = {
        "services": {name: {"image": "app", "restart": "always", **each} for name, each in services.items()},
        "networks": {"apps": {"external": True, "name": "0-apps"}},
    }
    done = run(
        "host1", f"mkdir {project} && cd {project} && echo {shlex.quote(json.dumps(file))} > compose.yml && docker compose up --detach", 600
    )
    assert done.returncode == 0, done.stderr


def assert_stacks_work() -> None:
    for project in PROJECTS:
        requests = {"db:6379/project": project, "db.ovn:6379": "client 10.173.1."}
        requests.update({f"--header 'Host: {project}.test' proxy.ovn/project": project} if TRAEFIK else {})
        for request, reply in requests.items():
            command = f"docker exec {project}-app-1 timeout 20 wget -qO- {request}"
            assert comes_true(lambda command=command: run("host1", command).stdout, 180).startswith(reply), command
        assert "refused" in run("host1", f"docker exec {project}-app-1 timeout 20 wget -qO- db.ovn:80").stderr


def test_compose_stacks() -> None:
    for project in PROJECTS:
        server = {"command": ["sh", "-c", f"echo {project} > /www/project; exec serve"]}
        labels = {
            "traefik.enable": "true",
            f"traefik.http.routers.{project}.rule": f"Host(`{project}.test`)",
            f"traefik.http.services.{project}.loadbalancer.server.port": "80",
        }
        compose(project, {"app": {**server, "networks": ["default", "apps"], "dns": DNS, "labels": labels}, "db": server})
    if TRAEFIK:
        subprocess.run(
            ["ansible", f"--inventory={HERE}/containers", "host1", "-m", "copy", "-a", f"src={TRAEFIK} dest=/srv/traefik mode=755"],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            check=True,
        )
        compose(
            "edge",
            {
                "traefik": {
                    "command": [
                        "/traefik",
                        "--providers.docker.network=0-apps",
                        "--providers.docker.exposedByDefault=false",
                        "--global.checkNewVersion=false",
                    ],
                    "volumes": [
                        "/srv/traefik:/traefik:ro",
                        "/run/docker.sock:/var/run/docker.sock",
                        "/usr/lib:/lib:ro",
                        "/usr/lib64:/lib64:ro",
                    ],
                    "networks": {"apps": {"ipv4_address": "10.173.1.200"}},
                    "dns": DNS,
                }
            },
        )
    assert_stacks_work()


def test_everyday_commands() -> None:
    fetch = "timeout 20 wget -qO- db.ovn:6379"
    for command in (
        f"docker run --rm --network 0-apps --dns {DNS} app",
        "cd shop && docker compose run --rm -T app",
        "cd shop && docker compose up --detach --no-recreate --scale app=2 && docker exec shop-app-2",
        f"docker run --detach --name old --dns {DNS} app && docker network connect 0-apps old && docker exec old",
    ):
        done = run("host1", f"{command} {fetch}", 300)
        assert "client 10.173.1." in done.stdout, done.stderr


def test_docker_restart() -> None:
    assert run("host1", "systemctl restart docker", 600).returncode == 0
    assert_stacks_work()


def test_second_run_and_teardown() -> None:
    assert not re.search(r"changed=[1-9]", play("site"))
    play("teardown", ovn_teardown_confirm=True)
    for host, runtime in (("host1", "docker"), ("host2", "podman")):
        assert "ovn" not in output(host, f"{runtime} network ls && ip netns")
