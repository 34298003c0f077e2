# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays keep their hosts in step, and check their own arguments."""

from pathlib import Path

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.playbook_variables import PLAYBOOK_ARGUMENTS
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.strategies import linear_variant

pytestmark = pytest.mark.once
PLAYBOOKS = Path(__file__).parents[3] / "playbooks"
STRATEGY = "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"


def test_every_play_sets_a_linear_strategy():
    files = [file for pattern in ("*.yml", "lab/*.yml", "workflow/*.yml") for file in PLAYBOOKS.glob(pattern)]
    plays = [(file.name, play) for file in files for play in yaml.safe_load(file.read_text()) if "hosts" in play]
    assert plays and [(name, play["name"]) for name, play in plays if play.get("strategy") != STRATEGY] == []


@pytest.mark.parametrize(
    ("configured", "used"),
    [
        ("free", "linear"),
        ("ansible.builtin.host_pinned", "linear"),
        ("acme.tools.unknown", "linear"),
        ("debug", "debug"),
        ("mitogen_linear", "mitogen_linear"),
        ("mitogen_free", "mitogen_linear"),
        ("acme.tools.mitogen_host_pinned", "acme.tools.mitogen_linear"),
    ],
)
def test_the_closest_linear_strategy_is_used(configured, used):
    assert linear_variant(configured) == used


def test_playbooks_with_arguments_pass_their_name():
    """The validate playbook has no facts, so it reports templates in its own way."""
    for name in set().union(*PLAYBOOK_ARGUMENTS.values()) - {"validate"}:
        assert f"common_playbook: {name}\n" in (PLAYBOOKS / f"{name}.yml").read_text()
