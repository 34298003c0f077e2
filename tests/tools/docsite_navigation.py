# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Arrange the output of antsibull-docs as a manual, with a grouped sidebar, a porting guide and no internal pages.

docsite_navigation RST_DIRECTORY
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).parents[2]
INTERNAL = "(internal)"
PORTING_SECTIONS = ("breaking_changes", "removed_features", "deprecated_features", "major_changes", "security_fixes", "known_issues")


@cache
def _entry_points(role: str) -> dict[str, Any]:
    return yaml.safe_load((ROOT / "roles" / role / "meta/argument_specs.yml").read_text(encoding="utf-8"))["argument_specs"]


def is_internal(role: str, entry: str) -> bool:
    """Return whether an entry point is marked as a single step of a playbook. ansible-doc still shows it."""
    return _entry_points(role)[entry]["short_description"].startswith(INTERNAL)


def _heading(title: str, line: str) -> str:
    return f"{title}\n{line * len(title)}\n\n"


def _toctree(entries: Iterable[str], *options: str) -> str:
    return "\n.. toctree::\n" + "".join(f"   {line}\n" for line in (*options, "", *entries)) + "\n"


def _summaries(index: str) -> dict[str, str]:
    """Return the list item of each plugin and role in the index of antsibull-docs, by page name."""
    items = re.finditer(r"^\* :ansplugin:`(\w+) (\w+) <.*\n", index, re.MULTILINE)
    return {f"{item[1]}_{item[2]}": item[0] for item in items}


def _public_entry_points(role: str, page: str) -> str:
    """Return the page of a role without its internal entry points, and with main first."""
    body, marker, links = page.partition(".. Extra links")
    head, *sections = re.split(r"^(?=\.\. _\S+:\n\n\.\. Entry point title)", body, flags=re.MULTILINE)
    entries = {re.findall(r"^Entry point ``(\w+)``", each, re.MULTILINE)[0]: each for each in sections}
    public = [entries[name] for name in sorted(entries, key=lambda name: name != "main") if not is_internal(role, name)]
    return "".join([head, *public, marker, links])


def _plugin_index(title: str, summaries: dict[str, str]) -> str:
    entries = [f"{page.rpartition('_')[0]} <{page}>" for page in summaries]
    return _heading(title, "=") + "".join(summaries.values()) + _toctree(entries, ":hidden:")


def _with_module_toctrees(page: str) -> str:
    """Make each module a child of its section in the sidebar."""
    head, *sections = re.split(r"^(?=.+\n-{4,}$)", page, flags=re.MULTILINE)
    for section in sections:
        modules = re.findall(r"overlay\.ovn\.(\w+)#module", section)
        head += section + _toctree((f"{name} </{name}_module>" for name in modules), ":hidden:")
    return head


def _porting_guide() -> str:
    releases = yaml.safe_load((ROOT / "changelogs/changelog.yaml").read_text(encoding="utf-8"))["releases"]
    text = _heading("Porting guide", "=")
    text += "Read the notes of every release since yours before you :doc:`update the collection <docsite/guide_updating>`.\n"
    text += "The :doc:`changelog <changelog>` lists all other changes.\n\n"
    for version in sorted(releases, key=lambda each: [int(part) for part in each.split(".")], reverse=True):
        changes = releases[version].get("changes", {})
        sections = [
            _heading(name.replace("_", " ").capitalize(), "~") + "".join(f"* {' '.join(note.split())}\n" for note in changes[name])
            for name in PORTING_SECTIONS
            if name in changes
        ]
        text += _heading(f"Release {version}", "-") + ("\n".join(sections) or "This release has no porting notes.\n") + "\n"
    return text


def _start_page() -> str:
    text = (ROOT / "docs/docsite/index.rst").read_text(encoding="utf-8")
    for section in yaml.safe_load((ROOT / "docs/docsite/extra-docs.yml").read_text(encoding="utf-8"))["sections"]:
        pages = [f"docsite/{name}" for name in section["toctree"]]
        if section["title"] == "Reference":
            pages += ["roles", "plugins", "porting_guide", "Changelog <changelog>"]
        text += _toctree(pages, f":caption: {section['title']}", ":maxdepth: 1")
    return text


def arrange(directory: Path) -> None:
    """Rewrite the pages that antsibull-docs has written to the directory."""

    def read(name: str) -> str:
        return (directory / f"{name}.rst").read_text(encoding="utf-8")

    pages, roles, plugins = {}, {}, {}
    for page, summary in _summaries(read("index")).items():
        name, kind = page.rsplit("_", 1)
        if name.startswith("_") or INTERNAL in summary or page == "common_role":
            (directory / f"{page}.rst").unlink()
        elif kind == "role":
            roles[page] = summary
            pages[page] = _public_entry_points(name, read(page))
        elif kind != "module":
            plugins[page] = summary
    pages["roles"] = _plugin_index("Roles", roles)
    pages["plugins"] = _plugin_index("Filters and other plugins", plugins)
    pages["docsite/guide_module_index"] = _with_module_toctrees(read("docsite/guide_module_index"))
    pages["porting_guide"] = _porting_guide()
    pages["index"] = _start_page()
    for name, text in pages.items():
        (directory / f"{name}.rst").write_text(text, encoding="utf-8")


if __name__ == "__main__":
    arrange(Path(sys.argv[1]))
