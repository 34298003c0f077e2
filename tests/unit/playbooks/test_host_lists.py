# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles judge a pool by the final hosts of its instances. See listeners/test_host_lists.py for the rule itself."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from ...support.cloud import Cloud

SITE = ("site.yml", "--tags=networks,nics")
ROLE = ([{"hosts": "ovn_chassis", "gather_facts": False, "roles": ["overlay.ovn.instance_nic"]}],)
POOL = {
    "network": "net0",
    "listen_address": "10.10.0.100",
    "pools": [{"name": "web", "target_port": 80, "instances": ["v0", "v1"]}],
    "ports": [{"protocol": "tcp", "listen_port": "80", "target_pool": "web"}],
}
BOTH = ["h0", "h1"]


@pytest.fixture(name="cloud")
def _cloud(short_path: Path, schema_root: Path) -> Iterator[Cloud]:
    cloud = Cloud(short_path, schema_root, hosts=2, instances=0, networks=1)
    cloud.register_chassis()
    yield cloud
    cloud.stop()


def place(cloud, hosts, command=SITE):
    cloud.variables["ovn_instances"] = [
        {
            "name": f"v{number}",
            "host": host,
            "nics": [{"network": "net0", "type": "link", "host_name": f"vnet{number}", "hwaddr": f"52:54:00:00:00:0{number}"}],
        }
        for number, host in enumerate(hosts)
    ]
    return cloud.play(*command)


def deploy(cloud, hosts):
    run = place(cloud, hosts)
    assert run.status == 0, run.text


def requested(cloud):
    command = ["ovn-nbctl", f"--db={cloud.northbound.endpoint}", "--bare", "--columns=name,options", "list", "Logical_Switch_Port"]
    ports = sorted(subprocess.check_output(command, text=True).split("\n\n"))
    return re.findall(r"requested-chassis=(\S+)", "\n".join(ports))


@pytest.mark.long
@pytest.mark.parametrize("command", [SITE, ROLE], ids=["site", "role"])
def test_a_host_list_that_mixes_a_pool_is_rejected_before_any_host_changes(cloud, command):
    cloud.variables["ovn_network_load_balancers"] = [POOL]
    deploy(cloud, ["h0", "h0", "h0"])
    run = place(cloud, ["h0", BOTH, "h1"], command)
    assert run.status and "healthcheck: false" in run.text and not run.on("nics"), run.text
    assert requested(cloud) == ["h0", "h0", "h0"]


@pytest.mark.long
@pytest.mark.parametrize(("hosts", "expected"), [(["h0", "h0"], ["h0", "h0"]), ([BOTH, BOTH], ["h0,h1", "h0,h1"])], ids=["one", "lists"])
def test_one_run_can_add_a_pool_and_correct_the_hosts(cloud, hosts, expected):
    deploy(cloud, ["h0", BOTH])
    cloud.variables["ovn_network_load_balancers"] = [POOL]
    rejected = place(cloud, ["h0", BOTH])
    assert rejected.status and "give the instance one host" in rejected.text, rejected.text
    deploy(cloud, hosts)
    assert requested(cloud) == expected
