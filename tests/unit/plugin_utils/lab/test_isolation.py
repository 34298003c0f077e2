# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A scenario that lacks one of its two safety lines still contacts no host. tests/scenario has the proof with containers."""

from __future__ import annotations

import shutil

import pytest

from ....support.user_project import user_project

pytestmark = [pytest.mark.once, pytest.mark.integration]

CONTACT = "- {hosts: localhost, gather_facts: false, tasks: [{raw: 'true', delegate_to: host1, vars: {ansible_connection: ssh}}]}\n"


@pytest.mark.skipif(not shutil.which("ssh"), reason="needs an SSH client")
def test_an_incomplete_scenario_fails_without_contact(tmp_path):
    with user_project(tmp_path) as project:
        project.write("converge.yml", "- import_playbook: overlay.ovn.lab.enter\n" + CONTACT)
        project.write("contact.yml", CONTACT)
        status, output = project.play("converge.yml")
        assert status == 2 and "--extra-vars=ansible_connection=overlay.ovn.lab" in output, output
        status, output = project.play("contact.yml", "-e", "ansible_connection=overlay.ovn.lab")
        assert status == 4 and "overlay.ovn.lab.enter" in output, output
        assert not project.was_contacted()
        project.play("contact.yml")
        assert project.was_contacted()
