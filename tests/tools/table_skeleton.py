# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Generate the declaration of a northbound table from the schema: make table NAME=QoS."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Iterator
from pathlib import Path

TYPES = {"string": "str", "integer": "int", "boolean": "bool", "real": "float", "uuid": "str"}


def skeleton(schema: dict, name: str) -> str:
    """Return the source of a file in model/nb/, with comments on what remains to be decided."""
    tables = schema["tables"]
    if name not in tables:
        raise SystemExit(f"there is no table {name} in {schema['name']} {schema['version']}. It has: {', '.join(sorted(tables))}.")
    columns, indexes = tables[name]["columns"], tables[name].get("indexes")
    key = indexes[0] if indexes else ["name"] if "name" in columns else []
    parents = list(_parents(tables, name))
    return "\n".join(
        [
            f"{name.upper()} = Table(",
            f'    "{name}",',
            "    DATABASE,",
            f"    key={_tuple(key)},{'' if key else '  # what tells two rows of one parent apart, then: key_within_parent=True'}",
            *(["    key_within_parent=True,"] if key and parents and not indexes else []),
            *(["    ambiguous=True,"] if key and not indexes else []),
            *parents,
            "    options=(",
            *(f"        {_option(column, spec, column in key)}" for column, spec in columns.items() if not spec.get("ephemeral")),
            "    ),",
            ")",
        ]
    )


def _parents(tables: dict, name: str) -> Iterator[str]:
    if tables[name].get("isRoot"):
        return
    found = [
        f'Parent("{table}", "{column}", "{table.removeprefix("Logical_").lower()}")'
        for table, each in tables.items()
        for column, spec in each["columns"].items()
        if (name, "strong") in _references(spec)
    ]
    if found:
        yield f"    parents=({', '.join(found)},),"


def _references(spec: dict) -> Iterator[tuple[str, str]]:
    for part in _parts(spec):
        if "refTable" in part:
            yield part["refTable"], part.get("refType", "strong")


def _parts(spec: dict) -> list[dict]:
    kind = spec["type"] if isinstance(spec["type"], dict) else {"key": spec["type"]}
    return [each if isinstance(each, dict) else {"type": each} for each in (kind["key"], kind.get("value")) if each]


def _option(column: str, spec: dict, required: bool) -> str:
    """The schema does not say how to validate a string. That depends on how OVN parses it (model/values.py)."""
    if column == "external_ids":
        return "EXTERNAL_IDS,"
    key, *value = _parts(spec)
    many = isinstance(spec["type"], dict) and spec["type"].get("max", 1) != 1
    words = [f'"{column}"', *([f'"{TYPES[key["type"]]}"'] if not value and not many and key["type"] not in ("string", "uuid") else [])]
    words += ['"dict"'] if value else ['"list"', f'"{TYPES[key["type"]]}"'] if many else []
    if "enum" in key and not value:
        words.append(f"choices={_tuple(key['enum'][1])}")
    if "refTable" in key:
        words.append(f'refers="{key["refTable"]}"')
    words += ["required=True"] if required else []
    asks_for_check = key["type"] == "string" and "enum" not in key and not value
    return f"Option({', '.join(words)}),{'  # check=' if asks_for_check else ''}"


def _tuple(texts: list[str]) -> str:
    return f"({', '.join(map(json.dumps, texts))}{',' if len(texts) == 1 else ''})"


if __name__ == "__main__":
    print(skeleton(json.loads(Path(os.environ["OVN_TEST_SCHEMAS"], "ovn-nb.ovsschema").read_text()), sys.argv[1]))
