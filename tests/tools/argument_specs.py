# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Generate the argument_specs of roles from the documentation of the module options that they share, and then the editor schemas.

    PYTHONPATH=.cache/collections .venv/bin/python -m tests.tools.argument_specs

writes them. tests/unit/network/test_role.py and tests/unit/docs/test_editor_schema.py fail if they are outdated.
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterator
from pathlib import Path

import yaml

from ansible_collections.overlay.ovn.plugins.doc_fragments.expectations import ModuleDocFragment
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.entries import ENTRIES

from . import editor_schema

ROOT = Path(__file__).parents[2]
ROLES = ("network", "uplink", "instance_nic", "preflight")
WIDTH = 140
KEYS = ("type", "elements", "required", "choices", "default")
# More follows from these where a role does its part on the hosts.
ROLES_SAY_MORE = {"type", "parent", "mtu", "vlan", "chassis_order"}
# Options that roles derive themselves.
ROLES_GIVE = {
    "ovn_networks": {"chassis", "chassis_absent", "chassis_standby", "chassis_witnesses", "chassis_last"},
    "ovn_instances": {"base_name", "instance", "instance_id", "requested_chassis", "migrate_to"},
}


def written(role: str) -> str:
    """Return the expected argument_specs of a role."""
    text = (ROOT / "roles" / role / "meta" / "argument_specs.yml").read_text()
    options = next(iter(yaml.safe_load(text)["argument_specs"].values()))["options"]
    for place, source in _sources().items():
        own = options
        for name in place:
            own = own.get(name, {}).get("options", {})
        if own:
            given = ROLES_GIVE.get(place[0], set())
            text = _replaced(
                text,
                ["options", *place, "options"],
                _merged({name: each for name, each in source.items() if name not in given}, own),
            )
    return text


def _sources() -> dict[tuple[str, ...], dict]:
    """Return where roles have resource options, and the module documentation of those options."""
    network, nic = (editor_schema.documented_options(name) for name in ("network", "network_nic"))
    return {
        ("ovn_uplinks",): network["uplinks"]["suboptions"],
        ("ovn_networks",): {name: network[name] for name in ENTRIES["networks"]},
        ("ovn_expectations",): yaml.safe_load(ModuleDocFragment.DOCUMENTATION)["options"]["expectations"]["suboptions"],
        ("ovn_instances", "nics"): {name: nic[name] for name in ENTRIES["network_nics"]},
    }


def _merged(source: dict, own: dict) -> dict:
    """Return the options in the role's order, including its own. New ones come last."""
    return {
        name: own[name] if name not in source or (name in own and name in ROLES_SAY_MORE) else source[name] for name in {**own, **source}
    }


def _replaced(text: str, keys: list[str], options: dict) -> str:
    """With these options under these keys."""
    lines = text.splitlines()
    start, indent = 0, -1
    for key in keys:
        start = (
            next(at for at in range(start, len(lines)) if re.match(rf" *{key}:( &\w+)?$", lines[at]) and _indent(lines[at]) > indent) + 1
        )
        indent = _indent(lines[start - 1])
    end = next((at for at in range(start, len(lines)) if _indent(lines[at]) <= indent), len(lines))
    return "\n".join([*lines[:start], *_told(options, indent + 2), *lines[end:], ""])


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip())


def _told(options: dict, indent: int) -> Iterator[str]:
    margin = " " * indent
    for name, option in options.items():
        yield f"{margin}{name}:"
        yield f"{margin}  description:"
        for sentence in option["description"]:
            yield from textwrap.wrap(
                _plain(_for_roles(sentence)),
                WIDTH,
                initial_indent=f"{margin}    - ",
                subsequent_indent=f"{margin}      ",
                break_long_words=False,
                break_on_hyphens=False,
            )
        for key in (*KEYS, "version_added"):
            if key in option:
                yield f"{margin}  {key}: {_plain(option[key])}"
        inner = option.get("options") or option.get("suboptions")
        if inner:
            yield f"{margin}  options:"
            yield from _told(inner, indent + 4)


def _plain(value) -> str:
    """Return a YAML value on one line."""
    return yaml.safe_dump(value, width=float("inf"), default_flow_style=True).removesuffix("...\n").strip()


def _for_roles(sentence: str) -> str:
    """Rewrite references to module options with the names of the role variables, as C() because not every role has each variable."""
    sentence = re.sub(r"O\((uplinks|expectations)\b", r"O(ovn_\1", sentence)
    sentence = re.sub(r"O\((?:[\w.]+#module:)?([^)]*)\)", r"C(\1)", sentence)
    return re.sub(r"M\(([\w.]+)\)", r"P(\1#module)", sentence)


if __name__ == "__main__":
    for each in ROLES:
        (ROOT / "roles" / each / "meta" / "argument_specs.yml").write_text(written(each))
    for file, content in editor_schema.files().items():
        (editor_schema.DIRECTORY / file).write_text(content)
