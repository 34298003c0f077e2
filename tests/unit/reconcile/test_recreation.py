# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A resource that one task deletes and the next one creates takes effect with the default wait, although ovn-northd is busy."""

from __future__ import annotations

import signal
import subprocess
from contextlib import contextmanager, nullcontext
from threading import Timer

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.apply import TaskOptions, Waiting, recompute_southbound
from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, NotReached
from ansible_collections.overlay.ovn.plugins.module_utils.northd import force_recompute
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import replica
from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites.releases import is_older

from ...support.recompute import recompute_differences, settle
from ...support.tenants import network, nic, uplinked
from ..acl.conftest import Site
from ..traffic import random_sites as traffic_sites
from . import test_northd_lives
from .test_incremental import group, port

pytestmark = pytest.mark.each_release
northd = test_northd_lives.northd
NETWORK = {"uplinks": [traffic_sites.UPLINK], "networks": [network("a1", dns_mode="none", **uplinked(nat=True))]}


@contextmanager
def busy(northd, seconds=1):
    """Pause ovn-northd until the block ends or the time is over."""
    northd.process.send_signal(signal.SIGSTOP)
    timer = Timer(seconds, northd.process.send_signal, [signal.SIGCONT])
    timer.start()
    yield
    timer.cancel()
    northd.process.send_signal(signal.SIGCONT)


def southbound(northd, table, column):
    command = ["ovn-sbctl", f"--db={northd.southbound.endpoint}", "--bare", f"--columns={column}", "list", table]
    return subprocess.check_output(command, text=True)


def meanwhile(database, change):
    """Make a change that forces a recomputation of its own."""
    if change == "port":
        database.topology(port("other", enabled=False))
    elif change == "acl":
        database.topology(
            {"switches": [{"name": "other", "acls": [{"direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop"}]}]}
        )
    elif change == "recompute":
        recompute_southbound(
            TaskOptions(Connection.of({"nb_connection": [database.server.endpoint], "timeout": 30}), Waiting(), "", False, False, None)
        )


BETWEEN = pytest.mark.parametrize("between", ["nothing", "port", "acl", "recompute"])


@BETWEEN
def test_a_recreated_acl_has_its_ports(database, northd, monkeypatch, between):
    monkeypatch.setattr(replica, "IMPORT_ERROR", ImportError("No module named 'ovs'"))
    site = Site(database.server)
    acl = {"name": "mail", "egress": [{"action": "drop", "protocol": "tcp", "destination_port": 25}]}
    present = {"network_acls": [acl], "network_nics": [nic("a1", 10, "mail")]}
    site.document(**NETWORK, **present)
    settle(database.server)
    before = sorted(southbound(northd, "Port_Group", "name,ports").split())
    with busy(northd):
        assert not site.document(network_acls=[{"name": "mail", "state": "absent"}], network_nics=[nic("a1", 10)]).get("warnings")
        meanwhile(database, between)
        site.document(**present)
    settle(database.server)
    assert sorted(southbound(northd, "Port_Group", "name,ports").split()) == before and "overlay-a1-instance-a1h10-eth0" in before
    assert recompute_differences(database.server, northd.southbound) == []


@BETWEEN
def test_a_recreated_forward_has_its_new_target(database, northd, between):
    site, nics = Site(database.server), [nic("a1", 10), nic("a1", 11)]
    forward = {"network": "a1", "listen_address": traffic_sites.ADDRESSES[4][1]}

    def to(instance):
        return [{**forward, "ports": [{"protocol": "tcp", "listen_port": "80", "target_instance": instance}]}]

    site.document(**NETWORK, network_nics=nics, network_forwards=to("a1h10"))
    settle(database.server)
    with busy(northd):
        site.document(network_forwards=[{**forward, "state": "absent"}])
        meanwhile(database, between)
        site.document(network_forwards=to("a1h11"))
    settle(database.server)
    flows = southbound(northd, "Logical_Flow", "actions")
    assert [f"backends={each['ipv4_address']}:80" in flows for each in nics] == [False, True]
    assert recompute_differences(database.server, northd.southbound) == []


def test_a_forward_works_again_after_it_was_deleted_beside_a_new_network(database, northd):
    site, target = Site(database.server), nic("a1", 10)
    forward = {"network": "a1", "listen_address": traffic_sites.ADDRESSES[4][1]}
    present = [{**forward, "ports": [{"protocol": "tcp", "listen_port": "80", "target_instance": "a1h10"}]}]
    for task in (
        {**NETWORK, "network_nics": [target], "network_forwards": present},
        {"uplinks": [], "networks": [network("a2", dns_mode="none")], "network_forwards": [{**forward, "state": "absent"}]},
        {"network_forwards": present},
    ):
        site.document(**task)
        settle(database.server)
    assert recompute_differences(database.server, northd.southbound) == []
    assert f"backends={target['ipv4_address']}:80" in southbound(northd, "Logical_Flow", "actions")


def test_a_recreated_load_balancer_has_its_new_backend(database, northd):
    site, nics = Site(database.server), [nic("a1", 10), nic("a1", 11)]
    balancer = {"network": "a1", "listen_address": traffic_sites.ADDRESSES[4][1]}

    def to(backend):
        ports = [{"protocol": "tcp", "listen_port": "80", "target_backend": ["web"]}]
        return [{**balancer, "backends": [{"name": "web", "target_address": backend["ipv4_address"]}], "ports": ports}]

    site.document(**NETWORK, network_nics=nics, network_load_balancers=to(nics[0]))
    settle(database.server)
    with busy(northd):
        site.document(network_load_balancers=[{**balancer, "state": "absent"}])
        meanwhile(database, "port")
        site.document(network_load_balancers=to(nics[1]))
    settle(database.server)
    flows = southbound(northd, "Logical_Flow", "actions")
    assert [f"backends={each['ipv4_address']}:80" in flows for each in nics] == [False, True]


def is_refused(database, task, **options):
    """Run a task that would make a change, and return whether it fails without one."""
    try:
        assert database.topology(task, wait_timeout=1, **options)["changed"]
    except NotReached as exc:
        assert exc.left == UNTOUCHED and database.topology(task, check=True)["changed"]
        return True
    return False


def has_cache(database):
    return not is_older(database.server.session().schema, "23.09")


def test_only_a_creation_after_a_deletion_fails_while_northd_is_stopped(database, northd):
    database.topology(port("p") | group("g", ports=["p"]), wait="sb")
    settle(database.server)
    with busy(northd, 600):
        for task in (port("q", enabled=False), group("h"), group("g", state="absent"), group("h", ports=["p"]), group("h", state="absent")):
            assert not is_refused(database, task)
        assert not is_refused(database, group("g"), check=True)
        assert is_refused(database, group("g")) == has_cache(database)
    settle(database.server)
    with busy(northd, 600):
        assert not is_refused(database, group("h"))


@pytest.mark.parametrize("wait", ["none", "sb"])
def test_a_refused_acl_has_its_ports_once_northd_is_back(database, northd, wait):
    site = Site(database.server)
    present = {"network_acls": [{"name": "mail", "egress": [{"action": "drop"}]}], "network_nics": [nic("a1", 10, "mail")]}
    site.document(**NETWORK, **present)
    settle(database.server)
    before = sorted(southbound(northd, "Port_Group", "name,ports").split())
    with busy(northd, 600):
        with pytest.raises(NotReached) if wait == "sb" else nullcontext():
            site.document(network_acls=[{"name": "mail", "state": "absent"}], network_nics=[nic("a1", 10)], wait=wait, wait_timeout=1)
        with pytest.raises(NotReached) if has_cache(database) else nullcontext():
            site.document(**present, wait_timeout=1)
    assert site.document(**present)["changed"] == has_cache(database)
    settle(database.server)
    assert sorted(southbound(northd, "Port_Group", "name,ports").split()) == before


def test_a_teardown_needs_no_northd(database, northd):
    site = Site(database.server)
    site.document(**NETWORK, network_acls=[{"name": "mail"}], network_nics=[nic("a1", 10, "mail"), nic("a1", 11)])
    database.topology(group("g"), wait="sb")
    with busy(northd, 600):
        database.topology(group("g", state="absent"))
        for task in ({"network_nics": [nic("a1", 10)]}, {"network_acls": [{"name": "mail"}]}, {**NETWORK, "force": True}):
            assert site.document(**task, state="absent", wait_timeout=1)["changed"]


def test_a_rollback_needs_no_northd(database, northd, tmp_path):
    site, history = Site(database.server), {"backup_dir": str(tmp_path), "wait_timeout": 1}
    site.document(**NETWORK, network_acls=[{"name": "mail"}], network_nics=[nic("a1", 10, "mail")])
    settle(database.server)
    with busy(northd, 600):
        saved = site.document(network_acls=[{"name": "mail", "state": "absent"}], network_nics=[nic("a1", 10)], backup=True, **history)
        result = site.document(rollback=saved["backup_file"], **history)
    assert result["changed"] and any("Restart ovn-northd" in each for each in result.get("warnings", ())) == has_cache(database)


def test_a_concurrent_deletion_stays_pending(database, northd):
    """It commits after another task has prepared its own recomputation."""
    database.topology(group("g"), wait="sb")
    settle(database.server)
    with busy(northd, 600), database.server.session() as session:
        operations = force_recompute(session)
        database.topology(group("g", state="absent"))
        session.commit(operations)
        assert is_refused(database, group("g")) == has_cache(database)


def test_a_deletion_gives_later_tasks_no_dead_chassis_to_wait_for(database, northd):
    database.topology(port("p") | group("g"), wait="hv")
    # This chassis has applied everything, and is then switched off.
    count = database.nbctl("get", "NB_Global", ".", "nb_cfg").strip()
    command = f"chassis-add off geneve 198.18.0.9 -- create Chassis_Private name=off nb_cfg={count}"
    subprocess.run(["ovn-sbctl", f"--db={northd.southbound.endpoint}", *command.split()], check=True)
    database.topology(group("g", state="absent"))
    assert database.topology(group("g"))["changed"]
    assert not database.topology(port("p"), wait="hv", wait_timeout=2)["changed"]


def test_a_database_without_northd_is_not_waited_for(database):
    database.nbctl("init")
    database.topology(group("g"))
    database.topology(group("g", state="absent"))
    assert not is_refused(database, group("g"))
