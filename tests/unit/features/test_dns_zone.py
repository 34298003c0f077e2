# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""DNS servers in the site plan, and the update of their zones."""

import json
from unittest.mock import Mock

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.reconcile.summary import summary
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import dns_zones
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.hooks import Hooks
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.registry import feature
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.dns_zone.plan import validate
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ...support.planning import SurveyedSite
from ..document.conftest import UPLINK, Site, network, nic

pytestmark = pytest.mark.once
ZONE = {"name": "lab.example", "dns_nameservers": ["ns.example"]}


def with_server(**variables):
    site = SurveyedSite(chassis=2, instances=0)
    site.add_group("ovn_dns", ["h1", "ns"])
    site.variables.update({"ovn_dns_zones": [ZONE], "ovn_manage_packages": False, **variables})
    return site


def work(site):
    return [(step.entry, step.hosts) for play in site.plan().plays.values() for step in play.steps if step.role == "dns_zone"]


@pytest.mark.parametrize(("variables", "enabled"), [({}, True), ({"ovn_dns_auto_update": False}, False), ({"ovn_dns_zones": None}, False)])
def test_servers_with_zones_join_the_site_and_run_the_role_only_after_a_change(variables, enabled):
    site = with_server(**variables)
    assert ("ns" in Hooks(site.site()).clients, "ns" in site.site().hosts.certified, work(site)) == (enabled, enabled, [])
    site.change["plan"] = summary([("add", "Logical_Switch_Port", "port")])
    # The server ns is outside the play, as with --limit, so the other hosts delegate to it.
    assert work(site) == ([("validate", ["h1"]), ("main", ["h1"]), ("refresh", ["h0", "h1"])] if enabled else [])


def test_the_plan_id_covers_the_zones():
    ids = set()
    for change in ({}, {"network_nat": False}, {"peers": [{"name": "a", "address": "198.18.0.9"}]}):
        site = with_server(ovn_dns_zones=[{**ZONE, **change}])
        site.play["ansible_check_mode"], site.differing["h1"] = True, "dns_zones"
        assert work(site)
        ids.add(journal.read().plan_id)
    assert len(ids) == 3


def test_keys_are_compared_but_not_sent():
    first, second = (
        feature(with_server(ovn_dns_zones=[{**ZONE, "peers": [{"name": "a", "key": key}]}]).site("h1"), "dns_zone").checks()
        for key in ("c2VjcmV0", "b3RoZXIh")
    )
    assert first != second and "c2VjcmV0" not in str(first)


@pytest.mark.parametrize("zones", [["lab.example"], [{"dns_nameservers": ["ns.example"]}]])
def test_malformed_zones_fail_the_validation(zones):
    site = with_server(ovn_dns_zones=zones)
    assert work(site)[0] == ("validate", ["h1"])
    with pytest.raises(PlanError, match="ovn_dns_zones"):
        validate(Context(site.site("h1"), None))


def test_the_stored_zones_follow_the_database(northbound, tmp_path, monkeypatch):
    systemd, file = Mock(states=lambda _name: [Mock(active=True)]), tmp_path / "zone"
    monkeypatch.setattr(dns_zones, "Systemd", lambda _timeout: systemd)
    monkeypatch.setattr(dns_zones, "restart_marker", tmp_path.joinpath)
    monkeypatch.setattr(dns_zones, "MANIFEST", tmp_path / "zones.json")
    assert not dns_zones.run_dns_zones({"timeout": 30}, False)["changed"]
    dns_zones.MANIFEST.write_text(json.dumps([{**ZONE, "path": str(file), "nb_connection": [northbound.endpoint]}]))
    Site(northbound).apply({"uplinks": [UPLINK], "networks": [network(dns_zone_forward=["lab.example"])], "network_nics": [nic("c1", 11)]})
    assert [dns_zones.run_dns_zones({"timeout": 30}, check)["changed"] for check in (True, False, False)] == [True, True, False]
    assert "10.10.1.11" in file.read_text() and systemd.reload.call_count == 1
    file.unlink()
    systemd.reload.side_effect = [TimeoutError, None]
    with pytest.raises(TimeoutError):
        dns_zones.run_dns_zones({"timeout": 30}, False)
    assert [dns_zones.run_dns_zones({"timeout": 30}, False)["changed"] for _run in range(2)] == [True, False]


@pytest.mark.parametrize(
    ("entry", "option"),
    [({"type": "caa", "value": "issue ca.example"}, "value"), ({"type": "SOA", "value": "a"}, "type"), ({"type": "A"}, "value")],
)
def test_a_bad_record_is_rejected_before_any_change(entry, option):
    site = with_server(ovn_dns_zones=[{**ZONE, "records": [{"name": "a", "entries": [entry]}]}]).site("h1")
    with pytest.raises(InvalidInput) as caught:
        validate(Context(site, None))
    assert [fault.path for fault in caught.value.faults] == [f"ovn_dns_zones[0].records[0].entries[0].{option}"]
