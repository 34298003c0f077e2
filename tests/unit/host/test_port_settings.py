# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""First dry runs, MTUs, VLAN ranges and conflicting settings of ports and bonds, with a real Open vSwitch."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from .conftest import ip, reaches
from .test_ports import PATCH, files
from .uplinks import link

BOND = {"bridge": "br-ex", "name": "bond0", "interfaces": ["eth1", "eth2"]}
BRIDGE = {"name": "br-ex", "datapath_type": "netdev"}


@pytest.fixture(autouse=True)
def interfaces(host):
    for name in ("eth1", "eth2", "eth3"):
        host.card(name)


def warned(result):
    return [text.partition(":")[0].split()[0] for text in result.get("warnings", ())]


def test_a_first_dry_run_predicts_the_real_run(host):
    tasks = [
        ("bridge", BRIDGE),
        ("bridge", {**BRIDGE, "name": "br-dc"}),
        ("port", {"bridge": "br-ex", "name": "eth3"}),
        ("bond", BOND),
        ("patch", PATCH),
        ("manager", {"target": "ptcp:6640:127.0.0.1"}),
        ("ssl", files(host)),
        ("mapping", {"network": "physnet", "bridge": "br-ex"}),
    ]
    updates = [("ssl", {"bootstrap_ca_cert": True}), ("port", {"bridge": "br-ex", "name": "br-ex", "mtu_request": 1400})]
    dry = [host.run(task, check=True, **options) for task, options in tasks + updates]
    assert [len(warned(each)) for each in dry] == [0, 0, 1, 1, 2, 0, 0, 1, 1, 1] and not host.names("Bridge")
    for task, options in tasks[3:5]:
        for check in (True, False):
            with pytest.raises(InvalidInput):
                host.run(task, check=check, require_bridge=check, **options)
    real = [host.run(task, **options) for task, options in tasks + updates]
    assert [each["plan"] for each in dry[: len(tasks)]] == [each["plan"] for each in real[: len(tasks)]]
    assert not any(map(warned, real))


def test_a_bond_sets_the_mtu_of_its_members(host):
    host.run("bridge", **BRIDGE)
    host.four_steps("bond", **BOND, mtu_request=9000)
    assert link("eth1").mtu == link("eth2").mtu == 9000 and not host.run("bond", **BOND)["changed"]
    host.four_steps("bond", **BOND, unset=["mtu_request"])
    assert host.row("Interface", "eth1")["mtu_request"] is None
    assert warned(host.run("bond", **BOND, interface_options={"eth1": {"mtu_request": 1500}})) == ["mtu_request"]
    assert link("eth1").mtu == 9000


def test_trunks_take_ranges(host):
    host.run("bridge", **BRIDGE)
    for task, options in (("bond", BOND), ("port", {"bridge": "br-ex", "name": "eth3"})):
        host.four_steps(task, **options, trunks=[0, "7", "128-130", 129, "4094-4095"])
        assert host.row("Port", options["name"])["trunks"] == {0, 7, 128, 129, 130, 4094, 4095}
        for wrong in ("9-8", "1-4096", "ten", "", 4096, [1]):
            with pytest.raises(InvalidInput, match="^trunks"):
                host.run(task, **options, trunks=[wrong])
        host.four_steps(task, **options, trunks=[])


def test_the_warnings_match_the_lost_traffic(host, namespaces):
    host.run("bridge", **BRIDGE)
    guests = {"eth1": namespaces.add(), "eth3": namespaces.add()}
    for name, guest in guests.items():
        ip("link", "set", f"{name}-wire", "netns", guest)
        ip("-n", guest, "address", "add", f"10.44.0.{name[-1]}/24", "dev", f"{name}-wire")
        ip("-n", guest, "link", "set", f"{name}-wire", "up")
    ip("link", "set", "eth2-wire", "down")
    port = {"bridge": "br-ex", "name": "eth3"}
    host.run("port", **port)

    assert warned(host.run("bond", **BOND, bond_mode="balance-tcp")) == ["bond_mode"]
    assert not reaches(guests["eth3"], "10.44.0.1", 0.5)
    assert not warned(host.run("bond", check=True, **BOND, lacp="active"))
    assert not warned(host.run("bond", **BOND, bond_mode="active-backup")) and not warned(host.run("port", **port, tag=10))
    # VLAN 0 stands for untagged packets.
    assert warned(host.run("port", **port, trunks=[0, 10])) == ["trunks"]
    assert not reaches(guests["eth3"], "10.44.0.1", 0.5)
    for mode, expected in (("trunk", ["tag"]), ("access", ["trunks"]), ("native-untagged", [])):
        assert warned(host.run("port", check=True, **port, vlan_mode=mode)) == expected
    assert not warned(host.run("port", **port, unset=["tag"]))
    assert reaches(guests["eth3"], "10.44.0.1")
    assert warned(host.run("bridge", check=True, **BRIDGE, stp_enable=True, rstp_enable=True)) == ["stp_enable"]
