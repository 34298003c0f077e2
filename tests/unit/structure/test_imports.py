# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order of the folders: what may import what stands in guide_architecture.rst, and holds for every file."""

from __future__ import annotations

import ast
import re
from collections import deque
from collections.abc import Iterator
from pathlib import Path

import pytest

pytestmark = pytest.mark.once

ROOT = Path(__file__).parents[3]
UTILS = ROOT / "plugins" / "module_utils"
PAGE = ROOT / "docs/docsite/rst/guide_architecture.rst"
TABLE = PAGE.read_text().partition("- Allowed imports\n")[2].partition("\n\n")[0]
ROWS = [row.split("\n     - ") for row in TABLE.split("   * - ")[1:]]
RULES = {place.strip("`"): re.findall(r"``([\w/]+)``", allowed) for place, _purpose, allowed in ROWS}
# Each file by its place, without the ending: network/nic/rows.
FILES = {path.relative_to(UTILS).with_suffix("").as_posix(): path for path in UTILS.rglob("*.py") if path.name != "__init__.py"}


def imports(place: str) -> Iterator[tuple[int, str]]:
    """What a file imports of ours, at its top or later, and in which line."""
    for node in ast.walk(ast.parse(FILES[place].read_text())):
        if isinstance(node, ast.ImportFrom) and node.level:
            folder = place.split("/")[:-node.level]
            base = "/".join([*folder, *(node.module or "").split(".")]).strip("/")
            for alias in node.names:
                inside = f"{base}/{alias.name}".strip("/")
                yield node.lineno, inside if inside in FILES else base


def rule_of(place: str) -> str:
    """The line that speaks of a file: the longest."""
    return max((line for line in RULES if is_in(place, line)), key=len, default="")


def is_in(place: str, line: str) -> bool:
    return place == line or place.startswith(f"{line}/")


def test_what_imports_what():
    """A stranger finds the way by the folders: each rests on those below it, and on no other."""
    wrong = []
    for place in sorted(FILES):
        rule = rule_of(place)
        if not rule:
            wrong.append(f"{place}.py is missing from the import rules in guide_architecture.rst. Add a table row for it.")
            continue
        for line, other in imports(place):
            if rule_of(other) != rule and not any(is_in(other, allowed) for allowed in RULES[rule]):
                wrong.append(f"{place}.py:{line} imports {other}: by guide_architecture.rst, {rule} may import "
                             f"{', '.join(RULES[rule]) or 'nothing'} only. Move what is needed to where both may have it.")
    assert not wrong, "\n".join(wrong)


def way_back(place: str, imported: dict[str, set[str]]) -> list[str]:
    """The shortest way from a file by what it imports to itself; empty when there is none."""
    ways, seen = deque([[place]]), set()
    while ways:
        way = ways.popleft()
        for other in sorted(imported[way[-1]] - seen):
            if other == place:
                return [*way, place]
            seen.add(other)
            ways.append([*way, other])
    return []


def test_no_import_runs_in_a_circle():
    """Each file can be read, and tried, with those below it alone."""
    imported = {place: {other for _line, other in imports(place)} & FILES.keys() for place in FILES}
    circle = min(filter(None, (way_back(place, imported) for place in FILES)), key=len, default=[])
    assert not circle, f"{'.py imports '.join(circle)}.py. Move what both need below both (guide_architecture.rst)."


def test_plugins_rest_on_module_utils_alone():
    """By its whole name no file of module_utils passes the rules above, and no plugin imports another."""
    for path in (ROOT / "plugins").rglob("*.py"):
        for kind in re.findall(r"^ *(?:from|import) ansible_collections\.overlay\.ovn\.plugins\.(\w+)", path.read_text(), re.MULTILINE):
            assert kind in ("module_utils", "plugin_utils") and UTILS not in path.parents, f"{path} imports of {kind}. Put what is shared into module_utils."


def test_no_import_is_for_types_alone():
    """A block for type checkers hides a circle."""
    assert not [place for place, path in FILES.items() if "TYPE_CHECKING" in path.read_text()]


def test_every_line_is_of_a_place():
    named = {*RULES, *(each for allowed in RULES.values() for each in allowed)}
    assert not [line for line in named if not (UTILS / line).is_dir() and line not in FILES]
