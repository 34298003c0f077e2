# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The generated pages of the manual are current and complete. Their input is in tests/tools/reference."""

from __future__ import annotations

import re

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.playbook_variables import PLAYBOOK_VARIABLES
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import ROOT, known_names
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.catalog import CHECKS

from ...support.guides import GUIDES
from ...tools.reference.pages import PAGES, load, render

pytestmark = pytest.mark.once


def source(pattern):
    return "\n".join(path.read_text() for path in ROOT.glob(pattern))


@pytest.mark.parametrize("name", PAGES)
def test_the_page_is_current(name):
    is_current = (GUIDES / f"{name}.rst").read_text() == render(name)
    assert is_current, "Run PYTHONPATH=.cache/collections .venv/bin/python -m tests.tools.reference"


def test_exactly_the_existing_checks_are_described():
    described, code = load("health_checks"), source("plugins/*_utils/**/*.py")
    assert described["core"].keys() == CHECKS.keys()
    reported = set(re.findall(r'\bFinding\(\s*"([a-z-]+)"', code))
    for feature, call in (("bgp", r'\(\s*"bgp-'), ("ipsec", r'\breport\(\s*"'), ("interconnect", r'\b_finding\(\s*"')):
        reported |= {f"{feature}-{name}" for name in re.findall(rf'{call}([a-z-]+)"', source(f"plugins/*/features/{feature}/*.py"))}
    assert not reported - CHECKS.keys() - described["features"].keys()
    assert not [name for name in described["features"].keys() - reported if f'"{name}"' not in code]


def test_each_playbook_variable_override_and_confirmation_is_listed_once():
    listed = [name for section in load("variable_sections").values() for name in section]
    overrides = {name for name in known_names() if re.search("_force$|_confirm$|_allow_", name)}
    assert PLAYBOOK_VARIABLES | overrides <= set(listed) <= known_names()
    assert len(listed) == len(set(listed))


def test_the_index_has_every_variable():
    assert set(re.findall(r"\bovn_\w+", render("guide_variable_index"))) == known_names()


def test_each_public_module_has_one_purpose():
    listed = [name for modules in load("modules").values() for name in modules]
    public = [path.stem for path in ROOT.glob("plugins/modules/[!_]*.py") if "short_description: (internal)" not in path.read_text()]
    assert sorted(listed) == sorted(public)
