# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The value listen_addresses of networks_info, and the manual's targets for the blackbox exporter."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

from ...support.guides import examples
from ...support.planning import trusted
from ..health.conftest import run

pytestmark = pytest.mark.once
FORWARDS = [
    {
        "network": "net1",
        "listen_address": "198.18.2.2",
        "ports": [
            {"protocol": "tcp", "listen_port": ["80", "81", "5000-5010"], "target_instance": "www1"},
            {"protocol": "udp", "listen_port": ["53"], "target_address": "10.10.1.99"},
        ],
    },
    {"network": "net1", "listen_address": "198.18.2.3", "target_address": "10.10.1.12"},
    {"network": "net2", "listen_address": "10.10.2.200", "ports": [{"protocol": "tcp", "listen_port": ["22"], "target_instance": "db"}]},
]
BALANCER = {
    "network": "net1",
    "listen_address": "::",
    "backends": [{"name": f"b{number}", "target_address": f"fd42:10:1::{number}"} for number in (11, 12)],
    "ports": [{"protocol": "tcp", "listen_port": ["443"], "target_backend": ["b11", "b12"]}],
}


def test_listen_addresses_and_the_targets_of_the_manual(tasks):
    tasks.networks({"network_forwards": FORWARDS, "network_load_balancers": [BALANCER], "accept_deployed": True})
    info = run("networks_info", nb_connection=[tasks.server.endpoint])
    (allocated,) = [each["address"] for each in info["allocations"] if each["type"] == "load_balancer"]
    assert [(each["address"], each["type"], each["external"], each["targets"]) for each in info["listen_addresses"]] == [
        ("198.18.2.2", "forward", True, ["10.10.1.99", "www1"]),
        ("198.18.2.3", "forward", True, ["www2"]),
        (allocated, "load_balancer", True, ["www1", "www2"]),
        ("10.10.2.200", "forward", False, ["db"]),
    ]
    ((play,),) = [each for each in examples("health") if isinstance(each, list)]
    targets = Templar(DataLoader(), {"site": info}).template(trusted(play["tasks"][1]["vars"]["endpoints"]))
    assert targets == ["198.18.2.2:80", "198.18.2.2:81", "198.18.2.2:5000", f"[{allocated}]:443"]
    assert len(run("networks_info", nb_connection=[tasks.server.endpoint], names=["net2"])["listen_addresses"]) == 1
