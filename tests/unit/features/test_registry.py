# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The registry is the only list of features."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.feature import Event
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.registry import features
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.feature_classes import FEATURES, SITE_TAGS
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables

pytestmark = pytest.mark.once
ROOT = Path(__file__).parents[3]
# dns.yml and import_lxd.yml each belong to one feature.
SHARED = [
    file
    for pattern in ("playbooks/*.yml", "roles/*/tasks/*.yml", "roles/*/vars/**/*.yml")
    for file in ROOT.glob(pattern)
    if file.relative_to(ROOT).parts[1] not in (*FEATURES, "dns.yml", "import_lxd.yml")
]


def test_the_site_playbook_has_exactly_the_registered_tags() -> None:
    first, *plays = yaml.safe_load((ROOT / "playbooks/site.yml").read_text())
    assert {frozenset(tags) for tags in (first["tasks"][0]["vars"]["common_tags"], *(play["tags"] for play in plays))} == {SITE_TAGS}


def test_shared_playbooks_roles_and_plans_name_no_feature() -> None:
    code = {file: re.sub(r"&stages\s+\[[^]]*\]|#.*", "", file.read_text()) for file in SHARED}
    code |= {
        file: re.sub(r'(?s:""".*?""")|#.*|"ovn_dns_zones"', "", file.read_text())
        for package in ("contract", "plan", "settings")
        for file in (ROOT / "plugins/plugin_utils" / package).glob("*.py")
    }
    assert {
        str(file.relative_to(ROOT)): names for file, text in code.items() if (names := [name for name in FEATURES if name in text.lower()])
    } == {}


def test_features_declare_their_own_units_and_causes() -> None:
    for name in ("health/causes.py", "upgrade/daemons.py", "host_integration.py", "role_input.py"):
        (file,) = ROOT.glob(f"plugins/*_utils/**/{name}")
        assert not re.search("bgp|ipsec-|-ipsec", file.read_text(), re.IGNORECASE), name


def test_every_event_is_raised() -> None:
    assert {name for file in SHARED for name in re.findall(r"^ +common_event: (\w+)", file.read_text(), re.MULTILINE)} == {
        each.value for each in Event
    }


def test_every_feature_has_its_task_files() -> None:
    for name, feature in zip(FEATURES, features(Site(Variables({})))):
        assert feature.name == name and {*feature.tags, *feature.validation_tags} <= SITE_TAGS
        assert {"main", "absent", *feature.events.values()} <= {file.stem for file in (ROOT / "roles" / name / "tasks").iterdir()}
