# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Long results remain complete in AWX's list of job events. The events come from the real ansible-runner."""

from __future__ import annotations

import json
import re
import subprocess
import sys

import pytest

from ...support.cloud import PLACE, Cloud

pytestmark = pytest.mark.once
pytest.importorskip("ansible_runner")


@pytest.fixture
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=1, instances=30, networks=1)
    yield made
    made.stop()


def job(cloud, name, playbook, arguments=""):
    """Return the output as AWX's JobEventSerializer lists it, and the artifacts."""
    directory = cloud.folder / name
    (directory / "env").mkdir(parents=True)
    (directory / "project").symlink_to(PLACE)
    (directory / "hosts.json").write_text(json.dumps(cloud.inventory()))
    environment = {**cloud.environment(), "AWX_PRIVATE_DATA_DIR": str(directory), "ANSIBLE_NOCOLOR": "0", "ANSIBLE_FORCE_COLOR": "1"}
    (directory / "env/envvars").write_text(json.dumps(environment))
    (directory / "env/cmdline").write_text(f"-i {directory}/hosts.json {arguments}")
    subprocess.run([sys.executable, "-m", "ansible_runner", "run", directory, "--playbook", playbook], capture_output=True, check=False)
    events = sorted(
        (json.loads(path.read_text()) for path in directory.glob("artifacts/*/job_events/*.json")), key=lambda each: each["counter"]
    )
    output = "\n".join(each["stdout"][:1023] for each in events if each["event"] != "playbook_on_stats")
    return words(re.sub(r"\x1b\[[\d;]*m", "", output)), events[-1]["event_data"].get("artifact_data")


def words(text):
    return " ".join(text.split())


def test_summary_drift_and_status_are_complete(cloud):
    assert cloud.play("site.yml", "--tags", "networks").status == 0
    output, artifacts = job(cloud, "status", "playbooks/status.yml", "-v")
    assert all(f" c{number} eth0 net0 " in output for number in range(30)) and "ERROR gateway-missing" in output, output

    cloud.variables["ovn_instances"][0]["state"] = "absent"
    cloud.variables["ovn_network_acls"] += [{"name": f"{'a' * 55}{number}"} for number in range(20)]
    output, artifacts = job(cloud, "check", "playbooks/site.yml", "--check --tags networks")
    plan = artifacts["ovn_plan"]
    assert max(map(len, plan["lines"])) > 1024 and all(words(line) in output for line in plan["lines"]), output
    assert any("group all" in line and "ovn_networks" in line for line in plan["lines"])
    assert "c0" in plan["disruptions"][0] and output.index(plan["disruptions"][0]) < output.index(plan["lines"][0])

    output, artifacts = job(cloud, "drift", "playbooks/drift.yml")
    assert len(str(artifacts["ovn_differences"])) > 1024 and all(words(each) in output for each in artifacts["ovn_differences"]), output


def test_diffs_are_complete_and_respect_no_log(cloud):
    def task(name, **keywords):
        ids = {f"key{number}": f"{name}{number}." for number in range(100)}
        return {"overlay.ovn.logical_switch": {"nb_connection": cloud.northbound.endpoint, "name": "s", "external_ids": ids}, **keywords}

    tasks = [
        task("shown"),
        task("secret", no_log=True),
        task("registered", register="result"),
        {"ansible.builtin.debug": {"msg": "diffs={{ result.diff | length }}"}},
    ]
    (playbook := cloud.folder / "own.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    output, _artifacts = job(cloud, "diff", playbook, "--check --diff")
    assert all(output.count(f"shown{number}.") == 1 for number in range(100)), output
    assert "secret" not in output and "diffs=1" in output
