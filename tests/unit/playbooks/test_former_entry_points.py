# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Playbooks copied from the first release (7779d40) keep working."""

from __future__ import annotations

import subprocess

import pytest

from ...support.cloud import PLACE, Cloud

pytestmark = pytest.mark.once

# Every task file that the playbooks of that release import.
ENTRY_POINTS = {
    "chassis": ["preflight"],
    "common": ["chosen", "evacuated", "look", "preflight"],
    "instance_nic": ["absent", "detach"],
    "network": ["decommission", "evacuate", "leave", "restore"],
    "uplink": ["learn"],
}


def entry_point(role: str, name: str, **keywords: object) -> dict:
    return {"ansible.builtin.import_role": {"name": f"overlay.ovn.{role}", "tasks_from": name}, **keywords}


@pytest.mark.parametrize("role", ENTRY_POINTS)
def test_the_entry_points_exist(role):
    assert set(ENTRY_POINTS[role]) <= {path.stem for path in (PLACE / "roles" / role / "tasks").iterdir()}


@pytest.fixture
def cloud(short_path, schema_root):
    cloud = Cloud(short_path, schema_root, hosts=2, instances=1, networks=1)
    yield cloud
    cloud.stop()


@pytest.mark.long
def test_an_old_playbook_skips_only_the_evacuated_host(cloud):
    subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", "chassis-add", "h1", "geneve", "198.18.4.2"], check=True)
    run = cloud.play(
        [
            {"hosts": "localhost", "gather_facts": False, "tasks": [entry_point("common", "chosen")]},
            {"hosts": "ovn_central:ovn_chassis", "tasks": [entry_point("common", "preflight", run_once=True)]},
            {"hosts": "ovn_chassis", "roles": ["overlay.ovn.network"], "tasks": [entry_point("uplink", "learn")]},
            {"hosts": "ovn_chosen", "tasks": [entry_point("network", "evacuate")]},
            {
                "hosts": "ovn_chassis",
                "tasks": [
                    entry_point("common", "evacuated"),
                    {"ansible.builtin.meta": "end_host", "when": "__common_evacuated"},
                    {"ansible.builtin.ping": {}},
                ],
            },
        ],
        "-e",
        "ovn_hosts=h1",
        "-e",
        "ovn_evacuate_force=true",
    )
    assert run.status == 0, run.text
    assert run.on("ping") == ["h0"]
