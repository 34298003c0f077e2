# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The selection of packages on the RHEL family, and the check that packages are available."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import packages
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.redhat import Releases
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.planning import Inventory, SurveyedSite

NFV = ["ovn24.09-host", "ovn26.03-host", "ovn26.09-host", "openvswitch3.4", "openvswitch3.5", "openvswitch3.10", "openvswitch3.11-test"]
RDO = ["rdo-ovn-host", "rdo-openvswitch"]


@pytest.mark.parametrize(
    ("installed", "available", "on_central", "expected"),
    [
        ([], [], [], ["ovn26.03-host", "openvswitch3.5"]),
        ([], NFV, [], ["ovn26.03-host", "openvswitch3.5"]),
        ([], [name for name in NFV if name not in ("ovn26.03-host", "openvswitch3.5")], [], ["ovn26.09-host", "openvswitch3.10"]),
        ([], NFV + RDO, [], RDO),
        (["rdo-ovn-central", "ovn24.09-central"], [], [], RDO),
        (["ovn24.09-central", "openvswitch", "openvswitch3.3"], NFV + RDO, [], ["ovn24.09-host", "openvswitch3.3"]),
        (["openvswitch3.4"], NFV, ["rdo-ovn-central", "ovn24.09-central"], ["ovn24.09-host", "openvswitch3.4"]),
        (["ovn-host", "openvswitch"], [], [], ["ovn-host", "openvswitch"]),
    ],
)
def test_installed_releases_are_kept_and_new_hosts_follow_the_central_hosts(installed, available, on_central, expected):
    inventory = Inventory({"central": {}, "h1": {}}, ovn_distribution="RedHat")
    Releases(on_central).save("central")
    Releases(installed, available).save("h1")
    assert inventory.site("h1").host.chassis_packages == [*expected, "python3-ovsdbapp", "python3-pyroute2"]


@pytest.mark.parametrize(
    ("value", "libraries", "removes"),
    [
        (True, ["python3-venv", "pypi:ovsdbapp", "pypi:pyroute2"], False),
        (None, ["python3-ovsdbapp"], False),
        (False, ["python3-ovsdbapp"], True),
    ],
)
def test_pypi_replaces_the_library_packages_and_is_removed_only_on_request(value, libraries, removes):
    host = Inventory({"h1": {}}, ovn_central_packages=["own", "python3-ovsdbapp"], ovn_pypi_libraries=value).site().host
    assert (host.central_packages, bool(host.unwanted_packages)) == (["own", *libraries], removes)


@pytest.mark.parametrize(
    ("distribution", "major", "missing", "remedies"),
    [
        ("Rocky", "9", ["ovn26.03-host", "python3-ovsdbapp"], ["centos-release-nfv-openvswitch", "ovn_pypi_libraries", "openstack-epoxy"]),
        ("AlmaLinux", "10", ["python3-pyroute2"], ["ovn_pypi_libraries"]),
        ("RedHat", "10", ["openvswitch3.5"], ["fast-datapath-for-rhel-10-aarch64-rpms"]),
    ],
)
def test_the_remedy_fits_the_distribution(distribution, major, missing, remedies):
    inventory = Inventory({"h1": {}})
    inventory.manager.set_host_facts(
        "h1", {"os_family": "RedHat", "distribution": distribution, "distribution_major_version": major, "architecture": "aarch64"}
    )
    text = packages.problem(inventory.site().host, {"unavailable": missing})
    assert all(word in text for word in missing + remedies) and text.count(" To ") == len(remedies)


class WithoutRepository(SurveyedSite):
    """A site whose host h2 can install nothing."""

    def _survey(self, host, arguments):
        survey = super()._survey(host, arguments)
        for report in survey["checks"]:
            if (host, report["type"]) == ("h2", "installable"):
                report["result"] = {"unavailable": report["args"]["names"]}
        return survey


def test_one_host_without_packages_stops_the_plan():
    site = WithoutRepository()
    with pytest.raises(PlanError, match="ovn-host") as caught:
        site.plan()
    assert caught.value.result["hosts"] == ["h2"]
    site.variables["ovn_manage_packages"] = False
    assert site.plan()


def test_the_dry_run_of_an_importing_playbook_only_warns(monkeypatch):
    site = WithoutRepository()
    site.play["ansible_check_mode"] = True
    monkeypatch.setattr(packages, "is_imported", lambda _directory: True)
    assert site.plan() and "ovn-host" in str(journal.read())
    monkeypatch.setattr(packages, "is_imported", lambda _directory: False)
    with pytest.raises(PlanError):
        site.plan()


def test_the_packages_of_selected_features_are_needed():
    site = Inventory({"h1": {}}, ovn_ipsec=True, ovn_ipsec_packages=["swan"]).site()
    assert sorted(packages.needed(site, dict.fromkeys(("bgp", "ipsec", "interconnect"), ["h1"]))) == ["frr", "ovn-ic", "swan"]
