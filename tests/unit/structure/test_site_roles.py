# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The task names in site.yml list exactly the roles that the planner can assign to each play."""

import ast
import re
from importlib import import_module
from pathlib import Path

import pytest
import yaml

pytest.importorskip("ansible.cli")
pytestmark = pytest.mark.once
ROOT = Path(__file__).parents[3]
PACKAGE = "ansible_collections.overlay.ovn.plugins.plugin_utils"
METHODS = {
    node.name: node
    for node in ast.walk(ast.parse((ROOT / "plugins/plugin_utils/plan/site.py").read_text()))
    if isinstance(node, ast.FunctionDef)
}


def feature_roles():
    """Return the roles in each list of FeatureWork. The common role records which features a host uses."""
    settings = import_module(f"{PACKAGE}.settings.site")
    features = import_module(f"{PACKAGE}.contract.registry").features(settings.Site(settings.Variables({})))
    refresh = import_module(f"{PACKAGE}.contract.feature").Event.NETWORKS_CHANGED
    return {
        "self.features.validate": [each.name for each in features if (ROOT / f"roles/{each.name}/tasks/validate.yml").exists()],
        "self.features.first": ["common", *(each.name for each in features if each.first)],
        "self.features.early": ["common", *(each.name for each in features if each.early)],
        "self.features.late": ["common", *(each.name for each in features if not each.early or refresh in each.events)],
    }


def planned_roles(code):
    for node in ast.walk(code):
        if isinstance(node, ast.Call) and ast.unparse(node.func) == "Step":
            role, entry = [*(each.value for each in node.args[:2]), "main"][:2]
            yield role
            yield from re.findall(r"name: overlay\.ovn\.(?!common)(\w+)", (ROOT / f"roles/{role}/tasks/{entry}.yml").read_text())
        elif isinstance(node, ast.Attribute):
            yield from planned_roles(METHODS[node.attr]) if node.attr.endswith("_steps") else feature_roles().get(ast.unparse(node), ())


def test_each_play_names_its_roles():
    listed = {
        play["vars"]["__common_play"]: set(re.fullmatch(r"Run the planned roles \((.*)\)", task["name"])[1].split(", "))
        for play in yaml.safe_load((ROOT / "playbooks/site.yml").read_text())
        for task in play.get("tasks", ())
        if "loop" in task
    }
    plays = next(node for node in ast.walk(METHODS["plan"]) if isinstance(node, ast.Dict))
    assert listed == {name.value: set(planned_roles(play)) for name, play in zip(plays.keys, plays.values)}
