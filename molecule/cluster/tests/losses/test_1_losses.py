# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recovery from the loss of disks, hosts, rows and the quorum."""

from __future__ import annotations

import hashlib

import pytest
from conftest import CENTRAL, CONTROL, FILES, THREE, Site, changed, unnoticed
from lab import CHASSIS, comes_true, host, rows

pytestmark = pytest.mark.usefixtures("raft_cluster")

STOP = "systemctl stop ovn-central ovn-northd ovn-ovsdb-server-nb ovn-ovsdb-server-sb"
NORTHBOUND, SCHEMA = "/var/lib/ovn/ovnnb_db.db", "/usr/share/ovn/ovn-nb.ovsschema"
CONFIRM = ("-e", "ovn_central_confirm=true")
LATER, ALONE, OTHERS = Site(["host2", "host3", "host4"]), Site(["host2"]), Site(["host2", "host4", "host5"])


def dump() -> list[str]:
    """Return all user data, with UUIDs."""
    text = host("host2").check_output("ovsdb-client --no-leader-only --format=json dump unix:/run/ovn/ovnnb_db.sock")
    return [table for table in text.splitlines() if "NB_Global" not in table]


def corrupt(name: str) -> None:
    """Make a member's RAFT log move its commit index backwards."""
    record = '{"commit_index":1}\n'
    head = f"OVSDB CLUSTER {len(record)} {hashlib.sha1(record.encode(), usedforsecurity=False).hexdigest()}\n"
    host(name).check_output(f"systemctl stop ovn-ovsdb-server-nb && printf %s >> {NORTHBOUND}", head + record)


def test_a_member_rejoins_after_losing_its_disk() -> None:
    """A member that returns with any other database is rejected."""
    row = """'["OVN_Northbound", {"op": "insert", "table": "Logical_Switch", "row": {}}]'"""
    with unnoticed("a member loses its disk"):
        host("host3").check_output(f"{STOP} && rm {FILES}")
        THREE.refuses("central host host3: OVN_Northbound: the server is not running", "status.yml")
        assert not changed(Site(dead="host3").succeeds("site.yml", *CENTRAL))
        for made, words in (
            (f"ovsdb-tool create-cluster {NORTHBOUND} {SCHEMA} ssl:198.18.0.13:6643", "there are 2 clusters"),
            (f"ovsdb-tool create {NORTHBOUND} {SCHEMA} && ovsdb-tool transact {NORTHBOUND} {row}", "host3 has a standalone database"),
            (
                f"ovsdb-tool join-cluster {NORTHBOUND} OVN_Northbound ssl:198.18.0.99:6643 ssl:198.18.0.11:6643",
                "is known as ssl:198.18.0.99:6643",
            ),
            (f"echo nonsense > {NORTHBOUND}", "file on host3 is corrupt"),
        ):
            host("host3").check_output(made)
            THREE.refuses(words, "site.yml", *CENTRAL)
            host("host3").check_output(f"rm {NORTHBOUND}")
        host("host2").check_output(STOP)
        Site(dead="host2").refuses("host3 cannot join: the cluster of host1 has no leader", "site.yml", *CENTRAL)
        host("host2").check_output("systemctl start ovn-central")
        THREE.converges(*CENTRAL, "--limit", "host3")


def test_corrupt_northbound_files_on_one_host_and_on_a_majority() -> None:
    """The southbound database keeps working."""
    before = dump()
    with unnoticed("spoilt files"):
        corrupt("host3")
        THREE.succeeds("site.yml", *CENTRAL)
        assert comes_true(THREE.is_whole)
        for name in ("host2", "host3"):
            corrupt(name)
        THREE.refuses("logs on host2 and host3 are corrupt", "site.yml", *CENTRAL)
        THREE.succeeds("central_recover.yml", *CONFIRM)
    assert dump() == before


def test_members_restart_only_in_a_complete_cluster_and_leaders_last() -> None:
    host("host2").check_output("touch /etc/default/ovn-central")
    Site(dead="host3").refuses("already down: host3", "site.yml", *CENTRAL)
    leaders = {THREE.leader("nb"), THREE.leader("sb")}
    for name in CHASSIS:
        host(name).check_output("touch /etc/default/ovn-central")
    with unnoticed("members restart one by one"):
        THREE.converges(*CENTRAL)
    order = sorted(CHASSIS, key=lambda name: host(name).file("/run/ovn/ovnnb_db.pid").mtime)
    assert set(order[-len(leaders) :]) == leaders


def test_the_cluster_is_restored_from_a_backup() -> None:
    restore, before = ("central_restore.yml", "-e", "ovn_restore_backup=last"), dump()
    with unnoticed("backup, compaction and restore"):
        THREE.checks_and_runs("backup.yml", "-e", "ovn_central_compact=true")
        assert comes_true(THREE.is_whole)
        host("host2").check_output(
            "ovn-nbctl --no-leader-only --wait=hv ls-add mistake -- clear Logical_Router overlay-net1-lr external_ids"
        )
        THREE.refuses("Logical_Switch: 1 to delete (mistake)", *restore)
        assert changed(THREE.succeeds(*restore, "--check")) == set(CHASSIS) and dump() != before
        THREE.succeeds(*restore, *CONFIRM)
    assert dump() == before and not changed(THREE.succeeds("site.yml", *CENTRAL))


def test_the_ca_host_is_replaced_by_one_with_another_address() -> None:
    with unnoticed("a dead member is replaced by another host", LATER):
        host("host1").check_output(STOP)
        Site(dead="host1").succeeds("central_remove.yml", "-e", "ovn_hosts=host1")
        LATER.refuses("must receive the new CA certificates", "site.yml", *CENTRAL, "--limit", "host4")
        assert "certificates from the previous CAs" in LATER.converges(*CONTROL).text


def test_the_cluster_recovers_from_quorum_loss() -> None:
    """One of the two remaining files lacks the last change."""
    left = Site(["host2", "host3", "host5"])
    LATER.refuses("there is nothing to recover", "central_recover.yml")
    with unnoticed("recovery from a lost quorum", left):
        host("host2").check_output(STOP)
        assert comes_true(lambda: LATER.leader("nb"))
        host("host3").check_output("ovn-nbctl --no-leader-only create Address_Set name=last")
        host("host4").check_output(STOP)
        left.refuses("OVN_Northbound will be rebuilt from the data on host3", "central_recover.yml")
        assert changed(left.succeeds("central_recover.yml", "--check")) == set(left.centrals)
        left.succeeds("central_recover.yml", *CONFIRM)
        assert left.reaches_chassis(), "though they have seen a longer log, and were told nothing"
    assert rows("ovn-nbctl", "address_set", "name", where="name=last", on="host5")


def test_three_members_shrink_to_one_which_is_restored_from_a_backup() -> None:
    three = Site(["host2", "host3", "host5"])
    three.refuses("no central host would remain", "central_remove.yml", "-e", "ovn_hosts=host2,host3,host5")
    with unnoticed("three become one", ALONE):
        three.checks_and_runs("central_remove.yml", "-e", "ovn_hosts=host3,host5")
        ALONE.converges(*CONTROL)
    assert not host("host2").check_output("ss -Hltn 'sport = :6643 or sport = :6644 or sport = :16642'")
    with unnoticed("restore on one host", ALONE):
        ALONE.succeeds("central_restore.yml", "-e", "ovn_restore_backup=last", *CONFIRM)
    assert not rows("ovn-nbctl", "address_set", "name", where="name=last", on="host2")


def test_one_becomes_three_with_tls() -> None:
    for name in ("host1", "host4"):
        host(name).check_output(f"rm {FILES}")
    with unnoticed("one becomes three, with TLS", OTHERS):
        OTHERS.converges(*CONTROL)


def test_all_members_are_replaced_one_by_one() -> None:
    """The last host to join is the first one that was removed, without its files."""
    site = OTHERS
    with unnoticed("all members are replaced one by one"):
        for going, coming in (("host2", "host3"), ("host4", "host1"), ("host5", "host2")):
            site.checks_and_runs("central_remove.yml", "-e", f"ovn_hosts={going}")
            site = Site(sorted({*site.centrals, coming} - {going}))
            site.succeeds("site.yml", *CONTROL)
    assert not changed(THREE.succeeds("site.yml", *CONTROL))


def test_tls_is_disabled_on_a_running_cluster() -> None:
    plain = Site(tls=False)
    with unnoticed("the cluster goes from TLS to TCP", plain):
        plain.converges(*CONTROL)
