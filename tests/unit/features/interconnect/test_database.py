# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The command line and the certificates of the interconnection database servers."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect import database

from ....support.aged_certificates import age, expiry

pytestmark = pytest.mark.once


def test_systemd_does_not_execute_the_server_directly_under_selinux(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(database, "SELINUX", tmp_path / "enforce")
    direct = database._command(database._places(1)[0], "198.18.0.1")
    database.SELINUX.touch()
    assert direct[0] == "ovsdb-server"
    assert database._command(database._places(1)[0], "198.18.0.1") == ["/usr/bin/env", *direct]


def test_a_two_year_certificate_is_renewed_early_and_then_lasts_as_long_as_its_ca(tmp_path, monkeypatch):
    def changes(renew_early=True, days=None, check_mode=False):
        host = database.Host(check_mode, 30)
        database._certify(host, "198.18.0.1", [], {"renew": False, "certificate_days": days}, renew_early)
        return bool(host.diff)

    monkeypatch.setattr(database, "HOME", tmp_path)
    monkeypatch.setattr(database, "SERVER", tmp_path / "server")
    assert changes(check_mode=True) and changes(days=730)
    age(730 - 200, tmp_path)
    assert [changes(renew_early=False), changes(), changes()] == [False, True, False]
    assert expiry(tmp_path / "server/current/cert.pem") == expiry(tmp_path / "interconnect/current/cert.pem")
