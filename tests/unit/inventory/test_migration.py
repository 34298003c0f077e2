# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps of a live migration, and the changes that would disconnect the virtual machine."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.inventory import nics
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.faults import inventory_faults

HOSTS = {"a": "A", "b": "B", "c": "C"}
NETWORKS = [{"name": "net1"}]
PORT = "overlay-net1-instance-vm-eth0"


def machine(hosts: str, **nic: Any) -> dict[str, Any]:
    return {"name": "vm", **dict(zip(("host", "migrate_to"), hosts)), "nics": [{"network": "net1", "type": "tap", **nic}]}


def stored(hosts: str) -> dict[str, Any]:
    return {
        "document": {
            "network_nics": [{"network": "net1", "instance": "vm", **dict(zip(("requested_chassis", "migrate_to"), hosts.upper()))}]
        }
    }


@pytest.mark.parametrize(
    ("before", "desired", "runs_on", "reached", "after", "detached"),
    [
        ("a", "ab", "a", "abc", "ab", ""),
        ("ab", "ab", "b", "abc", "ab", ""),
        ("ab", "b", "b", "abc", "b", "a"),
        ("ab", "a", "a", "abc", "a", "b"),
        ("ab", "ba", "b", "abc", "ba", ""),
        ("ab", "ac", "a", "abc", "ac", "b"),
        ("ab", "b", "b", "b", "b", ""),
        ("ab", "a", "", "abc", "a", "b"),
        # The rest are refused.
        ("ab", "b", "a", "abc", "ab", ""),
        ("ab", "a", "b", "abc", "ab", ""),
        ("ab", "a", "ab", "abc", "ab", ""),
        ("ab", "a", "b", "a", "ab", ""),
        ("ab", "b", "a", "b", "ab", ""),
        ("ab", "ba", "a", "abc", "ab", ""),
        ("a", "ba", "a", "abc", "a", ""),
        ("a", "ab", "a", "a", "a", ""),
    ],
)
def test_transitions(before: str, desired: str, runs_on: str, reached: str, after: str, detached: str) -> None:
    every, places = nics.instance_nics([machine(desired)], NETWORKS, HOSTS, None, stored(before)), nics.nic_places(stored(before), NETWORKS)
    assert set(nics.nics_to_attach(every, [{"lsp": PORT, "hwaddr": "", "mtu": 1442}], False)) == set(desired)
    assert set(nics.hosts_of_nics(every, places, [{"host": host, "system_id": name} for host, name in HOSTS.items()])) == {
        *before,
        *desired,
    }
    results = {
        host: {
            "chassis": HOSTS[host],
            "others": [PORT] * (host in before and host not in desired),
            "open" if host in desired else "busy": [PORT] * (host in runs_on),
        }
        for host in reached
    }
    moves = nics.nics_that_moved(every, results, places)
    (port,) = moves["moving"] or nics.nic_ports(every, places, HOSTS, reached, False)
    assert port["requested_chassis"] + port.get("migrate_to", "") == after.upper()
    assert "".join(host for host, gone in moves["hosts"].items() if gone) == detached
    assert bool(moves.get("blocked") or any(moves["busy"].values())) == (after != desired)


def test_deletion_and_evacuation_cover_both_hosts() -> None:
    halves = nics.host_halves(nics.instance_nics([machine("a")], NETWORKS, HOSTS, "absent", stored("ab")))
    assert [host for host, half in halves.items() if half["absent"]] == ["a", "b"]
    assert all(half["own"][0]["require_unused"] for half in halves.values())
    assert [nics.instances_on(stored("ab")["document"], [name]) for name in "ABC"] == [["vm"], ["vm"], []]


@pytest.mark.parametrize("instance", [machine("aa"), machine("az"), machine("ab", type="veth", netns="vm"), machine("ab", nested="eth1")])
def test_invalid_migrations(instance: dict[str, Any]) -> None:
    faults = inventory_faults({"ovn_networks": NETWORKS, "ovn_instances": [instance]}, list(HOSTS), [], [], True)
    assert [fault.path for fault in faults] == ["ovn_instances[0].migrate_to"]
