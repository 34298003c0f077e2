# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which backends of a dead chassis are taken out of service, with the Service_Monitor rows of a real ovn-northd."""

from __future__ import annotations

import subprocess
import time
from types import SimpleNamespace

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Conflict
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.pools import BackendDropper
from ansible_collections.overlay.ovn.plugins.module_utils.health.dead_backends import read_pools, set_offline
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway import drop_backends
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.dead_hosts import DeadHosts
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ...support.cloud import PLACE
from ...support.northd import Northd
from ...support.pki import filled
from ...support.planning import Inventory
from ...support.tenants import WAN, network, nic, uplinked
from ..acl.conftest import Site
from ..membership import test_role_leave

# The instances a1h10 and a1h12 are on hv0, and a1h11 is on hv1.
HOSTS = (10, 11, 12)


def control(tool, server, commands):
    subprocess.run([tool, f"--db={server.endpoint}", "--timeout=120", *commands.split()], check=True)


@pytest.fixture
def site(northbound, short_path, schema_root, monkeypatch):
    monkeypatch.setattr(drop_backends, "RESPONSE_TIME", 0)
    northd = Northd(northbound, short_path, schema_root)
    north, south = northbound.session(), northd.southbound.session()

    def deploy(pools, address="10.0.1.100", **options):
        """`pools` has the instances of each target port."""
        balancer = {
            "network": "a1",
            "listen_address": address,
            "pools": [
                {"name": f"p{port}", "target_port": port, "instances": [{"name": f"a1h{each}"} for each in members], **options}
                for port, members in pools.items()
            ],
            "ports": [{"protocol": "tcp", "listen_port": str(port), "target_pool": f"p{port}"} for port in pools],
        }
        Site(northbound).document(network_load_balancers=[balancer], wait="sb")

    def set_status(status, *hosts):
        addresses = [each for host in hosts for each in (f"10.0.1.{host}", f"fd42:10:1::{host}")]
        south.commit([op.update("Service_Monitor", [["ip", "==", each]], {"status": status}) for each in addresses])

    def offline():
        (rows,) = south.read([op.select("Service_Monitor", [["status", "==", "offline"]], ["ip", "port"])])
        return {(row["ip"], row["port"]) for row in rows}

    def drop(*chassis, check=False):
        connections = {"nb_connection": [northbound.endpoint], "sb_connection": [northd.southbound.endpoint]}
        return drop_backends.run_drop_backends(filled(drop_backends.ARGUMENTS, **connections, chassis=list(chassis)), check)

    try:
        control("ovn-sbctl", northd.southbound, "chassis-add hv0 geneve 198.18.0.1 -- chassis-add hv1 geneve 198.18.0.2")
        nics = [nic("a1", each) for each in HOSTS]
        Site(northbound).document(uplinks=[WAN], networks=[network("a1", **uplinked(nat=True))], network_nics=nics, wait="sb")
        for each in nics:
            port = f"overlay-a1-instance-{each['instance']}-eth0"
            control("ovn-sbctl", northd.southbound, f"lsp-bind {port} {each['requested_chassis']} -- set Port_Binding {port} up=true")
        yield SimpleNamespace(
            deploy=deploy, set_status=set_status, offline=offline, drop=drop, sessions=(north, south), southbound=northd.southbound
        )
    finally:
        northd.stop()


@pytest.mark.each_release
def test_the_module_keeps_the_last_backends_and_those_of_other_owners(site, northbound):
    site.deploy({80: HOSTS, 81: (10, 12), 82: HOSTS})
    site.deploy({80: (10, 11)}, "fd42:10:1::100")
    site.deploy({80: (10,)}, "10.0.1.101", healthcheck=False)
    control(
        "ovn-nbctl",
        northbound,
        '--id=@check create Load_Balancer_Health_Check vip="10.0.1.102:82" -- create Load_Balancer name=lxd health_check=@check '
        'vips={"10.0.1.102:82"="10.0.1.10:82"} ip_port_mappings={"10.0.1.10"="overlay-a1-instance-a1h10-eth0:10.0.1.254"}',
    )
    site.set_status("online", *HOSTS)
    assert not site.drop("hv0", "hv1")["changed"] and not site.drop("unknown")["changed"]
    preview = site.drop("hv0", check=True)
    assert preview["changed"] and not site.offline()
    assert site.drop("hv0") == preview
    assert site.offline() == {("10.0.1.10", 80), ("10.0.1.12", 80), ("10.0.1.12", 82), ("fd42:10:1::10", 80)}
    assert not site.drop("hv0")["changed"]
    site.drop("hv1")
    assert ("10.0.1.11", 80) not in site.offline()


def test_concurrent_writers_cannot_empty_a_pool(site):
    site.deploy({80: (10, 11)})
    site.set_status("online", 10, 11)
    first, second = (read_pools(*site.sessions, [name]) for name in ("hv0", "hv1"))
    set_offline(site.sessions[1], first, first.droppable())
    with pytest.raises(Conflict):
        set_offline(site.sessions[1], second, second.droppable())
    assert site.offline() == {("10.0.1.10", 80)}


def test_the_service_sets_a_backend_offline_once_for_each_report(site):
    dropper = BackendDropper()

    def offline(*gateways):
        dropper.notice({(each, "hv0") for each in gateways})
        dropper.run(*site.sessions)
        return {port for address, port in site.offline() if address == "10.0.1.10"}

    site.deploy({80: (10, 11)})
    site.set_status("online", 10)
    assert not offline("g1"), "the other backend has no status yet"
    site.set_status("online", 11)
    assert offline("g1") == {80}
    site.set_status("online", 10)
    assert not offline("g1"), "its ovn-controller is alive"
    assert offline("g1", "g2") == {80}
    site.deploy({80: (10, 11), 81: (10, 11)})
    site.set_status("online", 11)
    assert offline("g2") == {80, 81}, "nothing would ever check the new backend"
    site.set_status("online", 10)
    assert not offline() and offline("g2") == {80, 81}


def unbind(site, *hosts):
    control("ovn-sbctl", site.southbound, " -- ".join(f"lsp-unbind overlay-a1-instance-a1h{each}-eth0" for each in hosts))


def test_unbound_ports_give_way_only_to_a_backend_in_service(site, monkeypatch):
    unbind(site, 11, 12)
    site.deploy({80: (10, 11), 81: (11, 12)})
    site.set_status("offline", 10)
    assert not site.drop()["changed"]
    site.set_status(["set", []], 10)
    assert site.drop(check=True)["changed"] and not site.offline()
    site.drop()
    assert site.offline() == {("10.0.1.11", 80)}
    site.deploy({80: (10, 11), 81: (11, 12), 82: (10, 12)})
    site.set_status("online", 10)
    dropper = BackendDropper()
    dropper.notice(set(), has_unprobed=True)
    assert not dropper.run(*site.sessions) and site.offline() == {("10.0.1.11", 80)}, "a new NIC gets time to be attached"
    monkeypatch.setattr(f"{BackendDropper.__module__}.time", SimpleNamespace(monotonic=lambda: time.monotonic() + 31))
    assert not dropper.run(*site.sessions), "no chassis is lost"
    assert site.offline() == {("10.0.1.11", 80), ("10.0.1.12", 82)}


def test_ports_that_answer_without_a_binding_keep_their_traffic(site, northbound):
    unbind(site, 11, 12)
    port = "overlay-a1-instance-a1h{}-eth0".format
    site.deploy({80: HOSTS})
    nested = f"set Logical_Switch_Port {port(12)} parent_name={port(10)} tag_request=5"
    control("ovn-nbctl", northbound, f"--wait=sb lsp-set-type {port(11)} localport -- {nested}")
    site.set_status("online", 10)
    assert not site.drop()["changed"]


@pytest.mark.integration
@pytest.mark.long
def test_decommission_changes_the_backends_only_when_confirmed(site, northbound, tmp_path):
    site.deploy({80: (10, 11)})
    site.set_status("online", 10, 11)
    tasks = [task for play in yaml.safe_load((PLACE / "playbooks/decommission.yml").read_text()) for task in play["tasks"]]
    hook = tuple(task for task in tasks if "drop_backends" in str(task))
    operator = test_role_leave.Site(SimpleNamespace(north=northbound, south=site.southbound), tmp_path)
    for confirm, offline in ((False, set()), (True, {("10.0.1.11", 80)})):
        output = operator.leave(then=hook, ovn_hosts="hv1", ovn_decommission_confirm=confirm)
        assert "10.0.1.11 port 80/tcp on hv1 out of service" in output and site.offline() == offline, output


def test_only_hosts_that_ansible_cannot_reach_may_be_dead():
    hosts = {name: {"ovn_system_id": f"id-{name}"} for name in ("h0", "h1", "h2")}
    inventory = Inventory(hosts, ovn_hosts="h0,h1,removed")
    for name in ("h1", "h2"):
        journal.connection_failed(name, "timed out")
    assert DeadHosts(inventory.site("h0")).chassis == ["id-h1", "removed"]
