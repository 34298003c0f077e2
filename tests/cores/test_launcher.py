# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A module behaves the same whether the launcher starts it or Ansible packs it."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path

from .test_versions import ansible

PLUGINS = Path(__file__).parents[2] / "plugins"


def test_results_defaults_errors_and_async(tmp_path):
    (scratch := tmp_path / "scratch").mkdir()
    tasks = [
        {"overlay.ovn.undo_history": {}, "register": "plain", "vars": {"ansible_pipelining": True}},
        {"undo_history": {}, "register": "background", "async": 120, "poll": 1},
        {"overlay.ovn.undo_history": {"kep": 1}, "register": "misspelt", "ignore_errors": True},
        {"overlay.ovn.package_facts": {"names": ["dpkg"]}, "vars": {"ovn_module_launcher": False}},
        {
            "ansible.builtin.assert": {
                "that": [
                    "plain.files == background.files == []",
                    "misspelt.faults[0].path == 'kep'",
                    "ansible_facts.ovn_installed_packages == ['dpkg']",
                ]
            }
        },
    ]
    (tmp_path / "play.yml").write_text(
        json.dumps(
            [
                {
                    "hosts": "localhost",
                    "gather_facts": False,
                    "collections": ["overlay.ovn"],
                    "tasks": tasks,
                    "environment": {"TMPDIR": str(scratch)},
                    "module_defaults": {
                        "group/overlay.ovn.ovn": {"timeout": 17},
                        "overlay.ovn.undo_history": {"path": str(tmp_path / "history")},
                    },
                    "vars": {"ansible_python_interpreter": sys.executable},
                }
            ]
        )
    )
    said = ansible(tmp_path, "ansible-playbook", "-vvv", "-i", "localhost,", "-c", "elsewhere", tmp_path / "play.yml")
    packed = set(re.findall(r"Using module file \S*/plugins/modules/(\w+)\.py", said))
    assert packed == {"_launcher", "package_facts"}
    assert "_ovn_sources" not in said and not list(scratch.iterdir())


def test_the_launcher_imports_all_of_ansible_that_the_modules_need():
    sources = [file.read_text() for folder in ("modules", "module_utils") for file in (PLUGINS / folder).rglob("*.py")]
    imports = {line for source in sources for line in re.findall(r"^ *((?:from|import) ansible\.[^#\n]*)", source, re.MULTILINE)}
    program = [
        "import sys, ansible_collections.overlay.ovn.plugins.modules._launcher",
        "before = set(sys.modules)",
        *imports,
        "print([name for name in set(sys.modules) - before if name.startswith('ansible')])",
    ]
    assert subprocess.check_output([sys.executable, "-c", "\n".join(program)], text=True) == "[]\n"


def test_every_directory_of_module_utils_is_a_package():
    """The payload finds the package of each file through its __init__.py."""
    assert not {file.parent for file in (PLUGINS / "module_utils").rglob("*.py") if not file.with_name("__init__.py").exists()}
