# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The AppArmor rules of bgpd. No test loads a profile into the kernel."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp import apparmor

from ....support.commands import mock_run

pytestmark = pytest.mark.once


@pytest.mark.parametrize(
    ("loaded", "expected"),
    [
        ("bgpd (enforce)", [("--replace",)]),
        ("bgpd (complain)", [("--replace", "--Complain")]),
        ("ospfd (enforce)", []),
    ],
)
def test_profile_keeps_its_mode(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, loaded: str, expected: list[tuple[str, ...]]) -> None:
    options = []
    for name in ("PROFILE", "RULES_FILE", "LOADED_PROFILES"):
        monkeypatch.setattr(apparmor, name, tmp_path / name)
    mock_run(monkeypatch, apparmor, lambda *command, timeout: options.append(command[1:-1]))
    assert not apparmor.rule_files()
    apparmor.PROFILE.touch()
    apparmor.LOADED_PROFILES.write_text(loaded)
    apparmor.RULES_FILE.write_text(apparmor.rule_files()[apparmor.RULES_FILE])
    apparmor.remove_rules(1)
    assert (options, apparmor.RULES_FILE.exists()) == (expected, False)
