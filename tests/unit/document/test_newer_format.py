# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Modules do not revert what a later release stored."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import FORMAT

from .conftest import WHOLE, nic


@pytest.mark.parametrize("table", ["Logical_Switch", "Port_Group"])
def test_changes_need_the_override(site, monkeypatch, table):
    key = FORMAT[0]
    site.apply(WHOLE)
    for uuid, row in site.rows(table)[table].items():
        if key in row["external_ids"]:
            subprocess.run(["ovn-nbctl", f"--db={site.server.endpoint}", "set", table, uuid, f"external_ids:{key}=100"], check=True)
    before = site.rows()
    for document, check in ((WHOLE, True), (WHOLE, False), ({"network_nics": [nic("c9", 19)]}, False)):
        with pytest.raises(InvalidInput, match=key):
            site.apply(document, check)
        monkeypatch.setenv("OVN_ALLOW_DOWNGRADE", "false")
    assert site.rows() == before
    assert key in site.info()["warnings"][0]
    monkeypatch.setenv("OVN_ALLOW_DOWNGRADE", "true")
    site.apply(WHOLE)
    monkeypatch.delenv("OVN_ALLOW_DOWNGRADE")
    assert not site.apply(WHOLE)["changed"]
