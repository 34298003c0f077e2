# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's example, and then Compose stacks in pools on both hosts. Each test starts where the previous one ended."""

from __future__ import annotations

import json
import re
import shutil
from typing import Any

import pytest
import yaml
from container_lab import EACH_HOST, HOSTS, RUN, compose, error, eventually, fetch, load, play, put, reboot_hosts, resolve_with_musl, sh
from guides import GUIDES, blocks
from lab import comes_true, first_process, host, underlay

GUIDE = (GUIDES / "guide_containers.rst").read_text(encoding="utf-8")
EXAMPLE, COMPOSE = map(yaml.safe_load, blocks(GUIDE, "yaml")[1:3])
BASE = EXAMPLE["all"]["vars"]
TRAEFIK = shutil.which("traefik")
# The default networks of these projects sort before and after net1, and before and after the pool's network on host2.
PROJECTS = ("blog", "shop")
NETWORKS = {"host1": "0-apps", "host2": "proxy"}
PROXIES = {"host1": ("10.173.1.200", 80), "host2": ("10.173.1.202", 81)}
DATABASES = {"host1": "db.ovn", "host2": "db2.ovn"}
DNS = "10.173.0.1"


def variables(size: int = 2) -> dict[str, Any]:
    """Return the example with its mirror image, a dual-stack pool of this size on each host, and a Podman pool."""
    apps, data = BASE["ovn_container_pools"]
    return {
        "ovn_networks": [
            *BASE["ovn_networks"],
            {"name": "net2", "network": "none", "ipv4_address": "10.173.2.1/24", "ipv6_address": "fd42:173:2::1/64"},
        ],
        "ovn_container_pools": [
            apps,
            data,
            {
                **apps,
                "host": "host2",
                "ipv4_range": "10.173.1.32/28",
                "size": 6,
                "runtime_network": "proxy",
                "allow_published_ports": True,
                "fixed_addresses": [{"name": "proxy2", "ipv4_address": "10.173.1.202"}],
            },
            {
                **data,
                "host": "host1",
                "ipv4_range": "10.173.1.48/29",
                "fixed_addresses": [{"name": "db2", "ipv4_address": "10.173.1.203", "security_acls": ["db"]}],
            },
            {
                **apps,
                "name": "pods",
                "type": "podman",
                "ipv4_range": "10.173.1.56/29",
                "size": size,
                "fixed_addresses": [{"name": "pod", "ipv4_address": "10.173.1.204"}],
            },
            *(
                {"name": "small", "host": on, "network": "net2", "ipv4_range": f"10.173.2.{16 * number}/28", "size": size}
                for number, on in enumerate(HOSTS, 1)
            ),
        ],
        "ovn_network_forwards": [
            {
                **BASE["ovn_network_forwards"][0],
                "ports": [
                    {"protocol": "tcp", "listen_port": port, "target_port": "80", "target_instance": name}
                    for port, name in (("80", "proxy"), ("81", "proxy2"))
                ],
            }
        ],
    }


def address(container: str, on: str) -> str:
    return sh(f"docker inspect --format '{{{{(index .NetworkSettings.Networks \"{NETWORKS[on]}\").IPAddress}}}}' {container}", on)


def assert_stacks_work(on: str) -> None:
    for project in PROJECTS:
        app = f"{project}-app-1"
        assert fetch(app, f"{DATABASES[on]}:6379", on) == address(app, on)
        assert fetch(app, "db:6379/project", on) == project
        assert fetch(app, "www.example.com", on) == "198.18.0.11"
        assert "via 10.173.1.1 " in sh(f"docker exec {app} ip route get 198.18.0.1", on)
    assert "refused" in error(f"docker {RUN} --rm --network 0-data --dns {DNS} app timeout 10 wget -qO- {DATABASES[on]}:6379", on)
    for project in PROJECTS if TRAEFIK else ():
        url = f"--header 'Host: {project}.test' 198.18.0.11:{PROXIES[on][1]}/project"
        assert eventually(f"curl -sf -m 5 {url}", "outside") == fetch(f"{project}-app-1", url, on) == project


def test_example() -> None:
    assert load("inventory/example.yml") == EXAMPLE and len(blocks(GUIDE, "yaml")[1].splitlines()) <= 35
    # Docker sets this policy itself on a host that did not forward packets before.
    put("/etc/systemd/system/docker.service.d/policy.conf", "[Service]\nExecStartPost=iptables -P FORWARD DROP")
    sh("systemctl daemon-reload && iptables -P FORWARD DROP && sysctl -w net.bridge.bridge-nf-call-iptables=1")
    report = play("site").text
    for name, command in re.findall(r"(host\d)# (.*)", blocks(GUIDE, "console")[1]):
        sh(command.replace(" run ", f" {RUN} "), name)
    assert eventually("curl -sf -m 2 198.18.0.11", "outside") == "client 198.18.0.1"
    assert fetch("proxy", "db.ovn:6379") == "10.173.1.200"
    assert fetch("proxy", "198.18.0.11") == "10.173.0.1"
    assert "apps (10 addresses) on host1" in report and "apps-10-173" not in report and "DOCKER-USER" not in report


def test_more_pools() -> None:
    plan = play("site", "--check", "--diff", **variables()).text
    assert "small (2 addresses) on host2" in plan and "small" not in sh("docker network ls && ip netns && ovn-nbctl show")
    play("site", **variables())
    sh(f"docker rm --force proxy && docker {RUN} --detach --restart always --name db --network 0-data --ip 10.173.1.203 --dns {DNS} app")


@EACH_HOST
def test_stacks(on: str) -> None:
    networks = {"apps": {**COMPOSE["networks"]["apps"], "name": NETWORKS[on]}}
    for project in PROJECTS:
        services = {
            name: {**each, "command": ["sh", "-c", f"echo {project} > /www/project; exec serve"]}
            for name, each in COMPOSE["services"].items()
        }
        services["app"]["labels"] = {
            "traefik.enable": "true",
            f"traefik.http.routers.{project}.rule": f"Host(`{project}.test`)",
            f"traefik.http.services.{project}.loadbalancer.server.port": "80",
        }
        compose(project, services, networks, on)
    if TRAEFIK:
        shutil.copy(TRAEFIK, f"/proc/{first_process(on)}/root/srv/traefik")
        compose(
            "edge",
            {
                "traefik": {
                    "command": [
                        "/traefik",
                        f"--providers.docker.network={NETWORKS[on]}",
                        "--providers.docker.exposedByDefault=false",
                        "--global.checkNewVersion=false",
                    ],
                    "volumes": [
                        "/srv/traefik:/traefik:ro",
                        "/run/docker.sock:/var/run/docker.sock",
                        "/usr/lib:/lib:ro",
                        "/usr/lib64:/lib64:ro",
                    ],
                    "networks": {"apps": {"ipv4_address": PROXIES[on][0]}},
                    "dns": DNS,
                }
            },
            networks,
            on,
        )
    assert_stacks_work(on)
    if not TRAEFIK:
        pytest.skip("the stacks work, but no traefik program is installed to test their discovery")


@EACH_HOST
def test_everyday_commands(on: str) -> None:
    database = f"{DATABASES[on]}:6379"
    assert "client 10.173.1." in sh(f"cd shop && docker compose run --rm -T app sh -ec 'wget -qO- db; wget -qO- {database}'", on)
    sh("cd shop && docker compose up --detach --no-recreate --scale app=2", on)
    assert fetch("shop-app-2", database, on) == address("shop-app-2", on)
    assert "refused" in error("docker exec shop-app-2 timeout 10 wget -qO- shop-app-1." + NETWORKS[on] + ":6379", on)
    sh(f"docker rm --force shop-app-2 && docker {RUN} --detach --name old --dns {DNS} app", on)
    for _attempt in range(2):
        sh(f"docker network connect {NETWORKS[on]} old", on)
        assert fetch("old", database, on) == address("old", on)
        sh(f"docker network disconnect {NETWORKS[on]} old", on)
    assert "via 172.17.0.1 " in sh("docker exec old ip route get 198.18.0.1 && docker rm --force old", on)
    assert "02:00:00:00:00:01" in error(f"docker {RUN} --rm --network 0-data --mac-address 02:00:00:00:00:01 app true", on)


@pytest.mark.parametrize(
    ("on", "networks"),
    [("host1", "0-data"), ("host1", "0-data --network blog_default"), ("host2", "proxy"), ("host2", "0-data --network shop_default")],
)
def test_ports(on: str, networks: str) -> None:
    sh(f"docker {RUN} --detach --name ports --network {networks} --dns {DNS} -p 8080:80 app", on)
    try:
        assert eventually(f"curl -sf -m 2 {underlay(on)}:8080", "outside") == "client 198.18.0.1"
        assert fetch("ports", "www.example.com", on) == "198.18.0.11"
    finally:
        sh("docker rm --force ports", on)


@EACH_HOST
def test_musl(on: str) -> None:
    assert resolve_with_musl("shop-app-1", "db.ovn", on) == "10.173.1.201"


@EACH_HOST
def test_prune(on: str) -> None:
    for runtime in ("docker", "podman") if on == "host1" else ("docker",):
        listing = f"{runtime} network ls --filter driver=ovn --format {{{{.Name}}}} | sort"
        before = sh(listing, on)
        assert sh(f"{runtime} system prune --force > /dev/null && {listing}", on) != before
        assert sh(f"systemctl restart overlay-ovn-{runtime}-networks && {listing}", on) == before


def recreate(name: str, network: str, on: str) -> None:
    """Replace a container with a copy of its inspected settings, as update tools do. Another container takes its address in between."""
    (old,) = json.loads(
        sh(f"docker {RUN} --detach --restart always --name {name} --network {network} --dns {DNS} app >&2 && docker inspect {name}", on)
    )
    put(
        "/root/copy.json",
        json.dumps(
            {**old["Config"], "HostConfig": old["HostConfig"], "NetworkingConfig": {"EndpointsConfig": old["NetworkSettings"]["Networks"]}}
        ),
        on,
    )
    sh(f"docker rm --force {name} && docker {RUN} --detach --name successor --network {network} app", on)
    sh(
        f"curl -sSf --unix-socket /run/docker.sock --json @/root/copy.json localhost/containers/create?name={name} && docker start {name}",
        on,
    )
    copied = old["NetworkSettings"]["Networks"][network]["MacAddress"]
    assert copied in sh(f"docker inspect {name}", on) and copied in sh("docker exec successor ip link", on)


@EACH_HOST
def test_update_tool(on: str) -> None:
    recreate("dual", "0-small", on)
    assert comes_true(lambda: host(on).run("docker exec dual sh -ec 'ping -c 1 successor; ping -c 1 fd42:173:2::1'").rc == 0)
    identifiers = re.findall(r"inet6 \S+(ff:fe\S+)/", sh("docker exec dual ip address", on))
    assert len(identifiers) == 2 and len(set(identifiers)) == 1
    sh("docker rm --force dual successor", on)
    recreate("updated", NETWORKS[on], on)
    assert fetch("updated", f"{DATABASES[on]}:6379", on) == address("updated", on)
    sh("docker rm --force successor", on)


def start_vpn(options: str, on: str) -> str:
    """Start a container with an unused tunnel, and return the command prefix for its network namespace."""
    sh(f"docker {RUN} --detach --name vpn --cap-add NET_ADMIN --dns {DNS} --network {options} app", on)
    inside = "nsenter --net --target " + sh("docker inspect --format {{.State.Pid}} vpn", on)
    assert fetch("vpn", "www.example.com", on) == "198.18.0.11"
    sh(f"{inside} sh -ec 'ip tuntap add tun0 mode tun; ip link set tun0 up; ip address add 10.8.0.2/24 dev tun0'", on)
    return inside


@EACH_HOST
@pytest.mark.parametrize("options", ["0-data", "0-data --network blog_default", "0-data -p 8080:80"])
def test_own_default_route(on: str, options: str) -> None:
    try:
        inside = start_vpn(options, on)
        assert "via 10.173.1.1 " in sh(f"{inside} ip route get 198.18.0.1", on)
        assert "tun0" in sh(f"{inside} ip route replace default dev tun0 && {inside} ip route get 198.18.0.1", on)
        assert "(28)" in error(f"{inside} curl -sS -m 1 198.18.0.1", on)
        if "-p" not in options:
            assert "(7)" in error(f"{inside} ip link delete tun0 && {inside} curl -sS -m 5 198.18.0.1", on)
    finally:
        sh("docker rm --force vpn", on)


@EACH_HOST
def test_later_network_does_not_take_the_traffic(on: str) -> None:
    sh(f"docker network create 0-a && docker {RUN} --detach --name late --expose 80 --network 0-data app", on)
    try:
        for verb, default in (("connect", "172."), ("disconnect", "10.173.1.1 ")):
            assert f"default via {default}" in sh(f"docker network {verb} 0-a late && docker exec late ip route", on)
            assert "via 10.173.1.1 " in sh("docker exec late ip route get 198.18.0.1", on)
    finally:
        sh("docker rm --force late && docker network rm 0-a", on)


def test_undeclared_address() -> None:
    assert "does not have the address 10.173.1.222" in error(f"docker {RUN} --rm --network 0-apps --ip 10.173.1.222 app true")


def test_acls_forbid_ports() -> None:
    assert "allow_published_ports" in error(f"docker {RUN} --rm --network blog_default --network 0-apps -p 8080:80 app true")


def test_podman() -> None:
    start = f"podman {RUN} --network 0-pods"
    assert sh(f"{start} --rm --ip 10.173.1.204 app wget -qO- db.ovn:6379") == "client 10.173.1.204"
    sh(f"systemctl enable podman-restart; for name in pod1 pod2; do {start} --detach --restart always --name $name app & done; wait")
    assert {sh(f"podman exec {name} wget -qO- db.ovn:6379") for name in ("pod1", "pod2")} == {"client 10.173.1.57", "client 10.173.1.58"}
    assert "is full" in error(f"{start} --rm app true")


@EACH_HOST
def test_full_pool(on: str) -> None:
    for name in ("small1", "small2"):
        sh(f"docker {RUN} --detach --name {name} --network 0-small --dns 10.173.2.1 app", on)
    assert "default" not in sh("docker exec small1 sh -ec 'ip route; ping -c 2 fd42:173:2::1; ping -c 1 small2'", on)
    assert "is full" in error(f"docker {RUN} --rm --network 0-small app true", on)


def test_resize() -> None:
    done = play("site", fails=True, **variables(1))
    assert "10.173.2.18" in done.text and not any(done.changed.values())
    play("site", **variables(3))
    for on in HOSTS:
        sh(f"docker {RUN} --rm --network 0-small app ping -c 1 small1 && docker rm --force small1 small2", on)
    sh(f"podman {RUN} --rm --network 0-pods app wget -qO- 10.173.1.57")


def test_docker_restart() -> None:
    for on in HOSTS:
        sh("systemctl restart docker", on)
        assert_stacks_work(on)
    assert sh("iptables -S FORWARD").count("overlay-ovn") == 3


def test_reboot() -> None:
    reboot_hosts()
    for on in HOSTS:
        assert_stacks_work(on)
        assert fetch("updated", f"{DATABASES[on]}:6379", on) == address("updated", on)
    assert comes_true(lambda: host("host1").run("podman exec pod1 wget -qO- db.ovn:6379").rc == 0)


def test_status() -> None:
    sh(f"docker {RUN} --detach --name intruder --network-alias db --network proxy app", "host2")
    inside = start_vpn("0-data", "host1")
    sh(f"{inside} ip route add 0.0.0.0/1 dev tun0 && {inside} ip route add 128.0.0.0/1 dev tun0")
    report = " ".join(play("status", "-v", **variables(3)).text.split())
    sh("docker rm --force intruder", "host2")
    sh("docker rm --force vpn")
    assert "container-nic" not in report
    assert "resolve db to intruder" in report and "queries of intruder from" in report
    # With -v, the other tasks print their raw results, which name every NIC.
    tables = report.partition("Show the status of chassis")[2].partition("TASK [")[0]
    assert "2 of 3 addresses in use" in tables and "apps-10-173" not in tables


def test_shrink_and_delete() -> None:
    changed = variables(2)
    changed["ovn_container_pools"][-1]["state"] = "absent"
    play("site", **changed)
    assert sh("ovn-nbctl --columns=name list Logical_Switch_Port").count("pool.small") == 2
    assert "small" not in sh("docker network ls && ip netns && ls /etc/systemd/system", "host2")
    assert not any(play("site", **changed).changed.values())


def test_names_in_a_peer() -> None:
    """The dual-stack net2 has no uplink, and resolves the IPv4 names of net1."""
    peered = variables(2)
    peered["ovn_container_pools"][-1]["state"] = "absent"
    peered["ovn_container_pools"][2]["fixed_addresses"][0]["dns_names"] = ["front"]
    play("site", **peered, ovn_network_peers=[{"network": "net1", "target_network": "net2"}])
    sh(f"docker {RUN} --detach --name client --network 0-small --dns 10.173.2.1 app", "host1")
    try:
        assert resolve_with_musl("client", "db.net1.ovn", "host1") == "10.173.1.201"
        assert resolve_with_musl("client", "front.net1.ovn", "host1") == "10.173.1.202"
    finally:
        sh("docker rm --force client", "host1")
    play("site", **peered, ovn_network_peers=[{"network": "net1", "target_network": "net2", "state": "absent"}])


def test_teardown() -> None:
    play("teardown", ovn_teardown_confirm=True, **variables())
    for on in HOSTS:
        assert "ovn" not in sh("docker network ls && podman network ls && ip netns && iptables -S", on)
        assert not sh("find /etc -path '*docker*overlay-ovn*' -o -name 'overlay-ovn-pool*' -o -path '*-ovn/containers'", on)
        sh("docker rm --force $(docker ps --quiet) && podman rm --all --force", on)
