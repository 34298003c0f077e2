# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write real files."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.system import files

pytestmark = pytest.mark.once


def test_mode_is_kept_unless_it_is_given(tmp_path: Path) -> None:
    for given, expected in ((None, 0o644), (0o600, 0o600), (None, 0o600), (0o777, 0o777)):
        files.write_file(tmp_path / "file", "text", given)
        assert (tmp_path / "file").stat().st_mode & 0o777 == expected


def test_link_is_never_followed(tmp_path: Path) -> None:
    link, target = tmp_path / "link", tmp_path / "target"
    target.write_text("old")
    link.symlink_to(target)
    with pytest.raises(OSError):
        files.write_file(link, "new")
    files.write_file(link, "new", 0o644)
    assert (link.read_text(), target.read_text()) == ("new", "old")


def test_failed_sync_leaves_only_the_previous_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    files.write_file(tmp_path / "file", "old")
    monkeypatch.setattr(os, "fsync", lambda _descriptor: os.close(-1))
    with pytest.raises(OSError):
        files.write_file(tmp_path / "file", "new")
    assert [path.read_text() for path in tmp_path.iterdir()] == ["old"]


def test_new_file_gets_the_default_label_and_an_existing_file_keeps_its_own(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A user attribute stands in for the SELinux label."""
    path, commands = tmp_path / "file", []
    monkeypatch.setattr(files, "SELINUX", tmp_path)
    monkeypatch.setattr(files, "LABEL", "user.label")
    monkeypatch.setattr(files, "command_output", lambda *command: commands.append(command))
    files.write_file(path, "old")
    try:
        os.setxattr(path, "user.label", b"named_zone_t")
    except OSError:
        pytest.skip("the file system has no user attributes")
    files.write_file(path, "new")
    assert (commands, os.getxattr(path, "user.label")) == ([("restorecon", str(path))], b"named_zone_t")
