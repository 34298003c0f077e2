# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The life of Docker and Podman containers whose NICs are matched by name. Each test starts where the previous one ended."""

from __future__ import annotations

import json
import re

import pytest
from container_lab import CGROUPS, RUN, error, load, play, put, reboot_hosts, sh
from lab import comes_true, host, pings_from

NAMED = {"ovn_networks": load("inventory/example.yml")["all"]["vars"]["ovn_networks"], **load("files/named_nics.yml")}
EXTENDED = {**NAMED, **{name: NAMED[name] + items for name, items in load("files/dual_stack.yml").items()}}
NUMBERS = {"docker1": 11, "docker2": 12, "podman1": 21, "podman2": 22}
EACH_RUNTIME = pytest.mark.parametrize("runtime", ["docker", "podman"])


def answers(instance: str) -> bool:
    """Return whether a container of net2 answers on both of its addresses."""
    number = NUMBERS[instance]
    command = f"ip netns exec client sh -ec 'curl -sf -m 2 10.173.2.{number}; ping -c 1 -W 2 fd42:173:2::{number}'"
    return comes_true(lambda: host("host1").run(command).rc == 0)


def assert_example_works() -> None:
    assert comes_true(lambda: host("outside").run("curl -sf -m 2 http://198.18.0.11").stdout, 90) == "client 198.18.0.1\n"
    assert comes_true(lambda: "client 10.173.1." in host("host1").run("docker exec web timeout 5 wget -qO- db:6379").stdout, 90)
    assert "refused" in error("docker exec web timeout 5 wget -qO- db:80")
    assert "(7)" in error("ip netns exec c1 curl -sS -m 5 db:6379")


def test_example() -> None:
    play("site", **NAMED)
    sh(f"docker {RUN} --detach --restart always --name web --network net1 app")
    sh(f"podman {RUN} --detach --restart always --name db --network net1 app && systemctl enable podman-restart", "host2")
    assert_example_works()


def test_second_run_changes_nothing() -> None:
    assert not any(play("site", **NAMED).changed.values())


def test_existing_network_is_rejected_before_any_change() -> None:
    sh("docker network create net2")
    done = play("site", fails=True, **EXTENDED)
    sh("docker network rm net2")
    assert "net2 with the driver bridge" in done.text and not any(done.changed.values())


def test_dry_run_and_more_nics() -> None:
    assert "Podman network net2" in play("site", "--check", "--diff", **EXTENDED).text
    assert "net2" not in sh("podman network ls && docker network ls")
    play("site", **EXTENDED)


@EACH_RUNTIME
def test_container_settings(runtime: str) -> None:
    name = f"{runtime}1"
    sh(f"{runtime} {RUN} --detach --restart always --name {name} --network net2 app")
    assert answers(name)
    assert f"10.173.2.{NUMBERS[name]}" in sh(f"{runtime} inspect {name}")
    settings = sh(f"{runtime} exec {name} sh -c 'ip link; ip route; ip route get 198.19.0.1; ip route get fd42:99::1; ping -c 1 client'")
    for expected in ("mtu 1400", "via 10.173.2.1 ", "via fd42:173:2::1 ", "10.99.0.0/16 via 10.173.2.2"):
        assert expected in settings


@EACH_RUNTIME
def test_container_cannot_use_an_undeclared_address(runtime: str) -> None:
    inside = "nsenter --net --target " + sh(f"{runtime} inspect --format {{{{.State.Pid}}}} {runtime}1")
    assert not pings_from("host1", inside, "10.173.2.99", "10.173.2.2")
    assert answers(f"{runtime}1")


def test_container_with_own_resolver() -> None:
    assert "nameserver 10.173.2.53" in sh(
        f"docker {RUN} --rm --network net2 --network-alias docker2 --dns 10.173.2.53 app cat /etc/resolv.conf"
    )


@EACH_RUNTIME
def test_container_errors(runtime: str) -> None:
    start = f"{runtime} {RUN} --rm --network net2"
    sh(f"{start.replace('run', 'create')} --name {runtime}2 app")
    assert "no NIC for the container typo" in error(f"{start} --name typo app true")
    assert "already in use" in error(f"{start} --network-alias {runtime}1 app true")
    sh(f"{runtime} rm {runtime}2")
    assert "ovn_network_forwards" in error(f"{start} --name {runtime}2 -p 8080:80 app true")
    assert answers(f"{runtime}1")
    assert not sh("ip link show type macvlan")


def test_container_drivers_are_for_root() -> None:
    assert sh("stat -c '%a %U' /run/docker/plugins/ovn.sock") == "600 root"
    assert "only root" in host("host1").run("echo {} | runuser -u nobody /usr/local/libexec/netavark/ovn create").stdout


def test_container_with_explicit_nic() -> None:
    for options in ("--network name=net2,driver-opt=instance=docker2", "--network net2 --mac-address 00:16:3e:00:00:12"):
        assert "10.173.2.12/24" in sh(f"docker {RUN} --rm {options} app ip address")


def test_containers_of_compose() -> None:
    service = {"image": "app", "volumes": [CGROUPS], "restart": "always"}
    services = {
        name: {**service, "networks": networks}
        for name, networks in {"docker1": ["net2"], "docker2": ["net2", "default"], "cache": ["default"]}.items()
    }
    put("/root/compose.yml", json.dumps({"services": services, "networks": {"net2": {"external": True}}}))
    sh("docker rm --force docker1")
    for _attempt in range(2):
        sh("docker compose up --detach --force-recreate")
        assert answers("docker1") and answers("docker2")
        sh("docker compose exec -T docker2 sh -ec 'ping -c 1 client; ping -c 1 cache'")
        assert "10.173.2.11" in sh("docker compose exec -T docker1 cat /etc/hosts")


def test_containers_restart_without_databases() -> None:
    sh("systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb overlay-ovn-docker.service")
    try:
        sh("docker compose restart && podman restart podman1")
        assert all(map(answers, ("docker1", "docker2", "podman1")))
        assert error("ovn-sbctl --timeout=2 show")
    finally:
        sh("systemctl start ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd")


def test_reboot() -> None:
    sh("systemctl enable podman-restart")
    reboot_hosts()
    assert_example_works()
    assert all(map(answers, ("docker1", "docker2", "podman1")))


def test_status_and_repair() -> None:
    sh("docker compose stop docker2")
    report = play("status", "-v", **EXTENDED).text
    for instance, state in (("docker1", "running"), ("docker2", "stopped"), ("podman2", "not created")):
        assert re.search(f"{instance} .*: {state}", report)
    sh("ip link delete podman1-host")
    assert re.search("podman1 .*: broken", play("status", "-v", fails=True, **EXTENDED).text)
    play("instances", ovn_only="podman1", **EXTENDED)
    sh("podman restart podman1")
    assert answers("podman1")


def test_last_nic_takes_the_driver_along() -> None:
    instances = [
        {**each, "state": "absent"} if each["name"] in ("db", "docker1", "docker2") else each for each in EXTENDED["ovn_instances"]
    ]
    play("site", **{**EXTENDED, "ovn_instances": instances})
    assert sh("docker network ls --filter driver=ovn --format {{.Name}}") == "net1"
    assert not host("host2").file("/usr/local/libexec/netavark/ovn").exists
    assert sh("podman ps --format {{.Names}}", "host2") == "db"


def test_teardown() -> None:
    play("teardown", ovn_teardown_confirm=True, **EXTENDED)
    for name in ("host1", "host2"):
        assert "ovn" not in sh("docker network ls && podman network ls && ip netns && ls /run/docker/plugins", name)
        assert not sh(
            "find /etc /usr/local /var/lib -maxdepth 4 -path '*overlay-ovn*docker*' -o -path '*-ovn/containers' -o -path '*netavark/ovn'",
            name,
        )
    assert "web" in sh("docker ps")
    sh("docker compose down && docker rm --force web && podman rm --all --force")
    sh("podman rm --all --force", "host2")
