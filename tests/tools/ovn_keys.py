# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record which OVN releases read each configuration key and match field of the collection, for tests/unit/reconcile/test_releases.py.

Run this after adding a key, with a clone of https://github.com/ovn-org/ovn:

    PYTHONPATH=.cache/collections .venv/bin/python -m tests.tools.ovn_keys CLONE
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path

from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.keys import KEYS
from ansible_collections.overlay.ovn.plugins.module_utils.model.match_fields import FIELDS
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import TABLES

RECORD = Path(__file__).parents[1] / "unit/reconcile/ovn_keys.json"
OLDEST = "22.03"
SOURCES = [f"{directory}/*.[ch]" for directory in ("northd", "controller", "controller-vtep", "ic", "lib", "include", "utilities")]


def northbound_keys() -> set[str]:
    return {key for table in TABLES.values() for option in table.keyed.values() for key in option.keys.forms}


def chassis_keys() -> set[str]:
    return {key.key for key in KEYS if key.column == "external_ids"}


def match_fields() -> set[str]:
    """OVN generates the names of the registers."""
    return {name for name in FIELDS if not re.fullmatch(r"x*reg\d", name)}


def main(clone: str) -> None:
    """Write, for each key, the releases whose source contains it while that of the preceding release does not."""

    def git(*arguments: str) -> str:
        return subprocess.check_output(["git", "-C", clone, *arguments], text=True)

    def additions(names: set[str], sources: list[str]) -> dict[str, str]:
        added: dict[str, list[str]] = {name: [] for name in sorted(names)}
        previous: set[str] = set()
        for version in versions:
            strings = set(git("grep", "-ohP", r'(?<=")[\w.-]+(?=")', f"v{version}", "--", *sources).split())
            for name in names & strings - previous:
                added[name].append(version.removesuffix(".0"))
            previous = strings
        return {name: " ".join(releases) for name, releases in added.items()}

    versions = [each for each in re.findall(r"(?m)^v(\d\d\.\d\d\.\d+)$", git("tag", "--sort=version:refname")) if each >= OLDEST]
    record = {"keys": additions(northbound_keys() | chassis_keys(), SOURCES), "fields": additions(match_fields(), ["lib/logical-fields.c"])}
    RECORD.write_text(json.dumps(record, indent=1) + "\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
