# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Define and enforce the import layers of module_utils."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from graphlib import TopologicalSorter
from os.path import commonprefix
from pathlib import Path

import pytest

pytestmark = pytest.mark.once

ROOT = Path(__file__).parents[3]
UTILS = ROOT / "plugins" / "module_utils"
GUIDE = ROOT / "docs" / "docsite" / "rst" / "guide_architecture.rst"
# The entries of module_utils, lowest layer first. An entry imports only from itself and from earlier layers.
LAYERS = (
    "errors slotted finding drift",
    "system report sendable",
    "firewall services",
    "ovsdb",
    "model connect",
    "network reconcile cluster arguments",
    "host prerequisites reach input",
    "health inventory picture northd run",
    "apply runtime",
    "pki",
    "features",
    "tasks upgrade",
    "survey",
)
LAYER_OF = {entry: number for number, layer in enumerate(LAYERS) for entry in layer.split()}
# What the packages without I/O may import. model takes the schema and the value types from ovsdb.
WITHOUT_IO = {"model": {"errors", "slotted", "ovsdb", "model"}, "network": {"errors", "slotted", "sendable", "model", "network"}}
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


def entry_of(place):
    return place.partition("/")[0]


@pytest.fixture(name="edges", scope="module")
def _edges():
    return [(place, other) for place in sorted(FILES) for _line, other in imports(place)]


def test_every_entry_is_in_a_layer():
    assert {entry_of(place) for place in FILES} == LAYER_OF.keys()


def test_imports_follow_the_layers(edges):
    assert not [
        f"{place} imports {other}"
        for place, other in edges
        if entry_of(place) != entry_of(other) and LAYER_OF[entry_of(other)] >= LAYER_OF[entry_of(place)]
    ]


def test_model_and_network_do_no_io(edges):
    assert not [f"{place} imports {other}" for place, other in edges if entry_of(other) not in WITHOUT_IO.get(entry_of(place), LAYER_OF)]


def test_no_directory_has_a_cycle(edges):
    """The files and packages of each directory must have an order, which also excludes cycles between files."""
    graph = TopologicalSorter()
    for place, other in edges:
        importer, imported = place.split("/"), other.split("/")
        depth = len(commonprefix([importer, imported])) + 1
        graph.add("/".join(importer[:depth]), "/".join(imported[:depth]))
    graph.prepare()  # CycleError names the members of a cycle


def test_the_guide_shows_the_layers():
    section = GUIDE.read_text().partition("Import rules")[2].partition("In ``plugins/plugin_utils``")[0]
    rows = re.findall(r"^   \* - (``.*)$", section, re.MULTILINE)
    assert tuple(" ".join(re.findall(r"\w+", row)) for row in rows) == LAYERS


def test_plugins_rest_on_module_utils_alone():
    """By its whole name no file of module_utils passes the rules above, and no plugin imports another."""
    for path in (ROOT / "plugins").rglob("*.py"):
        for kind in re.findall(r"^ *(?:from|import) ansible_collections\.overlay\.ovn\.plugins\.(\w+)", path.read_text(), re.MULTILINE):
            assert kind in ("module_utils", "plugin_utils") and UTILS not in path.parents, f"{path} imports of {kind}. Put what is shared into module_utils."


def test_no_import_is_for_types_alone():
    """A block for type checkers hides a circle."""
    assert not [place for place, path in FILES.items() if "TYPE_CHECKING" in path.read_text()]
