# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Permanently deleted instances leave nothing behind."""

from __future__ import annotations

import json
from pathlib import Path

from lab import host, playbook, rows, variables

INVENTORY = Path(__file__).parents[2] / "inventory"


def test_nothing_is_left_of_them() -> None:
    gone = [{**each, "state": "absent"} for each in variables(INVENTORY)["ovn_instances"] if each["host"] == "host4"]
    told = {"ovn_instances": gone, "ovn_only": [each["name"] for each in gone]}
    run = playbook("instances.yml", "--inventory", str(INVENTORY), "-e", json.dumps(told))
    assert run.rc == 0, run.text[-4000:]
    assert {row["name"] for row in rows("ovn-nbctl", "logical_switch_port", "name", where="type='\"\"'")} == {
        "overlay-net1-instance-p-eth0"
    }
    left = (
        "ovs-vsctl list Interface | grep iface-id; ls /etc/systemd/system | grep overlay-ovn | grep -v underlay-firewall; "
        "ip -oneline link | grep -E 'tap|vnet|-host|netns web'"
    )
    assert not host("host4").run(left).stdout
