# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Port security, migrations, published ports, shared switches and container records of earlier releases stay usable."""

from __future__ import annotations

import json
import shutil

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers import docker_driver, podman_plugin
from ansible_collections.overlay.ovn.plugins.module_utils.host.containers.records import find_nic
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import ACCEPT_FORMAT, LATER

from ...support.chassis import Vswitchd
from ...support.host_system import forwarding, sh, start
from .conftest import (
    WITH_CONTAINERS,
    WITH_ENVIRONMENTS,
    WITH_HANDOVER,
    WITH_NAMES,
    WITH_POOLS,
    WITH_RESERVES,
    WITHOUT_DATABASE,
    recorded_namespaces,
    without_dhcpv6_default,
)
from .test_host import interfaces

pytestmark = pytest.mark.once
# iptables never deletes a chain that it created.
EMPTY_FORWARD_CHAIN = "table ip filter { chain FORWARD { type filter hook forward priority filter; policy accept; } }"


@pytest.mark.parametrize("release", WITH_CONTAINERS, indirect=True)
def test_a_recorded_migration_completes_and_port_security_can_be_disabled(release, northbound, database, run):
    def port():
        return next(row for row in database.rows("Logical_Switch_Port") if "vm1" in row["name"])

    release.load(northbound, "northbound.db")
    secured = port()["port_security"]
    assert secured and port()["options"] == {"requested-chassis": "host1,host2", "activation-strategy": "rarp"}
    run("network_nic", network="secure", instance="vm1", requested_chassis="host2", origin="inventory")
    assert port()["options"] == {"requested-chassis": "host2"} and min(port()["port_security"]).startswith(min(secured))
    run("networks", networks=[{**release.facts["format_4"]["document"]["networks"][0], "port_security": False}], origin="inventory")
    assert not port()["port_security"]


@pytest.mark.parametrize("release", WITH_HANDOVER, indirect=True)
def test_a_recorded_trunk_and_migration_on_provider_networks_can_be_ended(release, northbound, database, run):
    def settings():
        switch = next(row for row in database.rows("Logical_Switch") if "lan-fw" in row["name"])
        port = next(row for row in database.rows("Logical_Switch_Port") if "mover" in row["name"])
        return switch["other_config"].get("vlan-passthru"), port["options"]["requested-chassis"]

    release.load(northbound, "exclusive.db")
    recorded = release.facts["format_10"]
    exported = recorded["networks_info"]["document"]
    expected = exported if release.name in WITH_ENVIRONMENTS else without_dhcpv6_default(exported)
    assert run("networks_info", document_only=True)["document"] == expected
    run("networks", refresh=True)  # as the upgrade playbook does for a newer OVN
    assert not run("networks", **recorded["document"])["changed"]
    assert settings() == ("true", "host1,host2")
    meters = str(database.rows("QoS"))
    assert ("settler" in meters) == ("mover" in meters), "both NICs have a meter, or this OVN supports none"
    run("network_nic", network="lan-fw", instance="firewall", security_promiscuous=False)
    run("network_nic", network="lan-vm", instance="mover", requested_chassis="host2")
    assert settings() == (None, "host2")


@pytest.mark.parametrize("release", WITH_POOLS, indirect=True)
def test_a_recorded_shared_switch_takes_a_network_and_can_be_split_up(release, northbound, database, run):
    def localnet_ports():
        return [row for row in database.rows("Logical_Switch_Port") if row["options"].get("network_name") == "SHARED"]

    release.load(northbound, "northbound.db")
    document, (recorded,) = release.facts["format_5"]["document"], localnet_ports()
    networks = [*document["networks"], {**document["networks"][0], "name": "shared3", "ipv4_address": "10.12.0.1/24"}]
    assert run("networks", uplinks=document["uplinks"], networks=networks, origin="inventory")["changed"]
    assert localnet_ports() == [recorded]
    run("networks", uplinks=[{**document["uplinks"][0], "shared_switch": False}], networks=networks, origin="inventory")
    assert len(localnet_ports()) == len(networks) and recorded not in localnet_ports()


@pytest.mark.parametrize("release", WITH_POOLS, indirect=True)
def test_a_new_nic_keeps_most_rows_of_a_recorded_split_rule(release, northbound, database, run):
    def rows():
        return {row["_uuid"] for row in database.rows("ACL") if row["match"].endswith(" */")}

    release.load(northbound, "northbound.db")
    run("networks", refresh=True)
    recorded = rows()
    run("network_nic", **release.facts["format_5"]["pool_nic"], instance="apps-10-10-0-115", ipv4_address="10.10.0.115")
    assert 0 < len(recorded - rows()) < len(recorded) / 2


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
        yield [
            (module, options if module in WITHOUT_DATABASE else {**options, "ovs_connection": [host.server.endpoint]})
            for module, options in facts["host_tasks"][1:]
        ]
    finally:
        daemon.stop()
        for name in recorded_namespaces(root):
            sh(f"ip netns delete {name} || true")


@pytest.mark.parametrize("release", WITH_CONTAINERS, indirect=True)
def test_a_recorded_host_serves_containers_and_can_be_cleaned_up(release, host, tasks, namespaces, run, monkeypatch):
    container = namespaces.add()
    request = {"container_name": "s2", "network": {"name": "secure"}, "network_options": {"interface_name": "eth0"}}
    assert podman_plugin.setup(request, f"/run/netns/{container}")["dns_server_ips"] == ["10.8.0.1"]
    endpoint = docker_driver.Driver(host.folder).answer(
        "CreateEndpoint", {"NetworkID": "a", "EndpointID": "1", "Options": {"instance": "s1"}}
    )
    assert endpoint["Interface"]["Address"] == "10.7.0.2/24"
    if release.name in WITH_POOLS:
        pooled = {**request, "network": {"name": "apps"}}, f"/run/netns/{namespaces.add()}"
        assert podman_plugin.setup(*pooled)["interfaces"]["eth0"]["subnets"][0]["ipnet"] == "10.10.0.65/24"
        podman_plugin.teardown(*pooled)
        reserved = find_nic("docker", "secure", ["s3"], project="shop")
        assert (reserved.compose_project, reserved.order, reserved.isolated) == ("shop", 1, True)
    if release.name in WITH_RESERVES:
        assert "198.18.0.12" in sh("nft list table inet overlay_ovn_underlay")
        assert run("_underlay_firewall", **{**dict(tasks)["_underlay_firewall"], "hosts": []}, keep_hosts=True)["hosts"] == [
            "198.18.0.11",
            "198.18.0.12",
        ]
    if release.name in WITH_ENVIRONMENTS:
        assert find_nic("docker", "pr1", ["job"]).environment == "environment/pr1"
        detached = release.facts["format_12"]["detached_nic"]
        for netns in (detached["netns"], release.facts["format_12"]["host_tasks"][0][1]["netns"]):
            with pytest.raises(InvalidInput, match=r"^netns: .*environment"):
                host.run("nic", iface_id="other", netns=netns, guest_name="eth1", persistent=True)
        assert host.run("nic", **detached, state="absent")["changed"]
    if release.name in WITH_NAMES:
        # A bridge that is already isolated stays so, even if the format update is postponed.
        monkeypatch.setenv(ACCEPT_FORMAT, LATER)

    links = interfaces()
    for module, options in tasks:
        result = run(module, **options)
        assert module != "published_ports" or result["changes"] == []
        assert not run(module, **options)["changed"]
    assert links.items() <= interfaces().items() and "dnat ip to 10.8.0.100" in sh("nft list ruleset")
    if release.name in WITH_NAMES:
        rules = sh("nft list ruleset")
        assert rules.count("169.254.0.0/16") == rules.count("chain physical") == rules.count("tcp dport 179") == 1, "only br1 has these"
    if release.name in WITH_ENVIRONMENTS:
        bridge = {key: value for key, value in tasks[0][1].items() if key != "docker_firewall"}
        assert not run("uplink", **bridge)["changed"], "the recorded rules for Docker stay without the option"
    assert json.loads(sh(f"ip -j -n {container} route show default"))[0]["gateway"] == "10.7.0.1"

    podman_plugin.teardown(request, f"/run/netns/{container}")
    for module, options in reversed(tasks):
        assert run(module, **({"forwards": []} if module == "published_ports" else {**options, "state": "absent"}))["changed"]
    assert host.names("Port") == {"br-int"} and not forwarding()
    assert " ".join(sh("nft list ruleset").split()) == (EMPTY_FORWARD_CHAIN if release.name in WITH_POOLS else "")
    assert not [path for folder in ("etc", "units") for path in (host.folder / folder).rglob("*") if not path.is_dir()]
