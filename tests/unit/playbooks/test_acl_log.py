# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The acl_log playbook asks the chassis for a summary, and prints the merged groups."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from ...support.cloud import Cloud
from ..acl.test_log import packet, read


@pytest.mark.once
def test_the_summary_format(short_path: Path, schema_root: Path) -> None:
    (short_path / "acl.log").write_text(packet(22) * 150)
    result = read(short_path / "acl.log", summary=True)
    cloud = Cloud(short_path, schema_root, hosts=2, instances=1, networks=1)
    try:
        (cloud.folder / "answers.json").write_text(json.dumps({"overlay.ovn.acl_log_info": dict.fromkeys(cloud.hosts, result)}))
        run = cloud.play("acl_log.yml", "-e", "ovn_acl_log_format=summary")
    finally:
        cloud.stop()
    assert run.status == 0, run.text
    assert [each["args"]["summary"] for each in run.modules if each["module"].endswith("acl_log_info")] == [True, True]
    (line,) = (each for each in run.text.splitlines() if "[fd42::2]:22" in each)
    assert line.split()[5] == "300"
