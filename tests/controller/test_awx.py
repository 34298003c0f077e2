# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run awx.yml with the real awx.awx modules against a stand-in for the AWX API, and check the execution environment definition."""

from __future__ import annotations

import copy
import json
import os
import re
import shutil
import subprocess
import tarfile

import pytest
import yaml

from ..support.awx import DATA, TEMPLATES
from ..support.cloud import PLACE
from .awx_api import Awx

VARIABLES = {
    "ovn_awx_image": "registry.example/ovn",
    "ovn_awx_inventory_url": "https://git.example/site.git",
    "ovn_awx_playbooks_url": "https://git.example/ovn.git",
    "ovn_awx_credentials": ["hosts"],
    "ovn_awx_variables": {"ovn_central_group": "databases"},
}
# Each job template takes a second to create.
FEW = {
    "ovn_awx_credential_types": [],
    "ovn_awx_job_templates": [each for each in DATA["ovn_awx_job_templates"] if each["playbook"] in ("site", "drift", "teardown")],
}


@pytest.fixture
def awx():
    with Awx() as server:
        server.create("organizations", {"name": "Default"})
        server.create("credentials", {"name": "hosts", "credential_type": 1})
        yield server
        server.shutdown()


def ansible(awx: Awx, *command: str) -> subprocess.CompletedProcess:
    environment = {
        **os.environ,
        "CONTROLLER_HOST": f"http://127.0.0.1:{awx.server_port}",
        "CONTROLLER_OAUTH_TOKEN": "test",
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_PIPELINING": "1",
        "no_proxy": "127.0.0.1",
    }
    return subprocess.run(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


def configure(awx: Awx, **variables) -> str:
    given = {key: value for key, value in {**VARIABLES, **variables}.items() if value is not None}
    run = ansible(awx, "ansible-playbook", "overlay.ovn.awx", "-e", json.dumps(given))
    assert run.returncode == 0, run.stdout
    return run.stdout


def launch(awx: Awx, name: str, **variables) -> tuple[int, dict]:
    (template,) = awx.find("unified_job_templates", name=name)
    return awx.answer("POST", template["related"]["launch"], {}, {"extra_vars": variables})


def links(awx: Awx, workflow: str) -> set[str]:
    nodes = awx.find("workflow_job_template_nodes", workflow_job_template=str(awx.find("workflow_job_templates", name=workflow)[0]["id"]))
    return {
        f"{node['identifier']} {outcome} {awx.objects[each]['identifier']}"
        for node in nodes
        for outcome in ("success", "failure")
        for each in node.get(f"{outcome}_nodes", ())
    }


def test_the_playbook_configures_awx_and_is_idempotent(awx):
    configure(awx)
    surveys = {each["name"]: each.get("survey_spec", {}).get("spec", []) for each in awx.find("job_templates")}
    names = {playbook: f"OVN {playbook}" for playbook in TEMPLATES} | {"return_to_service": "OVN restore"}
    assert surveys == {names[playbook]: survey for playbook, survey in TEMPLATES.items()}
    assert [each["injectors"] for each in awx.find("credential_types")] == [each["injectors"] for each in DATA["ovn_awx_credential_types"]]
    assert awx.find("execution_environments")[0]["pull"] == "always"
    workflow = {
        node["identifier"]: (
            awx.objects[node["unified_job_template"]]["name"],
            node.get("job_type"),
            [awx.objects[each]["identifier"] for each in node.get("success_nodes", [])],
        )
        for node in awx.find("workflow_job_template_nodes")
    }
    assert workflow == {
        "check": ("OVN site", "check", ["approve"]),
        "approve": ("Make these changes?", None, ["apply"]),
        "apply": ("OVN site", "run", ["verify"]),
        "verify": ("OVN site", "check", []),
    }
    assert {node["identifier"]: list(node["extra_data"]) for node in awx.find("workflow_job_template_nodes") if node.get("extra_data")} == {
        "check": ["ovn_plan_publish_id"],
        "apply": ["ovn_plan_id"],
        "verify": ["ovn_plan_verify"],
    }

    assert launch(awx, "OVN teardown") == (201, {"extra_vars": {**VARIABLES["ovn_awx_variables"], "ovn_teardown_confirm": "false"}})
    assert launch(awx, "OVN change", ovn_prune=True)[0] == 201 and launch(awx, "OVN site", ovn_prune=True)[0] == 400
    (example,) = re.findall(r'{"extra_vars": .*}', (PLACE / "docs/docsite/rst/guide_awx.rst").read_text())
    assert launch(awx, "OVN site", **json.loads(example)["extra_vars"])[0] == 201

    extra = awx.create("credentials", {"name": "attached by hand", "credential_type": 2})
    awx.answer("POST", awx.find("job_templates")[0]["related"]["credentials"], {}, {"id": extra["id"]})
    before = copy.deepcopy(awx.objects)
    assert "changed=0" in configure(awx, ovn_awx_playbooks_url=None)
    assert {number: awx.objects[number] for number in before} == before
    added = [(each["type"], each["name"]) for number, each in awx.objects.items() if number not in before]
    assert added == [("project_update", "OVN playbooks")]


def test_a_workflow_that_verifies_with_drift_is_updated(awx):
    """Release 0.3.0 created this workflow."""
    configure(awx, **FEW, ovn_awx_workflow=[{"identifier": "verify", "unified_job_template": "OVN drift"}, *DATA["ovn_awx_workflow"][1:]])
    (workflow,), (node,) = awx.find("workflow_job_templates"), awx.find("workflow_job_template_nodes", identifier="verify")
    before, workflow["ask_variables_on_launch"] = links(awx, "OVN change"), False
    configure(awx, **FEW)
    assert (awx.objects[node["unified_job_template"]]["name"], node["job_type"], node["extra_data"]) == (
        "OVN site",
        "check",
        {"ovn_plan_verify": True},
    )
    assert links(awx, "OVN change") == before and workflow["ask_variables_on_launch"] is False


def test_a_second_site_has_its_own_objects_and_options(awx):
    configure(awx, **FEW)
    first = copy.deepcopy(awx.objects)
    awx.create("organizations", {"name": "East"})
    awx.create("credentials", {"name": "new hosts", "credential_type": 1})
    git, registry = (
        awx.create("credentials", {"name": name, "credential_type": number})["id"] for number, name in ((2, "git"), (3, "registry"))
    )
    east = {**FEW, "ovn_awx_name": "OVN east", "ovn_awx_organization": "East", "ovn_awx_inventory_url": "https://git.example/east.git"}
    options = ("ovn_awx_workflow_survey", "ovn_awx_skip_empty_approval")
    configure(
        awx,
        **east,
        **dict.fromkeys(options, "true"),
        ovn_awx_approval_timeout="3600",
        ovn_awx_inventory_branch="stable",
        ovn_awx_playbooks_credential="git",
        ovn_awx_registry_credential="registry",
    )
    assert "changed=0" in configure(awx, **east)
    assert {number: awx.objects[number] for number in first} == first
    references = ("project", "source_project", "inventory", "execution_environment", "unified_job_template", "workflow_job_template")
    assert not [each for number, each in awx.objects.items() if number not in first and any(each.get(key) in first for key in references)]
    assert awx.find("projects", name="OVN east inventory", scm_branch="stable") and awx.find(
        "projects", name="OVN east playbooks", credential=str(git)
    )
    assert awx.find("execution_environments", credential=str(registry)) and awx.find("workflow_approval_templates", timeout="3600")
    assert launch(awx, "OVN east teardown", ovn_teardown_confirm="true")[1]["extra_vars"]["ovn_teardown_confirm"] == "true"
    assert launch(awx, "OVN east change", ovn_prune="maybe")[0] == 400
    assert links(awx, "OVN east change") == {
        "check success changed",
        "changed success approve",
        "changed failure unchanged",
        "unchanged success verify",
        "approve success apply",
        "apply success verify",
    }

    configure(awx, **east, **dict.fromkeys(options, False), ovn_awx_credentials=["new hosts"])
    assert links(awx, "OVN east change") == links(awx, "OVN change") and not awx.find("job_templates", name="OVN east plan gate")
    assert launch(awx, "OVN east teardown") == launch(awx, "OVN teardown") and launch(awx, "OVN east change", ovn_prune=True)[0] == 201
    assert [each["name"] for each in awx.find("job_templates", name="OVN east site")[0]["summary_fields"]["credentials"]] == ["new hosts"]


def test_synchronization_deletes_variables_and_rejects_broken_files(awx, tmp_path):
    directory = shutil.copytree(PLACE / "playbooks/inventory.example", tmp_path / "site")
    configure(awx, **FEW, ovn_awx_inventory_path="site")
    (source,), (inventory,), (file,) = awx.find("inventory_sources"), awx.find("inventories"), (directory / "group_vars").iterdir()
    example = file.read_text()
    for line in ("ovn_plan_publish_id: true", ""):
        file.write_text(example + line)
        assert awx.synchronize(source, tmp_path).returncode == 0
        assert ("ovn_plan_publish_id" in str(inventory["script"])) == bool(line)

    (directory / "broken.yml").write_text("ovn: {vars: {ovn_networks: [{name: a} {name: b}]}}")
    assert awx.synchronize({**source, "source_vars": "{}"}, tmp_path).returncode == 0
    run = awx.synchronize(source, tmp_path)
    assert run.returncode != 0 and "broken.yml" in run.stderr


@pytest.mark.parametrize(
    ("artifacts", "passing"), [({"ovn_plan": {"changed": True}}, ["changed"]), ({"ovn_plan": {"changed": False}}, ["unchanged"]), ({}, [])]
)
def test_only_an_empty_plan_skips_the_approval(awx, artifacts, passing):
    playbook = PLACE / f"playbooks/{DATA['ovn_awx_gate_template']['playbook']}.yml"
    assert [
        node["identifier"]
        for node in DATA["ovn_awx_gate_nodes"]
        if ansible(awx, "ansible-playbook", playbook, "-e", json.dumps({**node["extra_data"], **artifacts})).returncode == 0
    ] == passing


def test_the_stand_in_rejects_links_from_an_approval_template_as_awx_does(awx):
    awx.create("workflow_job_templates", {"name": "w"})
    options = {"workflow_job_template": "w", "identifier": "a", "approval_node": {"name": "a"}, "success_nodes": []}
    run = ansible(awx, "ansible", "localhost", "-m", "awx.awx.workflow_job_template_node", "-a", json.dumps(options))
    assert run.returncode != 0 and "/workflow_approval_templates/" in run.stdout, run.stdout


def test_missing_variables_fail_before_any_change(awx):
    run = ansible(awx, "ansible-playbook", "overlay.ovn.awx")
    assert run.returncode != 0 and "ovn_awx_image=" in run.stdout and not awx.find("credential_types"), run.stdout


@pytest.mark.parametrize("origin", ["clone", "tarball"])
def test_the_collection_installs_from_the_image_build_context(tmp_path, origin):
    source = PLACE
    if origin == "tarball":
        subprocess.run(["ansible-galaxy", "collection", "build", "--output-path", tmp_path, PLACE.resolve()], check=True)
        with tarfile.open(next(tmp_path.glob("*.tar.gz"))) as archive:
            archive.extractall(source := tmp_path / "unpacked")
    subprocess.run(["ansible-builder", "create", "--file", source / "execution-environment.yml", "--context", tmp_path], check=True)
    requirements = tmp_path / "_build" / "requirements.yml"
    local = [each for each in yaml.safe_load(requirements.read_text())["collections"] if each.get("type") == "dir"]
    requirements.write_text(json.dumps({"collections": local}))
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(tmp_path / "installed")}
    for command in ("ansible-galaxy collection install --offline -r requirements.yml", "ansible-playbook --syntax-check overlay.ovn.site"):
        subprocess.run(command.split(), cwd=requirements.parent, env=environment, check=True)
