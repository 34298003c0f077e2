# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Undo records can be copied to another host and rolled back from there."""

from __future__ import annotations

import shutil

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.undo_history import run_undo_history

pytestmark = pytest.mark.once


def history(path, check: bool = False, **options) -> dict:
    return run_undo_history({"path": str(path), "keep": 50, "records": None, "export": True, **options}, check)


def test_a_copy_replaces_a_lost_history(site, tmp_path):
    lost, copy = tmp_path / "lost", tmp_path / "copy"
    for name, directory in (("a", lost), ("b", copy), ("c", lost)):
        site.apply({"network_acls": [{"name": name}]}, backup=True, backup_dir=str(directory))
    records, own = history(lost)["records"], history(copy)["records"]
    assert history(copy, check=True, records=records)["changed"] and history(copy)["records"] == own
    merged = history(copy, records=records, keep=2)
    assert merged["records"] == own and len(list(copy.iterdir())) == 2 and not history(copy, records=records, keep=2)["changed"]
    shutil.rmtree(lost)
    assert history(lost)["files"] == [] and not lost.exists()
    site.apply({}, rollback=merged["files"][0]["path"], rollback_since=True, backup_dir=str(copy))
    assert [each["name"] for each in site.info()["document"]["network_acls"]] == ["a"]


@pytest.mark.parametrize("records", [{"1/2.json": "eJwDAAAAAAE="}, {"1.json": "plain text"}, {"1.json": None}])
def test_invalid_records_are_rejected(tmp_path, records):
    with pytest.raises(InvalidInput) as raised:
        history(tmp_path, records=records)
    assert raised.value.faults[0].path == "records" and not list(tmp_path.iterdir())
