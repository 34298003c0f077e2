# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluate the calls in tests/unit/compat/filters.yml with Ansible's template engine and any version of the collection."""

from __future__ import annotations

import base64
import io
import json
import subprocess
import sys
import tarfile
from importlib import import_module
from pathlib import Path
from typing import Any

import yaml
from ansible import template
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader

ROOT = Path(__file__).parents[2]
COMPAT = ROOT / "tests/unit/compat"
RESULTS = COMPAT / "data/filter_results.json"


def results_of(collections: Path) -> dict[str, Any]:
    """Return the result of each call. This takes a new process, because Ansible can load only one version of a collection."""
    return json.loads(subprocess.check_output([sys.executable, "-I", __file__, collections], stdin=subprocess.DEVNULL))


def _evaluate(expression: str, variables: dict[str, Any]) -> Any:
    text = getattr(template, "trust_as_template", str)("{{ (" + expression + ") | to_json }}")
    return json.loads(template.Templar(DataLoader(), variables).template(text))


def _result(call: str, variables: dict[str, Any]) -> Any:
    try:
        result = _evaluate(call, variables)
    except AnsibleError as exc:
        return {"error": str(exc).rpartition(" failed: ")[2]}
    return _unpacked(result) if "overlay.ovn.support(" in call else result


def _unpacked(bundle: str) -> dict[str, str]:
    """Return the files of a support bundle without its directory, which is named after the current time."""
    with tarfile.open(fileobj=io.BytesIO(base64.b64decode(bundle))) as archive:
        return {each.name.partition("/")[2]: file.read().decode() for each in archive if (file := archive.extractfile(each))}


def main(collections: str) -> None:
    init_plugin_loader([collections])
    cases = yaml.safe_load((COMPAT / "filters.yml").read_text())
    variables = {**json.loads((COMPAT / "data/filter_inputs.json").read_text()), **cases["variables"]}
    for name, expression in cases["derived"].items():
        variables[name] = _evaluate(expression, variables)
    journal = import_module("ansible_collections.overlay.ovn.plugins.plugin_utils.summary.journal")
    assert str(journal.__file__).startswith(collections), f"Ansible loaded {journal.__file__}."
    for change in cases["journal"]:
        journal.add(journal.Change(**change))
    json.dump({call: _result(call, variables) for call in cases["calls"]}, sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
