# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The option guest_config configures addresses, routes and DNS inside a network namespace."""

from __future__ import annotations

import subprocess
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.host_system import start
from .conftest import Host, ip, reaches

pytestmark = pytest.mark.once
CONFIG = {
    "addresses": ["10.9.0.2/32", "fd42:9::2/64"],
    "routes": [{"to": "0.0.0.0/0", "via": "10.9.0.1"}, {"to": "::/0", "via": "fd42:9::1"}],
    "nameservers": ["10.9.0.1"],
    "search": ["ovn"],
}


@pytest.fixture(name="nic")
def _nic(host: Host) -> Iterator[dict[str, Any]]:
    host.run("bridge", name="br-int", datapath_type="netdev")
    name = f"t-{uuid.uuid4().hex[:10]}"
    yield {"iface_id": "port1", "netns": name}
    subprocess.run(["ip", "netns", "delete", name], check=False, capture_output=True)


def test_creation_boot_and_deletion(host: Host, nic: dict[str, Any]) -> None:
    ip("address", "add", "10.9.0.1/24", "dev", "br-int")
    ip("address", "add", "198.18.0.1/32", "dev", "br-int")
    ip("link", "set", "br-int", "up")
    link = host.four_steps("nic", **nic, guest_config=CONFIG)["name"]
    assert reaches(nic["netns"], "198.18.0.1")
    host.four_steps("nic", **nic, guest_config=CONFIG, guest_name="net0")
    ip("link", "delete", link)
    ip("netns", "delete", nic["netns"])
    start(host)
    assert not host.run("nic", check=True, **nic, guest_config=CONFIG, guest_name="net0")["changed"]
    host.four_steps("nic", iface_id="port1", state="absent")
    assert not Path("/run/netns", nic["netns"]).exists()
    assert not [path for path in (host.folder / "etc").rglob("*") if path.is_file()]


def test_two_nics_share_a_namespace(host: Host, nic: dict[str, Any]) -> None:
    resolv = host.folder / "etc/netns" / nic["netns"] / "resolv.conf"
    second = {"addresses": ["10.9.1.2/24"], "routes": [{"to": "0.0.0.0/0", "via": "10.9.1.1"}], "nameservers": ["10.9.1.1"]}
    host.run("nic", **nic, guest_config=CONFIG)
    host.four_steps("nic", iface_id="port2", netns=nic["netns"], guest_name="eth1", guest_config=second)
    assert "eth0" in ip("-n", nic["netns"], "route", "get", "198.18.0.1")
    assert resolv.read_text().splitlines()[1:] == ["nameserver 10.9.0.1", "nameserver 10.9.1.1", "search ovn"]
    host.four_steps("nic", iface_id="port1", state="absent")
    assert "eth1" in ip("-n", nic["netns"], "route", "get", "198.18.0.1")
    assert resolv.read_text().splitlines()[1:] == ["nameserver 10.9.1.1"]


def test_unmanaged_addresses_and_namespaces_are_kept(host: Host, nic: dict[str, Any]) -> None:
    ip("netns", "add", nic["netns"])
    host.run("nic", **nic, guest_config=CONFIG)
    ip("-n", nic["netns"], "address", "add", "10.8.0.2/24", "dev", "eth0")
    host.four_steps("nic", **nic)
    assert ip("-n", nic["netns"], "-brief", "address", "show", "eth0", "scope", "global").split()[2:] == ["10.8.0.2/24"]
    assert "default" not in ip("-n", nic["netns"], "route", "show", "table", "all")
    host.run("nic", **nic, guest_config=CONFIG)
    host.run("nic", iface_id="port1", state="absent")
    assert Path("/run/netns", nic["netns"]).exists()


def test_invalid_configuration_is_rejected(host: Host, nic: dict[str, Any]) -> None:
    def rejected(**options: Any) -> list[str]:
        with pytest.raises(InvalidInput) as error:
            host.run("nic", **{**nic, "guest_config": CONFIG, **options})
        return [fault.path for fault in error.value.faults]

    for config in ({"addresses": ["10.9.0.300"]}, {"search": ["a\nb"]}, {"routes": [{"to": "::/0", "via": "10.9.0.1"}]}):
        assert rejected(guest_config=config) == ["guest_config"]
    assert rejected(type="tap") == ["guest_config"]
    assert rejected(netns="1234") == ["netns"]
    directory = host.folder / "etc/netns" / nic["netns"]
    directory.mkdir(parents=True)
    (directory / "resolv.conf").write_text("nameserver 10.8.0.1\n")
    assert rejected() == ["guest_config"]
    assert not Path("/run/netns", nic["netns"]).exists()
