# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Northbound databases, undo histories and backups of earlier releases stay usable."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.files import records
from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.kinds import KINDS
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.databases import _dropped_columns

from ...support.northd import Northd
from ..document.conftest import Site
from .conftest import (
    FIRST,
    LATER,
    OLDER_FORMAT,
    WITH_CONTAINERS,
    WITH_ENVIRONMENTS,
    WITH_HANDOVER,
    WITH_NAMES,
    WITH_RESERVES,
    without_dhcpv6_default,
)


@pytest.fixture
def site(release, northbound) -> Site:
    return release.open_site(northbound, "northbound.db")


def assert_as_recorded(release, run) -> None:
    """Assert that configuration, addresses and gateways are what the release itself reported."""
    old, new = release.facts["networks_info"], run("networks_info")
    if release.name in WITH_ENVIRONMENTS:
        assert (new["document"], new["origins"]) == (old["document"], old["origins"])
    # Releases before 3.0.0 did not export that a network has no gateways.
    without_gateways = {each["name"] for each in old["networks"] if not each["chassis"] and release.name not in WITH_ENVIRONMENTS}
    for network in new["document"]["networks"]:
        if network["name"] in without_gateways:
            assert network.pop("chassis", []) == []
    assert without_dhcpv6_default(new["document"]) == without_dhcpv6_default(old["document"]) and new["findings"] == []
    stateless = {each["name"] for each in new["document"]["networks"] if not (each.get("ipv6_dhcp") or each["ipv6_dhcp_stateful"])}
    services = {each["name"]: each["services"] for each in old["networks"] if "services" in each}
    for each in (each for each in new["networks"] if each["name"] in stateless.intersection(services)):
        assert each["services"]["dhcp"] == [version for version in services[each["name"]]["dhcp"] if version == 4]
        each["services"]["dhcp"] = services[each["name"]]["dhcp"]
    for kind, key in (("networks", "name"), ("nics", "lsp")):
        expected = sorted(old[kind], key=lambda each, key=key: each[key])
        fields = expected[0].keys() - {"up"}
        assert [{name: each[name] for name in fields} for each in new[kind]] == [{name: each[name] for name in fields} for each in expected]
    now, then = (
        {kind: rows for kind, rows in info["topology"].items() if rows}  # newer schemas add empty lists
        for info in (run("topology_info", owner="topology"), release.facts["topology_info"])
    )
    assert now == then


def test_an_untouched_database_is_read_completely_and_has_no_drift(release, site, run):
    assert_as_recorded(release, run)
    assert site.info()["drift"] == []
    compared = site.drift(document=release.facts["document"])
    assert compared["differences"] == [] and len(compared.get("warnings", ())) == bool(site.info(owner="ansible")["format_updates"])


def test_applying_the_same_input_performs_only_the_format_updates(release, site, run):
    tables = ("Logical_Switch", "Logical_Switch_Port", "Logical_Router", "Logical_Router_Port", "HA_Chassis")
    before, updates = site.rows(*tables), site.info(owner="ansible")["format_updates"]
    # Before 2.0.0, a managed bridge could omit ipv4_nat. Only a recovery still accepts that.
    omits_nat = release.name in WITH_CONTAINERS and release.name not in WITH_NAMES
    # The same applies to a promiscuous NIC without port_security: false, before 3.0.0.
    if release.name not in WITH_ENVIRONMENTS:
        with pytest.raises(InvalidInput) as caught:
            site.apply(release.facts["document"])
        assert [fault.path.partition(".")[2] for fault in caught.value.faults] == [*["ipv4_nat"] * omits_nat, "port_security"]
    result = site.apply(release.facts["document"], strict=not omits_nat, accept_deployed=True)
    assert sorted(each["after_header"] for each in result["diff"]) == sorted(each["after_header"] for each in updates)
    after = site.rows(*tables)
    assert all(before[table].keys() <= rows.keys() for table, rows in after.items())
    # Each additional chassis of a NIC gets a witness port.
    added = [row for table, rows in after.items() for uuid, row in rows.items() if uuid not in before[table]]
    ports = sorted(row["name"].partition(":")[2] for row in added if "name" in row)
    assert ports == sorted(f"{row['chassis_name']}-ls-int-lsp-witness" for row in added if "chassis_name" in row)
    assert not site.apply(release.facts["document"], accept_deployed=True)["changed"]
    assert not run("topology", topology=release.facts["topology"], owner="topology")["changed"]
    info = site.info()
    assert info["drift"] == info["format_updates"] == info["older_networks"] == []
    assert_as_recorded(release, run)


@pytest.mark.parametrize("release", OLDER_FORMAT, indirect=True)
def test_one_task_converts_all_networks_from_their_stored_configuration(release, site, run, monkeypatch):
    before = site.rows()
    assert site.info()["older_networks"] == sorted(each["name"] for each in release.facts["networks_info"]["networks"])
    with monkeypatch.context() as postponed:
        postponed.setenv("OVN_ACCEPT_FORMAT", "later")
        assert not site.apply(release.facts["document"], accept_deployed=True)["changed"] and site.rows() == before
    assert site.apply({}, refresh=True)["changed"]
    info = site.info(owner="ansible")
    assert info["drift"] == info["format_updates"] == info["older_networks"] == []
    assert_as_recorded(release, run)


@pytest.mark.parametrize("release", LATER[-1:], indirect=True)
def test_only_a_users_own_use_of_a_newer_ovn_prevents_a_rollback(release, site, database, tmp_path):
    def dropped():
        (tmp_path / "copy").write_bytes(subprocess.check_output(["ovsdb-client", "backup", site.server.endpoint, site.server.database]))
        (_model, oldest), *_rows = records(release.folder / "northbound.db")
        return _dropped_columns(tmp_path / "copy", oldest["tables"])

    site.apply(release.facts["document"], accept_deployed=True)
    if not any(row.get("options") for row in database.rows("DNS")):
        pytest.skip("requires OVN 24.03")
    assert dropped() == []
    database.nbctl("create", "DNS", "options:ovn-owned=true")
    assert dropped() == ["DNS.options"]


def test_deleting_rows_of_the_new_format_is_drift_after_the_update(release, site, database):
    site.apply(release.facts["document"], accept_deployed=True)
    database.nbctl(
        "lr-policy-del",
        "overlay-red-lr",
        "510",
        "--",
        "acl-del",
        "overlay_acl_web",
        "--",
        "acl-del",
        "overlay-red-ls-int",
        "--",
        "lb-del",
        "overlay-green-lb-198.18.2.30-default",
        "--",
        "ls-lb-del",
        "overlay-grey-ls-int",
    )
    info = site.info()
    assert info["format_updates"] == []
    assert {each["after_header"].split()[0] for each in info["drift"]} == {
        "ACL",
        "Load_Balancer",
        "Logical_Router_Policy",
        "Logical_Switch",
    }


@pytest.mark.long
@pytest.mark.parametrize("kind", KINDS)
def test_a_partial_update_causes_no_drift(release, site, kind):
    for resource in release.facts["document"][kind]:
        site.apply({kind: [resource]}, accept_deployed=True)
        assert site.info(owner="ansible")["drift"] == [], resource


def test_every_recorded_row_can_be_deleted(release, site, run):
    site.clear(keep_task_origin=True)
    run("topology", topology={}, state="overridden", allow_empty=True, owner="topology")
    assert {table: rows for table, rows in site.rows().items() if rows} == {}


def test_an_evacuated_chassis_regains_its_gateways(release, site, run):
    assert site.info()["evacuated"] == ["host2"]
    run("chassis_membership", name="host2", state="present")
    assert [each["chassis"] for each in site.info()["networks"]] == [each["chassis"] for each in release.facts["before_evacuation"]]


@pytest.mark.parametrize("release", [FIRST], indirect=True)
def test_stored_values_that_newer_checks_reject_are_warnings(release, site):
    release.load(site.server, "questionable.db")
    with pytest.raises(InvalidInput) as caught:
        site.apply(release.facts["questionable"], strict=True, accept_deployed=True)
    paths = {
        "uplinks[0].name",
        "uplinks[1].ipv4_ovn_ranges[0]",
        "networks[0].ipv6_dhcp",
        "networks[1].bridge_mtu",
        "networks[2].ipv6_address",
    }
    assert {fault.path for fault in caught.value.faults} == paths
    exported = site.info()["document"]
    assert sum(each.startswith(("uplinks[", "networks[")) for each in site.apply(exported, accept_deployed=True)["warnings"]) == len(paths)
    assert site.info()["document"] == exported


@pytest.mark.parametrize("release", LATER, indirect=True)
def test_recorded_changes_can_be_undone(release, site, database, run, request, short_path):
    release.load(site.server, "changed.db")
    request.addfinalizer(Northd(site.server, short_path, release.schemas).stop)
    database.nbctl("--wait=sb", "sync")
    # A newer ovn-northd than the recorded one changes the source address of health checks.
    drift = {each["after_header"] for each in site.info()["drift"]}
    history = release.folder / "undo"
    oldest = min(history.glob("[0-9]*.json")).stem
    assert run("networks", rollback=oldest, rollback_since=True, backup_dir=str(history))["changed"]
    assert run("topology", rollback="last", backup_dir=str(history))["changed"]
    assert_as_recorded(release, run)
    assert {each["after_header"] for each in site.info()["drift"]} <= drift


@pytest.mark.parametrize("release", LATER, indirect=True)
def test_a_recorded_backup_can_be_restored(release, northbound, southbound, run):
    places = {
        "database_folder": str(release.folder),
        "run_folder": str(release.folder),
        "schema_folder": str(release.schemas / "usr/share/ovn"),
    }
    for server, file in ((northbound, "ovnnb_db.db"), (southbound, "ovnsb_db.db")):
        assert run("database_restore", name=server.database, src=str(release.folder / "backup" / file), convert=True, **places)["changed"]
        release.load(server, file)
    assert_as_recorded(release, run)
    assert {nic["up"] for nic in run("networks_info")["nics"]} == {False}, "each NIC has its southbound port binding"


@pytest.mark.parametrize("release", WITH_RESERVES, indirect=True)
def test_pending_format_updates_do_not_prevent_adapting_to_a_new_ovn(release, site, database):
    result = site.apply({}, refresh=True)
    assert not any("not adapted" in each for each in result.get("warnings", ()))
    records = database.rows("DNS")
    assert "options" not in records[0] or any(row["options"] for row in records)


@pytest.mark.parametrize("release", WITH_HANDOVER, indirect=True)
def test_the_rows_of_an_interrupted_handover_can_be_deleted(release, site, run):
    def rows():
        return site.rows("Logical_Switch", "Logical_Switch_Port", "HA_Chassis_Group", "HA_Chassis")

    release.load(site.server, "exclusive.db")
    before = rows()
    release.load(site.server, "interrupted.db")
    assert run("chassis_membership_info")["temporary_groups"] == 2
    run("_handover_ports")
    assert rows() == before
