# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the packaged services against real OVN daemons. molecule/carrier covers the systemd units, RAFT, TLS and packet loss."""

from __future__ import annotations

import json
import subprocess
import sys
import time

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import central, monitor, task
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import uplink_pair
from ansible_collections.overlay.ovn.plugins.module_utils.services.program import build_program
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.gateways import read_gateways

from ...membership.conftest import Cluster

pytestmark = [pytest.mark.integration, pytest.mark.each_release]


def until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


@pytest.fixture
def start(tmp_path):
    processes = []

    def run(service, settings):
        program, file = (tmp_path / f"{len(processes)}.{suffix}" for suffix in ("pyz", "json"))
        # Hosts do not have Ansible.
        program.write_bytes(build_program(service.serve, "import sys; sys.modules['ansible'] = None\n" + task.MAIN))
        file.write_text(json.dumps(settings))
        processes.append(subprocess.Popen([sys.executable, program, file, "serve"]))
        return processes[-1]

    yield run
    for process in processes:
        process.kill()
        process.wait()


def test_the_gateway_follows_the_carrier(fabric, start):
    cluster, chassis = Cluster(fabric.northbound, fabric.southbound), fabric.chassis_of("outside")
    cluster.network("net1", "hv0", "hv1", chassis_order=["hv0", "hv1"])
    chassis.vsctl("set Open_vSwitch . external_ids:ovn-cms-options=rack=1")
    fabric.attach([])
    normal = cluster.members()
    local = {"ovs_connection": [chassis.server.endpoint], "hold_time": 1, "timeout": 30}
    databases = {"nb_connection": [fabric.northbound.endpoint], "sb_connection": [fabric.southbound.endpoint], "timeout": 30}
    reporter, first, second = start(monitor, local), start(central, databases), start(central, databases)

    def expect(carrier, active):
        chassis.appctl("netdev-dummy/set-admin-state", "outside", carrier)
        until(lambda: cluster.run("info")["gateways"][0]["active_chassis"] == active)

    expect("up", "hv0")
    expect("down", "hv1")
    chassis.appctl("netdev-dummy/set-admin-state", "outside", "up")
    until(lambda: read_gateways(fabric.northbound.session(), frozenset()).of("hv0")[0].overrides.held)
    fabric.attach([])
    assert cluster.run("info")["gateways"][0]["active_chassis"] == "hv1"
    assert cluster.run("membership", name="hv0", wait=True)["gateways"][0]["chassis"] == "hv0"
    assert cluster.members() == normal
    expect("down", "hv1")
    for process in (first, second):
        process.kill()
        process.wait()
        central.withdraw(databases)
        assert (cluster.members() == normal) == (process is second)
    reporter.kill()
    reporter.wait()
    monitor.withdraw(local)
    chassis.vsctl('wait-until Open_vSwitch . external_ids:ovn-cms-options="rack=1"')


def test_which_parents_are_watched(fabric):
    chassis = fabric.chassis_of("outside")
    chassis.vsctl(
        "--no-wait set Open_vSwitch . external_ids:ovn-bridge-mappings=UPLINK:br-ext,BOND:b1,LINUX:b2,EMPTY:b3,PATCH:b4",
        *(f"add-br b{number} -- set Bridge b{number} datapath_type=dummy" for number in range(1, 5)),
        "add-bond b1 bond member1 member2",
        f"add-port b2 {uplink_pair('LINUX')[1]}",
        "add-port b4 spare",
        "add-port b4 patch",
        "set Interface patch type=patch",
    )
    params = {name: spec.get("default") for name, spec in task.ARGUMENTS.items()}
    result = task.run_uplink_failover({**params, "gateway": True, "ovs_connection": [chassis.server.endpoint]}, True)
    assert result["uplinks"] == {"UPLINK": ["outside"], "BOND": ["member1", "member2"], "LINUX": [], "EMPTY": [], "PATCH": []}
    assert len(result["warnings"]) == 3
    default = {"optional": True, "upstream_routers": {"UPLINK": ["198.18.1.1"], "BOND": ["127.0.0.1"]}}
    result = task.run_uplink_failover({**params, **default, "gateway": True, "ovs_connection": [chassis.server.endpoint]}, True)
    assert (result["uplinks"]["UPLINK"], result["uplinks"]["BOND"], result["warnings"]) == (["outside"], [], [])
