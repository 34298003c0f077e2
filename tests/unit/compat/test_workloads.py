# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Port security, migrations, published ports and container records of earlier releases stay usable."""

from __future__ import annotations

import json
import shutil

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.containers import docker_driver, podman_plugin
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.records import holding_namespace
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import nic_link

from ...support.chassis import Vswitchd
from ...support.host_system import forwarding, sh, start
from .conftest import WITH_CONTAINERS
from .test_host import interfaces

pytestmark = [pytest.mark.once, pytest.mark.parametrize("release", WITH_CONTAINERS, indirect=True)]


def test_a_recorded_migration_completes_and_port_security_can_be_disabled(release, northbound, database, run):
    def port():
        return next(row for row in database.rows("Logical_Switch_Port") if "vm1" in row["name"])

    release.load(northbound, "northbound.db")
    secured = port()["port_security"]
    assert secured and port()["options"] == {"requested-chassis": "host1,host2", "activation-strategy": "rarp"}
    run("network_nic", network="secure", instance="vm1", requested_chassis="host2")
    assert (port()["options"], port()["port_security"]) == ({"requested-chassis": "host2"}, secured)
    run("networks", networks=[{**release.facts["format_4"]["document"]["networks"][0], "port_security": False}])
    assert not port()["port_security"]


@pytest.fixture
def tasks(release, host, monkeypatch):
    """Boot the recorded host, and yield its tasks. Only one test can use this, because the names of its namespaces are fixed."""
    facts, root = release.facts["format_4"], release.folder / "container-host"
    for path in filter(lambda each: each.is_file(), root.rglob("*")):
        path.write_text(path.read_text().replace("@ROOT@", str(host.folder)))
    shutil.copytree(root, host.folder, symlinks=True, dirs_exist_ok=True)
    monkeypatch.setattr(docker_driver, "NETWORKS", host.folder / "networks")
    host.daemon.stop()
    sh("\n".join(facts["host_setup"]))
    release.load(host.server, "container-host.db")
    daemon = Vswitchd(host.folder, release.schemas, host.server)
    try:
        start(host)
        yield [(module, options if module == "published_ports" else {**options, "ovs_connection": [host.server.endpoint]})
               for module, options in facts["host_tasks"][1:]]
    finally:
        daemon.stop()
        for runtime in ("docker", "podman"):
            sh(f"ip netns delete {holding_namespace(nic_link(f'recorded-{runtime}'))} || true")


def test_a_recorded_host_serves_containers_and_can_be_cleaned_up(host, tasks, namespaces, run):
    container = namespaces.add()
    request = {"container_name": "s2", "network": {"name": "secure"}, "network_options": {"interface_name": "eth0"}}
    assert podman_plugin.setup(request, f"/run/netns/{container}")["dns_server_ips"] == ["10.8.0.1"]
    endpoint = docker_driver.Driver(host.folder).answer("CreateEndpoint", {"NetworkID": "a", "EndpointID": "1", "Options": {"instance": "s1"}})
    assert endpoint["Interface"]["Address"] == "10.7.0.2/24"

    links = interfaces()
    for module, options in tasks:
        result = run(module, **options)
        assert module != "published_ports" or result["changes"] == []
        assert not run(module, **options)["changed"]
    assert links.items() <= interfaces().items() and "dnat ip to 10.8.0.100" in sh("nft list ruleset")
    assert json.loads(sh(f"ip -j -n {container} route show default"))[0]["gateway"] == "10.7.0.1"

    podman_plugin.teardown(request, f"/run/netns/{container}")
    for module, options in reversed(tasks):
        assert run(module, **({"forwards": []} if module == "published_ports" else {**options, "state": "absent"}))["changed"]
    assert host.names("Port") == {"br-int"} and not sh("nft list ruleset") and not forwarding()
    assert not [path for folder in ("etc", "units") for path in (host.folder / folder).rglob("*") if not path.is_dir()]
