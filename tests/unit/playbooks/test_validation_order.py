# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Errors are reported before any host is changed, so a failing run detaches no NIC."""

from __future__ import annotations

import importlib.util

import pytest

from ...support.cloud import Cloud
from ..modules.test_instances import ROWS, ports

pytestmark = [pytest.mark.once, pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's")]
HOSTS_TASKS = {"chassis", "uplink", "nics"}


@pytest.fixture(scope="module")
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=1)
    assert made.play("site.yml", *ROWS).status == 0
    yield made
    made.stop()


def refused(cloud: Cloud, playbook: str, **variables) -> str:
    """Return the output of a playbook that fails before changing a host."""
    before, kept = ports(cloud), cloud.variables
    cloud.variables = {**kept, **variables}
    run = cloud.play(playbook)
    cloud.variables = kept
    assert run.status != 0 and "Nothing was changed." in run.text, run.text
    assert not {each["module"].rpartition(".")[2] for each in run.modules} & HOSTS_TASKS and ports(cloud) == before
    return " ".join(run.text.split())


@pytest.mark.parametrize(
    ("forwards", "nics", "told"),
    [
        ([{"network": "net0", "listen_address": "203.0.113.5", "target_address": "10.10.0.2"}], [], "203.0.113.5 is not in"),
        pytest.param([], [{"name": "vlan7", "network": "net0", "nested": "eth9", "vlan": 7}], "eth9", marks=pytest.mark.long),
    ],
)
def test_invalid_input_prevents_the_removal_of_an_instance(cloud, forwards, nics, told):
    first, second = cloud.variables["ovn_instances"]
    instances = [{**first, "state": "absent"}, {**second, "nics": second["nics"] + nics}]
    assert told in refused(cloud, "site.yml", ovn_instances=instances, ovn_network_forwards=forwards)


@pytest.mark.long
def test_teardown_is_rejected_while_a_network_has_a_nic_outside_the_inventory(cloud):
    said = refused(cloud, "teardown.yml", ovn_teardown_confirm=True, ovn_instances=cloud.variables["ovn_instances"][:1])
    assert "network net0 is in use by" in said and "-e ovn_networks_force=true" in said
