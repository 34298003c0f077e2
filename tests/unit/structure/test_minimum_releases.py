# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The source uses nothing that the minimum releases lack, unless it first checks the release or the schema.

This compares names with the record of tests/tools/recent_names.py. It cannot see a new form of a command's arguments.
tests/unit/reconcile/test_releases.py covers the northbound database.
"""

from __future__ import annotations

import ast
import json
import re
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import TABLES as NORTHBOUND

from ...tools import recent_names

ROOT = Path(__file__).parents[3]
RECORD = json.loads(recent_names.RECORD.read_text())
SOURCES = {
    str(path.relative_to(ROOT)).removeprefix("plugins/module_utils/"): path
    for pattern in ("plugins/**/*.py", "extensions/eda/**/*.py", "roles/*/*/*.*", "playbooks/*.yml")
    for path in ROOT.glob(pattern)
}
# Each of these is used only if the schema has it, or if the RBAC permissions name it.
GUARDED_COLUMNS = {
    "cluster/rbac.py": {"BFD.chassis_name", "Learned_Route"},
    "prerequisites/rbac.py": {"BFD.chassis_name", "Learned_Route"},
    "reach/equivalence.py": {"Port_Binding.port_security"},
    "reach/tracers.py": {"Port_Binding.port_security"},
    "health/dead_backends.py": {"Port_Binding.additional_chassis"},
    "health/stale_monitors.py": {"Port_Binding.additional_chassis", "Service_Monitor.chassis_name"},
    "host/chassis/southbound.py": {"Port_Binding.additional_chassis"},
    "plugins/plugin_utils/eda/events.py": {"Port_Binding.additional_chassis"},
    "reach/placement.py": {"Port_Binding.additional_chassis"},
    "tasks/networks_info.py": {"Port_Binding.additional_chassis"},
    "upgrade/databases.py": {"DNS.options"},
    "upgrade/mac_aging.py": {"MAC_Binding.timestamp"},
}
OPTIONS_OF_OTHER_PROGRAMS = {"system/repositories.py": {"--config-file"}}


def named_columns(source):
    """Return all strings, and TABLE.COLUMN for each string that follows another in a call, a tuple or a dictionary item."""
    nodes = list(ast.walk(ast.parse(source)))
    variables = {
        target.id: node.value for node in nodes if isinstance(node, ast.Assign) for target in node.targets if isinstance(target, ast.Name)
    }

    def strings(roots):
        named = [variables[node.id] for root in roots for node in ast.walk(root) if isinstance(node, ast.Name) and node.id in variables]
        return {node.value for root in (*roots, *named) for node in ast.walk(root) if isinstance(node, ast.Constant)}

    groups = [
        *([*node.args, *node.keywords] for node in nodes if isinstance(node, ast.Call)),
        *(node.elts for node in nodes if isinstance(node, ast.Tuple)),
        *(item for node in nodes if isinstance(node, ast.Dict) for item in zip(node.keys, node.values)),
    ]
    found = {node.value for node in nodes if isinstance(node, ast.Constant)}
    for group in groups:
        for index, node in enumerate(group):
            table = variables.get(node.id) if isinstance(node, ast.Name) else node
            if isinstance(table, ast.Constant) and str(table.value).isidentifier():
                found |= {f"{table.value}.{column}" for column in strings(group[index + 1 :])}
    return found


def recent_columns(name, source):
    """The databases share some table names, so the path of a file decides which are meant."""
    recent = {each.partition(":")[2] for each in RECORD["columns"] if "interconnect" in name or not each.startswith("ovn-ic")}
    recent = {each for each in recent if each not in NORTHBOUND and f'"{each.partition(".")[0]}"' in source}
    return recent & named_columns(source) if recent and name.endswith(".py") and not name.startswith("model/nb/") else set()


def recent_commands(_name, source):
    return set(re.findall(r"[\w/-]+", source)).intersection(RECORD["commands"])


def test_the_record_is_that_of_the_documented_releases():
    manual = " ".join((ROOT / "docs/docsite/rst/guide_requirements.rst").read_text().split())
    assert RECORD["minimum"] == recent_names.MINIMUM
    assert all(f"{name} {version}" in manual for name, version in RECORD["minimum"].items())


@pytest.mark.parametrize(("find", "reviewed"), [(recent_columns, GUARDED_COLUMNS), (recent_commands, OPTIONS_OF_OTHER_PROGRAMS)])
def test_recent_names_are_guarded(find, reviewed):
    assert {name: found for name, path in SOURCES.items() if (found := find(name, path.read_text()))} == reviewed


@pytest.mark.parametrize(
    ("source", "name"),
    [
        ('op.select("MAC_Binding", [], ["ip", "timestamp"])', "MAC_Binding.timestamp"),
        ('NAMES = ["limit"]; READ = {"CT_Zone": NAMES, "Bridge": ["name"]}', "CT_Zone.limit"),
        ('daemon.ask("revalidator/pause")', "revalidator/pause"),
        ('run("ovs-ofctl", "ct-flush")', "ct-flush"),
        ('run("ovn-northd", "--n-threads=2")', "--n-threads"),
    ],
)
def test_a_new_use_is_found(source, name):
    assert recent_columns("new.py", source) | recent_commands("new.py", source) == {name}
