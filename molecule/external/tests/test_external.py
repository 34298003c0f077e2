# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""External interfaces, tunnels, NIC overrides, ACL renaming and the ACL log. The tests run in order and end with a teardown."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from lab import Instance, Run, comes_true, host, playbook, restart

C1, C2 = (Instance(name, "host1", "net1", name) for name in ("c1", "c2"))
WWW, ON_WIRE, BEHIND_TUNNEL = "10.10.1.4", "10.10.1.200", "10.10.1.201"
RENAMED = {"name": "front", "renamed_from": "web"}


def play(name: str, *flags: str, fails: bool = False, **variables: Any) -> Run:
    run = playbook(name, "--inventory", str(Path(__file__).parents[1] / "inventory"), "-e", json.dumps(variables), *flags)
    assert bool(run.rc) == fails, run.text[-4000:]
    return run


def assert_attached() -> None:
    assert comes_true(lambda: C1.pings(ON_WIRE) and C1.pings(BEHIND_TUNNEL), 90)


def assert_detached() -> None:
    assert not host("host2").check_output("ip link show type vxlan; find /etc/systemd/system -name 'overlay-ovn-external-*'")
    assert "eth1" not in host("host2").check_output("ovs-vsctl show")
    assert host("host2").check_output("cat /proc/sys/net/ipv6/conf/eth1/disable_ipv6") == "0"


def test_machines_outside_ovn_are_reachable() -> None:
    assert_attached()


def test_a_nic_gets_its_own_mtu_and_gateway() -> None:
    assert comes_true(C2.addresses)
    for instance, mtu, gateway in ((C1, 1300, ON_WIRE), (C2, 1442, "10.10.1.1")):
        assert f"mtu {mtu} " in instance.output("ip link show eth0")
        assert f"via {gateway} " in instance.output("ip route show default")
    assert C1.pings("198.18.1.1", "-M do -s 1272") and not C2.pings("198.18.1.1")


def test_the_acl_log_names_rules_and_instances(tmp_path: Path) -> None:
    assert comes_true(lambda: C1.pings(WWW))
    assert host("outside").run(f"ping -c 1 -W 2 {WWW}").rc
    play(
        "acl_log.yml",
        ovn_acl_log_instances="www",
        ovn_acl_log_since="1h",
        ovn_acl_log_format="json",
        ovn_acl_log_file=str(tmp_path / "log"),
    )
    entries = json.loads((tmp_path / "log").read_text())["entries"]
    assert [
        (each["acl"], each["verdict"], each["source_instance"], each["destination_instance"]) for each in (entries[0], entries[-1])
    ] == [("web", "allow", "c1", "www"), (None, "reject", None, "www")]


def test_an_invalid_interface_fails_before_any_change() -> None:
    run = play("site.yml", fails=True, lab_interfaces=[{"chassis": "host2", "name": "missing"}])
    assert "ovn_networks[0].bridge_external_interfaces[0].name" in run.text and not any(run.changed.values())


def test_the_ports_survive_a_reboot() -> None:
    restart("host2")
    assert_attached()


def test_a_stopped_interface_is_drift() -> None:
    host("host2").check_output("ip link set eth1 down")
    assert "host2: the external interfaces" in play("drift.yml", fails=True).text
    assert "external-port-drift" in play("status.yml", fails=True).text
    assert play("site.yml").changed["host2"]
    assert_attached()
    assert "overlay.ovn.external_ports :" not in play("site.yml").text


def test_removing_the_ports_disconnecting_a_nic_and_renaming_the_acl() -> None:
    assert C2.pings("10.10.1.1")
    play("site.yml", lab_interfaces=[], lab_tunnels=[], lab_connected=False, lab_acl=RENAMED)
    assert_detached()
    assert comes_true(lambda: C1.pings(WWW), 60) and not C1.pings(ON_WIRE)
    assert C2.addresses() and not C2.pings("10.10.1.1")


def test_teardown_restores_the_host() -> None:
    assert play("site.yml", "--check", "--diff", lab_acl=RENAMED).changed["host2"]
    assert_detached()
    play("site.yml", "--tags", "networks", lab_acl=RENAMED)
    assert_attached()
    play("teardown.yml", "-e", "ovn_teardown_confirm=true", lab_acl=RENAMED)
    assert_detached()
