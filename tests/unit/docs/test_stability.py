# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The page "What you can rely on" agrees with the test parts, and ansible-doc marks what is internal."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from ...support.guides import GUIDES

pytestmark = pytest.mark.once

ROOT = Path(__file__).parents[3]
PARTS_WITHOUT_FEATURE = {"effects", "manual", "pylint", "unit-long"}
INTERNAL = "(internal) "


def section(title):
    _head, *pieces = re.split(r"^(.+)\n-{4,}$", (GUIDES / "guide_stability.rst").read_text(), flags=re.MULTILINE)
    return pieces[pieces.index(title) + 1]


def evidence(title):
    """Return the tests that a section names in parentheses."""
    return set(re.findall(r"\(``([\w-]+)``\)", section(title)))


def test_the_first_list_has_the_scenarios_of_ci():
    (scenarios,) = re.findall(r"^scenarios=\((.+)\)$", (ROOT / "tests/tools/run-tests").read_text(), re.MULTILINE)
    assert evidence("Deployed in every CI run") == set(scenarios.split())


def test_the_other_lists_have_the_parts_of_the_release_check():
    parts = set(re.findall(r"^release:(\S+)", (ROOT / "tests/tools/parts.txt").read_text(), re.MULTILINE))
    assert evidence("Deployed for every release") | evidence("Never run on the real thing") == parts - PARTS_WITHOUT_FEATURE


@pytest.mark.parametrize("title", ["Deployed in every CI run", "Deployed for every release"])
def test_each_deployed_feature_names_its_test(title):
    items = re.findall(r"^\* .+(?:\n  .+)*", section(title), re.MULTILINE)
    assert items and not [each for each in items if not each.endswith("``)")]


def test_the_playbooks_for_most_sites_exist():
    names = set(re.findall(r"``(\w+)``", section("What most sites need")))
    assert names and names <= {file.stem for file in (ROOT / "playbooks").glob("*.yml")}


def test_internal_plugins_begin_with_the_mark():
    for file in (*ROOT.glob("plugins/modules/*.py"), *ROOT.glob("plugins/lookup/*.py"), *ROOT.glob("plugins/filter/*.yml")):
        text = file.read_text()
        for summary in re.findall(r"^ *short_description: (.+)", text, re.MULTILINE):
            is_internal = file.name.startswith("_") or INTERNAL.strip() in summary
            assert summary.startswith(INTERNAL) == is_internal, file


def test_the_entry_points_of_the_common_role_begin_with_the_mark():
    entries = yaml.safe_load((ROOT / "roles/common/meta/argument_specs.yml").read_text())["argument_specs"]
    assert not [name for name, entry in entries.items() if not entry["short_description"].startswith(INTERNAL)]
