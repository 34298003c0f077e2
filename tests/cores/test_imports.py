# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A playbook that does not run has no effect on the others."""

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.playbook_variables import PLAYBOOK_ARGUMENTS

from ..support.cloud import PLACE

# Ansible cannot parse awx.yml without the collection awx.awx.
SKIPPED = [
    {"import_playbook": str(file), "when": "deploy_ovn | default(false)"}
    for pattern in ("*.yml", "lab/*.yml", "workflow/*.yml")
    for file in sorted((PLACE / "playbooks").glob(pattern))
    if file.stem != "awx"
]
LATER = {"hosts": "all", "gather_facts": False, "tasks": [{"ping": {}}]}


@pytest.mark.long
def test_every_playbook_can_be_skipped(cloud):
    cloud.hosts, cloud.variables["ovn_instances"] = ["h0"], []
    cloud.centrals = {"h0": {"ovn_central_address": "{{ ansible_facts.default_ipv4.address }}"}}
    cloud.variables |= {"ovn_hosts": "{{ ticket }}", "ovn_system_id": "{{ ansible_facts.hostname }}"}
    run = cloud.play([*SKIPPED, LATER])
    assert (run.status, run.on("ping"), len(run.modules)) == (0, ["h0"], 1), run.text[-4000:]


@pytest.mark.long
@pytest.mark.parametrize("first", ["site", "evacuate"])
def test_skipped_playbooks_ignore_the_plan_of_an_earlier_one(cloud, first):
    run = cloud.play([{"import_playbook": f"overlay.ovn.{first}", "vars": {"ovn_hosts": "h3"}}, *SKIPPED, LATER], "--check")
    assert (run.status, run.on("ping")) == (0, ["central", *cloud.hosts]), run.text[-4000:]


@pytest.mark.parametrize("options", [(), pytest.param(("--check",), marks=pytest.mark.long)])
def test_only_its_own_playbook_evaluates_an_argument(cloud, options):
    cloud.variables |= {name: "{{ ticket }}" for name, playbooks in PLAYBOOK_ARGUMENTS.items() if "site" not in playbooks}
    cloud.variables["scale_converged"] = []
    cloud.hosts, cloud.variables["ovn_instances"] = ["h0"], []
    run = cloud.play("site.yml", *options)
    assert run.status == 0, run.text
    run = cloud.play("backup.yml")
    assert (run.status, run.modules) == (2, []) and "ticket" in run.text, run.text
