# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A molecule scenario asks for a retry only when packet-loss limits are its only failures."""

from __future__ import annotations

import os
import subprocess
import sys

import pytest

from ...conftest import CHECKOUT

pytestmark = pytest.mark.once

MARKER = "Only packet-loss limits failed."
CONFTEST = "from loss import tell\ndef pytest_terminal_summary(terminalreporter): tell(terminalreporter, 'retry')\n"
LOSS = """from loss import LOSSES, Loss
def test_loss():
    LOSSES.append(Loss("restart", {"a": 90}, {"a": 60}, {"a": 3.0}))
    LOSSES[0].require_below(2)
"""


@pytest.mark.parametrize("other_test, retried", [("", True), ("def test_other(): assert 1 == 2\n", False)])
def test_retry_marker(tmp_path, other_test, retried):
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "test_scenario.py").write_text(LOSS + other_test)
    environment = {**os.environ, "PYTHONPATH": str(CHECKOUT / "molecule/lab/python"), "OVN_CACHE": str(tmp_path)}
    run = subprocess.run(
        [sys.executable, "-m", "pytest", "--tb=short"], cwd=tmp_path, env=environment, capture_output=True, text=True, check=False
    )
    assert run.returncode == 1, run.stdout + run.stderr
    assert (MARKER in run.stdout) == retried
    assert MARKER in (CHECKOUT / "tests/tools/run-tests").read_text()
