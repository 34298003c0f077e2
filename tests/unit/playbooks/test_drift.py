# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The drift playbook reports one line per difference, with its owner, and writes nothing."""

from __future__ import annotations

import importlib.util
import json
import re
import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.drift import _entry
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.entries import DOCUMENT
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.drift import _altered, drift
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import missing_chassis
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks

from ...support.cloud import UPLINK, Cloud, instance, network
from ...support.planning import Inventory
from ...support.southbound import bind_ports
from ..document.conftest import Site
from .test_support import dead

pytestmark = [pytest.mark.once, pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's")]
# Manual changes, rows of another management system, and a host that was only deleted from the inventory.
BY_HAND = (
    "lsp-add overlay-net0-ls-int probe",
    "lsp-add overlay-net0-ls-int other -- set Logical_Switch_Port other 'external_ids:\"neutron:port_name\"=x'",
    "set Logical_Router_Port overlay-net0-lr-lrp-int mac='\"00:00:00:00:00:99\"'",
    "ls-add lxd-net7-ls-int",
)


@pytest.fixture(scope="module")
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=1)
    made.variables["ovn_uplinks"] = [UPLINK, {**UPLINK, "name": "SPARE", "parent": "eth2"}]
    made.variables["ovn_networks"].append({"name": "lab-1"})
    run = made.play("site.yml")
    assert run.status == 0, run.text
    guests = {
        "networks": [{"name": "guests"}],
        "network_nics": [{"network": "net0", "instance": "c7", "ipv4_address": "10.10.0.99", "requested_chassis": "h1"}],
    }
    Site(made.northbound).apply(guests, origin="ovn_extra")
    bind_ports(made)
    made.variables.update(ovn_networks=[network(0)], ovn_prune_ignore=["network lab-*", "chassis lab-*"])
    subprocess.run(["ovn-sbctl", f"--db={made.northd.southbound.endpoint}", "chassis-add", "lab-1", "geneve", "198.18.4.8"], check=True)
    yield made
    made.stop()


def held(cloud: Cloud) -> str:
    """Return all northbound rows with their versions."""
    return subprocess.run(["ovsdb-client", "dump", cloud.northbound.endpoint], capture_output=True, text=True, check=True).stdout


@pytest.mark.long
def test_other_origins_and_ignored_resources_are_not_drift(cloud):
    run = cloud.play("drift.yml")
    assert run.status == 0 and "agree with the inventory." in run.text and "Not compared: " in run.text, run.text
    assert re.search(r"origin ovn_extra.*: NIC net0 c7 eth0, network guests\.", run.text) and "lab-1" not in run.text, run.text


@pytest.mark.parametrize(("status", "differences", "others"), [("other_origin", 0, 1), ("ignored", 0, 0), ("in_use", 2, 0)])
def test_the_interface_of_an_unlisted_nic_is_drift_only_if_the_nic_is(status, differences, others):
    nic = {
        "lsp": "overlay-n-instance-c-eth0",
        "label": "NIC n c eth0",
        "status": status,
        "origin": "task",
        "used_by": "forward n 198.18.2.1",
    }
    info = {
        **dict.fromkeys(("strangers", "wrong_mac_bindings", "drift", "findings", "evacuated", "networks"), ()),
        "nics": [nic],
        "chassis": [{"name": "h"}],
    }
    host = {"__instance_nic_compared": {"others": [nic["lsp"]], "left_out": [], "down": []}}
    found = drift(info, {"plan": {}, "diff": [], "kept": [nic]}, {"h": host}, {"h": "h"})
    assert (len(found["differences"]), len(found["others"])) == (differences, others)


def test_the_module_reports_what_a_configuration_lacks(cloud):
    task = {"overlay.ovn.drift_info": {"nb_connection": [cloud.northbound.endpoint], "document": {"networks": []}}, "register": "drift"}
    run = cloud.play(
        [
            {
                "hosts": "localhost",
                "gather_facts": False,
                "module_defaults": {"group/overlay.ovn.ovn": {"timeout": 7}},
                "tasks": [task, {"ansible.builtin.debug": {"var": "drift.differences"}}],
            }
        ],
        "-vvv",
    )
    assert run.status == 0 and "network net0 is in the database but not" in run.text and '"timeout": 7' in run.text, run.text


def test_each_difference_is_reported_and_nothing_is_written(cloud):
    for command in BY_HAND:
        subprocess.run(f"ovn-nbctl --db={cloud.northbound.endpoint} {command}", shell=True, check=True)
    subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", "chassis-add", "h9", "geneve", "198.18.4.9"], check=True)
    cloud.hosts.append("h2")
    instances = [{**instance(0, 2, 1), "host": "h1"}, instance(2, 2, 1)]
    cloud.variables.update(ovn_networks=[{**network(0), "ipv4_nat": False, "dns_domain": "example"}], ovn_instances=instances, **dead("h1"))
    before = held(cloud)
    run = cloud.play("drift.yml")
    said = " ".join(run.text.split())
    assert run.status == 2 and held(cloud) == before, run.text
    for line in (
        "network net0: dns_domain is unset in the database, example in the inventory; ipv4_nat is true in the database, false in the inventory.",
        "NIC net0 c0 eth0: requested_chassis is h0 in the database, h1 in the inventory.",
        "NIC net0 c1 eth0 is in the database but not in the inventory.",
        "NIC net0 c2 eth0 is in the inventory but not in the database.",
        "Logical_Router_Port overlay-net0-lr-lrp-int (network overlay-net0, owner ansible) was changed: mac: expected ",
        "found 00:00:00:00:00:99",
        "Logical_Switch_Port probe is attached to Logical_Switch overlay-net0-ls-int and is unmanaged.",
        "Logical_Switch_Port other is attached to Logical_Switch overlay-net0-ls-int: OpenStack (external_ids:neutron:port_name).",
        "chassis h9 is not in this inventory.",
        "chassis h2 is not registered",
        "h1 could not be inspected:",
    ):
        assert line in said, run.text
    assert "lxd-net7" not in said, "what others have for themselves is no drift"
    assert len(json.loads(re.findall(r'"msg": (\[.*?\])\n', run.text, re.DOTALL)[-1])) == 9, said


@pytest.mark.parametrize(
    ("add", "change", "is_missing", "told"),
    [
        (["link a"], ["link a"], True, ""),
        (["link a"], ["link a", "link b"], True, "differ from"),
        (["link a"], [], False, "differ from"),
        (["unit a"], ["unit b"], False, "after a reboot"),
        (["link a", "unit a"], [], True, ""),
    ],
)
def test_modified_interfaces_are_reported_with_missing_ones(add, change, is_missing, told):
    result = {"plan": {"names": {"add": add, "change": change, "destroy": []}, "text": ""}}
    assert told in "".join(_altered("h1", result, is_missing)) and bool(told) == bool(list(_altered("h1", result, is_missing)))


def test_an_evacuated_gateway_is_not_reported_as_missing():
    assert list(missing_chassis({"chassis": [{"name": "h1"}], "evacuated": ["h2"]}, ["h1", "h2", "h3"])) == [
        "chassis h3 is not registered in the southbound database. Check ovn-controller on that host."
    ]


def test_every_resource_type_that_site_creates_is_compared():
    """Both playbooks take their resources from this property."""
    assert Networks(Inventory({"h0": {}}).site()).resources.keys() == DOCUMENT.keys()


def test_the_first_option_of_its_kind_does_not_report_a_resource_as_new():
    each = {"after_header": "network net1", "before": {}, "after": {"bridge_mtu": 1300}}
    assert _entry(each) == "network net1: bridge_mtu is unset in the database, 1300 in the inventory."
    assert _entry({**each, "after": {"name": "net1"}}) == "network net1 is in the inventory but not in the database."
