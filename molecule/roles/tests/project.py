# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's project, made of the files in the roles guide."""

import os
from pathlib import Path

import yaml
from guides import GUIDES, blocks
from lab import STATE, run_playbook_command

LAB = Path(__file__).parents[1] / "inventory"
INVENTORY, APPLICATION, ROLE, PLAYBOOK = blocks((GUIDES / "guide_roles.rst").read_text(encoding="utf-8"), "yaml")
UPDATE = blocks((GUIDES / "guide_forwards.rst").read_text(encoding="utf-8"), "yaml")[-1]
IS_LONG = bool(os.environ.get("OVN_TEST_LONG"))
# The long form has three central hosts.
CLUSTER = {"dbservers": {"hosts": {"host2": None, "host3": None}}, "lab": {"hosts": {"host3": {"ansible_host": "198.18.0.13"}}}}


def play(text, *options, inventory=INVENTORY, rc=0):
    files = {
        "inventory.yml": inventory,
        "cluster.yml": yaml.safe_dump(CLUSTER),
        "site.yml": text,
        "roles/webapp/tasks/main.yml": ROLE,
    }
    for name, content in files.items():
        (STATE / name).parent.mkdir(parents=True, exist_ok=True)
        (STATE / name).write_text(content, encoding="utf-8")
    sources = [STATE / "inventory.yml", LAB, *([STATE / "cluster.yml"] if IS_LONG else [])]
    run = run_playbook_command(["ansible-playbook", "-v", *(f"--inventory={each}" for each in sources), str(STATE / "site.yml"), *options])
    (STATE / "last.log").write_text(run.text, encoding="utf-8")
    assert run.rc == rc, run.text[-4000:]
    return run
