# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which runs check the health checks of moved and new NICs. See listeners/test_moved_members.py for the repair itself."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from ...support.cloud import Cloud

ROLE = [{"hosts": "ovn_chassis", "gather_facts": False, "roles": ["overlay.ovn.instance_nic"]}]
POOL = {
    "network": "net0",
    "listen_address": "10.10.0.100",
    "pools": [{"name": "web", "target_port": 80, "instances": ["c0"]}],
    "ports": [{"protocol": "tcp", "listen_port": "80", "target_pool": "web"}],
}


@pytest.fixture(name="cloud")
def _cloud(short_path: Path, schema_root: Path) -> Iterator[Cloud]:
    cloud = Cloud(short_path, schema_root, hosts=2, instances=1, networks=1)
    cloud.register_chassis()
    yield cloud
    cloud.stop()


def move_is_checked(cloud: Cloud, host: str, playbook: str | list[dict], *arguments: str) -> bool:
    cloud.variables["ovn_instances"][0]["host"] = host
    # The playbook and the role are different origins.
    run = cloud.play(playbook, *arguments, "-e", f"ovn_take_over={'inventory' if playbook is ROLE else 'task'}")
    assert run.status == 0 and "ignoring" not in run.text, run.text
    results = re.findall(r"Assign the health checks of moved NICs.*\n(\w+)", run.text)
    return results == ["ok"]


@pytest.mark.long
def test_a_move_is_checked_only_if_a_load_balancer_has_health_checks(cloud: Cloud) -> None:
    assert not move_is_checked(cloud, "h0", "site.yml", "--tags=networks,nics")
    assert not move_is_checked(cloud, "h1", ROLE)
    cloud.variables["ovn_network_load_balancers"] = [POOL]
    assert move_is_checked(cloud, "h0", "site.yml", "--tags=networks,nics")
    cloud.variables["ovn_network_load_balancers"] = "{{ undefined_in_this_play }}"
    assert not move_is_checked(cloud, "h1", ROLE, "--check")
    assert move_is_checked(cloud, "h1", ROLE)


@pytest.mark.long
def test_a_new_nic_is_checked_in_the_run_that_attaches_it(cloud: Cloud) -> None:
    cloud.variables["scale_answers"] = {"overlay.ovn.nics": {"h0": {"changed": True}}}
    assert not move_is_checked(cloud, "h0", "site.yml", "--tags=networks,nics")
    cloud.variables["ovn_network_load_balancers"] = [POOL]
    assert move_is_checked(cloud, "h0", "site.yml", "--tags=networks,nics")
    assert move_is_checked(cloud, "h0", ROLE)
    del cloud.variables["scale_answers"]
    assert not move_is_checked(cloud, "h0", ROLE)
