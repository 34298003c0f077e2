# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run awx.yml with the real awx.awx modules against a stand-in for the AWX API, and check the execution environment definition."""

from __future__ import annotations

import copy
import json
import os
import subprocess

import pytest
import yaml

from ..support.cloud import PLACE
from ..unit.modules.test_awx import DATA, TEMPLATES
from .awx_api import Awx

VARIABLES = {"ovn_awx_image": "registry.example/ovn", "ovn_awx_inventory_url": "https://git.example/site.git",
             "ovn_awx_credentials": ["hosts"], "ovn_awx_variables": {"ovn_central_group": "databases"}}


@pytest.fixture
def awx():
    with Awx() as server:
        server.create("organizations", {"name": "Default"})
        server.create("credentials", {"name": "hosts"})
        yield server
        server.shutdown()


def ansible(awx: Awx, *command: str) -> subprocess.CompletedProcess:
    environment = {**os.environ, "CONTROLLER_HOST": f"http://127.0.0.1:{awx.server_port}", "CONTROLLER_OAUTH_TOKEN": "test",
                   "ANSIBLE_NOCOLOR": "1", "ANSIBLE_PIPELINING": "1", "no_proxy": "127.0.0.1"}
    return subprocess.run(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


def configure(awx: Awx) -> str:
    run = ansible(awx, "ansible-playbook", "overlay.ovn.awx", "-e", json.dumps(VARIABLES))
    assert run.returncode == 0, run.stdout
    return run.stdout


def test_the_playbook_configures_awx_and_is_idempotent(awx):
    configure(awx)
    surveys = {each["name"]: each.get("survey_spec", {}).get("spec", []) for each in awx.find("job_templates")}
    assert surveys == {f"OVN {playbook}": survey for playbook, survey in TEMPLATES.items()}
    assert [each["injectors"] for each in awx.find("credential_types")] == [each["injectors"] for each in DATA["ovn_awx_credential_types"]]
    assert awx.find("execution_environments")[0]["pull"] == "always"
    workflow = {
        node["identifier"]: (awx.objects[node["unified_job_template"]]["name"], node.get("job_type"),
                             [awx.objects[each]["identifier"] for each in node.get("success_nodes", [])])
        for node in awx.find("workflow_job_template_nodes")
    }
    assert workflow == {"check": ("OVN site", "check", ["approve"]), "approve": ("Make these changes?", None, ["apply"]),
                        "apply": ("OVN site", "run", ["verify"]), "verify": ("OVN drift", None, [])}
    assert {node["identifier"]: list(node["extra_data"]) for node in awx.find("workflow_job_template_nodes") if node.get("extra_data")} == {
        "check": ["ovn_plan_publish_id"], "apply": ["ovn_plan_id"]}

    before = copy.deepcopy(awx.objects)
    assert "changed=0" in configure(awx)
    assert {number: awx.objects[number] for number in before} == before
    added = [(each["type"], each["name"]) for number, each in awx.objects.items() if number not in before]
    assert added == [("project_update", "OVN playbooks")]


def test_the_stand_in_rejects_links_from_an_approval_template_as_awx_does(awx):
    awx.create("workflow_job_templates", {"name": "w"})
    options = {"workflow_job_template": "w", "identifier": "a", "approval_node": {"name": "a"}, "success_nodes": []}
    run = ansible(awx, "ansible", "localhost", "-m", "awx.awx.workflow_job_template_node", "-a", json.dumps(options))
    assert run.returncode != 0 and "/workflow_approval_templates/" in run.stdout, run.stdout


def test_missing_variables_fail_before_any_change(awx):
    run = ansible(awx, "ansible-playbook", "overlay.ovn.awx")
    assert run.returncode != 0 and "ovn_awx_image=" in run.stdout and not awx.find("credential_types"), run.stdout


def test_the_collection_installs_from_the_image_build_context(tmp_path):
    subprocess.run(["ansible-builder", "create", "--file", PLACE / "execution-environment.yml", "--context", tmp_path], check=True)
    requirements = tmp_path / "_build" / "requirements.yml"
    local = [each for each in yaml.safe_load(requirements.read_text())["collections"] if each.get("type") == "dir"]
    requirements.write_text(json.dumps({"collections": local}))
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(tmp_path / "installed")}
    for command in ("ansible-galaxy collection install --offline -r requirements.yml", "ansible-playbook --syntax-check overlay.ovn.site"):
        subprocess.run(command.split(), cwd=requirements.parent, env=environment, check=True)
