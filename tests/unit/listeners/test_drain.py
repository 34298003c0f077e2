# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The network_backend module, with the Service_Monitor rows and flows of a real ovn-northd."""

from __future__ import annotations

import subprocess
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, NotReached
from ansible_collections.overlay.ovn.plugins.module_utils.health.listen_addresses import read_checked_vips
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks_info
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import status

from ...support.northd import Northd
from ...support.pki import filled
from .conftest import NICS, SITE, Tasks
from .test_dead_backends import control

LONG = pytest.mark.long  # This file also runs with every release in make test-long.
ONE, TWO = "10.10.1.11", "10.10.1.12"
POOL = {
    "network": "net1",
    "listen_address": "198.18.2.1",
    "pools": [{"name": "web", "target_port": 8080, "instances": [{"name": "www1"}, {"name": "www2"}]}],
    "ports": [{"protocol": "tcp", "listen_port": ["80"], "target_pool": "web"}],
}


def by_address(listen_address, **options):
    return {
        "network": "net1",
        "listen_address": listen_address,
        "backends": [{"name": "one", "target_address": ONE}, {"name": "two", "target_address": TWO}],
        "ports": [{"protocol": "udp", "listen_port": ["53"], "target_backend": ["one", "two"]}],
        **options,
    }


@pytest.fixture
def site(northbound, short_path, schema_root):
    northd, tasks = Northd(northbound, short_path, schema_root), Tasks(northbound)
    south = {"sb_connection": [northd.southbound.endpoint]}

    def set_status(value, *addresses):
        northd.southbound.session().commit([op.update("Service_Monitor", [["ip", "==", each]], {"status": value}) for each in addresses])

    def selected(vip):
        """Return the backends among which the flows of a listen address choose."""
        control("ovn-nbctl", northbound, "--wait=sb sync")
        (flows,) = northd.southbound.session().read([op.select("Logical_Flow", [], ["match", "actions"])])
        actions = [row["actions"] for row in flows if f"== {vip} " in row["match"] and "backends=" in row["actions"]]
        return {address for address in (ONE, TWO) if any(address in each for each in actions)}

    def backend(instance, state, **options):
        return tasks.backend(instance, state, **{**south, "wait": "sb", "wait_timeout": 60, "wait_online": False, **options})

    def info():
        return networks_info.run_networks_info(filled(networks_info.ARGUMENTS, nb_connection=[northbound.endpoint], **south), False)

    try:
        tasks.networks({}, wait="sb", wait_timeout=60)
        tasks.networks({**SITE, "network_load_balancers": [POOL]}, wait="sb", wait_timeout=60)
        control("ovn-sbctl", northd.southbound, "chassis-add hv0 geneve 198.18.0.1")
        for port in (f"overlay-net1-instance-{name}-eth0" for name in ("www1", "www2")):
            control("ovn-sbctl", northd.southbound, f"lsp-bind {port} hv0 -- set Port_Binding {port} up=true")
        set_status("online", ONE, TWO)
        yield SimpleNamespace(
            tasks=tasks, backend=backend, set_status=set_status, selected=selected, info=info, southbound=northd.southbound
        )
    finally:
        northd.stop()


@pytest.mark.each_release
def test_a_drain_survives_other_tasks_and_leaves_no_trace(site):
    others = [by_address("198.18.2.2", healthcheck=True), by_address("198.18.2.3")]
    site.tasks.networks({"network_load_balancers": others}, wait="sb", wait_timeout=60)
    site.set_status("online", ONE, TWO)
    before = site.tasks.rows("Load_Balancer")
    results = [site.backend("www1", "drained", check=check) for check in (True, False, False)]
    assert [each["changed"] for each in results] == [True, True, False] and results[0]["diff"] == results[1]["diff"]
    assert (results[1]["load_balancers"], results[1]["not_drained"]) == (["198.18.2.1", "198.18.2.2"], ["198.18.2.3"])
    assert "198.18.2.3" in results[1]["warnings"][-1]
    assert [site.selected(f"198.18.2.{each}") for each in (1, 2, 3)] == [{TWO}, {TWO}, {ONE, TWO}]

    assert not site.tasks.networks({**SITE, "network_load_balancers": [POOL, *others]})["changed"]
    site.tasks.balancer(**POOL, state="absent")
    site.tasks.balancer(**POOL, wait="sb", wait_timeout=60)
    site.set_status("online", TWO)
    assert site.selected("198.18.2.1") == {TWO}
    info = site.info()
    assert not (info["drift"] or info["format_updates"] or info["findings"] or info.get("warnings"))
    assert [nic["instance"] for nic in info["nics"] if nic.get("drained")] == ["www1"]
    report = status({**info, "checked_vips": read_checked_vips(site.tasks.server.session())}, [], [])
    assert any("www1 in network net1" in line for line in report["lines"])
    assert "backend-offline" not in [each.id for each in report["findings"]]

    assert [site.backend("www1", "active", check=check)["changed"] for check in (True, False, False)] == [True, True, False]
    assert [{**row, "health_check": None} for row in site.tasks.rows("Load_Balancer")] == [{**row, "health_check": None} for row in before]


def test_the_last_usable_member_needs_force(site):
    def refuses(instance, **options):
        before = site.tasks.rows("Load_Balancer"), site.tasks.rows("Logical_Switch_Port")
        with pytest.raises(InvalidInput, match=instance) as caught:
            site.backend(instance, "drained", **options)
        assert before[0] == site.tasks.rows("Load_Balancer")
        assert [row["external_ids"] for row in before[1]] == [row["external_ids"] for row in site.tasks.rows("Logical_Switch_Port")]
        return [fault.path for fault in caught.value.faults] == ["instance"]

    assert refuses("www3") and site.backend("www3", "drained", check=True)["warnings"]
    for other in ("offline", ["set", []]):
        site.set_status(other, TWO)
        assert refuses("www1") and refuses("www1", check=True)
    site.set_status("offline", ONE, TWO)
    assert site.backend("www2", "drained")["changed"], "a member that fails can be repaired"
    site.set_status("online", ONE)
    assert refuses("www1")
    assert site.backend("www1", "drained", force=True)["changed"] and not site.selected("198.18.2.1")
    assert not site.backend("www1", "drained")["changed"]
    with pytest.raises(NotReached, match=f"{ONE}.*wait_online"):
        site.backend("www1", "active", wait_online=True, wait="none", wait_timeout=1)


def test_the_refusal_names_only_the_drained_backends_of_that_port(site):
    site.tasks.networks({"network_nics": [{"network": "net1", "instance": "other"}]})
    for name in ("other", "www2"):
        site.backend(name, "drained")
    with pytest.raises(InvalidInput, match=r"drained: www2\..*state: active"):
        site.backend("www1", "drained")


def test_concurrent_drains_leave_one_member(site):
    with ThreadPoolExecutor() as pool:
        drains = [pool.submit(site.backend, name, "drained") for name in ("www1", "www2")]
    assert {type(each.exception()) for each in drains} == {type(None), InvalidInput}
    assert len(site.selected("198.18.2.1")) == 1


def test_a_module_finds_the_local_southbound_socket_or_warns(site, short_path):
    def with_port(number):
        return {**POOL, "pools": [{**POOL["pools"][0], "target_port": number}]}

    control("ovn-sbctl", site.southbound, "lsp-unbind overlay-net1-instance-www2-eth0")
    control("ovn-nbctl", site.tasks.server, "wait-until Logical_Switch_Port overlay-net1-instance-www2-eth0 up=false")
    assert "www2" in site.tasks.balancer(**with_port(8081))["warnings"][0]
    assert "warnings" not in site.tasks.balancer(**with_port(8081))
    for name, server in (("ovnnb_db.sock", site.tasks.server), ("ovnsb_db.sock", site.southbound)):
        (short_path / name).symlink_to(server.endpoint.removeprefix("unix:"))
    site.selected("198.18.2.1")
    for check in (True, False):
        result = site.tasks.balancer(check, **with_port(8081), nb_connection=[f"unix:{short_path}/ovnnb_db.sock"])
        assert result["changed"] and result["dropped_backends"] == [f"{TWO} port 8081/tcp"]
    assert site.selected("198.18.2.1") == {ONE}


def test_a_dry_run_predicts_no_change_that_rbac_forbids(site, short_path):
    control("ovn-sbctl", site.southbound, f"set-connection role=ovn-controller punix:{short_path}/rbac.sock")
    remote = ["ovsdb-server/add-remote", "db:OVN_Southbound,SB_Global,connections"]
    subprocess.run(["ovs-appctl", "-t", site.southbound.file.with_suffix(".ctl"), *remote], check=True)
    control("ovn-sbctl", site.southbound, "lsp-unbind overlay-net1-instance-www2-eth0")
    control("ovn-nbctl", site.tasks.server, "wait-until Logical_Switch_Port overlay-net1-instance-www2-eth0 up=false")
    pool = {**POOL, "pools": [{**POOL["pools"][0], "target_port": 8081}]}
    restricted = {"sb_connection": [f"unix:{short_path}/rbac.sock"]}
    assert "permission" in site.tasks.balancer(**pool, **restricted)["warnings"][0]
    for check in (True, False):
        assert not site.tasks.balancer(check, **pool, **restricted)["changed"]
    assert site.tasks.balancer(True, **pool, sb_connection=[site.southbound.endpoint])["changed"]
    assert site.selected("198.18.2.1") == {ONE, TWO}


def test_replacing_the_members_one_by_one_never_empties_the_pool(site):
    south, port = {"sb_connection": [site.southbound.endpoint], "wait": "sb", "wait_timeout": 60}, "overlay-net1-instance-www1-eth0"
    for nic in ({**NICS[0], "state": "absent"}, NICS[0]):
        site.tasks.networks({"network_nics": [nic]}, **south)
    control("ovn-sbctl", site.southbound, f"lsp-bind {port} hv0 -- set Port_Binding {port} up=true")
    site.tasks.networks({"network_nics": [{**NICS[1], "state": "absent"}]}, **south)
    assert site.selected("198.18.2.1") == {ONE}


def test_deleting_the_nic_ends_the_drain(site):
    site.backend("www1", "drained")
    site.tasks.networks({"network_nics": [{**NICS[0], "instance_id": "other"}]})
    assert site.selected("198.18.2.1") == {TWO} and not site.info()["drift"]
    site.tasks.networks({"network_nics": [{**NICS[0], "state": "absent"}]})
    site.tasks.networks({"network_nics": NICS[:1]})
    assert not any(nic.get("drained") for nic in site.info()["nics"])
    assert site.tasks.rows("Load_Balancer")[0]["ip_port_mappings"].keys() == {ONE, TWO}


def test_a_backend_without_a_status_is_only_a_warning(site):
    site.set_status(["set", []], ONE, TWO)
    report = status({**site.info(), "checked_vips": read_checked_vips(site.tasks.server.session())}, [], [])
    assert [each.severity for each in report["findings"] if each.id == "backend-offline"] == ["warning"] * 2
