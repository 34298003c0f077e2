# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Bridges, ports and bonds that the openvswitch.openvswitch collection created stay unchanged (guide_openvswitch.rst)."""

from __future__ import annotations

import subprocess

import pytest

# The ovs-vsctl commands that its modules run for bridges and ports.
THEIRS = """
add-br br-ex -- set Bridge br-ex datapath_type=netdev
set-fail-mode br-ex secure
br-set-external-id br-ex bridge-id br-ex
add-port br-ex eth2 tag=10 -- set Interface eth2 mtu_request=1400
set port eth2 external_ids:note=x
add-port br-ex probe0 -- set Interface probe0 type=internal external_ids:iface-id=probe
add-bond br-ex bond1 eth4 eth5 bond_mode=active-backup lacp=active bond_updelay=100
set port bond1 other_config:bond-miimon-interval="100"
add-br br-int -- set Bridge br-int datapath_type=netdev fail_mode=secure other_config:disable-in-band=true
set Open_vSwitch . external_ids:system-id=host1 external_ids:hostname=host1 external_ids:ovn-encap-type=geneve
set Open_vSwitch . external_ids:ovn-bridge=br-int external_ids:ovn-encap-ip=198.18.0.11 external_ids:ovn-remote={remote}
set Open_vSwitch . external_ids:ovn-bridge-mappings=physnet1:br-ex other_config:max-idle=50000
"""
OURS = (
    ("bridge", {"name": "br-ex", "datapath_type": "netdev", "fail_mode": "secure", "external_ids": {"bridge-id": "br-ex"}}),
    ("port", {"bridge": "br-ex", "name": "eth2", "tag": 10, "mtu_request": 1400, "external_ids": {"note": "x"}}),
    ("port", {"bridge": "br-ex", "name": "probe0", "type": "internal", "interface_external_ids": {"iface-id": "probe"}}),
    (
        "bond",
        {
            "bridge": "br-ex",
            "name": "bond1",
            "interfaces": ["eth4", "eth5"],
            "bond_mode": "active-backup",
            "lacp": "active",
            "bond_updelay": 100,
            "other_config": {"bond-miimon-interval": 100},
        },
    ),
    ("mapping", {"network": "physnet1", "bridge": "br-ex"}),
    ("chassis", {"system_id": "host1", "encap_ip": ["198.18.0.11"], "other_config": {"max-idle": 50000}}),
)


@pytest.fixture
def theirs(host, southbound):
    for card in ("eth2", "eth4", "eth5"):
        host.card(card)
    for line in THEIRS.format(remote=southbound.endpoint).strip().splitlines():
        subprocess.run(["ovs-vsctl", f"--db={host.server.endpoint}", *line.split()], check=True)
    return host


def test_rows_of_the_other_collection_are_accepted_unchanged(theirs):
    for task, options in OURS:
        result = theirs.run(task, **options)
        assert not result["changed"], result["diff"]


def test_rows_of_the_other_collection_are_deleted_by_name(theirs):
    for task, name in (("port", "eth2"), ("bond", "bond1"), ("bridge", "br-ex")):
        assert theirs.run(task, name=name, state="absent")["changed"]
    assert theirs.names("Bridge") == {"br-int"}
