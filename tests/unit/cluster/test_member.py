# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Three hosts on this machine, each with a folder of its own: real servers become a cluster, lose a member and get it back."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster import info
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.files import read_log, write_log
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.site import Site
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, Refused
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.election_timer import timer_changes
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.rebuild import recovery

from ...support.servers import SCHEMAS
from ..features.interconnect.conftest import eventually
from .conftest import NAME, ROW


def test_a_database_with_rows_becomes_a_cluster_that_survives_a_lost_disk(hosts, schema_root):
    first, second, third = hosts
    subprocess.run(["ovsdb-tool", "create", first.file, schema_root / SCHEMAS[NAME]], check=True)
    first.start()
    first.run(["ovn-nbctl", "ls-add", "kept"])
    row = first.run(ROW)
    assert first.look(rows=True)[0]["has_rows"] and first.look()[1] == []
    with pytest.raises(Refused, match="standalone database with data"):
        first.member(address=first.address, remotes=[second.address])

    assert first.member(check=True, address=first.address)["changed"] and first.run(ROW) == row, "a check run writes nothing"
    founded = first.member(address=first.address, election_timer=1000)
    assert founded["changed"] and Path(founded["backup"]).exists() and first.process.wait(10) == 0, "the server has ended in good order"
    first.start()
    assert not first.member(address=first.address)["changed"]
    cluster = first.look()[0]["cluster_id"]

    for host in (second, third):
        assert host.member(address=host.address, remotes=[first.address], cluster_id=cluster)["changed"]
        host.start()
        assert host.look()[0]["status"] == "cluster member"
        assert host.run(ROW) == row, "the row has kept its UUID"
    assert [len(host.look()[0]["servers"]) for host in hosts] == [3, 3, 3]

    lost = third.look()[0]["server_id"]
    third.stop()
    third.file.unlink()
    eventually(lambda: any("no connection to the server" in finding for finding in first.look()[1]))
    assert second.member(state="absent", server_id=lost)["changed"] and not second.member(state="absent", server_id=lost)["changed"]
    assert third.member(address=third.address, remotes=[first.address, second.address], cluster_id=cluster)["changed"]
    third.start()
    found, findings = third.look()
    assert found["status"] == "cluster member" and found["server_id"] != lost and len(found["servers"]) == 3 and findings == []

    leads, *others = sorted(hosts, key=lambda host: host.look()[0]["role"] != "leader")
    assert others[0].member(state="absent", server_id=leads.look()[0]["server_id"])["changed"], "also who leads can go"
    assert [len(host.look()[0]["servers"]) for host in others] == [2, 2] and others[1].run(ROW) == row


def test_a_founding_that_is_killed_loses_no_row(hosts, schema_root, tmp_path, monkeypatch):
    """The next run would find nothing, and found an empty cluster."""
    first = hosts[0]
    subprocess.run(["ovsdb-tool", "create", first.file, schema_root / SCHEMAS[NAME]], check=True)
    first.start()
    first.run(["ovn-nbctl", "ls-add", "kept"])
    row, killer = first.run(ROW), tmp_path / "ovsdb-tool"
    killer.write_text("#!/bin/sh\nkill -9 $PPID\n")
    killer.chmod(0o755)
    with monkeypatch.context() as patched:
        patched.setenv("PATH", str(tmp_path), prepend=":")
        child = os.fork()
        if not child:
            first.member(address=first.address)
            os._exit(0)
        assert os.waitpid(child, 0)[1] == signal.SIGKILL
    assert first.process.wait(10) == 0 and first.look(rows=True)[0]["has_rows"]
    assert first.member(address=first.address, election_timer=1000)["changed"]
    first.start()
    assert first.look()[0]["status"] == "cluster member" and first.run(ROW) == row


def test_of_a_cluster_that_lost_most_of_its_servers_the_rows_begin_another_one(members):
    """Clients would refuse it, if its log were shorter than the one that they have seen."""
    leader = members[0]
    row, before = leader.run(ROW), leader.look(logs=True)[0]
    assert before["log_end"] == {"term": before["term"], "index": before["index"]}
    with pytest.raises(Refused, match="has other servers"):
        leader.member(state="standalone")
    for host in members:
        host.stop()
    assert [leader.member(check, state="standalone", force=True)["changed"] for check in (True, False, True, False)] == [True, True, False, False]
    leader.member(address=leader.address, election_timer=1000)
    leader.start()
    found = leader.look()[0]
    assert found["cluster_id"] != before["cluster_id"] and found["index"] > before["index"] and leader.run(ROW) == row
    subprocess.run(["ovsdb-tool", "check-cluster", leader.file], check=True, timeout=20)


@pytest.mark.parametrize("place", [0, 1], ids=["leader", "follower"])
def test_a_server_that_is_left_alone_is_recovered_though_it_still_names_a_leader(members, place):
    """Else one database begins anew, and the other one stays without a quorum."""
    def sources(look: dict) -> list[str]:
        return [each["host"] for each in recovery([Site(NAME, {"left": look}, {}, [])])[1]]

    def until(connected: int) -> dict:
        deadline = time.monotonic() + 20
        while True:
            look = left.look(logs=True, wait_timeout=0)[0]
            if sum(each["connected"] for each in look["servers"]) == connected:
                return look
            assert time.monotonic() < deadline
            time.sleep(0.05)

    left = members.pop(place)
    until(3)
    whole = left.look(logs=True)[0]
    assert not sources(whole)
    for host in members:
        host.stop()
    # It says so for a second or two, which a busy machine may let pass.
    assert sources({**until(1), "status": whole["status"], "leader": whole["leader"]}) == ["left"]


def test_what_a_later_leader_has_taken_back_is_not_recovered(members):
    """It stays in the file, before the entry that has its place. And the power fails while the next is written."""
    leader = members[0]
    row = leader.run(ROW)
    leader.run(["ovn-nbctl", "--no-leader-only", "ls-add", "never"])
    leader.stop()
    log = read_log(leader.file)
    write_log(leader.file, [*log, {"term": log[-1]["term"] + 1, "index": next(each["index"] for each in log if "never" in str(each.get("data")))}])
    leader.file.write_bytes(leader.file.read_bytes() + b"OVSDB CLUSTER 4 0\n\0\0\0\0")
    leader.member(state="standalone", force=True)
    leader.start()
    assert leader.run(ROW) == row


# What follows the last entry of a log, by its index and term.
FULL_DISK = "a full disk had no room for an entry, and enough for the note that it is committed"
WRONG_LEADER = "a leader that lacked what was committed has put its own there"
ENDS = {
    FULL_DISK: lambda at, _term: [{"commit_index": at + 1}],
    "or for the next entry": lambda at, term: [{"index": at + 2, "term": term}],
    WRONG_LEADER: lambda at, term: [{"commit_index": at}, {"index": at - 1, "term": term + 1}],
    "less is committed than was": lambda at, _term: [{"commit_index": at}, {"commit_index": at - 1}],
    "a leader has taken back what was not committed": lambda at, term: [{"commit_index": at - 1}, {"index": at, "term": term + 1}],
    "all is committed": lambda at, _term: [{"commit_index": at}],
}


def test_a_file_is_called_spoilt_where_no_server_starts_with_it(members):
    """Else site.yml tries to start that server for ever, or puts a good file aside."""
    for host in members:
        host.stop()
        assert not host.look(wait_timeout=0)[0]["spoilt"]
    host, told, refused = members[0], {}, {}
    log = read_log(host.file)
    for what, end in ENDS.items():
        write_log(host.file, [*log, *end(log[-1]["index"], log[-1]["term"])])
        told[what] = host.look(wait_timeout=0)[0]["spoilt"]
        started = subprocess.run(["ovsdb-server", f"--unixctl={host.folder}/tried", "--run=true", host.file], capture_output=True, check=False)
        refused[what] = b"error reading record" in started.stderr
    assert told == refused and sum(told.values()) == 4


@pytest.mark.parametrize("end", [ENDS[FULL_DISK], ENDS[WRONG_LEADER]], ids=["full disk", "wrong leader"])
def test_the_rows_of_a_spoilt_file_are_recovered(members, end):
    """Where most members have such a file, there is no leader to get them from."""
    host = members[0]
    row = host.run(ROW)
    for each in members:
        each.stop()
    log = read_log(host.file)
    log += [{"index": log[-1]["index"] + more, "term": log[-1]["term"]} for more in (1, 2)]
    write_log(host.file, [*log, *end(log[-1]["index"], log[-1]["term"])])
    assert "central_recover" in " ".join(host.look(wait_timeout=0)[1])
    host.member(state="standalone", force=True)
    host.start()
    assert host.run(ROW) == row


def test_a_member_that_comes_up_while_it_is_looked_at_is_waited_for_until_it_has_a_leader(members, monkeypatch):
    """Else a restart of one after the other ends at a host that "does not come back"."""
    for host in members:
        host.stop()
    late, other = members[:2]
    ask_status, second = info.ask_status, threading.Timer(1, other.start)

    def asked_too_early(place):
        answer = ask_status(place)
        if late.process.poll() is not None:
            late.start()
            second.start()
        return answer

    monkeypatch.setattr(info, "ask_status", asked_too_early)
    leader = late.look(wait_for="all")[0]["leader"]
    second.join()
    assert leader


def test_all_members_leave_but_the_last(members):
    *going, last = members
    for host in going:
        host.look()
        assert [host.member(check, state="left")["changed"] for check in (True, False, True, False)] == [True, True, False, False]
        assert host.process.wait(10) == 0 and not host.file.exists()
    assert len(last.look()[0]["servers"]) == 1 and last.run(ROW)
    with pytest.raises(Refused, match="cannot leave"):
        last.member(state="left")


def test_the_server_that_the_quorum_rests_on_is_not_let_go(members):
    leader, living, dead = members
    name = living.look()[0]["server_id"]
    dead.stop()
    while all(each["connected"] for each in leader.look()[0]["servers"]):
        time.sleep(0.1)
    with pytest.raises(Refused, match="1 of 2 remaining members"):
        leader.member(state="absent", server_id=name)
    with pytest.raises(InvalidInput, match="server_id: 'tcp:"):
        leader.member(state="absent", server_id=living.address)


@pytest.mark.once
def test_a_server_that_hangs_is_told_by_its_host_and_by_its_leader(members):
    leader, _other, paused = members
    paused.process.send_signal(signal.SIGSTOP)
    leader.run(["ovn-nbctl", "--no-leader-only", "ls-add", "missed"])
    begun = time.monotonic()
    assert "does not respond" in paused.look(timeout=2)[1][0]
    with pytest.raises(Refused, match=r"ovnnb_db.ctl .* timeout of 2 s"):
        paused.member(state="left", timeout=2)
    assert time.monotonic() - begun < 10, "the default would be waited for twice"
    found, findings = max((host.look() for host in members[:2]), key=lambda look: look[0]["role"] == "leader")
    assert findings == [f"{NAME}: no connection to the server {each['id']} at {paused.address}" for each in found["servers"] if each["lag"] != 0]
    assert findings and found["storage"] == "ok" and found["file_size"] > 0


def packages(folder: Path, schemas: Path, version: str) -> Path:
    """The schemas of another release."""
    folder.mkdir()
    (folder / "ovn-nb.ovsschema").write_text(json.dumps({**json.loads((schemas / "ovn-nb.ovsschema").read_text()), "version": version}))
    return folder


def test_a_cluster_that_waits_for_the_schema_of_new_packages_says_how_it_gets_it(hosts, tmp_path):
    """The ovn-northd of new packages cannot write to an old southbound database, and says so nowhere but in its log."""
    first, second, _third = hosts
    first.member(address=first.address, election_timer=1000)
    first.start()
    second.member(address=second.address, remotes=[first.address])
    second.start()
    found, findings = second.look(schema_folder=first.schemas)
    old = found["schema_version"]
    assert found["installed_schema_version"] == old != "" and findings == []
    first.run(["ovn-nbctl", "set-connection", "ptcp:16641:127.0.0.1"])
    listening = second.look()[0]
    assert listening["remotes"] == [f"punix:{second.socket}"], "site.yml compares them"
    assert listening["connections"] == [{"target": "ptcp:16641:127.0.0.1", "role": "", "inactivity_probe": None, "owner": None}]

    newer, older = packages(tmp_path / "newer", first.schemas, "99.0.0"), packages(tmp_path / "older", first.schemas, "1.10.0")
    found, findings = second.look(schema_folder=newer)
    assert (found["schema_version"], found["installed_schema_version"]) == (old, "99.0.0")
    assert f"the cluster has the schema {old}, but the packages on this host have 99.0.0" in findings[0]
    assert "overlay.ovn.upgrade" in findings[0]
    subprocess.run(["ovsdb-client", "convert", f"unix:{second.socket}", newer / "ovn-nb.ovsschema"], check=True, timeout=30)
    assert first.look(schema_folder=newer)[1] == second.look(schema_folder=newer)[1] == []
    assert "Upgrade the packages" in first.look(schema_folder=older)[1][0]


def test_what_is_no_database_is_told(hosts):
    hosts[0].file.write_text("nothing that a server wrote\n")
    found, findings = hosts[0].look()
    assert found["model"] == "damaged" and any("corrupt" in finding for finding in findings)
    assert hosts[1].look()[0]["model"] == "absent"


@pytest.mark.each_release
def test_all_members_have_the_election_timer_that_the_cluster_was_founded_with(hosts):
    """With ovsdb-server's own second, a large database loses its leader at each snapshot."""
    first, second, _third = hosts
    first.member(address=first.address, election_timer=1700)
    first.start()
    second.member(address=second.address, remotes=[first.address])
    second.start()
    assert [host.look()[0]["election_timer"] for host in (second, first)] == [1700, 1700]


@pytest.mark.each_release
def test_the_election_timer_is_raised_and_lowered_only_on_request(members):
    hosts = {host.address: host for host in members}

    def planned(wanted):
        return timer_changes([{"item": name, "databases": [host.look()[0]]} for name, host in hosts.items()], wanted)

    assert not planned(None) and not planned(1000) and not members[0].member(address=members[0].address)["changed"]
    assert members[0].member(address=members[0].address, election_timer=2000)["warnings"]
    for before, wanted in ((1000, 9000), (9000, 3000)):
        def update(host, check=False, wanted=wanted):
            return host.member(check, address=host.address, election_timer=wanted, update_election_timer=True)["changed"]

        assert update(members[0], check=True) and members[0].look()[0]["election_timer"] == before
        # All members take part, because load can cause an election.
        with ThreadPoolExecutor() as pool:
            assert any(list(pool.map(update, members)))
        assert [host.look()[0]["election_timer"] for host in members] == [wanted] * 3
        assert not any(map(update, members)) and not planned(wanted)
