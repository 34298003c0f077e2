# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The quick-start script changes only the host that its user names. Stand-ins for Ansible's programs keep it from contacting any."""

import os
import shutil
import subprocess
import sys

import pytest
import yaml

from ...conftest import CHECKOUT

pytestmark = pytest.mark.once

# Only the listing of hosts is real.
STAND_IN = f"""#!/bin/sh
[ "$2" != --list-hosts ] || exec {sys.executable} -m ansible adhoc "$@"
cp "$ANSIBLE_INVENTORY" used.yml
echo "host1 : ok=9 changed=$CHANGED failed=0"
"""


@pytest.fixture
def script(tmp_path):
    """Return a function that runs the script in a copy of the checkout, and returns its status and the host variables that it used."""
    for name in ("README.md", "tests/tools/quick-start"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(CHECKOUT / name, tmp_path / name)
    for name in ("ansible", "ansible-galaxy", "ansible-playbook"):
        (tmp_path / name).write_text(STAND_IN)
        (tmp_path / name).chmod(0o755)

    def run(*arguments, changed=0):
        environment = {**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}", "CHANGED": str(changed)}
        done = subprocess.run(["tests/tools/quick-start", *arguments], cwd=tmp_path, env=environment, input="", check=False)
        used = tmp_path / "used.yml"
        return done.returncode, used.exists() and yaml.safe_load(used.read_text())["all"]["children"]["ovn_central"]["hosts"]

    return run


@pytest.mark.parametrize(
    "arguments",
    ["", "--ssh=", "--ssh=a,b", "--ssh=a --ssh=b", "--ssh=a --local", "--ssh=a ansible_host=b", "--ssh=a -i hosts", "--ssh=a --steps=undo"],
)
def test_anything_but_one_named_host_is_rejected(script, arguments):
    assert script(*arguments.split()) == (2, False)


@pytest.mark.parametrize(("old", "new"), [("{host1: {}}", "{host2: {}}"), ("198.18.0.11", "server.example")])
def test_another_host_in_the_readme_is_rejected(script, tmp_path, old, new):
    readme = tmp_path / "README.md"
    readme.write_text(readme.read_text().replace(old, new))
    assert script("--ssh=named.example") == (2, False)


def test_the_named_host_replaces_the_address_of_the_readme(script):
    assert script("--ssh=fd42::11") == (0, {"host1": {"ansible_connection": "ssh", "ansible_host": "fd42::11"}})


def test_a_change_in_the_second_run_fails(script):
    assert script("--ssh=named.example", changed=1)[0] == 2
