# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The shipped conftest.py with the lab's inventory. Namespaces stand in for the containers, which tests/scenario uses."""

from __future__ import annotations

import json
import os
import select
import shutil
import socket
import subprocess
import sys
from pathlib import Path

import pytest

pytest.importorskip("testinfra")

from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import nic_link  # noqa: E402
from ansible_collections.overlay.ovn.plugins.plugin_utils.lab import inventory  # noqa: E402
from ansible_collections.overlay.ovn.plugins.plugin_utils.lab.steps import Lab  # noqa: E402

from ....support.ansible_without_tree import path_without_tree  # noqa: E402
from ....support.example import example_site  # noqa: E402

pytestmark = [pytest.mark.once, pytest.mark.root]

SCENARIO = Path(__file__).parents[4] / "extensions/molecule/default"
# The connection plugin enters only a process with the name systemd.
CONTAINER = """
mount -t tmpfs none /run
ip netns add ns-web
ip -netns ns-web link add marker type veth
ln -s "$(command -v cat)" /run/systemd
echo ready
exec /run/systemd
"""
TESTS = """
import os, socket, pytest
from testinfra.utils.ansible_runner import AnsibleRunner

testinfra_hosts = ["lab_instances"]

def test_instance(host):
    assert "marker" in host.check_output("ip -brief link")

def test_inventory():
    runner = AnsibleRunner(os.environ["MOLECULE_INVENTORY_FILE"])
    assert runner.get_hosts("all") == ["host1", "host2", "host3", "lab_router", "web"]
    assert runner.get_hosts("ovn_gateways") == ["host1", "host2"]
    assert not {"ansible_host", "lab_netns"} & set(runner.get_variables("host1"))

def test_contact():
    with pytest.raises(OSError):
        socket.create_connection(("127.0.0.1", int(os.environ["DECOY_PORT"])), timeout=1)
"""
COMMAND_TESTS = r"""
import os, pathlib, pytest, testinfra
from ansible.errors import AnsibleConnectionFailure

testinfra_hosts = ["host1", "lab_instances"]

def test_container(host):
    assert host.check_output("cat /proc/1/cmdline").startswith("/run/systemd")
    assert host.check_output("pwd; echo ${PYTEST_CURRENT_TEST-clean}") == "/root\nclean"

def test_results_are_those_of_the_shell_module():
    result = testinfra.get_host("ansible://host1").run("echo %s; echo b >&2; exit 3", "\u00e4 %")
    assert (result.rc, result.stdout, result.stderr) == (3, "\u00e4 %", "b")

def test_background_job():
    host = testinfra.get_host("ansible://host1")
    assert host.run("kill %s", host.check_output("sleep 60 & echo $!")).succeeded

def test_unknown_name():
    with pytest.raises(RuntimeError, match="'host9'"):
        testinfra.get_host("ansible://host9").run("true")

def test_stale_pid_file():
    host = testinfra.get_host("ansible://host2")
    assert host.run("true").succeeded
    pathlib.Path(host.ansible.get_variables()["lab_pidfile"]).write_text(str(os.getpid()))
    with pytest.raises(AnsibleConnectionFailure):
        host.run("true")
"""
MODULE_TESTS = """
import testinfra

def test_module():
    host = testinfra.get_host("ansible://host1")
    assert host.ansible("command", "cat {{ file }}", check=False, extra_vars={"file": "/proc/1/cmdline"})["stdout"].startswith("/run/systemd")
    assert "marker" in testinfra.get_host("ansible://web?force_ansible=true").check_output("ip -brief link")
    assert host.ansible.get_variables()["origin"] == "scenario"
"""


@pytest.fixture
def lab(tmp_path, monkeypatch):
    """A lab whose containers are all one process. The NICs of the instances web and host1 are in its namespace ns-web."""
    monkeypatch.setenv("MOLECULE_SCENARIO_DIRECTORY", str(tmp_path))
    monkeypatch.setattr(inventory, "NETNS_RECORDS", tmp_path.relative_to("/"))
    for port in ("port1", "port2", "deleted"):
        (tmp_path / f"{nic_link(port)}.json").write_text(json.dumps({"netns": "ns-web"}))
    nics = [{"lsp": "port1", "instance": "web"}, {"lsp": "port2", "instance": "host1"}, {"lsp": "port3", "instance": "vm"}]
    made = Lab(example_site({}), {"nics": nics}, {})
    command = ["unshare", "--net", "--pid", "--fork", "--mount-proc", "sh", "-ec", CONTAINER]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as parent:
        assert parent.stdout.readline() == b"ready\n"
        pid = subprocess.check_output(["pgrep", "--parent", str(parent.pid)])
        made._directory.mkdir(parents=True)
        for container in (made._router, *made._hosts.values()):
            Path(container.pidfile).write_bytes(pid)
        yield made
    shutil.rmtree(made._directory)


def test_pytest_reaches_the_lab_and_nothing_else(lab, tmp_path):
    shutil.copy(SCENARIO / "tests/conftest.py", tmp_path)
    (tmp_path / "test_user.py").write_text(TESTS)

    with socket.create_server(("127.0.0.1", 0)) as decoy:

        def run(*arguments):
            environment = {**os.environ, "DECOY_PORT": str(decoy.getsockname()[1])}
            command = [sys.executable, "-m", "pytest", *arguments]
            return subprocess.run(command, cwd=tmp_path, env=environment, input="", capture_output=True, text=True, check=False)

        assert run().returncode == pytest.ExitCode.USAGE_ERROR
        lab.write_inventory()
        done = run("--ansible-inventory=production.yml")
        assert done.returncode == 0 and "3 passed" in done.stdout, done.stdout + done.stderr

        Path(lab._router.pidfile).write_text(str(os.getpid()))
        assert run().returncode == pytest.ExitCode.USAGE_ERROR
        assert not select.select([decoy], [], [], 0)[0]

        run("--noconftest", "--hosts=local://", "-k", "contact")
        assert select.select([decoy], [], [], 0)[0]


def run_pytest(directory: Path, **environment: str) -> str:
    """Run pytest in `directory`, assert that it succeeds, and return its output."""
    command = [sys.executable, "-m", "pytest"]
    done = subprocess.run(command, cwd=directory, env={**os.environ, **environment}, input="", capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def write_variables(directory: Path, text: str) -> None:
    (directory / "host_vars").mkdir(parents=True)
    for name in ("host1", "web"):
        (directory / f"host_vars/{name}.yml").write_text(text)


def test_commands_need_no_tree_option_and_ignore_host_vars(lab: Lab, tmp_path: Path) -> None:
    lab.write_inventory()
    lab.write_inventory()  # as in the idempotence step
    shutil.copy(SCENARIO / "tests/conftest.py", tmp_path)
    (tmp_path / "test_user.py").write_text(COMMAND_TESTS)
    write_variables(tmp_path, "ansible_connection: local")
    assert "6 passed" in run_pytest(tmp_path, PATH=path_without_tree(tmp_path / "bin"))


@pytest.mark.long
def test_modules_run_in_the_lab_with_the_variables_of_the_scenario(lab: Lab, tmp_path: Path) -> None:
    lab.write_inventory()
    project = tmp_path / "project"
    write_variables(tmp_path, "{ansible_connection: local, origin: scenario}")
    write_variables(project, "{ansible_connection: local, origin: project}")
    shutil.copy(SCENARIO / "tests/conftest.py", project)
    (project / "test_user.py").write_text(MODULE_TESTS)
    assert "1 passed" in run_pytest(project)
