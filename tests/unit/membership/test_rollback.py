# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A combined rollback of a network's deletion and recreation leaves a working gateway, whatever became of the former ones."""

from __future__ import annotations

import pytest

from ...support.cloud import UPLINK
from ...support.gateways import NETWORK
from .test_successors import PORT, site  # noqa: F401, pylint: disable=unused-import

DELETED = {"name": NETWORK["name"], "state": "absent"}
FORMER, LATER = ["host1", "host2"], ["host3", "host4"]


@pytest.fixture
def change(site, tmp_path):  # noqa: F811
    """Deploy the former gateways, and return a function that makes a recorded change."""
    site.run("networks", uplinks=[UPLINK], networks=[{**NETWORK, "chassis": FORMER}], wait="none")
    return lambda **options: site.run("networks", backup=True, backup_dir=str(tmp_path / "undo"), wait="none", wait_timeout=0, **options)


def gateways(site):  # noqa: F811
    return sorted(site.cluster.members()["overlay-web"])


@pytest.mark.parametrize("deleted_again", [False, True])
def test_the_later_gateways_leave(site, change, deleted_again):  # noqa: F811
    first = change(networks=[DELETED])["backup_file"]
    change(networks=[{**NETWORK, "chassis": LATER[:1]}])
    change(networks=[{**NETWORK, "chassis": LATER}])
    site.cluster.bind(PORT, "host3")
    if deleted_again:
        change(networks=[DELETED])
    change(rollback=first, rollback_since=True)
    assert gateways(site) == FORMER


@pytest.mark.parametrize("defect", ["uplink", "detached"])
def test_the_later_gateways_stay_if_the_former_ones_lack_the_uplink(site, change, defect):  # noqa: F811
    first = change(networks=[DELETED])["backup_file"]
    change(networks=[{**NETWORK, "chassis": LATER}])
    for name in FORMER:
        site.damage(name, defect)
    change(rollback=first, rollback_since=True)
    assert gateways(site) == FORMER + LATER


@pytest.mark.parametrize("deleted_again", [False, True])
def test_the_later_gateways_stay_if_the_former_ones_are_dead(site, change, deleted_again):  # noqa: F811
    first = change(networks=[DELETED])["backup_file"]
    change(networks=[{**NETWORK, "chassis": LATER}])
    site.cluster.bind(PORT, "host3")
    if deleted_again:
        change(networks=[DELETED])
    for name in FORMER:
        site.damage(name)
    change(rollback=first, rollback_since=True)
    assert gateways(site) == FORMER + LATER


def test_the_later_gateways_stay_if_the_former_ones_are_evacuated(site, change):  # noqa: F811
    first = change(networks=[DELETED])["backup_file"]
    change(networks=[{**NETWORK, "chassis": LATER}])
    change(networks=[DELETED])
    for name in FORMER:
        site.change(name, "evacuated")
    change(rollback=first, rollback_since=True)
    assert gateways(site) == LATER


def test_a_gateway_stays_that_was_evacuated_during_the_deletion(site, change):  # noqa: F811
    site.change("host2", "evacuated", force=True)
    first = change(networks=[DELETED])["backup_file"]
    site.change("host2", "present")
    change(networks=[{**NETWORK, "chassis": FORMER}])
    change(rollback=first, rollback_since=True)
    assert gateways(site) == FORMER


def test_single_rollbacks_restore_only_the_former_gateways(site, change):  # noqa: F811
    files = [change(networks=[each])["backup_file"] for each in (DELETED, {**NETWORK, "chassis": LATER})]
    for file in reversed(files):
        change(rollback=file)
    assert gateways(site) == FORMER
