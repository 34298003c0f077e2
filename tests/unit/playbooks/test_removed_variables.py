# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A removed variable stops a run before any change and names its successor, but blocks no evacuation or undo."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.removed_variables import REMOVED
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import variable_warnings

from ...support.cloud import Cloud
from ...support.planning import Inventory

pytestmark = pytest.mark.once

PLAY = {"hosts": "h0", "gather_facts": False}


@pytest.fixture
def cloud(short_path, schema_root):
    cloud = Cloud(short_path, schema_root, hosts=2, instances=1, networks=1)
    yield cloud
    cloud.stop()


def role(name, entry="main", **variables):
    return [{**PLAY, "tasks": [{"import_role": {"name": f"overlay.ovn.{name}", "tasks_from": entry}, "vars": variables}]}]


def require_rejected(run, name):
    assert run.status == 2 and f"Rename it to {REMOVED[name]}," in " ".join(run.text.split()), run.text
    assert "changed: [" not in run.text


@pytest.mark.parametrize(
    ("name", "setting"),
    [("ovn_backup", "undo_history"), ("ovn_backup_dir", "undo_dir"), ("ovn_backup_keep", "undo_keep"), ("ovn_rehearse", "simulation")],
)
def test_a_successor_cannot_be_read_while_the_old_name_is_set(name, setting):
    with pytest.raises(InvalidInput) as caught:
        getattr(Inventory({"h0": {}}, **{name: "1"}).site().run, setting)
    assert [fault.path for fault in caught.value.faults] == [name]


def test_a_successor_that_is_set_can_be_read():
    assert Inventory({"h0": {}}, ovn_backup_keep=500, ovn_undo_keep=400).site().run.undo_keep == 400


def test_a_removed_variable_is_not_taken_for_a_misspelling():
    assert not list(variable_warnings(dict.fromkeys(REMOVED, "1")))


@pytest.mark.integration
@pytest.mark.parametrize(
    ("playbook", "name"),
    [("site", "ovn_backup"), ("validate", "ovn_rehearse"), ("undo", "ovn_backup_dir"), ("central_restore", "ovn_restore")],
)
def test_a_playbook_rejects_a_variable_of_the_inventory(cloud, playbook, name):
    cloud.variables.pop(REMOVED[name], None)
    cloud.variables[name] = "1"
    require_rejected(cloud.play(f"{playbook}.yml"), name)


@pytest.mark.integration
@pytest.mark.parametrize(
    "plays",
    [
        [{"import_playbook": "overlay.ovn.site", "vars": {"ovn_rehearse": "required"}}],
        role("chassis", ovn_rehearse="required"),
        role("preflight", ovn_rehearse="required"),
        role("network", "validate", ovn_rehearse="required"),
    ],
    ids=["import", "role", "preflight", "entry point"],
)
def test_a_variable_of_a_play_is_rejected(cloud, plays):
    require_rejected(cloud.play(plays), "ovn_rehearse")


@pytest.mark.integration
def test_an_evacuation_and_an_undo_only_warn(cloud):
    cloud.register_chassis()
    assert cloud.play("site.yml", "--tags", "networks", "-e", "ovn_wait=none ovn_undo_history=true").status == 0
    cloud.variables.update(dict.fromkeys(REMOVED, "1"))
    run = cloud.play("evacuate.yml", "-e", "ovn_hosts=h1 ovn_evacuate_force=true")
    assert run.status == 0 and all(f"{name}: " in run.text for name in REMOVED), run.text
    run = cloud.play("undo.yml", "-e", "ovn_undo=last ovn_undo_keep=5")
    assert run.status == 0 and "To apply the rollback" in " ".join(run.text.split()), run.text
