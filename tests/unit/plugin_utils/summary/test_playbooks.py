# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The summary of whole playbooks on simulated hosts."""

from __future__ import annotations

from pathlib import Path

import pytest

from ....support.cloud import DOWN, Cloud


@pytest.mark.long
@pytest.mark.parametrize(
    "arguments", [("site.yml", "--tags", "networks"), ("instances.yml", "-e", "ovn_only=c0")], ids=["site", "instances"]
)
def test_an_unreachable_central_host_is_tried_once(tmp_path: Path, schema_root: Path, arguments: tuple[str, ...]) -> None:
    cloud = Cloud(tmp_path, schema_root, 1, 1, 1)
    try:
        cloud.register_chassis()
        if "instances.yml" in arguments:
            assert cloud.play("site.yml", "--tags", "networks", "-e", '{"ovn_instances": []}').status == 0
        cloud.centrals = {
            name: {"ovn_central_address": f"198.18.0.{number}"} for number, name in enumerate(("down", "central", "third"), 1)
        }
        cloud.centrals["down"].update(DOWN)
        cloud.variables.update(ovn_undo_history=True, ovn_undo_dir=str(tmp_path / "history"))
        run = cloud.play(*arguments)
    finally:
        cloud.stop()
    errors = [line for line in run.text.splitlines() if line.startswith(("fatal:", "failed:"))]
    assert (
        sum("no such host" in line and "earlier in this run" not in line for line in errors) == 1
        and len(errors) <= 2
        and max(map(len, errors)) < 300
    )
    assert "Not updated: down (unreachable)." in run.text and "NIC net0 c0 eth0" in run.text and len(run.on("undo_history")) == 2


@pytest.mark.long
def test_a_delegated_loop_does_not_print_the_results_of_healthy_hosts(tmp_path: Path, schema_root: Path) -> None:
    cloud = Cloud(tmp_path, schema_root, 1, 0, 0)
    cloud.centrals["down"] = {**DOWN, "ovn_central_address": "198.18.0.2"}
    try:
        run = cloud.play("backup.yml")
    finally:
        cloud.stop()
    assert run.on("database_backup") == ["central"] and "Not updated: down" in run.text and '"results"' not in run.text, run.text
