# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guides that list playbooks, entry points and variables are complete."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.once

ROOT = Path(__file__).parents[3]


def guide(name: str) -> str:
    return (ROOT / "docs/docsite/rst" / f"guide_{name}.rst").read_text()


def test_each_playbook_is_explained():
    explained = re.findall(r"^   \* - ``(\w+)``$", guide("playbooks").partition("\n---")[0], re.MULTILINE)
    assert sorted(explained) == sorted(file.stem for file in (ROOT / "playbooks").glob("*.yml"))


def test_the_table_of_contents_lists_each_guide_and_links_lead_to_one():
    pages = {file.stem for file in (ROOT / "docs/docsite/rst").glob("guide_*.rst")}
    assert set(re.findall(r"guide_\w+", (ROOT / "docs/docsite/extra-docs.yml").read_text())) == pages
    for file in (*ROOT.glob("*.md"), *ROOT.glob("roles/*/README.md")):
        assert set(re.findall(r"(guide_\w+)\.rst", file.read_text())) <= pages, file


def test_each_documented_entry_point_of_a_role_exists():
    for specs in ROOT.glob("roles/*/meta/argument_specs.yml"):
        for entry in re.findall(r"^  (\w+):$", specs.read_text(), re.MULTILINE):
            assert (specs.parents[1] / "tasks" / f"{entry}.yml").exists(), (
                f"{specs} tells of {entry}. Call it as its file in tasks/ is called."
            )


def test_each_variable_that_a_role_reads_is_documented():
    documented = guide("playbook_variables") + "".join(specs.read_text() for specs in ROOT.glob("roles/*/meta/argument_specs.yml"))
    read = {
        name for file in ROOT.glob("roles/*/*/**/*.*") for name in re.findall(r"(?<!facts\.)\bovn_\w+(?= \| default)", file.read_text())
    }
    read |= {name for file in ROOT.glob("roles/*/defaults/*.yml") for name in re.findall(r"^ovn_\w+", file.read_text(), re.MULTILINE)}
    left = sorted(read - set(re.findall(r"\w+", documented)))
    assert not left, f"Say what {left} are in meta/argument_specs.yml of their roles; those of one playbook alone in tests/tools/reference."
