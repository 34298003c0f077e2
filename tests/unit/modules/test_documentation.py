# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ansible-doc tells of the modules is so."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import yaml

import ansible_collections.overlay.ovn as collection

ROOT = Path(next(iter(collection.__path__)))
# They judge or draw what they read, and so are no _info modules.
ONLY_READ = {"reachability", "survey", "topology_graph"}
# They never report a change.
NO_CONFIGURATION = {"udp_flush"}


def test_ansible_doc_tells_what_each_module_supports(tmp_path):
    runtime = yaml.safe_load((ROOT / "meta" / "runtime.yml").read_text())
    names = sorted(path.stem for path in (ROOT / "plugins" / "modules").glob("[!_]*.py"))
    command = [sys.executable, "-m", "ansible.cli.doc", "--json", *(f"overlay.ovn.{name}" for name in names)]
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT.parents[2]), "HOME": str(tmp_path)}
    said = json.loads(subprocess.run(command, env=environment, capture_output=True, check=True).stdout)
    for name in names:
        attributes = said[f"overlay.ovn.{name}"]["doc"]["attributes"]
        groups = [group for group, members in runtime["action_groups"].items() if name in members]
        if set(groups) & set(runtime["action_groups"]["ovn"][0]["metadata"]["extend_group"]):
            groups.append("ovn")
        assert "ovn" in groups, f"{name} is not in the group of all modules"
        assert "timeout" in said[f"overlay.ovn.{name}"]["doc"]["options"], f"{name} would refuse what its group is given"
        assert attributes.get("action_group", {}).get("membership", []) == [f"overlay.ovn.{each}" for each in groups], f"{name} in meta/runtime.yml"
        assert ("action" in attributes) == (name in runtime["action_groups"]["northbound"]), f"{name} in meta/runtime.yml"
        assert attributes["check_mode"]["support"] == attributes["idempotent"]["support"] == "full", name
        assert attributes["diff_mode"]["support"] == ("N/A" if name.endswith(("_info", "_facts")) or name in ONLY_READ | NO_CONFIGURATION else "full"), name
