# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks do not treat a missing variable or an unparsed inventory source as a request to delete."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ...support.cloud import ACL, UPLINK, Cloud, network
from ..document.conftest import Site

pytest.importorskip("ansible.cli")
pytestmark = pytest.mark.once
TAGS = "--tags=networks,nics,ovn_metrics"


@pytest.fixture
def cloud(tmp_path_factory: pytest.TempPathFactory, schema_root: Path) -> Iterator[Cloud]:
    """A site with pruning enabled. Its inventory has lost the variable ovn_instances, and lists no address sets."""
    created = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=1, instances=0, networks=1)
    try:
        Site(created.northbound).apply(
            {
                "uplinks": [UPLINK],
                "networks": [{**network(0), "chassis": ["h0"]}],
                "network_acls": [ACL],
                "network_address_sets": [{"name": "old"}],
                "network_nics": [{"network": "net0", "instance": "c0", "requested_chassis": "h0"}],
            },
            origin="inventory",
        )
        del created.variables["ovn_instances"]
        created.variables.update(
            ovn_prune=True,
            ovn_network_address_sets=[],
            scale_optional_roles={"central": ["interconnect"], "h0": ["metrics", "bgp"]},
        )
        yield created
    finally:
        created.stop()


def stored(cloud: Cloud) -> set[str]:
    document = Site(cloud.northbound).info(document_only=True)["document"]
    return {each.get("instance", each["name"]) for kind in ("network_nics", "network_address_sets") for each in document[kind]}


def unparsed_source(cloud: Cloud) -> str:
    directory = cloud.folder / "more"
    directory.mkdir()
    (directory / "instances.yml").write_text("all: {vars: {ovn_instances: []}")
    return f"--inventory={directory}"


def test_only_defined_lists_are_pruned_and_features_are_not_removed_silently(cloud: Cloud) -> None:
    (cloud.folder / "valid/group_vars").mkdir(parents=True)
    for name in ("hosts.yml", "hosts.yml.orig", "group_vars/all.yml"):
        (cloud.folder / "valid" / name).write_text("all: {}")
    run = cloud.play("site.yml", TAGS, f"--inventory={cloud.folder}/valid/")
    assert (run.status, stored(cloud), run.on("metrics_timer"), run.on("interconnect_daemon")) == (0, {"c0"}, ["h0"], []), run.text
    summary, _recap, warnings = run.text.partition("Show the summary")[2].partition("PLAY RECAP")
    for name in ("ovn_instances", "ovn_metrics", "bgp_peers", "ovn_interconnect_site"):
        assert name in warnings and name not in summary, run.text


def test_an_unparsed_inventory_source_prevents_removals(cloud: Cloud) -> None:
    run = cloud.play("site.yml", TAGS, unparsed_source(cloud))
    assert (run.status, stored(cloud), run.on("lineinfile")) == (0, {"c0", "old"}, []), run.text
    assert "instances.yml" in run.text.partition("PLAY RECAP")[2] and "Warnings above: " in run.text


@pytest.mark.long
def test_an_unparsed_inventory_source_cannot_remove_a_gateway(cloud: Cloud) -> None:
    cloud.hosts = ["h1", "h2", "h3", "h0"]
    # ovn-northd sets the status of new ports a moment later.
    subprocess.run(["ovn-nbctl", f"--db={cloud.northbound.endpoint}", "--timeout=60", "--wait=sb", "sync"], check=True)
    before = Site(cloud.northbound).rows()
    run = cloud.play("site.yml", "--tags=uplinks,networks", unparsed_source(cloud))
    assert run.status != 0 and run.tasks[-1]["task"].startswith("overlay.ovn.survey") and Site(cloud.northbound).rows() == before, run.text
    assert "instances.yml" in run.text.partition("PLAY RECAP")[0]


@pytest.mark.long
@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, {"c0"}),
        ({"ovn_instances": None}, {"c0"}),
        ({"ovn_instances": []}, set()),
        ({"ovn_prune_allow_empty": True}, set()),
    ],
)
def test_deleting_all_nics_needs_explicit_input(cloud: Cloud, variables: dict[str, Any], expected: set[str]) -> None:
    cloud.variables.update(variables, scale_optional_roles={})
    run = cloud.play("site.yml", TAGS)
    assert (run.status, stored(cloud)) == (0, expected), run.text


@pytest.mark.long
def test_networks_that_are_kept_keep_bgp_and_their_external_ports(cloud: Cloud) -> None:
    del cloud.variables["ovn_networks"], cloud.variables["ovn_uplinks"]
    # A run that lists none of its networks may change no other resource either.
    del cloud.variables["ovn_network_address_sets"]
    cloud.variables["scale_optional_roles"] = {"h0": ["bgp", "external_ports"]}
    run = cloud.play("site.yml", TAGS)
    assert (run.status, stored(cloud), run.on("external_ports"), run.on("bgp_speaker")) == (0, {"c0", "old"}, [], []), run.text


@pytest.mark.parametrize("variables", [{}, *(pytest.param({"ovn_dns_zones": zones}, marks=pytest.mark.long) for zones in ([], None))])
def test_dns_zones_are_deleted_only_by_an_empty_list(cloud: Cloud, variables: dict[str, Any]) -> None:
    found = {"central": {"files": [{"path": "/etc/nsd/overlay-ovn/lab.example.zone"}]}}
    cloud.variables.update(variables, scale_answers={"ansible.builtin.find": found})
    run = cloud.play("dns.yml", "-e", "ovn_dns_group=ovn_central")
    deletes = variables.get("ovn_dns_zones") == []
    deleted = any("lab.example.zone" in str(each["args"]) for each in run.modules)
    assert (run.status, deleted, "ovn_dns_zones is not defined" in run.text) == (0, deletes, not deletes), run.text
