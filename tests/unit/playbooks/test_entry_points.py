# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A documented entry point that runs alone deletes nothing that an earlier play would have examined."""

from __future__ import annotations

import json
import subprocess

import pytest
import yaml

from ...support.cloud import PLACE, instance
from .test_carrier import cloud  # noqa: F401  # pylint: disable=unused-import

pytestmark = pytest.mark.once
GATEWAYS = ["id-h0", "id-h1", "id-h2"]
# The hosts and variables of the entry points that must change no northbound row.
ENTRY_POINTS = {
    "bgp/refresh": ("ovn_chassis", {}),
    "central/backup": ("ovn_central", {}),
    "central/remove": ("ovn_central", {}),
    "diagnostics/acl_log": ("all", {}),
    "diagnostics/drift": ("all", {}),
    "diagnostics/explain": ("all", {"ovn_from": "net0", "ovn_to": "outside"}),
    "diagnostics/graph": ("ovn_central", {}),
    "diagnostics/status": ("ovn_central", {}),
    "diagnostics/support": ("all", {}),
    "instance_nic/absent": ("ovn_chassis", {"ovn_instances": [instance(0, hosts=1, networks=1)]}),
    "instance_nic/detach": ("ovn_chassis", {}),
    "lxd/import": ("h0", {}),
    "network/validate": ("ovn_chassis", {}),
    "pki/rotate": ("all", {"ovn_tls": True}),
    "uplink/warm_neighbours": ("ovn_chassis", {}),
}

# These lack ovn_hosts, the earlier plays, or an answer that the simulated hosts do not give.
FAILING = {"central/remove", "diagnostics/acl_log", "diagnostics/drift", "lxd/import"}


@pytest.fixture
def site(cloud):  # noqa: F811
    return cloud


def include(entry_point, **keywords):
    role, _slash, name = entry_point.partition("/")
    return {"include_role": {"name": f"overlay.ovn.{role}", "tasks_from": name}, **keywords}


def play(site, hosts, *tasks, **variables):
    return site.maintain([{"hosts": hosts, "gather_facts": False, "tasks": tasks}], failed=None, **variables)


def return_to_service(site, *earlier_tasks, **variables):
    """The host has the lowest priority, so nothing waits for an ovn-controller."""
    site.evacuate("h2", "h0")
    done = play(site, "h2", *earlier_tasks, include("network/return_to_service"), ovn_gateway_tunnel_test=False, **variables)
    assert done.status == 0 and not site.info()["membership"]["evacuated"], done.text
    return done


@pytest.mark.long
def test_return_to_service_without_the_uplink_role(site):
    return_to_service(site)
    assert site.members() == GATEWAYS


@pytest.mark.long
@pytest.mark.parametrize(
    "uplink_role",
    [{"import_role": {"name": "overlay.ovn.uplink"}, "when": False}, include("uplink/main", vars={"ovn_uplinks": []})],
    ids=["skipped", "other uplinks"],
)
def test_return_to_service_keeps_an_uplink_that_the_role_did_not_examine(site, uplink_role):
    return_to_service(site, uplink_role)
    assert site.members() == GATEWAYS


@pytest.mark.long
def test_return_to_service_warns_if_the_host_has_lost_its_uplink(site):
    done = return_to_service(site, include("uplink/main", vars={"ovn_uplink_parents": {"UPLINK": "none"}}))
    assert site.members() == GATEWAYS[:2] and "h2 is no longer a gateway of net0" in done.text, done.text


@pytest.mark.long
def test_a_former_gateway_does_not_return_although_it_has_lost_the_list_of_uplinks(site):
    done = return_to_service(site, include("uplink/main", vars={"ovn_uplinks": []}), ovn_gateways_group="ovn_central")
    assert site.members() == GATEWAYS[:2], done.text


@pytest.mark.long
def test_evacuate_moves_only_its_own_host(site):
    done = play(site, "h2", include("network/evacuate"))
    assert done.status == 0 and site.members() == GATEWAYS[:2], done.text


@pytest.mark.long
@pytest.mark.parametrize("role", ["network", "instance_nic", "uplink"])
def test_a_role_keeps_the_gateways(site, role):
    done = play(site, "h0", include(f"{role}/main"))
    assert done.status == 0 and site.members() == GATEWAYS, done.text


def northbound_rows(site):
    return subprocess.run(["ovsdb-client", "dump", site.northbound.endpoint], capture_output=True, check=True).stdout


@pytest.mark.long
@pytest.mark.parametrize("entry_point", ENTRY_POINTS)
def test_an_entry_point_deletes_nothing(site, entry_point, monkeypatch):
    monkeypatch.chdir(site.folder)
    hosts, variables = ENTRY_POINTS[entry_point]
    before = northbound_rows(site)
    done = play(site, hosts, include(entry_point), **variables)
    assert (done.status != 0) == (entry_point in FAILING), done.text
    assert northbound_rows(site) == before and '"absent"' not in json.dumps([each["args"] for each in done.modules]), done.text


def test_every_documented_entry_point_is_tested():
    documented = {
        f"{file.parents[1].name}/{name}"
        for file in PLACE.glob("roles/*/meta/argument_specs.yml")
        for name, entry in yaml.safe_load(file.read_text())["argument_specs"].items()
        if name != "main" and not entry["short_description"].startswith("(internal)")
    }
    assert documented == {*ENTRY_POINTS, "network/evacuate", "network/return_to_service"}
