# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays do not depend on the user's strategy, and check their own arguments."""

from pathlib import Path

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.playbook_variables import PLAYBOOK_ARGUMENTS

pytestmark = pytest.mark.once
PLAYBOOKS = Path(__file__).parents[3] / "playbooks"


def test_every_play_sets_the_linear_strategy():
    files = [file for pattern in ("*.yml", "lab/*.yml", "workflow/*.yml") for file in PLAYBOOKS.glob(pattern)]
    plays = [(file.name, play) for file in files for play in yaml.safe_load(file.read_text()) if "hosts" in play]
    assert plays and [(name, play["name"]) for name, play in plays if play.get("strategy") != "linear"] == []


def test_playbooks_with_arguments_pass_their_name():
    """The validate playbook has no facts, so it reports templates in its own way."""
    for name in set().union(*PLAYBOOK_ARGUMENTS.values()) - {"validate"}:
        assert f"common_playbook: {name}\n" in (PLAYBOOKS / f"{name}.yml").read_text()
