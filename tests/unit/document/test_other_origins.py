# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One inventory cannot change or delete the resources of another."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from .conftest import UPLINK, WHOLE, Site, network

pytestmark = pytest.mark.once
THEIRS = {"network_address_sets": [{"name": "partners", "addresses": ["198.18.99.0/24"]}]}


@pytest.fixture(autouse=True)
def _deployed(site: Site) -> None:
    site.apply(WHOLE, origin="first")


def origins(site: Site) -> set[str]:
    return {each["origin"] for each in site.apply({}, origin="none", prune={"report_all": True})["orphans"]}


def rejected(site: Site, document: dict[str, Any], **options: Any) -> list[str]:
    before = site.rows()
    with pytest.raises(InvalidInput) as error:
        site.apply(document, **{"origin": "second", **options})
    assert site.rows() == before and all("origin first" in fault.message for fault in error.value.faults), error.value
    return [fault.path for fault in error.value.faults]


@pytest.mark.parametrize("kind", WHOLE)
def test_a_different_definition_is_rejected(site: Site, kind: str) -> None:
    changed = {**WHOLE[kind][0], "user": {"team": "second"}}
    assert rejected(site, {kind: [changed]}) == [f"{kind}[0]"]
    assert rejected(site, {kind: [{**changed, "origin": "ovn_extra"}]}, check=True) == [f"{kind}[0]"]


def test_a_deletion_or_a_new_name_is_rejected(site: Site) -> None:
    (forward,) = WHOLE["network_forwards"]
    assert rejected(site, {"network_forwards": [{**forward, "state": "absent"}]}) == ["network_forwards[0]"]
    assert rejected(site, {"network_forwards": [forward]}, state="absent") == ["network_forwards[0]"]
    assert len(rejected(site, {**WHOLE, "network_forwards": []}, purge=True)) == 1
    assert rejected(site, {"networks": [network("mine", 2, renamed_from="net2")]}) == ["networks[0]"]


def test_an_identical_definition_keeps_its_origin_until_it_is_forced(site: Site) -> None:
    result = site.apply(WHOLE, origin="second")
    assert not result["changed"] and sum("origin first" in each for each in result["warnings"]) == 1
    assert not site.apply(WHOLE, check=True, origin="second", force=True, prune={"delete": True, "report_all": True})["changed"]
    site.apply(WHOLE, origin="second", force=True)
    assert origins(site) == {"second"}


def test_inventories_share_an_uplink_and_the_last_one_deletes_it(site: Site) -> None:
    second = {"uplinks": [UPLINK], "networks": [network("net3", 3)]}
    assert not any("origin" in each for each in site.apply(second, origin="second").get("warnings", ()))
    site.apply({**WHOLE, "uplinks": []}, origin="first", state="absent")
    site.apply(second, origin="second", state="absent")
    assert not any(site.rows().values())


def test_tasks_and_extra_resources_can_change_a_resource_and_the_inventory_takes_it_back(site: Site) -> None:
    assert site.apply(THEIRS)["changed"] and origins(site) == {"first"}
    extra = {**THEIRS["network_address_sets"][0], "origin": "ovn_extra"}
    site.apply({"network_address_sets": [extra]}, origin="first")
    assert origins(site) == {"first", "ovn_extra"}
    assert site.apply(WHOLE, origin="first")["changed"] and origins(site) == {"first"}


def test_a_rollback_restores_a_resource_of_any_origin(site: Site, tmp_path: Path) -> None:
    before = site.info()["document"]
    saved = site.apply(THEIRS, origin="second", force=True, backup=True, backup_dir=str(tmp_path))
    site.apply({}, origin="first", rollback=saved["backup_file"], backup_dir=str(tmp_path))
    assert site.info()["document"] == before
