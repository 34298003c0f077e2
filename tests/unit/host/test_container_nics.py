# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Container NICs and the requests of both network drivers, with real interfaces. The containers scenario tests the runtimes themselves."""

from __future__ import annotations

import subprocess
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers import docker_driver, podman_plugin
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.routing import outgoing_interface, skip_unless_connected
from ansible_collections.overlay.ovn.plugins.module_utils.host.containers import interfaces
from ansible_collections.overlay.ovn.plugins.module_utils.host.containers.records import DriverError, holding_namespace, read_nics
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import nic_link
from ansible_collections.overlay.ovn.plugins.module_utils.host.nic.spec import OPTIONS

from ...support.host_system import start, units
from .conftest import Host, ip, reaches
from .test_guest_config import CONFIG

pytestmark = pytest.mark.once
MAC = "00:16:3e:00:00:01"


@pytest.fixture(name="netns")
def _netns(host: Host, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    """Yield the name of a container's namespace, which is also the name of its port."""
    monkeypatch.setattr(interfaces, "RELEASE_SECONDS", 0)
    monkeypatch.setattr(docker_driver, "NETWORKS", host.folder / "networks")
    host.run("bridge", name="br-int", datapath_type="netdev")
    name = f"t-{uuid.uuid4().hex[:10]}"
    ip("netns", "add", name)
    yield name
    for each in (name, holding_namespace(nic_link(name))):
        subprocess.run(["ip", "netns", "delete", each], check=False, capture_output=True)


def nic(port: str, runtime: str = "podman") -> dict[str, Any]:
    return {
        "iface_id": port,
        "hwaddr": MAC,
        "mtu": 1400,
        "guest_config": CONFIG,
        "container": {"runtime": runtime, "name": "web", "network": "net1"},
    }


def request(name: str = "web", **options: Any) -> dict[str, Any]:
    return {"container_name": name, "network": {"name": "net1"}, "network_options": {"interface_name": "eth0", **options}}


def test_podman_container_has_the_nic_until_teardown(host: Host, netns: str) -> None:
    ip("address", "add", "10.9.0.1/24", "dev", "br-int")
    ip("address", "add", "198.18.0.1/32", "dev", "br-int")
    ip("link", "set", "br-int", "up")
    host.run("nic", **nic(netns))
    path = f"/run/netns/{netns}"
    assert podman_plugin.setup(request(), path)["dns_server_ips"] == ["10.9.0.1"]
    assert reaches(netns, "198.18.0.1")
    assert {MAC, "1400", "fd42:9::2/64"} <= set(ip("-n", netns, "address", "show", "eth0").split())
    assert not host.run("nic", **nic(netns))["changed"]
    assert host.run("nics", nics=[])["busy"] == [netns]
    with pytest.raises(DriverError, match="in use"):
        podman_plugin.setup(request("other", aliases=["web"], interface_name="eth1"), path)
    podman_plugin.teardown(request(), path)
    assert host.run("nics", nics=[])["busy"] == []
    for rejected, value in (
        (request("typo"), "typo"),
        (request(static_ips=["10.9.0.7"]), "10.9.0.7"),
        ({**request(), "port_mappings": [{"host_port": 80}]}, "-p"),
    ):
        with pytest.raises(DriverError, match=value):
            podman_plugin.setup(rejected, path)
    assert "eth0" not in ip("-n", netns, "link")


def test_creation_boot_and_deletion(host: Host, netns: str) -> None:
    link = host.four_steps("nic", **nic(netns))["name"]
    ip("link", "delete", link)
    ip("netns", "delete", holding_namespace(link))
    start(host)
    assert not host.run("nic", check=True, **nic(netns))["changed"]
    assert interfaces.read_interface(read_nics("podman")[0])["addr_info"] == []
    host.four_steps("nic", iface_id=netns, state="absent")
    assert not Path("/run/netns", holding_namespace(link)).exists()
    assert not read_nics("podman")


def test_docker_endpoint(host: Host, netns: str) -> None:
    host.run("nic", **nic(netns, "docker"))
    store = host.folder / "network/files/local-kv.db"
    store.parent.mkdir(parents=True)
    store.touch()
    driver = docker_driver.Driver(host.folder)

    def call(method: str, endpoint: str = "1", **options: Any) -> Any:
        return driver.answer(
            method, {"NetworkID": "a", "EndpointID": endpoint, "SandboxKey": f"/var/run/netns/{netns}", "Options": options}
        )

    call("CreateNetwork", **{"com.docker.network.generic": {"network": "net1"}})
    assert "typo" in call("CreateEndpoint", instance="typo")["Err"]
    assert call("CreateEndpoint", instance="web")["Interface"] == {
        "Address": "10.9.0.2/32",
        "AddressIPv6": "fd42:9::2/64",
        "MacAddress": MAC,
    }
    assert MAC in ip("link", "show", call("Join")["InterfaceName"]["SrcName"])
    call("CreateEndpoint", "2", instance="web")
    assert "in use" in call("Join", "2")["Err"]
    call("DeleteEndpoint")
    assert call("Join", "2")["Gateway"] == "10.9.0.1"
    add_bridge_network(netns)
    move("ovc2", netns)
    call("EndpointOperInfo", "2")
    assert [outgoing_interface(f"/run/netns/{netns}", 4, source) for source in ("", "10.9.0.2", "10.8.0.2")] == ["ovc2", "ovc2", "other"]
    add_tunnel(netns)
    assert [outgoing_interface(f"/run/netns/{netns}", 4, source) for source in ("", "10.9.0.2")] == ["tun0", "ovc2"]


def add_tunnel(netns: str) -> None:
    for command in ("tuntap add tun0 mode tun", "link set tun0 up", "address add 10.7.0.2/24 dev tun0", "route replace default dev tun0"):
        ip("-n", netns, *command.split())


def test_podman_prefers_the_nic_to_a_later_bridge_but_not_to_a_tunnel(host: Host, netns: str) -> None:
    options, path = nic(netns), f"/run/netns/{netns}"
    host.run("nic", **{**options, "container": {**options["container"], "order": 101}})
    podman_plugin.setup(request(), path)
    add_bridge_network(netns, metric=100)
    assert outgoing_interface(path, 4) == "eth0"
    add_tunnel(netns)
    assert outgoing_interface(path, 4) == "tun0"


def add_bridge_network(netns: str, metric: int = 0) -> None:
    for command in (
        "link add other up type veth",
        "link set veth0 up",
        "address add 10.8.0.2/24 dev other",
        f"route add default via 10.8.0.1 metric {metric}",
    ):
        ip("-n", netns, *command.split())


def move(name: str, netns: str) -> None:
    """Do what Docker does after Join."""
    ip("link", "set", name, "netns", netns)
    for command in ("address add 10.9.0.2/24 dev", "address add fd42:9::2/64 nodad dev", "link set up dev"):
        ip("-n", netns, *command.split(), name)


def test_isolated_network_is_the_last_resort(host: Host, netns: str) -> None:
    options, path = nic(netns), f"/run/netns/{netns}"
    host.four_steps("nic", **{**options, "container": {**options["container"], "isolated": True}})
    skip_unless_connected("10.9.0.1", path)
    podman_plugin.setup(request(), path)
    podman_plugin.teardown(request(), path)
    podman_plugin.setup(request(), path)
    assert "default" not in ip("-n", netns, "route") and outgoing_interface(path, 4) == "eth0"
    add_bridge_network(netns)
    assert outgoing_interface(path, 4) == "other"


def test_container_excludes_netns(host: Host, netns: str) -> None:
    with pytest.raises(InvalidInput) as error:
        host.run("nic", **nic(netns), netns=netns)
    assert [fault.path for fault in error.value.faults] == ["container"]


def test_docker_pool(host: Host, netns: str) -> None:
    defaults = {"state": "present", **{name: option.get("default") for name, option in OPTIONS.items()}}
    nics = [
        {
            **defaults,
            "iface_id": f"{netns}-10-9-0-{number}-pool.{netns}",
            "hwaddr": f"00:16:3e:00:00:0{number}",
            "guest_config": {**CONFIG, "addresses": [f"10.9.0.{number}/24"]},
            "container": {"runtime": "docker", "name": f"{netns}-10-9-0-{number}", "network": "0-apps", "pool": netns},
        }
        for number in (2, 3)
    ]
    assert [host.run("nics", check=check, nics=nics)["plan"]["kinds"].get("pool") for check in (True, False, False)] == [
        {"add": 1},
        {"add": 1},
        None,
    ]
    assert len(units(host)) == 1
    for each in nics:
        ip("link", "delete", nic_link(each["iface_id"]))
    ip("netns", "delete", read_nics("docker")[0].netns)
    start(host)
    start(host)
    assert not host.run("nics", check=True, nics=nics)["changed"]
    assert interfaces.read_interface(read_nics("docker")[0])["addr_info"] == []
    driver = docker_driver.Driver(host.folder / "never read")

    def call(method: str, **fields: Any) -> Any:
        return driver.answer(method, {"NetworkID": "a", "EndpointID": "1", "SandboxKey": f"/run/netns/{netns}", **fields})

    call(
        "CreateNetwork",
        Options={"com.docker.network.generic": {"network": "0-apps", "pool": "true"}},
        IPv4Data=[{"AddressSpace": "LocalDefault"}],
    )
    assert "size: 2" in call("CreateEndpoint", Interface={"Address": "10.9.0.4/24"})["Err"]
    assert "10.9.0.77" in (undeclared := call("CreateEndpoint", Interface={"Address": "10.9.0.77/24"})["Err"]) and "full" not in undeclared
    assert call("CreateEndpoint", Interface={"Address": "10.9.0.3/24"})["Interface"]["MacAddress"] == nics[1]["hwaddr"]
    assert "allow_published_ports" in call("Join", Options={docker_driver.PORTS: [{"Port": 80}]})["Err"]
    assert call("Join")["Gateway"] == "10.9.0.1"
    ip("link", "set", "ovc1", "up")
    assert host.run("nics", nics=[])["busy"] == [nics[1]["iface_id"]]
    call("DeleteEndpoint")
    # A recreated container asks for the MAC address of another NIC, and sets its own routes.
    assert "Err" not in {**call("CreateEndpoint", Interface={"Address": "10.9.0.2/24", "MacAddress": nics[1]["hwaddr"]}), **call("Join")}
    ip("link", "set", "ovc1", "address", nics[1]["hwaddr"])
    move("ovc1", netns)
    ip("-n", netns, "route", "add", "default", "via", "10.9.0.1")
    call("EndpointOperInfo")
    assert nics[0]["hwaddr"] in ip("-n", netns, "link", "show", "ovc1")
    add_tunnel(netns)
    assert outgoing_interface(f"/run/netns/{netns}", 4, "10.9.0.2") == "tun0"
    ip("-n", netns, "link", "delete", "tun0")
    assert not outgoing_interface(f"/run/netns/{netns}", 4)
    call("DeleteEndpoint")
    namespace = Path("/run/netns", read_nics("docker")[0].netns)
    for each in nics:
        assert namespace.exists()
        host.run("nic", iface_id=each["iface_id"], state="absent")
    assert not namespace.exists()
