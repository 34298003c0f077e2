# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The reference of each public role has a valid example."""

from pathlib import Path

import pytest
import yaml
from ansible.module_utils.common.yaml import yaml_load

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import LISTS
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import known_names, resource_list, setting_faults

pytestmark = pytest.mark.once
ROOT = Path(__file__).parents[3]
PUBLIC = sorted({path.name for path in ROOT.glob("roles/*")} - {"common", "survey"})


@pytest.mark.parametrize("role", PUBLIC)
def test_the_example_uses_the_role_with_valid_variables(role):
    specs = yaml_load((ROOT / "roles" / role / "meta/argument_specs.yml").read_text())["argument_specs"]
    (play,) = yaml.safe_load(next(iter(specs.values()))["examples"])
    if playbook := play.get("ansible.builtin.import_playbook"):
        assert f"overlay.ovn.{role}" in (ROOT / "playbooks" / f"{playbook.removeprefix('overlay.ovn.')}.yml").read_text()
    else:
        used = {(each if isinstance(each, str) else each["role"]).removeprefix("overlay.ovn.") for each in play["roles"]}
        assert role in used and used <= set(PUBLIC)
    for name, value in play.get("vars", {}).items():
        assert name in known_names() and not (resource_list(value, name)[1] if name in LISTS else setting_faults(name, value))
