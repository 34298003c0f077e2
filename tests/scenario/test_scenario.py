# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the shipped Molecule scenario as the manual describes it."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import yaml
from ansible.utils.vars import merge_hash

from ..support.guides import examples


def enable_testinfra(project):
    """Merge the manual's settings into molecule.yml, and add more tests and an application's play."""
    (documented,) = (each for each in examples("inventory_tests") if "verifier" in each)
    scenario, additions = project.path / "molecule/default", Path(__file__).with_name("user_tests")
    settings = merge_hash(yaml.safe_load((scenario / "molecule.yml").read_text()), documented)
    (scenario / "molecule.yml").write_text(yaml.safe_dump(settings))
    for name in ("contact", "idioms"):
        shutil.copy(additions / f"{name}.py", scenario / f"tests/test_{name}.py")
    shutil.copy(additions / "application.yml", scenario)
    project.edit("molecule/default/converge.yml", "overlay.ovn.site\n", "overlay.ovn.site\n- import_playbook: application.yml\n")


def test_example_inventory_with_testinfra(project):
    shutil.copytree(project.collection / "playbooks/inventory.example", project.path / "production")
    project.edit("molecule/default/molecule.yml", "inventory.yml", "production")
    enable_testinfra(project)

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


def test_wrapper_role_never_contacts_the_real_site(project):
    shutil.rmtree(project.path / "molecule/default/tests")  # as in a copy from a release without testinfra
    shutil.copytree(Path(__file__).with_name("wrapper"), project.path, dirs_exist_ok=True)
    (project.path / "password").write_text("test")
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
