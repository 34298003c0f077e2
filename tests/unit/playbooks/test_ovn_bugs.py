# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An unchanged inventory can still be applied where OVN has a known bug, and the run reports it."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.prerequisites.incremental import has_incremental_bugs

from ...support.cloud import Cloud
from ...support.recompute import recompute_differences, settle

pytestmark = pytest.mark.long


@pytest.fixture
def cloud(short_path, schema_root):
    made = Cloud(short_path, schema_root, hosts=1, instances=2, networks=1)
    made.register_chassis()
    made.variables["ovn_wait"] = "sb"
    yield made
    made.stop()


def test_site_only_warns_about_advisory_expectations(cloud):
    cloud.variables["ovn_simulate"] = "required"
    cloud.variables["ovn_expectations"] = [
        {"from": "c0", "to": "c1", "protocol": "udp", "port": 5000, "reachable": False},
        {"from": "10.10.0.77", "to": "outside", "reachable": False},
    ]
    for dummy in range(2):
        run = cloud.play("site.yml", "--tags", "networks")
        print(run.text)
        assert run.status == 0 and "no port has that address" in " ".join(run.text.split()), run.text


def test_site_restores_broadcasts(cloud):
    if not has_incremental_bugs(cloud.northbound.session()):
        pytest.skip("this release does not have the bug")
    assert cloud.play("site.yml").status == 0
    for command in ("ls-add s -- lsp-add s late -- lsp-set-enabled late disabled", "lsp-set-enabled late enabled"):
        recompute_differences(cloud.northbound, cloud.northd.southbound)
        subprocess.run(["ovn-nbctl", f"--db={cloud.northbound.endpoint}", *command.split()], check=True)
    settle(cloud.northbound)
    cloud.variables["scale_converged"] = ["central", *cloud.hosts]
    run = cloud.play("site.yml")
    assert run.status == 0 and "restore broadcasts to late" in run.text, run.text
    assert recompute_differences(cloud.northbound, cloud.northd.southbound) == []
