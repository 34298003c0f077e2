# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The command line of the interconnection database servers."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect import database

pytestmark = pytest.mark.once


def test_systemd_does_not_execute_the_server_directly_under_selinux(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(database, "SELINUX", tmp_path / "enforce")
    direct = database._command(database._places(1)[0], "198.18.0.1")
    database.SELINUX.touch()
    assert direct[0] == "ovsdb-server"
    assert database._command(database._places(1)[0], "198.18.0.1") == ["/usr/bin/env", *direct]
