# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Routes and DNS of name-matched NICs in containers that have several networks."""

from __future__ import annotations

import pytest
from container_lab import EACH_HOST, HOSTS, RUN, compose, error, eventually, fetch, load, play, put, resolve_with_musl, sh

# The default networks of these projects sort before and after net1.
PROJECTS = ("blog", "shop")
NIC = {"network": "net1", "type": "docker"}
PORTS = {(on, project): 8000 + 10 * row + column for row, on in enumerate(HOSTS) for column, project in enumerate(PROJECTS)}
VARIABLES = {
    "ovn_container_pools": [],
    "ovn_networks": [
        *load("inventory/example.yml")["all"]["vars"]["ovn_networks"],
        {"name": "back", "network": "none", "ipv4_address": "10.173.3.1/24", "ipv6_address": "none"},
    ],
    "ovn_instances": [
        {
            "name": "cache",
            "host": "host1",
            "nics": [{"network": "net1", "netns": "cache", "configure_netns": True, "ipv4_address": "10.173.1.20"}],
        },
        {"name": "store", "host": "host1", "nics": [{"network": "back", "netns": "store", "configure_netns": True}]},
        *({"name": f"{project}-{on}", "host": on, "nics": [{**NIC, "compose_project": project}]} for on, project in PORTS),
        *(
            {
                "name": f"{runtime}-{on}",
                "host": on,
                "nics": [{**NIC, "type": runtime}, {"name": "eth1", "network": "back", "type": runtime}],
            }
            for on in HOSTS
            for runtime in ("docker", "podman")
        ),
    ],
    "ovn_network_forwards": [
        {
            "network": "net1",
            "host": "host1",
            "listen_address": "198.18.0.11",
            "ports": [
                {"protocol": "tcp", "listen_port": str(port), "target_port": "80", "target_instance": f"{project}-{on}"}
                for (on, project), port in PORTS.items()
            ],
        }
    ],
}


def assert_projects_work(on: str) -> None:
    for project in PROJECTS:
        container = f"{project}-{on}-1"
        assert eventually(f"curl -sf -m 2 198.18.0.11:{PORTS[on, project]}", "outside") == "client 198.18.0.1"
        assert "via 10.173.1.1 " in sh(f"docker exec {container} ip route get 198.18.0.1", on)
        assert fetch(container, "www.example.com", on) == "198.18.0.11"
        assert fetch(container, "cache", on).startswith("172.")
        # Through Docker's DNS server, glibc can list the IPv4-mapped address first, which BusyBox cannot ping.
        assert "10.173.1.20" in sh(f"docker exec {container} ping -4 -c 1 cache.ovn", on)


def test_deploy() -> None:
    play("site", **VARIABLES)


@EACH_HOST
def test_project_name_does_not_matter(on: str) -> None:
    for project in PROJECTS:
        compose(
            project,
            {on: {"networks": ["default", "net1"], **({"dns": "10.173.0.1"} if on == "host2" else {})}, "cache": {}},
            {"net1": {"external": True}},
            on,
        )
    assert_projects_work(on)


@EACH_HOST
def test_short_names_with_musl(on: str) -> None:
    assert resolve_with_musl(f"shop-{on}-1", "podman-host1", on).startswith("10.173.1.")


@EACH_HOST
@pytest.mark.parametrize("runtime", ["docker", "podman"])
def test_isolated_network(runtime: str, on: str) -> None:
    routes = sh(
        f"{runtime} {RUN} --rm --name {runtime}-{on} --network back --network net1 app sh -ec "
        "'timeout 4 wget -qO- www.example.com; timeout 4 ping -c 1 store; timeout 4 ping -c 1 cache; ip route'",
        on,
    )
    assert "default via 10.173.1.1" in routes and "default via 10.173.3.1" not in routes


def test_nic_belongs_to_its_project() -> None:
    start = f"docker {RUN} --rm --network"
    assert "project blog" in error(f"{start} net1 --name blog-host1 app true")
    assert "project blog" in error(f"{start} name=net1,driver-opt=instance=blog-host1 app true")
    assert "blog-host1-1" in error("cd blog && docker compose run --rm --use-aliases host1 true")


@EACH_HOST
def test_restart_of_a_daemon_with_its_own_mounts(on: str) -> None:
    drop_in = "/run/systemd/system/docker.service.d/snap.conf"
    # A stopped container makes the driver configure the interfaces itself.
    sh(f"docker create --name docker-{on} --network net1 app && systemctl stop docker containerd", on)
    put(drop_in, "[Service]\nPrivateMounts=yes\nExecStart=\nExecStart=/usr/sbin/dockerd -H fd://", on)
    try:
        sh("systemctl mask --runtime containerd && systemctl start docker", on)
        assert_projects_work(on)
    finally:
        sh(
            f"systemctl stop docker && rm {drop_in} && systemctl unmask --runtime containerd && systemctl start docker && docker rm docker-{on}",
            on,
        )
    assert_projects_work(on)


def test_status() -> None:
    sh("nsenter --net --target $(docker inspect --format {{.State.Pid}} blog-host1-1) ip rule delete priority 30100")
    report = play("status", "-v", fails=True, **VARIABLES).text
    assert "blog-host1 in network net1: misrouted" in report and report.count(": misrouted") == 1
    assert "container-address" in report and "container-name" in report and "container-resolver" not in report


def test_teardown() -> None:
    for on, project in PORTS:
        sh(f"cd {project} && docker compose down", on)
    play("teardown", ovn_teardown_confirm=True, **VARIABLES)
