# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Origins, allocated addresses, interconnection databases, and the upgrade and feature records of earlier releases stay usable."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.survey import run as survey
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.registry import features
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.feature_removal import removal_steps
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site as Settings
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables

from ...support.servers import Server
from ..features.interconnect.conftest import Site, column, eventually
from .conftest import WITH_FEATURES, Release

pytestmark = [pytest.mark.once, pytest.mark.parametrize("release", WITH_FEATURES, indirect=True)]
Run = Callable[..., dict[str, Any]]


def test_recorded_addresses_stay_allocated_and_origins_allow_pruning(release: Release, northbound: Server, run: Run) -> None:
    release.load(northbound, "northbound.db")
    assert run("network_nic", network="routed", instance="new")["ipv4_address"] == "10.5.0.9"
    orphans = run("networks", origin="inventory", prune={"delete": True}, allow_empty=True)["orphans"]
    assert len(orphans) == sum(map(len, release.facts["document"].values()))
    assert {each["name"] for each in orphans if each["status"] != "deleted"} == {"UPLINK", "routed"}


def start_sites(release: Release, directory: Path, stack: ExitStack, suffix: str = "") -> list[Site]:
    """Start the two recorded sites and the databases that they share. The suffix selects their northbound databases."""
    shared = [
        Server(directory, release.schemas, database, release.converted(file, database))
        for file, database in (("ic_nb.db", "OVN_IC_Northbound"), ("ic_sb.db", "OVN_IC_Southbound"))
    ]
    for server in shared:
        stack.callback(server.stop)
    return [
        Site(number, directory, release.schemas, shared, stack, release.converted(f"{name}{suffix}.db", "OVN_Northbound"))
        for number, name in ((1, "east"), (2, "west"))
    ]


def test_a_recorded_peering_is_kept_and_can_be_pruned(release: Release, short_path: Path) -> None:
    with ExitStack() as stack:
        sites = start_sites(release, short_path, stack)
        for site in sites:
            site.add_gateway(1)
            result = site.run("interconnect", site=site.name, peers=[site.entry], origin="inventory")
            # Only the stored paths of the database sockets differ from the recording, and the policy against packets from the uplink is new.
            changed = [each["after_header"] for each in result["diff"] if each["before"] or "outport" not in str(each["after"])]
            assert [each.split()[0] for each in changed] == ["NB_Global"] and not result.get("warnings")
        eventually(lambda: sites[0].learned() == ["10.2.1.0/24", "fd42:2:1::/64"])
        for site in sites:
            site.run("interconnect", site=site.name, origin="inventory", prune=True)
        assert not column(sites[0].ic_nb, "Transit_Switch") and not any(site.learned() for site in sites)


def test_a_recorded_upgrade_can_be_resumed_or_rolled_back(release: Release, run: Run) -> None:
    file, upgrade = release.folder / "upgrade.json", release.facts["upgrade"]
    assert not run("upgrade_step", step="start", progress_file=str(file), **upgrade)["changed"]
    assert run("upgrade_step", step="start", progress_file=str(file), name="rollback-1", rollback=True)["changed"]
    assert json.loads(file.read_text())["previous_packages"] == upgrade["previous_packages"]


def test_recorded_features_belong_to_their_inventories(release: Release, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(survey, "OPTIONAL_ROLES_FILE", release.folder / "optional-roles")
    lines = run("survey", checks=[])["optional_roles"]
    own, other = (
        [step for each in features(Settings(Variables({"ovn_origin": origin}))) for step in removal_steps(each, {"host1": lines})]
        for origin in ("inventory", "team b")
    )
    assert [step.options["pattern"] for step in own if step.options] == lines[:-1]
    assert [step.role for step in own if not step.options] == [line for line in lines if "metrics" not in line]
    # These features belong to the whole site. Each has a step for its role and one for its record.
    shared = [line for line in lines if line in ("underlay_firewall", "ipsec") for _step in range(2)]
    assert [step.options.get("pattern", step.role) for step in other] == [*shared, lines[-1]]
