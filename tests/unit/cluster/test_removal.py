# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Working and dead central hosts can be removed, and no cluster loses its leader or its data."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.removal import cluster_removal

pytestmark = pytest.mark.once
HOSTS = ("host1", "host2", "host3")
ADDRESSES = {host: f"198.18.0.1{host[-1]}" for host in HOSTS}


def look(host: str, down: tuple[str, ...] = (), leader: str = "aaa1", more: tuple[str, ...] = ()) -> dict:
    """Return a member's view of both clusters, which host1 leads."""
    addresses = {**ADDRESSES, **{each: f"198.18.0.1{each[-1]}" for each in more}}
    return {
        "databases": [
            {
                "name": name,
                "model": "clustered",
                "status": "cluster member",
                "role": "leader" if leader == f"aaa{host[-1]}" else "follower",
                "term": 3,
                "leader": leader,
                "cluster_id": "1111",
                "server_id": f"aaa{host[-1]}0000",
                "servers": [
                    {"id": f"aaa{each[-1]}", "address": f"tcp:{address}:{port}", "connected": each not in down}
                    for each, address in addresses.items()
                ],
            }
            for name, port in {"OVN_Northbound": 6643, "OVN_Southbound": 6644}.items()
        ]
    }


def removed(looks: tuple, *asked: str) -> tuple[str, list[str], list[tuple[str, str]]]:
    """Return the errors, the removed hosts, and each removed server with the member that removes it. Both databases must agree."""
    faults, hosts, steps = cluster_removal(dict(zip(HOSTS, looks)), ADDRESSES, list(asked))
    north, south = (
        [(each["server_id"], each["member"]) for each in steps if each["name"] == name] for name in ("OVN_Northbound", "OVN_Southbound")
    )
    assert north == south
    return " ".join(fault.message for fault in faults), hosts, north


def test_a_host_is_removed_whether_or_not_it_is_reachable():
    assert removed(tuple(map(look, HOSTS)), "host3") == ("", ["host3"], [("aaa3", "host1")])
    assert removed((look("host1", ("host3",)), look("host2", ("host3",)), None), "host3") == ("", ["host3"], [("aaa3", "host1")])


def test_a_host_missing_from_the_inventory_is_removed_by_address():
    looks = tuple(look(host, ("host4",), more=("host4",)) for host in HOSTS)
    assert removed(looks, "198.18.0.14") == ("", [], [("aaa4", "host1")])


def test_dead_members_are_removed_first_and_the_leader_last():
    assert removed((look("host1", ("host3",)), look("host2", ("host3",)), None), "host1", "host3") == (
        "",
        ["host1", "host3"],
        [("aaa3", "host2"), ("aaa1", "host2")],
    )


def test_removal_is_idempotent():
    looks = tuple(look(host) for host in HOSTS)
    for each in looks:
        for database in each["databases"]:
            database["servers"].pop()
    assert removed(looks, "host3") == ("", ["host3"], [])


def own(**more) -> dict:
    """Return the state of a host that has its own databases."""
    return {
        "databases": [
            {**each, "model": "standalone", "has_rows": True, "status": None, "leader": None, "cluster_id": None, "servers": [], **more}
            for each in look("host3")["databases"]
        ]
    }


@pytest.mark.parametrize(
    ("looks", "asked", "said"),
    [
        ((look("host1"), look("host2"), own()), ("host3",), "host3 has data"),
        ((look("host1"), look("host2"), own(model="clustered", cluster_id="2222")), ("host3",), "would delete that data"),
        ((look("host1"), look("host2"), own(model="clustered", cluster_id="1111")), ("host1",), "1 of the 2"),
        (tuple(map(look, HOSTS)), (), "ovn_hosts=HOST"),
        (tuple(map(look, HOSTS)), ("host9",), "host9"),
        (tuple(map(look, HOSTS)), HOSTS, "ovn_teardown_central"),
        ((look("host1", ("host2", "host3"), leader=""), None, None), ("host3",), "central_recover"),
        ((look("host1", ("host4", "host5"), more=("host4", "host5")), look("host2"), look("host3")), ("host2", "host3"), "1 of the 3"),
    ],
)
def test_a_removal_that_would_lose_data_or_the_leader_is_rejected(looks, asked, said):
    assert said in removed(looks, *asked)[0]


def test_a_dead_host_with_an_unknown_address_must_be_given_by_address():
    """Otherwise its servers would silently remain members."""
    faults, _hosts, _steps = cluster_removal(dict(zip(HOSTS, (look("host1"), look("host2"), None))), {**ADDRESSES, "host3": ""}, ["host3"])
    assert "host3 is unreachable" in faults[0].message
    assert "198.18.0.13" in faults[0].message
