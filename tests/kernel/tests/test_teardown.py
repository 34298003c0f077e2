# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""After the teardown playbook, the hosts have what their administrator made, and nothing of the collection."""

import json

import pytest
from conftest import link, output, run


@pytest.mark.parametrize("host", ["host1", "host2"])
def test_no_row_interface_or_unit_is_left(host):
    """The bridges in ovn_ovs_bridges stay, because other software may have ports on them."""
    rows = output(host, "ovsdb-client dump unix:/run/openvswitch/db.sock Open_vSwitch").splitlines()
    assert not [row for row in rows if "overlay_" in row and "br-bond" not in row]
    assert "overlay.ovn" not in output(host, "ip -json -details link show")
    # The databases keep running, and so do their backups.
    assert "overlay-ovn-" not in output(host, "ls -R /etc/systemd/system | grep -v ^overlay-ovn-backup")
    assert "ovn-localnet-port" not in output(host, "ovs-vsctl --bare --columns=external_ids list port")
    assert not output(host, "ovs-vsctl --if-exists get Open_vSwitch . external_ids:ovn-bridge-mappings").strip('"\n')


def test_the_bond_is_released_with_its_settings():
    bond = link("host1", "bond0")
    assert "UP" in bond["flags"] and "master" not in bond
    assert output("host1", "cat /proc/sys/net/ipv6/conf/bond0/disable_ipv6").strip() == "0"


def test_the_vlan_interface_is_deleted():
    assert run("host1", "ip link show dev eth4.100").returncode != 0


def test_the_linux_bridge_keeps_its_port_and_address():
    assert [port["ifname"] for port in json.loads(output("host1", "ip -json link show master br0"))] == ["eth5"]
    assert run("host2", "ip netns exec outside ping -n -c 3 -W 3 198.18.5.2").returncode == 0
