# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The coordinated features in the site plan, its ID and the status report. The Molecule and kernel tests change real hosts."""

from __future__ import annotations

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ansible_collections.overlay.ovn.plugins.module_utils.reconcile.summary import summary
from ansible_collections.overlay.ovn.plugins.module_utils.survey.registry import LOADERS
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.hooks import Hooks
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.registry import feature
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import features, survey
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ...support.interconnect import EAST, state
from ...support.planning import SurveyedSite

pytestmark = pytest.mark.once
SERVER = {"product": "incus", "name": "h0", "fingerprint": "a"}


class WithFeature(SurveyedSite):
    """Two chassis with one feature, in a dry run with the tag of that feature."""

    def __init__(self, name):
        super().__init__(chassis=2, instances=0)
        self.name, self.database = name, {**state(1, east=EAST), "installed": True}
        self.ipsec = dict.fromkeys(("requested", "enabled"), name == "ipsec")
        self.results = {
            host: {
                "server": SERVER,
                "required_members": [],
                "attached": {},
                "enabled_gateways": ["h0"],
                "trusted": {"central": [EAST]},
                "retired": [],
            }
            for host in self.hosts
        }
        self.play.update(ansible_check_mode=True, ansible_run_tags=[f"ovn_{name}"])
        self.variables.update(ovn_tls=True, ovn_manage_packages=False)
        del self.inventory.get_host("h0").vars["ovn_manage_services"]
        if name == "lxd":
            self.add_group("ovn_lxd", self.hosts)
        if name == "external_ports":
            self.variables["ovn_networks"][0]["bridge_external_interfaces"] = [{"chassis": "h1", "name": "eth9"}]
        if name == "interconnect":
            self.add_group("ovn_interconnect", ["host1"])
            self.variables["ovn_interconnect_site"] = "east"

    def _networks_info(self, host, arguments):
        result = super()._networks_info(host, arguments)
        return {**result, "membership": {**result["membership"], "ipsec": self.ipsec}}

    def _interconnect_database_info(self, _host, _arguments):
        return self.database

    def _survey(self, host, arguments):
        reports = super()._survey(host, arguments)["checks"]
        for each in reports:
            if each.get("stage") == self.name:
                task = LOADERS[each["type"]]()[each["type"]]
                assert not ArgumentSpecValidator(task.argument_spec, **task.rules).validate(each["args"]).error_messages
                each["result"] = self.results[host]
            elif each["type"] in ("pki_info", "cluster_info"):
                each["converged"] = False
        return {"checks": reports, "optional_roles": [self.name] if host == "h0" or self.name != "interconnect" else []}

    def work(self):
        """Return the hosts of each step of the role."""
        return [(step.entry, step.hosts) for play in self.plan().plays.values() for step in play.steps if step.role == self.name]


@pytest.fixture(autouse=True)
def _with_delegates(monkeypatch):
    """Run the step like the loop in the survey role."""

    def loop(context, select=survey.select):
        for delegate in ({}, *Hooks(context.site).delegates):
            select(Context(context.site, context.try_module, {"delegate": delegate}))

    monkeypatch.setattr(survey, "select", loop)


@pytest.mark.parametrize(
    ("name", "change"),
    [
        ("external_ports", lambda site: site.differing.update(h1="external_ports")),
        ("external_ports", lambda site: site.inventory.get_host("h1").vars.update(ovn_uplink_parents={"UPLINK": "eth9"})),
        ("lxd", lambda site: site.differing.update(h1="lxd_connection")),
        ("lxd", lambda site: site.results["h1"].update(server={**SERVER, "fingerprint": "b"})),
        ("ipsec", lambda site: site.differing.update(h1="ipsec_host")),
        ("ipsec", lambda site: site.differing.update(h1="ipsec_info")),
        ("ipsec", lambda site: site.ipsec.update(enabled=False)),
        ("ipsec", lambda site: site.variables.update(ovn_ipsec=False)),
        ("ipsec", lambda site: site.variables.update(ovn_encap_type=["geneve", "vxlan"])),
        ("interconnect", lambda site: site.differing.update(h0="interconnect_daemon")),
        ("interconnect", lambda site: site.differing.update(h0="interconnect")),
        ("interconnect", lambda site: site.database.update(outdated=True)),
        ("interconnect", lambda site: site.database.update(renewal_due=True)),
        ("interconnect", lambda site: setattr(site, "database", {"unreachable": True})),
        (
            "interconnect",
            lambda site: site.add_group("ovn_interconnect_gateways", ["h0"]) or site.results["h0"].update(enabled_gateways=["h0", "h1"]),
        ),
        ("interconnect", lambda site: site.change.update(plan=summary([("add", "NAT", "rule")]))),
    ],
)
def test_the_role_runs_only_after_a_change_and_the_plan_id_differs(name, change):
    site = WithFeature(name)
    assert site.work() == []
    unchanged = journal.read().plan_id
    change(site)
    hosts = ["h0"] if name == "interconnect" else site.hosts
    assert site.work() == [("validate", hosts), ("main", hosts)]
    assert journal.read().plan_id != unchanged


@pytest.mark.parametrize("name", ["ipsec", "lxd", "interconnect"])
def test_new_certificates_outdate_the_survey(name):
    planner = features.FeaturePlanner(WithFeature(name).site(), [], {name: ["h0"]}, {"h0": [name]}, {"h0": [name]}, busy_roles=["pki"])
    assert planner.plan().hosts == {name: ["h0"]}


def test_a_port_without_a_host_is_reported_although_the_role_is_skipped():
    assert WithFeature("external_ports").work() == []
    assert "ovn_networks[0].bridge_external_interfaces[0]" in str(journal.read().notices)


@pytest.mark.parametrize(
    ("name", "result", "findings"),
    [
        ("external_ports", {"changed": False}, []),
        ("external_ports", {"changed": True}, ["external-port-drift"]),
        ("external_ports", {"failed": True, "faults": [{"path": "name", "message": "missing"}]}, ["external-port-drift"]),
        ("lxd", {"restarted": False}, []),
        ("lxd", {"restarted": True, "diff": [{"before": {}, "after": {"incus.service": "restarted"}}]}, ["lxd-restart"]),
        ("lxd", {"restarted": False, "diff": [{"before": {}, "after": {"/etc/ovn/key_host": "key.pem"}}]}, ["lxd-connection"]),
    ],
)
def test_health(name, result, findings):
    inventory = WithFeature(name)
    inventory.plan()
    site = inventory.site("h1")
    report = feature(site, name).health(Context(site, lambda *_call: {"server": SERVER, **result}))
    assert [each["id"] for each in report["findings"]] == findings
