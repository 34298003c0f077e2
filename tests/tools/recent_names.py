# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record the commands, options and columns that the minimum releases lack, for tests/unit/structure/test_minimum_releases.py.

Run this for a new release, with clones of https://github.com/openvswitch/ovs and https://github.com/ovn-org/ovn:

    python3 tests/tools/recent_names.py OVS_CLONE OVN_CLONE
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path

RECORD = Path(__file__).parents[1] / "unit/structure/recent_names.json"
MINIMUM = {"Open vSwitch": "2.17", "OVN": "22.03"}
SCHEMAS = (["vswitchd/vswitch", "ovsdb/_server"], ["ovn-sb", "ovn-ic-nb", "ovn-ic-sb"])
CONTROL_COMMAND = re.compile(r'command_register\(\s*"([\w/-]+)"')
SUBCOMMAND = re.compile(r'\{\s*"([a-z]+-[a-z0-9-]+)",\s*(?:\d|NULL,\s*\d|(?:"[^"]*"\s*)+,\s*\d)')
OPTION = re.compile(r'\{\s*"([\w-]+)",\s*(?:no|required|optional)_argument')


def git(clone: str, *arguments: str) -> str:
    return subprocess.check_output(["git", "-C", clone, *arguments], text=True, errors="replace")


def commands(clone: str, revision: str) -> set[str]:
    """Return the control commands of the daemons, and the commands and long options of the programs, ovs-ctl and ovn-ctl."""

    def text(*paths: str) -> str:
        return git(clone, "grep", "-hI", "", revision, "--", *paths, ":!tests")

    source, scripts = text("*.[ch]", "ipsec"), text("utilities/ov?-ctl", "utilities/ov?-ctl.in", "lib/dpctl.c")
    # The scripts accept an option for each variable that has a default.
    variables = [name.lower().replace("_", "-") for name in re.findall(r"(?m)^    ([A-Z_]+)=", scripts)]
    return {
        *CONTROL_COMMAND.findall(source),
        *SUBCOMMAND.findall(source),
        *(f"dpctl/{name}" for name in SUBCOMMAND.findall(scripts)),
        *re.findall(r"(?m)^    (\w+[_-][\w-]+)\)", scripts),
        *(f"--{name}" for name in (*OPTION.findall(source), *variables)),
    }


def columns(clone: str, revision: str, schema: str) -> set[str]:
    tables = json.loads(git(clone, "show", f"{revision}:{schema}.ovsschema"))["tables"]
    return {*tables, *(f"{name}.{column}" for name, table in tables.items() for column in table["columns"])}


def main(*clones: str) -> None:
    recent: dict[str, set[str]] = {"commands": set(), "columns": set()}
    old = {name for clone, minimum in zip(clones, MINIMUM.values()) for name in commands(clone, f"v{minimum}.0")}
    for clone, minimum, schemas in zip(clones, MINIMUM.values(), SCHEMAS):
        recent["commands"] |= commands(clone, "HEAD") - old
        for schema in schemas:
            added = columns(clone, "HEAD", schema) - columns(clone, f"v{minimum}.0", schema)
            recent["columns"] |= {f"{Path(schema).name}:{name}" for name in added if name.rpartition(".")[0] not in added}
    RECORD.write_text(json.dumps({"minimum": MINIMUM, **{kind: sorted(names) for kind, names in recent.items()}}, indent=1) + "\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
