# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guard in tests/support/commands.py sees real commands, mocked commands and files."""

import re

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, perform
from ansible_collections.overlay.ovn.plugins.module_utils.system import host_changes
from ansible_collections.overlay.ovn.plugins.module_utils.system.files import write_file

from ...conftest import CHECKOUT
from ...support.commands import mock_run


@pytest.mark.parametrize("mocked", [False, True])
def test_a_command_that_writes_is_rejected(tmp_path, monkeypatch, mocked):
    calls = mock_run(monkeypatch, host_changes) if mocked else []
    file = tmp_path / "file"
    with pytest.raises(pytest.fail.Exception):
        host_changes.Host(True, 30).run("touch", file)
    assert not (calls or file.exists())
    host_changes.Host(False, 30).run("touch", file)
    assert calls or file.exists()


def test_a_file_is_not_replaced(tmp_path):
    with pytest.raises(pytest.fail.Exception):
        perform(Task({}, lambda *_arguments: write_file(tmp_path / "file", "")), {}, True)
    assert not list(tmp_path.iterdir())


def test_all_command_mocks_use_the_guard():
    assert not [path for path in CHECKOUT.glob("tests/unit/**/*.py") if re.search(r'setattr\(\s*[a-z_]+,\s*"run"', path.read_text())]
