# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the shipped Molecule scenario as the manual describes it."""

from __future__ import annotations

import re
import shutil
from pathlib import Path


def test_quick_start(project):
    (project.path / "inventory.yml").write_text(
        re.search(r"```yaml\n(.*?)```", (project.collection / "README.md").read_text(), re.DOTALL)[1]
    )
    output = project.run("molecule", "test")
    assert re.search(r"net1 +host1 +10\.173\.0\.1 +answered", output) and "Not tested: the kernel datapath" in output
    assert re.search(r"container (ovn-\w+)-host1", output)[1] not in project.run("podman", "ps", "--all")
    assert project.contacted() == set()


def test_example_inventory(project):
    shutil.copytree(project.collection / "playbooks/inventory.example", project.path / "production")
    project.edit("molecule/default/molecule.yml", "inventory.yml", "production")
    output = project.run("molecule", "test")
    assert set(re.findall(r"net1 +host[12] +(\S+) +answered", output)) == {"198.18.1.1", "fd42:18:1::1"}
    assert project.contacted() == set()


def test_wrapper_role_never_contacts_the_real_site(project):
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
