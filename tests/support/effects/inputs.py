# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Load the frozen inventories, playbooks and accepted differences."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import reduce
from pathlib import Path
from typing import Any

import yaml
from packaging.version import Version

DIRECTORY = Path(__file__).parents[2] / "unit/compat/effects"


@dataclass(frozen=True)
class Case:
    """One command that a user runs on a deployed site. cases.yml describes the fields."""

    name: str
    playbook: str | list[dict[str, Any]] = "site"
    inventory: str = "small"
    arguments: list[str] = field(default_factory=list)
    variables: dict[str, Any] = field(default_factory=dict)
    environment: dict[str, str] = field(default_factory=dict)
    ports_up: bool = False
    status: int = 0
    since: str = "0.3.0"
    quick: bool = False
    accepts_format: bool = True


def load(name: str) -> Any:
    return yaml.safe_load((DIRECTORY / f"{name}.yml").read_text(encoding="utf-8"))


def includes(release: str | None, other: str) -> bool:
    """Return whether `release` is at least `other`. None stands for the checkout."""
    return release is None or Version(release) >= Version(other)


def version_of(tree: Path) -> str:
    """Return the version of a tree, such as 1.0.0 or 1.1.0-dev."""
    return yaml.safe_load((tree / "galaxy.yml").read_text(encoding="utf-8"))["version"]


def unaccepted(release: str, differences: Iterable[str]) -> list[str]:
    """Return the differences from a release that accepted.yml does not list for a later one."""
    later = [entries for version, entries in load("accepted").items() if not includes(release, version)]
    patterns = [pattern for entries in later for entry in entries for pattern in entry["differences"]]
    return [line for line in differences if not any(re.search(pattern, line) for pattern in patterns)]


def cases(release: str | None = None) -> list[Case]:
    """Return the cases that a release supports."""
    every = [Case(name, **fields) for name, fields in load("cases").items()]
    return [case for case in every if includes(release, case.since)]


def inventory(name: str, release: str | None = None) -> dict[str, Any]:
    """Return an Ansible inventory, merged from the sections that a release supports."""
    sections = load(f"inventories/{name}")
    return reduce(merged, (section for since, section in sections.items() if includes(release, since)))


def ported(deployed: dict[str, Any], name: str, release: str) -> dict[str, Any]:
    """Return a deployed inventory with the amendments that the porting guide of a release requires."""
    section = load(f"inventories/{name}").get(Version(release).base_version, {})
    variables = section.get("all", {}).get("vars", {})
    amendments = {key: [each for each in items if "amends" in each] for key, items in variables.items() if isinstance(items, list)}
    return merged(deployed, {"all": {"vars": {key: items for key, items in amendments.items() if items}}})


def merged(base: Any, addition: Any) -> Any:
    """Merge dictionaries recursively, and concatenate lists."""
    if isinstance(base, dict) and isinstance(addition, dict):
        return {**base, **{key: merged(base.get(key), value) for key, value in addition.items()}}
    return reduce(_extended, addition, base) if isinstance(base, list) else addition


def _extended(items: list[Any], item: Any) -> list[Any]:
    """Append an item. One with the key `amends` instead adds its options to the earlier item of that name, as a porting note requires."""
    if not (isinstance(item, dict) and "amends" in item):
        return [*items, item]
    options = dict(item)
    index = [each["name"] for each in items].index(options.pop("amends"))
    return [*items[:index], merged(items[index], options), *items[index + 1 :]]
