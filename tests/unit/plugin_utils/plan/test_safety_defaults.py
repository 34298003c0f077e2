# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps call the safety checks, and only a true value overrides one."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.host_firewall import HostFirewall
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.inventory_sources import UNVERIFIED
from ansible_collections.overlay.ovn.plugins.plugin_utils.offline import validate
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import approval, deployment, pki
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks

from ....support.planning import SurveyedSite
from .test_site import plan_id

pytestmark = pytest.mark.once
DATABASE = {"id": "other", "in_use": True, "running": True, "chassis": []}
CHASSIS = {"name": "h1", "id": "other", "remote": "tcp:198.18.9.1:6642", "uses_target": False, "addresses": []}


class ReportingSite(SurveyedSite):
    """Also has results of the deployment check by host, and gateways of the network net0."""

    def __init__(self):
        super().__init__()
        self.reports, self.gateways = {}, []

    def _survey(self, host, arguments):
        result = super()._survey(host, arguments)
        for check in result["checks"]:
            if check["type"] == "deployment":
                check["result"] = self.reports.get("databases" if check["args"].get("contents") else host, {})
        return result

    def _networks_info(self, host, arguments):
        result = super()._networks_info(host, arguments)
        group = {"network": "net0", "uplink": "UPLINK", "standby": []}
        result["membership"]["gateways"] = [{**group, "chassis": [{"name": name, "priority": 1}]} for name in self.gateways]
        return result

    def add_unparsed_source(self, folder):
        self.inventory._sources = [str(folder / "hosts.yml"), str(folder / "broken.yml")]
        self.inventory._inventory.processed_sources.append(self.inventory._sources[0])


@pytest.fixture
def site():
    return ReportingSite()


def failure(function, *arguments):
    with pytest.raises(PlanError) as error:
        function(*arguments)
    return error.value.result


def check_deployment(site, report, **options):
    for host in site.active:
        deployment.inspect(
            Context(
                site.site(host), lambda _name, given, host=host: {"checks": [{"result": report(host, given["checks"][0]["args"])}]}, options
            )
        )
    deployment.verify(Context(site.site(), None))


def test_each_host_of_another_deployment_must_be_forced(site):
    site.reports = dict.fromkeys(("h1", "h2"), {"chassis": CHASSIS})
    for variables in ({}, {"ovn_deployment_force": False}, {"ovn_deployment_force": "false"}):
        site.variables.update(variables)
        assert failure(site.plan)["hosts"] == ["h1", "h2"]
    site.inventory.get_host("h1").vars["ovn_deployment_force"] = True
    assert failure(site.plan)["hosts"] == ["h2"]
    site.variables["ovn_deployment_force"] = True
    assert site.plan()


@pytest.mark.parametrize("first", [0, 1], ids=["all hosts", "limit"])
def test_site_reads_the_databases_and_passes_the_downgrade_option_to_modules(site, first):
    site.reports = {"databases": {"contents": {"chassis": [], "origins": {}, "newer_format": "overlay_format"}}}
    site.hosts = site.active = site.hosts[first:]
    assert "overlay_format" in failure(site.plan)["msg"] and not site.site().db.credentials
    site.variables["ovn_allow_downgrade"] = True
    assert site.plan() and site.site().db.credentials == {"OVN_ALLOW_DOWNGRADE": "true"}


def test_a_client_certificate_does_not_replace_that_of_another_central_host(site):
    def report(host, _arguments):
        return {"database": DATABASE} if host == "client" else {}

    site.add_group("ovn_clients", ["client"])
    site.active.append("client")
    check_deployment(site, report)
    site.variables["ovn_tls"] = True
    assert failure(check_deployment, site, report)["hosts"] == ["client"]


def test_the_chassis_of_a_backup_belong_to_the_restored_site(site):
    def report(host, arguments):
        return {"chassis": CHASSIS} if host == "h1" else {"backup": DATABASE if arguments.get("backup") == "/OVN_Southbound" else None}

    assert failure(check_deployment, site, report)["hosts"] == ["h1"]
    check_deployment(
        site, report, sources=[{"host": "h0", "name": name, "src": f"/{name}"} for name in ("OVN_Northbound", "OVN_Southbound")]
    )


@pytest.mark.parametrize("variables", [{}, {"ovn_central_force": "false"}])
def test_a_rotation_needs_all_hosts(site, variables):
    site.variables.update(variables)
    site.active.remove("h3")
    assert "h3" in failure(pki.select_ca_host, Context(site.site(), None, {"rotation": "authorities"}))["msg"]


def test_an_unparsed_source_removes_no_gateway(site, tmp_path):
    site.add_unparsed_source(tmp_path)
    assert site.plan()
    site.gateways = ["h3"]
    assert "broken.yml" in failure(site.plan)["msg"]


@pytest.fixture(params=[False, True], ids=["default", "strict parsing"])
def strict(request, monkeypatch):
    """Simulate an ansible-core that does not show which sources it parsed, and return whether it fails on a broken one itself."""
    monkeypatch.delattr("ansible.inventory.manager.IGNORED")
    monkeypatch.setattr("ansible.constants.INVENTORY_ANY_UNPARSED_IS_FAILED", request.param)
    return request.param


def test_an_unverified_inventory_removes_no_gateway(site, strict):
    assert site.plan()
    site.gateways = ["h3"]
    if strict:
        assert "removal" in site.plan().plays
    else:
        assert UNVERIFIED in failure(site.plan)["msg"]


def test_an_unverified_inventory_prunes_nothing(site, strict):
    site.variables["ovn_prune"] = True
    site.plan()
    assert Networks(site.site()).site_arguments["prune"]["delete"] is strict


def test_an_unverified_inventory_deletes_no_firewall_rule(site, strict):
    site.variables["ovn_host_firewall"] = True
    site.plan()
    assert {"databases", "tunnels"}.isdisjoint(HostFirewall(site.site()).planned["keep"]) is strict


def test_an_unverified_inventory_removes_no_feature(site, strict, monkeypatch):
    survey = site._survey
    monkeypatch.setattr(site, "_survey", lambda host, arguments: {**survey(host, arguments), "optional_roles": ["metrics"]})
    roles = {step.role for play in site.plan().plays.values() for step in play.steps}
    assert ("metrics" in roles) is strict


@pytest.mark.parametrize("error", ["broken.yml", "h3: ovn_chassis_settings"])
def test_validate_checks_every_source_and_every_chassis(site, tmp_path, error):
    site.play = {**site.play, "common_offline": True, "ansible_skip_tags": [], "__common_play": None}
    validate.run(Context(site.site(), None))
    if error == "broken.yml":
        site.add_unparsed_source(tmp_path)
    else:
        site.inventory.get_host("h3").vars["ovn_chassis_settings"] = {"bridge_mappings": {"a:b": "br0"}}
    assert [error in line for line in failure(validate.run, Context(site.site(), None))["report"] if line.startswith("Error")] == [True]


@pytest.mark.parametrize("value", [None, "false", True])
def test_pruning_and_emptying_are_opt_in(site, value):
    del site.variables["ovn_network_acls"]
    site.variables.update({"ovn_prune": value, "ovn_prune_allow_empty": value} if value else {})
    prune = Networks(site.site()).site_arguments["prune"]
    assert prune["delete"] == ("network_acls" in prune["types"]) == (value is True)


def test_the_nics_of_evacuated_and_failed_hosts_are_not_pruned(site):
    site.variables["ovn_prune"], site.evacuated = True, ["h1"]
    site.active.remove("h3")
    site.plan()
    prune = Networks(site.site()).site_arguments["prune"]
    assert prune["chassis"] == ["h0", "h2"] and "uplinks" not in prune["types"]


def test_the_plan_id_covers_removals_and_the_release(site, monkeypatch):
    unchanged = plan_id(site)
    site.gateways = ["h3"]
    removal = plan_id(site)
    monkeypatch.setattr(approval, "VERSION", "99.0.0")
    assert len({unchanged, removal, plan_id(site)}) == 3


def test_awx_jobs_mention_disabled_hosts(site, monkeypatch, tmp_path):
    site.variables["ovn_instances"][0]["host"] = "disabled"
    assert "AWX" not in failure(site.plan)["msg"]
    monkeypatch.setenv("AWX_PRIVATE_DATA_DIR", str(tmp_path))
    assert "AWX" in failure(site.plan)["msg"]
