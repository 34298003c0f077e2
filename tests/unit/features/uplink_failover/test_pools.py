# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services take the backends of a crashed host out of service, with real daemons, RAFT, RBAC and packets."""

from __future__ import annotations

import subprocess
import time
from contextlib import ExitStack

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import central
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.peers import FIRST_CONTACT
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import PROBE_MARK
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway import drop_backends

from ....support.pki import filled
from .hosts import PROBE, Hosts, until

pytestmark = pytest.mark.root
LONG = pytest.mark.long  # This file also runs with every release in make test-long.
ALL = {"hv0", "hv1", "hv2"}
# Seconds in which BFD and the monitors would have reported a host.
DETECTION = 6
MARK = "is offline, because"


@pytest.fixture(scope="module")
def deployed(tmp_path_factory, schema_root):
    with ExitStack() as stack:
        yield Hosts(tmp_path_factory.mktemp("h"), schema_root, stack)


@pytest.fixture
def site(deployed):
    deployed.await_health()
    return deployed


def crash_and_return(site, victim):
    client = next(each for each in site.hosts if each is not victim)
    with site.crashed(victim):
        until(lambda: site.serving(client) == ALL - {victim.name})
        assert site.online() == ALL - {victim.name}
    site.await_health()


def test_rbac_applies_to_the_chassis(site):
    tls = site.hosts[0].tls_options
    done = subprocess.run(["ovn-sbctl", f"--db={site.remote}", *tls, "chassis-del", "hv2"], capture_output=True, text=True, check=False)
    assert "permission error" in done.stderr


def test_a_plain_chassis_crashes_with_the_active_northd(site):
    """The leader would keep the lock of ovn-northd for the dead host."""
    victim = site.hosts[2]
    site.activate_northd(victim)
    before = site.rows("Connection", "inactivity_probe", "external_ids")
    crash_and_return(site, victim)
    until(lambda: site.rows("Connection", "inactivity_probe", "external_ids") == before)


@LONG
@pytest.mark.parametrize("event", ["stop", "reconnect"])
def test_the_services_restore_a_probe_that_another_one_has_left(site, event):
    with site.cluster.session() as session:
        session.commit(
            [op.update("Connection", [], {"inactivity_probe": 1000}), op.set_external_id("Connection", [], PROBE_MARK, str(PROBE))]
        )
    if event == "stop":
        central.withdraw({**site.connections, "timeout": 30})
    else:
        site.leader().member.control("ovsdb-server/reconnect")
    until(lambda: site.rows("Connection", "inactivity_probe") == [{"inactivity_probe": PROBE}])


@LONG
def test_a_gateway_crashes(site):
    leader = site.leader()
    site.activate_northd(leader)
    crash_and_return(site, next(each for each in site.hosts if each is not leader))


@LONG
def test_a_host_that_has_lost_only_the_database_keeps_its_backend(site):
    with site.without_database(site.hosts[2]):
        time.sleep(DETECTION)
        assert not site.reports() and site.online() == ALL
        until(lambda: site.serving(site.hosts[0]) == ALL)


@LONG
def test_an_isolated_gateway_takes_no_backend_from_a_host_that_cannot_object(site):
    isolated, _gateway, plain = site.hosts
    before = site.journal().count(MARK)
    with site.without_database(plain):
        with site.without_tunnels(isolated):
            until(lambda: site.reports() == {("hv1", "hv0")})
            time.sleep(DETECTION)
            # The isolated host restores its own backend, and each of the three central services objects at most once.
            assert site.reports() == {("hv1", "hv0")} and site.online() == ALL
            assert 1 <= site.journal().count(MARK) - before <= 3
        time.sleep(DETECTION)
        assert site.online() == ALL


@LONG
def test_a_host_that_the_gateways_have_never_seen_loses_its_backend(site):
    """New tunnels have the BFD sessions of a gateway that has just booted."""
    *gateways, victim = site.hosts
    site.activate_northd(gateways[0])
    with site.crashed(victim):
        for each in gateways:
            each.chassis.vsctl("del-port ovn-hv2-0")
        time.sleep(FIRST_CONTACT / 2)
        assert not site.reports()
        until(lambda: site.serving(gateways[0]) == ALL - {victim.name})


@LONG
def test_the_module_leaves_a_chassis_that_responds(site):
    assert not drop_backends.run_drop_backends(filled(drop_backends.ARGUMENTS, **site.connections, chassis=["hv2"]), False)["changed"]


@LONG
def test_the_raft_leader_crashes(site):
    leader = site.leader()
    site.activate_northd(leader)
    crash_and_return(site, leader)
