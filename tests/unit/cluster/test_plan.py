# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who founds a cluster and who joins it, from what is on the hosts; and what is refused before anything is written."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.plan import cluster_plan

pytestmark = pytest.mark.once
HOSTS = ("host1", "host2", "host3")
ADDRESSES = {host: f"198.18.0.1{host[-1]}" for host in HOSTS}
NOTHING = {"model": "absent", "has_rows": None, "running": False, "cluster_id": "", "server_id": "", "address": "", "status": None,
           "role": None, "term": None, "leader": None, "servers": []}
FRESH = {**NOTHING, "model": "standalone", "has_rows": False, "running": True}
ROWS = {**FRESH, "has_rows": True}
STRANGER = {"id": "dddd", "address": "tcp:198.18.0.14:6643", "connected": False}
ONE, OTHER = "11111111-0000-0000-0000-000000000000", "22222222-0000-0000-0000-000000000000"


def address(host: str, port: int = 6643) -> str:
    return f"tcp:{ADDRESSES[host]}:{port}"


def server_id(host: str) -> str:
    return f"aaa{host[-1]}0000-0000-0000-0000-000000000000"


def counted(*hosts: str) -> list[dict]:
    return [{"id": server_id(host)[:4], "address": address(host), "connected": True} for host in hosts]


def member(host: str, servers: list[dict] | None = None, **others) -> dict:
    """A working member of a cluster that host1 leads."""
    return {**NOTHING, "model": "clustered", "running": True, "cluster_id": ONE, "server_id": server_id(host), "address": address(host),
            "status": "cluster member", "role": "leader" if host == "host1" else "follower", "term": 3, "leader": "aaa1",
            "servers": counted(*HOSTS) if servers is None else servers, **others}


def stopped(host: str, **others) -> dict:
    return member(host, [], running=False, status=None, role=None, term=None, leader=None, **others)


def plan(*looks: dict | None, running: tuple[str, ...] = HOSTS) -> tuple[str, dict[str, dict]]:
    """What is said of the northbound database, and its step on each host; the southbound one is the same everywhere."""
    south = {"name": "OVN_Southbound", **FRESH}
    everything = {host: look and {"databases": [{"name": "OVN_Northbound", **look}, south]} for host, look in zip(HOSTS, looks)}
    faults, steps = cluster_plan(everything, ADDRESSES, list(running))
    still = {"action": "", "ghosts": []}
    north = {host: next((step for step in its if step["name"] == "OVN_Northbound"), still) for host, its in steps.items()}
    return " ".join(fault.message for fault in faults if fault.path == "OVN_Northbound"), north


def actions(*looks: dict | None, **options) -> list[str]:
    faults, steps = plan(*looks, **options)
    assert not faults
    return [steps[host]["action"] for host in HOSTS]


def test_bare_hosts_and_freshly_installed_ones_begin_with_one_of_them():
    assert actions(NOTHING, FRESH, NOTHING) == ["found", "join", "join"]


def test_the_host_with_rows_begins_whatever_its_place():
    assert actions(FRESH, NOTHING, ROWS) == ["join", "join", "found"]


def test_members_have_nothing_to_do():
    assert actions(*map(member, HOSTS)) == ["", "", ""]
    assert actions(*map(stopped, HOSTS)) == ["", "", ""], "their servers are only started"


def test_others_join_the_members_and_no_other_cluster():
    _faults, steps = plan(FRESH, member("host2", counted("host2"), role="leader", leader="aaa2"), NOTHING)
    assert [steps[host]["action"] for host in HOSTS] == ["join", "", "join"]
    assert steps["host1"]["cluster_id"] == ONE and steps["host1"]["remotes"] == [address("host2")]


def test_a_member_that_lost_its_file_is_forgotten_before_it_joins():
    faults, steps = plan(member("host1"), member("host2"), NOTHING)
    assert not faults and steps["host3"]["action"] == "join" and steps["host3"]["ghosts"] == ["aaa3"]
    assert steps["host3"]["member"] in ("host1", "host2")


def test_a_server_that_came_back_as_another_leaves_no_second_one_behind():
    servers = [*counted(*HOSTS), {"id": "bbbb", "address": address("host3"), "connected": False}]
    faults, steps = plan(member("host1", servers), member("host2", servers), member("host3", servers))
    assert not faults and steps["host3"] == {**steps["host3"], "action": "", "ghosts": ["bbbb"]}


def test_a_file_of_a_server_that_was_removed_is_discarded():
    servers = counted("host1", "host2")
    faults, steps = plan(member("host1", servers), member("host2", servers), stopped("host3"))
    assert not faults and (steps["host3"]["action"], steps["host3"]["discard"]) == ("join", server_id("host3"))


def test_a_file_that_is_spoilt_is_discarded_only_while_others_lead():
    step = plan(member("host1"), member("host2"), stopped("host3", spoilt=True))[1]["host3"]
    assert (step["action"], step["discard"], step["ghosts"]) == ("join", server_id("host3"), ["aaa3"])
    assert actions(stopped("host1"), stopped("host2"), stopped("host3", spoilt=True)) == ["", "", ""]


def test_where_most_files_are_spoilt_nobody_waits_for_a_leader():
    faults, _steps = plan(stopped("host1"), stopped("host2", spoilt=True), stopped("host3", spoilt=True))
    assert "host2 and host3" in faults and "central_recover" in faults


def test_who_was_never_let_in_is_no_member():
    """The run ended between the two files; then the founder's disk was lost."""
    faults, steps = plan(NOTHING, stopped("host2", cluster_id=""), NOTHING)
    assert not faults and steps["host1"]["action"] == "found"
    assert (steps["host2"]["action"], steps["host2"]["discard"]) == ("join", server_id("host2"))


def test_a_limit_changes_nobody_else_and_begins_no_second_cluster():
    assert actions(member("host1", counted("host1")), FRESH, FRESH, running=("host2",)) == ["", "join", ""]
    assert "bootstrapped on host1" in plan(FRESH, FRESH, FRESH, running=("host2",))[0]


def test_a_host_that_is_down_keeps_no_cluster_from_working_but_none_from_being_made():
    faults, steps = plan(member("host1"), member("host2"), None)
    assert not faults and [(steps[host]["action"], steps[host]["ghosts"]) for host in HOSTS] == [("", [])] * 3, "nobody forgets its server"
    assert "host3 cannot be reached" in plan(FRESH, FRESH, None)[0]


@pytest.mark.parametrize(("looks", "said"), [
    ((member("host1"), member("host2", cluster_id=OTHER), NOTHING), f"there are 2 clusters: {ONE} on host1; {OTHER} on host2"),
    ((member("host1", counted("host1")), member("host2", counted("host2"), cluster_id=OTHER, leader="aaa2"), NOTHING), "there are 2"),
    (tuple(member(host, model="absent") for host in HOSTS), "central_restore"),
    ((ROWS, ROWS, NOTHING), "host1 and host2 each have"),
    ((member("host1"), member("host2"), ROWS), "host3 has a standalone database"),
    ((member("host1", [], leader="", role="candidate"), member("host2", [], leader="", role="follower"), FRESH), "host3 cannot join"),
    ((member("host1"), member("host2", server_id=server_id("host1")), NOTHING), "same server ID"),
    ((member("host1"), member("host2", address="tcp:198.18.0.99:6643"), NOTHING), "is known as tcp:198.18.0.99:6643"),
    ((member("host1"), {**NOTHING, "model": "damaged"}, NOTHING), "host2 is corrupt"),
    ((member("host1", [*counted(*HOSTS), STRANGER]), member("host2"), member("host3")),
     "central_remove playbook with -e ovn_hosts=198.18.0.14"),
])
def test_dangerous_states_are_refused(looks, said):
    assert said in plan(*looks)[0]


def moved(host: str, **others) -> dict:
    """A member that the cluster knows at an address in another subnet."""
    servers = [{**each, "address": each["address"].replace(".0.", ".9."), "connected": not others} for each in counted(*HOSTS)]
    return member(host, servers, address=address(host).replace(".0.", ".9."), **others)


DAMAGED = {**NOTHING, "model": "damaged"}


@pytest.mark.parametrize(("looks", "remedy"), [
    ([moved(host, leader="") for host in HOSTS], "central_recover"),
    ([member("host1", leader=""), moved("host2", leader=""), moved("host3", leader="")], "central_recover"),
    ([moved("host1", leader=""), None, None], "central_recover"),
    ([moved(host) for host in HOSTS], "one member at a time"),
    ([stopped("host1"), DAMAGED, DAMAGED], "central_recover"),
    ([DAMAGED] * 3, "central_restore"),
])
def test_a_member_keeps_its_file_unless_the_others_have_a_quorum(looks, remedy):
    message = plan(*looks)[0]
    assert remedy in message
    assert "rejoin" not in message and "-e ovn_hosts" not in message


@pytest.mark.parametrize("third", [moved("host3", leader=""), DAMAGED])
def test_a_minority_may_give_up_its_file(third):
    assert "file away" in plan(member("host1"), member("host2"), third)[0]


def test_one_host_stands_alone_unless_its_cluster_has_others():
    def alone(look: dict) -> tuple[list, dict]:
        south = {"name": "OVN_Southbound", **FRESH}
        return cluster_plan({"host1": {"databases": [{"name": "OVN_Northbound", **look}, south]}}, {"host1": ADDRESSES["host1"]}, ["host1"])

    assert alone(FRESH) == ([], {"host1": []}) == alone(NOTHING) == alone(ROWS)
    assert "is in a cluster with" in alone(member("host1"))[0][0].message
