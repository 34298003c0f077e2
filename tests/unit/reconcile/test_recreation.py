# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A resource that one task deletes and the next one creates takes effect with the default wait, although ovn-northd is busy."""

from __future__ import annotations

import signal
import subprocess
from contextlib import contextmanager
from threading import Timer

import pytest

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


def test_a_recreated_acl_has_its_ports(database, northd, monkeypatch):
    monkeypatch.setattr(replica, "IMPORT_ERROR", ImportError("No module named 'ovs'"))
    site = Site(database.server)
    acl = {"name": "mail", "egress": [{"action": "drop", "protocol": "tcp", "destination_port": 25}]}
    present = {"network_acls": [acl], "network_nics": [nic("a1", 10, "mail")]}
    site.document(**NETWORK, **present)
    settle(database.server)
    before = sorted(southbound(northd, "Port_Group", "name,ports").split())
    with busy(northd):
        assert not site.document(network_acls=[{"name": "mail", "state": "absent"}], network_nics=[nic("a1", 10)]).get("warnings")
        site.document(**present)
    settle(database.server)
    assert sorted(southbound(northd, "Port_Group", "name,ports").split()) == before and "overlay-a1-instance-a1h10-eth0" in before
    assert recompute_differences(database.server, northd.southbound) == []


def test_a_recreated_forward_has_its_new_target(database, northd):
    site, nics = Site(database.server), [nic("a1", 10), nic("a1", 11)]
    forward = {"network": "a1", "listen_address": traffic_sites.ADDRESSES[4][1]}

    def to(instance):
        return [{**forward, "ports": [{"protocol": "tcp", "listen_port": "80", "target_instance": instance}]}]

    site.document(**NETWORK, network_nics=nics, network_forwards=to("a1h10"))
    settle(database.server)
    with busy(northd):
        site.document(network_forwards=[{**forward, "state": "absent"}])
        site.document(network_forwards=to("a1h11"))
    settle(database.server)
    flows = southbound(northd, "Logical_Flow", "actions")
    assert [f"backends={each['ipv4_address']}:80" in flows for each in nics] == [False, True]
    assert recompute_differences(database.server, northd.southbound) == []


def test_only_a_deletion_waits_and_a_stopped_northd_causes_a_warning(database, northd):
    def run(task, **options):
        """Return whether the task changes something, and the number of its warnings."""
        result = database.topology(task, wait_timeout=1, **options)
        return result["changed"], len(result.get("warnings", ()))

    database.topology(port("p") | group("g", ports=["p"]), wait="sb")
    with busy(northd, 600):
        assert [run(port("q")), run(port("q", state="absent")), run(group("g", state="absent"), check=True)] == [(True, 0)] * 3
        assert run(group("g", state="absent")) == (True, 0 if is_older(database.server.session().schema, "23.09") else 1)
        assert run(group("g", state="absent")) == (False, 0)


def test_a_deletion_gives_later_tasks_no_dead_chassis_to_wait_for(database, northd):
    database.topology(port("p") | group("g"), wait="hv")
    # This chassis has applied everything, and is then switched off.
    count = database.nbctl("get", "NB_Global", ".", "nb_cfg").strip()
    command = f"chassis-add off geneve 198.18.0.9 -- create Chassis_Private name=off nb_cfg={count}"
    subprocess.run(["ovn-sbctl", f"--db={northd.southbound.endpoint}", *command.split()], check=True)
    assert not database.topology(group("g", state="absent")).get("warnings")
    assert not database.topology(port("p"), wait="hv", wait_timeout=2)["changed"]


def test_a_database_without_northd_is_not_waited_for(database):
    database.nbctl("init")
    database.topology(group("g"))
    assert not database.topology(group("g", state="absent")).get("warnings")
