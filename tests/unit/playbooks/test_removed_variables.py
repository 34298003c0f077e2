# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A removed variable stops a run before any change and names its successor, but blocks no evacuation or undo."""

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.removed_variables import REMOVED, removed_faults
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import known_names, variable_warnings

from ...support.cloud import Cloud

pytestmark = pytest.mark.once

PLAY = {"hosts": "h0", "gather_facts": False}


@pytest.fixture
def cloud(short_path, schema_root):
    cloud = Cloud(short_path, schema_root, hosts=2, instances=1, networks=1)
    yield cloud
    cloud.stop()


def role(name, **variables):
    return [{**PLAY, "tasks": [{"import_role": {"name": f"overlay.ovn.{name}"}, "vars": variables}]}]


def require_rejected(run):
    assert run.status == 2 and "ovn_take_over=ovn_extra" in run.text and "changed: [" not in run.text, run.text


def test_a_removed_variable_is_not_taken_for_a_misspelling():
    assert not list(variable_warnings(dict.fromkeys(REMOVED, "1")))


@pytest.mark.parametrize("name", ["ovn_backup", "ovn_backup_dir", "ovn_backup_keep", "ovn_rehearse", "ovn_restore"])
def test_a_variable_of_release_1_names_its_successor(name):
    (fault,) = removed_faults({name: "1"})
    assert fault.path == name and REMOVED[name].split()[-1].rstrip(".") in known_names()


@pytest.mark.integration
@pytest.mark.parametrize("playbook", ["site", "validate"])
def test_a_playbook_rejects_a_variable_of_the_inventory(cloud, playbook):
    cloud.variables["ovn_extra"] = {"ovn_networks": [{"name": "guests"}]}
    require_rejected(cloud.play(f"{playbook}.yml"))


@pytest.mark.long
@pytest.mark.parametrize(
    "plays",
    [
        [{"import_playbook": "overlay.ovn.site", "vars": {"ovn_extra": {}}}],
        role("chassis", ovn_extra={}),
        role("preflight", ovn_extra={}),
    ],
    ids=["import", "role", "preflight"],
)
def test_a_variable_of_a_play_is_rejected(cloud, plays):
    require_rejected(cloud.play(plays))


@pytest.mark.integration
def test_an_evacuation_and_an_undo_only_warn(cloud):
    cloud.register_chassis()
    assert cloud.play("site.yml", "--tags", "networks", "-e", "ovn_wait=none ovn_undo_history=true").status == 0
    cloud.variables.update(dict.fromkeys(REMOVED, "1"))
    run = cloud.play("evacuate.yml", "-e", "ovn_hosts=h1 ovn_evacuate_force=true")
    assert run.status == 0 and all(f"{name}: " in run.text for name in REMOVED), run.text
    run = cloud.play("undo.yml", "-e", "ovn_undo=last")
    assert run.status == 0 and "To apply the rollback" in " ".join(run.text.split()), run.text
