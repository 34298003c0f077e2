# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The quick start on the imitation of Ubuntu 26.04, which runs Docker. Each test starts where the previous one ended."""

from __future__ import annotations

import json

from lab import comes_true
from quick_start import QuickStart

SITE = QuickStart("host2", ansible_become_exe="sudo.ws")
# Without a private cgroup namespace, runc fails in a lab host that has cgroup v1.
COMPOSE = {
    "services": {
        "web": {
            "image": "busybox",
            "pull_policy": "never",
            "container_name": "web",
            "command": "busybox sleep infinity",
            "cgroup": "private",
            "stop_signal": "SIGKILL",
            "restart": "always",
            "networks": ["net1"],
        }
    },
    "networks": {"net1": {"external": True}},
}


def with_container() -> QuickStart:
    site = QuickStart("host2", ansible_become_exe="sudo.ws")
    site.variables["ovn_instances"].append({"name": "web", "host": "host2", "nics": [{"network": "net1", "type": "docker"}]})
    return site


def container_reaches_the_outside() -> bool:
    return SITE.reaches_the_outside("docker exec web busybox timeout 8 busybox wget -q -O /dev/null")


def test_the_last_error_names_the_sudo_prompt_and_its_remedy() -> None:
    assert (
        "sudo-rs" in SITE.sh("sudo --version 2>&1")
        and "uutils" in SITE.sh("ls --version")
        and "netplan" in SITE.sh("networkctl status eth0")
    )
    output = QuickStart("host2").rejected()
    last = output.rpartition("fatal: ")[2]
    assert "privilege escalation prompt" in last and "ansible_become_exe: sudo.ws" in last and "ovn_tls: false" not in output


def test_a_disabled_repository_is_reported_before_any_change() -> None:
    SITE.sh("mv /etc/apt/sources.list.d /srv && mkdir /etc/apt/sources.list.d")
    try:
        error = SITE.rejected()
    finally:
        SITE.sh("mv /srv/sources.list.d /etc/apt")
    assert "ovn-central" in error and "dnsmasq-base" in error and "add-apt-repository --yes universe" in error


def test_a_host_without_package_lists_passes_packets() -> None:
    assert any(command.startswith("ufw ") for command in SITE.deploy())


def test_a_compose_service_joins_the_network() -> None:
    with_container().play("site")
    SITE.sh(f"echo '{json.dumps(COMPOSE)}' > compose.yml && docker compose up --detach")
    assert comes_true(container_reaches_the_outside, 60)


def test_reboot() -> None:
    SITE.reboot()
    assert comes_true(container_reaches_the_outside, 120)
    with_container().assert_settled()
