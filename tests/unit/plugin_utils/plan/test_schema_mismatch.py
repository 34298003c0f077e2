# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The site playbook after a package upgrade that left the schemas unconverted."""

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support import planning

pytestmark = pytest.mark.once
CHANGE = {"plan": {**planning.NOTHING, "add": 1}}


@pytest.fixture(name="upgraded")
def _upgraded(monkeypatch):
    """Return a function that builds a site with the schemas of OVN 23.03 and newer packages."""

    def build(northd, installed=("7.11.0", "20.41.0"), change=None, served=("7.0.0", "20.27.0"), **variables):
        databases = [
            {**each, "schema_version": old, "installed_schema_version": new}
            for each, old, new in zip(planning.CLUSTER["databases"], served, installed)
        ]
        monkeypatch.setattr(planning, "CLUSTER", {**planning.CLUSTER, "databases": databases, "northd_schema_version": northd})
        site = planning.ManagedSite()
        site.change = CHANGE if change is None else change
        site.variables.update(variables)
        return site

    return build


def test_a_change_is_rejected_while_the_new_northd_is_active(upgraded):
    with pytest.raises(PlanError, match=r"h0 .*20\.41\.0.*20\.27\.0.*overlay\.ovn\.upgrade"):
        upgraded("20.41.0").plan()


@pytest.mark.parametrize(
    ("northd", "options"),
    [("20.27.0", {}), ("", {}), ("20.41.0", {"change": {"plan": planning.NOTHING}}), ("20.41.0", {"ovn_wait": "none"})],
    ids=["not restarted", "standby or compatible", "no change", "no waiting"],
)
def test_other_runs_only_warn(upgraded, northd, options):
    upgraded(northd, **options).plan()
    assert any("overlay.ovn.upgrade" in each for each in journal.read().notices)


def test_versions_are_compared_as_numbers(upgraded):
    """These are the schemas of OVN 24.03 and 25.03."""
    with pytest.raises(PlanError, match=r"20\.41\.0.*20\.33\.0"):
        upgraded("20.41.0", served=("7.3.0", "20.33.0")).plan()


def test_a_point_release_is_no_obstacle(upgraded):
    upgraded("20.28.0", installed=("7.0.0", "20.28.0")).plan()
    assert not any("overlay.ovn.upgrade" in each for each in journal.read().notices)
