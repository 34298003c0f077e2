# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Uplinks and NICs that earlier releases configured on a host are recognised, kept, and can be removed."""

from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.chassis import Vswitchd
from ..host.conftest import ip
from .conftest import FIRST

pytestmark = pytest.mark.once


@pytest.fixture
def tasks(release, host, namespaces):
    """Rebuild the recorded host, and yield its uplink and NIC tasks."""
    facts = json.loads(json.dumps(release.facts).replace("@NETNS@", namespaces.add()))
    host.daemon.stop()
    subprocess.run(["sh", "-ec", "\n".join(facts["host_setup"] + facts["host_commands"])], check=True, capture_output=True)
    units = shutil.copytree(release.folder / "units", host.folder / "units", symlinks=True, dirs_exist_ok=True)
    for path in units.glob("*.service"):
        path.write_text(path.read_text().replace("@UNITS@", str(units)))
    release.load(host.server, "host.db")
    daemon = Vswitchd(host.folder, release.schemas, host.server)
    yield [(module, options) for module, options in facts["host_tasks"] if module != "ovs_bridge"]
    daemon.stop()


def interfaces() -> dict[str, int]:
    return {each["ifname"]: each["ifindex"] for each in json.loads(ip("-j", "link"))}


def remove_all(host, tasks) -> None:
    """Remove the uplinks and NICs, and assert that the host is as it was before the release configured it."""
    for module, options in tasks:
        assert host.run(module, **options, state="absent")["changed"]
    assert host.names("Port") == {"br-int", "br-ex"}
    assert not [name for name in interfaces() if name.startswith(("ovn", "tap"))]
    assert not host.external_ids and not list((host.folder / "units").rglob("*.service"))
    parent = json.loads(ip("-j", "link", "show", "eth1"))[0]
    assert parent["mtu"] == 1500 and "UP" not in parent["flags"]
    assert Path("/proc/sys/net/ipv6/conf/eth1/disable_ipv6").read_text() == "0\n"


def test_removal_restores_the_host(host, tasks):
    remove_all(host, tasks)


def test_applying_the_same_input_recreates_nothing(host, tasks):
    links, ports = interfaces(), {row["_uuid"] for row in host.rows("Port")}
    for module, options in tasks:
        host.run(module, **options)
        assert not host.run(module, **options)["changed"]
    assert links.items() <= interfaces().items() and {row["_uuid"] for row in host.rows("Port")} == ports
    remove_all(host, tasks)


@pytest.mark.parametrize("release", [FIRST], indirect=True)
def test_the_oldest_record_of_an_uplink_parent_wins(host, tasks):
    """1ff2070 overlooked the record of 7779d40, and saved the uplink's settings as the original ones."""
    record = ["overlay_before:eth1", "uplink=physical index=3 address=02:00:00:00:00:01 disable_ipv6=1 mtu=1400 up=true"]
    host.server.session().commit([op.mutate("Open_vSwitch", [], [["external_ids", "insert", ["map", [record]]]])])
    remove_all(host, tasks)
