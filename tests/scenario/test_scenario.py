# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the shipped Molecule scenario as the manual describes it."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import yaml
from ansible.utils.vars import merge_hash

from ..support.ansible_without_tree import path_without_tree
from ..support.guides import examples
from .conftest import Project

USER_TESTS = Path(__file__).with_name("user_tests")


def use_testinfra(project):
    """Merge the manual's settings into molecule.yml."""
    (documented,) = (each for each in examples("inventory_tests") if "verifier" in each)
    file = project.path / "molecule/default/molecule.yml"
    file.write_text(yaml.safe_dump(merge_hash(yaml.safe_load(file.read_text()), documented)))


def add_tests(project):
    """Add more tests and an application's play."""
    scenario = project.path / "molecule/default"
    for name in ("contact", "idioms"):
        shutil.copy(USER_TESTS / f"{name}.py", scenario / f"tests/test_{name}.py")
    shutil.copy(USER_TESTS / "application.yml", scenario)
    project.edit("molecule/default/converge.yml", "overlay.ovn.site\n", "overlay.ovn.site\n- import_playbook: application.yml\n")


def test_example_inventory_with_testinfra(project):
    shutil.copytree(project.collection / "playbooks/inventory.example", project.path / "production")
    project.edit("molecule/default/molecule.yml", "inventory.yml", "production")
    use_testinfra(project)
    add_tests(project)

    # Without conftest.py, the tests do reach the decoy. With it, they do not start before the lab.
    project.run("pytest", "--noconftest", "molecule/default/tests/test_contact.py")
    assert project.contacted() == {"198.18.0.11", "198.18.0.12", "198.18.7.7"}
    assert "The lab is not ready" in project.run("molecule", "verify", succeeds=False)

    output = project.run("molecule", "test")
    assert "= 14 passed" in output
    assert "outbound paths (2)" in output  # one for each address family
    assert project.contacted() == set()


def test_quick_start(project):
    (project.path / "inventory.yml").write_text(
        re.search(r"```yaml\n(.*?)```", (project.collection / "README.md").read_text(), re.DOTALL)[1]
    )
    output = project.run("molecule", "test")
    assert re.search(r"Tests passed: .*outbound paths \([1-9]", output) and "Not tested: the kernel datapath" in output
    assert re.search(r"container (ovn-\w+)-host1", output)[1] not in project.run("podman", "ps", "--all")
    assert project.contacted() == set()


def test_pytest_by_hand(project: Project) -> None:
    scenario = project.path / "molecule/default"
    inventory = re.search(r"```yaml\n(.*?)```", (project.collection / "README.md").read_text(), re.DOTALL)[1]
    (project.path / "inventory.yml").write_text(inventory)
    use_testinfra(project)
    shutil.copy(USER_TESTS / "by_hand.py", scenario / "tests/test_site.py")
    router = re.search(r"container (ovn-\w+)-host1", project.run("molecule", "converge"))[1] + ".router"
    assert "= 3 passed" in project.run("molecule", "verify")

    # The variables in the working directory must not lead the tests to the controller or a real host.
    by_hand = ("pytest", "molecule/default/tests")
    without_tree = ("env", f"PATH={path_without_tree(project.path / 'bin')}", *by_hand, "-k", "commands")
    for directory in ("host_vars", "group_vars"):
        (project.path / directory).mkdir()
    (project.path / "host_vars/host1.yml").write_text("ansible_connection: local")
    assert "= 3 passed" in project.run(*by_hand)
    (project.path / "host_vars/host1.yml").unlink()
    (project.path / "group_vars/all.yml").write_text("{ansible_connection: ssh, ansible_host: 198.18.0.11}")
    assert "= 3 passed" in project.run(*by_hand)
    assert "= 2 passed" in project.run(*without_tree)

    project.run("podman", "stop", router)
    assert "names no running container" in project.run(*by_hand, succeeds=False)
    project.run("molecule", "destroy")
    assert "The lab is not ready" in project.run(*by_hand, succeeds=False)
    project.run("molecule", "converge")
    assert "= 3 passed" in project.run(*by_hand)
    assert project.contacted() == set()


def test_load_balancer_on_the_address_of_a_host(project):
    inventory = yaml.safe_load(re.search(r"```yaml\n(.*?)```", (project.collection / "README.md").read_text(), re.DOTALL)[1])
    variables = inventory["all"]["vars"]
    variables["ovn_instances"].append(
        {"name": "c2", "host": "host1", "nics": [{"network": "net1", "netns": "c2", "configure_netns": True}]}
    )
    variables["ovn_network_load_balancers"] = [
        {
            "network": "net1",
            "host": "host1",
            "listen_address": "198.18.0.21",
            "pools": [{"name": "web", "target_port": 80, "instances": ["c1", "c2"]}],
            "ports": [{"protocol": "tcp", "listen_port": 8080, "target_pool": "web"}],
        }
    ]
    (project.path / "inventory.yml").write_text(yaml.safe_dump(inventory))
    use_testinfra(project)
    shutil.copy(USER_TESTS / "host_balancer.py", project.path / "molecule/default/tests/test_site.py")
    assert "= 1 passed" in project.run("molecule", "test")
    assert project.contacted() == set()


def test_wrapper_role_never_contacts_the_real_site(project):
    shutil.rmtree(project.path / "molecule/default/tests")  # as in a copy from a release without testinfra
    shutil.copytree(Path(__file__).with_name("wrapper"), project.path, dirs_exist_ok=True)
    (project.path / "password").write_text("vault-secret")  # ansible-core 2.22 redacts this text in all output
    (project.path / "group_vars/all/vault.yml").write_text("{vault_sudo: sudo-secret, vault_bgp: bgp-secret}")
    project.run("ansible-vault", "encrypt", "--vault-password-file=password", "group_vars/all/vault.yml")
    trace = project.path / "written-on-the-controller"

    # Without the scenario, the same tasks do reach the decoy and the controller.
    project.run("ansible-playbook", "-i", "inventory.yml", "--vault-password-file=password", "contact.yml")
    assert project.contacted() >= {"198.18.0.11", "198.18.7.7", "198.18.8.8"}
    trace.unlink()

    output = "".join(project.run("molecule", step) for step in ("converge", "idempotence", "verify"))
    for subject in ("IPsec", "BGP sessions", "your value of ovn_northbound_connection", "the VLAN", "container pools"):
        assert f"Not tested: {subject}" in output
    assert "-secret" not in output
    project.run("molecule", "side-effect")

    project.edit("roles/company_ovn/defaults/main.yml", "port: 22, reachable: false", "port: 80, reachable: false")
    assert "1 of 2 expectations are not met" in project.run("molecule", "verify", succeeds=False)
    assert project.contacted() == set() and not trace.exists()
