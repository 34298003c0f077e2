# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order in which a running cluster switches to TLS, and the data from which it is rebuilt."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.listeners import OWNER
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.plans import cluster_plan, cluster_rebuild

from .test_plan import ADDRESSES, HOSTS, NOTHING, OTHER, counted, member, stopped

pytestmark = pytest.mark.once


def results(*looks: dict | None, scheme: str = "tcp") -> list[dict]:
    """Both databases are alike."""

    def moved(server: dict, port: str) -> dict:
        return {**server, "address": server["address"].replace("6643", port).replace("tcp", scheme)}

    def databases(look: dict) -> list[dict]:
        return [
            {
                "name": name,
                "remotes": [],
                "connections": [],
                **moved(look, port),
                "servers": [moved(each, port) for each in look["servers"]],
            }
            for name, port in (("OVN_Northbound", "6643"), ("OVN_Southbound", "6644"))
        ]

    return [
        {"item": host, **({"databases": databases(look), "behind": ["ovn-northd"], "sources": []} if look else {"unreachable": True})}
        for host, look in zip(HOSTS, looks)
    ]


def test_members_change_to_tls_one_by_one_and_the_leader_last():
    plan = cluster_plan(results(*map(member, HOSTS)), ADDRESSES, HOSTS, True)
    assert not plan["faults"] and not plan["moves"]
    assert [each["host"] for each in plan["rejoins"]] == [each["host"] for each in plan["restarts"]] == ["host2", "host3", "host1"]
    assert plan["rejoins"][1]["databases"][0]["remotes"] == ["tcp:198.18.0.11:6643", "ssl:198.18.0.12:6643"]


def test_a_change_interrupted_after_a_member_left_is_resumed():
    two = counted("host1", "host3")
    plan = cluster_plan(results(member("host1", two), NOTHING, member("host3", two)), ADDRESSES, HOSTS, True)
    assert not plan["faults"] and plan["steps"]["host2"][0]["address"] == "tcp:198.18.0.12:6643"


def test_a_host_whose_lost_server_was_removed_joins_in_a_limited_run():
    """This is the state in the middle of that run, and the other members' firewalls admit the host."""
    two = counted("host1", "host2")
    seen = results(member("host1", two), member("host2", two), NOTHING, scheme="ssl")
    assert not cluster_plan([{**each, "admitted": list(ADDRESSES.values())} for each in seen], ADDRESSES, HOSTS[2:], True)["faults"]


@pytest.mark.parametrize(
    ("scheme", "tls", "third", "running", "said"),
    [
        ("tcp", True, None, HOSTS[:2], "this run does not reach host3"),
        ("ssl", True, NOTHING, HOSTS[2:], "the firewalls of host1 and host2"),
        ("ssl", False, NOTHING, HOSTS, "host3 cannot join over plain TCP"),
    ],
)
def test_a_change_that_would_split_the_cluster_is_rejected(scheme, tls, third, running, said):
    two = counted("host1", "host2")
    assert (
        said in cluster_plan(results(member("host1", two), member("host2", two), third, scheme=scheme), ADDRESSES, running, tls)["faults"]
    )


def test_unmanaged_listeners_are_kept_and_a_removed_role_is_restored():
    rows = [
        {"target": target, "owner": owner, "role": "", "inactivity_probe": 60000}
        for target, owner in (("pssl:6642:0.0.0.0", OWNER), ("pssl:6642:198.18.0.11", OWNER), ("ptcp:7000", None))
    ]
    plan = cluster_plan(results(member("host1", connections=rows), member("host2"), member("host3")), ADDRESSES, HOSTS, True)
    assert "ptcp:7000 allows access" in plan["faults"]
    assert [(each["state"], each["target"], each["role"]) for each in plan["listeners"] if each["name"] == "OVN_Southbound"] == [
        ("absent", "pssl:6642:0.0.0.0", ""),
        ("absent", "pssl:6642:198.18.0.11", ""),
        ("present", "pssl:6642:0.0.0.0", "ovn-controller"),
        ("present", "pssl:16642:0.0.0.0", ""),
    ]


def test_a_later_term_beats_a_longer_log():
    """Entries that a partitioned leader wrote were never acknowledged."""
    cut_off, later = stopped("host1", log_end={"term": 3, "index": 90}), stopped("host2", log_end={"term": 4, "index": 80})
    assert [each["host"] for each in cluster_rebuild(results(cut_off, later))["sources"]] == ["host2", "host2"]
    assert "same cluster" in cluster_rebuild(results(cut_off, {**later, "cluster_id": OTHER}))["faults"]
    assert "cannot reach host3" in cluster_rebuild(results(cut_off, later, None))["faults"]
    assert "nothing to recover" in cluster_rebuild(results(*map(member, HOSTS)))["faults"]


def test_the_last_backup_is_the_newest_complete_one_of_any_host():
    def files(*names: str) -> list[dict]:
        return [{"path": f"/b/{name}/ovn{short}_db.db"} for name in names for short in ("nb", "sb")]

    backups = {"host1": files("20260101T000000Z", "mine", ".new", "20260103T000000Z")[:-1], "host2": files("20260102T000000Z")}
    source = cluster_rebuild(results(NOTHING, NOTHING), backups, "last")["sources"][0]
    assert (source["host"], source["src"]) == ("host2", "/b/20260102T000000Z/ovnnb_db.db")
    assert "mine, 20260102T000000Z, 20260101T000000Z." in cluster_rebuild(results(NOTHING), backups, "")["faults"]


def test_disabling_rbac_recreates_only_the_chassis_listener():
    rows = [
        {"target": f"pssl:{port}:0.0.0.0", "owner": OWNER, "role": role, "inactivity_probe": 60000}
        for port, role in ((6642, "ovn-controller"), (16642, ""))
    ]
    seen = results(*(member(host, connections=rows) for host in HOSTS), scheme="ssl")
    for rbac, expected in ((True, []), (False, [("absent", "ovn-controller"), ("present", "")])):
        listeners = cluster_plan(seen, ADDRESSES, HOSTS, True, rbac=rbac)["listeners"]
        assert [(each["state"], each["role"]) for each in listeners if each["name"] == "OVN_Southbound"] == expected


def test_an_interrupted_restore_must_be_repeated():
    seen = results(NOTHING, stopped("host2"), NOTHING)
    seen[1]["configuration"] = {"interrupted_restore": "nightly"}
    faults = cluster_plan(seen, ADDRESSES, HOSTS)["faults"]
    assert "ovn_restore_backup=nightly" in faults and "central_recover" not in faults


@pytest.mark.parametrize(("scheme", "transport"), [("ssl", "tls"), ("tcp", "tcp")])
def test_the_transport_changes_only_if_ovn_tls_is_set(scheme, transport):
    seen = [{**each, "configuration": {"transport": transport, "root": True}} for each in results(*map(member, HOSTS), scheme=scheme)]
    assert cluster_plan(seen, ADDRESSES, HOSTS, transport != "tls", keep_transport=True)["faults"].startswith("ovn_tls:")
    assert not cluster_plan(seen, ADDRESSES, HOSTS, transport == "tls", keep_transport=True)["faults"]
    assert not cluster_plan(seen, ADDRESSES, HOSTS, transport != "tls")["faults"]
