# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The public filters return what they returned when they were released, as recorded by tests/tools/record_filters.py."""

from __future__ import annotations

import json
import re
from difflib import unified_diff

import pytest
import yaml
from packaging.version import Version

from ...support.filter_calls import RESULTS, ROOT, results_of

pytestmark = pytest.mark.once

RECORDED = {call: each["result"] for call, each in json.loads(RESULTS.read_text()).items()}
# Deliberate corrections and additions, as (filter, recorded JSON text, current JSON text, reason). Any other difference breaks a user's playbook.
CORRECTIONS = [
    (
        "chassis_faults",
        "the central host, because its ansible_host is not an IP address and no facts were gathered",
        "a central host, because its ansible_host is not an IP address and no default IPv4 address is known from facts",
        "The message named the wrong cause for a host that has facts but no default route.",
    ),
    ("status", '"not_checked":', '"tunnel_sample": {}, "not_checked":', "A new key reports which tunnels were tested on a large site."),
    (
        "status",
        "end its evacuation with the overlay.ovn.return_to_service playbook and -e ovn_hosts=HOST.",
        "end its evacuation with the overlay.ovn.return_to_service playbook and -e ovn_hosts=HOST. "
        "If another gateway is running, run the overlay.ovn.evacuate playbook for each gateway that is down.",
        "The remedy did not help when the last running gateway had stopped serving the network.",
    ),
]


def filter_of(call):
    return re.findall(r"overlay\.ovn\.(\w+)", call)[-1]


def lines(result):
    return json.dumps(result, indent=1, sort_keys=True).splitlines()


def test_each_released_filter_has_a_recorded_result():
    version = Version(yaml.safe_load((ROOT / "galaxy.yml").read_text())["version"])
    released = {
        file.stem
        for file in ROOT.glob("plugins/filter/[!_]*.yml")
        if Version(yaml.safe_load(file.read_text())["DOCUMENTATION"]["version_added"]) <= version
    }
    recorded = {filter_of(call) for call, result in RECORDED.items() if result and not (isinstance(result, dict) and "error" in result)}
    assert released == recorded, "Add a call with a non-empty result to filters.yml, and run tests/tools/record_filters.py."


def test_filters_return_the_recorded_results(tmp_path):
    expected = dict(RECORDED)
    for name, old, new, reason in CORRECTIONS:
        affected = {call: text for call, result in expected.items() if filter_of(call) == name and old in (text := json.dumps(result))}
        assert affected, f"This correction matches no recording: {reason}"
        expected.update({call: json.loads(text.replace(old, new)) for call, text in affected.items()})
    (tmp_path / "ansible_collections/overlay").mkdir(parents=True)
    (tmp_path / "ansible_collections/overlay/ovn").symlink_to(ROOT)
    actual = results_of(tmp_path)
    assert actual.keys() == expected.keys(), "Record new calls with tests/tools/record_filters.py, and keep the old ones."
    differences = [line for call in expected for line in unified_diff(lines(expected[call]), lines(actual[call]), call, "now", lineterm="")]
    assert not differences, "\n".join(differences)
