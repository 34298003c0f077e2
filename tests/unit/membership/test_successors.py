# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Traffic moves only to chassis that work. ovn-northd and the controllers are simulated; test_crashes.py has real ones."""

from __future__ import annotations

import uuid

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.session import Session

from ...support.gateways import NETWORK, GatewaySite

HOSTS = ["host1", "host2", "host3", "host4", "host5"]
PORT = "cr-overlay-web-lr-lrp-ext"
MAPPED = {"ovn-bridge-mappings": "UPLINK:br0"}
each_defect = pytest.mark.parametrize("defect", ["dead", "uplink", "detached"])


class Site(GatewaySite):
    def __init__(self, cluster):
        super().__init__(cluster.north, cluster.south, HOSTS, HOSTS[:2])
        self.cluster, self.dead = cluster, set()
        cluster.register(*HOSTS[3:])
        cluster.south.session().commit([op.insert("SB_Global", str(uuid.uuid4()), {})])
        self.run("networks", networks=[{"name": "net1"}, {"name": "net2"}], state="absent", wait="none")
        for name in HOSTS:
            self.configure(name, MAPPED)

    def deploy(self, gateways=2, **variables):
        self.gateways = HOSTS[:gateways]
        self.variables.update(variables)
        self.apply()
        self.cluster.bind(PORT, "host1")

    def configure(self, name, settings):
        self.cluster.south.session().commit(
            [op.update("Chassis", [["name", "==", name]], {"other_config": ["map", list(settings.items())]})]
        )

    def damage(self, name, defect="dead"):
        if defect == "dead":
            self.dead.add(name)
        else:
            self.configure(name, {**MAPPED, "ovn-cms-options": "overlay_failed_uplinks=UPLINK"} if defect == "uplink" else {})

    def counter(self):
        return self.cluster.north.session().read([op.select("NB_Global", [], ["nb_cfg"])])[0][0]

    def propagate(self):
        alive = [["name", "!=", name] for name in self.dead]
        self.cluster.south.session().commit(
            [op.update("SB_Global", [], self.counter()), op.update("Chassis_Private", alive, self.counter())]
        )

    def change(self, name, state, **options):
        return self.cluster.run("membership", name=name, state=state, wait_timeout=0, **options)

    def refuses(self, name, state, **options):
        before = self.cluster.members(), self.cluster.notes()
        with pytest.raises(InvalidInput) as error:
            self.change(name, state, **options)
        assert [each.path for each in error.value.faults] == ["name"]
        assert (self.cluster.members(), self.cluster.notes()) == before


@pytest.fixture
def site(cluster, monkeypatch):
    site = Site(cluster)
    monkeypatch.setattr(Session, "commit_repeatable", lambda session, operations: (session.commit(operations), site.propagate()))
    return site


@each_defect
@pytest.mark.parametrize(("limit", "state"), [(1, "evacuated"), (None, "absent")])
def test_a_broken_successor_needs_force(site, limit, state, defect):
    site.deploy(ovn_max_gateways=limit)
    site.damage("host2", defect)
    site.refuses("host1", state)
    site.change("host1", state, force=True)
    assert site.group()["members"] == ["host2"]


@each_defect
def test_a_broken_standby_is_passed_over(site, defect):
    site.deploy(3, ovn_max_gateways=1)
    site.damage("host2", defect)
    site.change("host1", "evacuated")
    assert site.group()["members"] == ["host3"]


@each_defect
def test_a_broken_gateway_can_leave_but_cannot_displace_its_substitute(site, defect):
    site.deploy(ovn_max_gateways=1)
    site.damage("host1", defect)
    assert not site.change("host1", "evacuated")["warnings"]
    site.cluster.bind(PORT, "host2")
    assert site.change("host1", "present", check=True)["changed"]
    site.refuses("host1", "present")


def test_two_dead_hosts_fail_only_a_task_that_would_wait_in_vain(site):
    site.deploy(ovn_max_gateways=1)
    site.dead.update(HOSTS[:2])
    site.refuses("host1", "evacuated", wait=True)
    assert site.change("host1", "evacuated")["warnings"]


def test_the_witness_stays_while_it_is_the_only_peer(site):
    del site.chassis["host4"], site.chassis["host5"]
    site.deploy()
    site.damage("host2")
    site.refuses("host3", "absent")
    site.change("host2", "evacuated")
    assert site.change("host3", "absent")["changed"]


def test_check_mode_uses_earlier_increments(site):
    site.deploy()
    site.damage("host2")
    assert site.change("host1", "evacuated", check=True)["changed"] and site.counter() == {"nb_cfg": 0}
    site.refuses("host1", "evacuated")
    site.refuses("host1", "evacuated", check=True)


def test_a_dead_standby_that_is_ahead_of_a_restored_database_is_no_successor(site):
    site.deploy(ovn_max_gateways=1)
    site.damage("host2")
    site.cluster.south.session().commit([op.update("Chassis_Private", [["name", "==", "host2"]], {"nb_cfg": 100})])
    site.refuses("host1", "evacuated")


def test_chassis_that_must_not_report_are_trusted(site):
    site.deploy()
    site.dead.update(HOSTS)
    site.cluster.north.session().commit([op.update("NB_Global", [], {"options": ["map", [["enable_chassis_nb_cfg_update", "false"]]]})])
    assert not site.change("host1", "evacuated")["warnings"]


def test_a_new_order_and_its_rollback_need_a_working_gateway(site, tmp_path):
    site.deploy(ovn_max_gateways=1)
    options = {"wait_timeout": 0, "backup_dir": str(tmp_path / "undo")}
    site.variables["ovn_networks"] = [{**NETWORK, "chassis_order": ["host2"]}]
    site.dead = {"host2"}
    with pytest.raises(InvalidInput):
        site.apply(**options)
    site.dead = {"host1"}
    site.apply(backup=True, **options)
    site.cluster.bind(PORT, "host2")
    with pytest.raises(InvalidInput):
        site.run("networks", rollback="last", wait="none", **options)
    assert site.group()["members"] == ["host2"]
    assert site.run("networks", rollback="last", wait="none", force=True, **options)["changed"]


@pytest.mark.parametrize(("gateways", "leaving"), [(3, ["host1"]), (4, ["host1", "host2"]), (2, ["host2"]), (2, None)])
def test_decommissioning_selects_the_witnesses_that_site_would(site, gateways, leaving):
    site.deploy(gateways)
    leaving = leaving or site.group()["witness_candidates"]
    witnesses = site.layout().witnesses_without(leaving)
    for name in leaving:
        site.change(name, "absent", witnesses=witnesses)
        del site.chassis[name]
    site.gateways = [name for name in site.gateways if name not in leaving]
    assert bool(site.group()["witness"]) == (len(site.gateways) == 2) and site.is_settled()


def test_a_dead_candidate_does_not_become_the_witness(site):
    site.deploy(3)
    site.damage("host4")
    site.change("host1", "absent", witnesses={"web": ["host4", "host5"]})
    assert site.group()["witness"] == "host5"


@pytest.mark.parametrize(("state", "value", "path"), [("absent", "host4", "witnesses.web"), ("evacuated", ["host4"], "witnesses")])
def test_invalid_witnesses(site, state, value, path):
    with pytest.raises(InvalidInput) as error:
        site.change("host1", state, witnesses={"web": value})
    assert error.value.faults[0].path == path
