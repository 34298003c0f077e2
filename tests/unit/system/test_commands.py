# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run real commands."""

from __future__ import annotations

import multiprocessing
import os
import time
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import (
    CommandError,
    CommandNotFound,
    CommandTimeout,
    command_output,
    run,
)

pytestmark = pytest.mark.once


@pytest.mark.parametrize("detached", [False, True])
def test_output_and_errors(detached: bool) -> None:
    assert run("sh", "-c", r"cat; printf '\377%s' $LC_ALL; echo noise >&2", stdin="$(id)", detached=detached) == "$(id)\ufffdC"
    assert run("sh", "-c", "echo partial; false", check=False, detached=detached) == "partial\n"
    with pytest.raises(CommandError) as caught:
        run("sh", "-c", "echo cause >&2; false", left="Retry.", detached=detached)
    assert (caught.value.output, caught.value.left) == ("cause", "Retry.")


def test_missing_and_slow_programs() -> None:
    with pytest.raises(CommandNotFound):
        run("/nonexistent", check=False)
    with pytest.raises(CommandTimeout):
        run("sleep", 5, timeout=0.05)
    assert command_output("/nonexistent") == command_output("sh", "-c", "echo partial; false") == ""


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_detached_command_survives_its_caller(tmp_path: Path) -> None:
    def call() -> None:
        os.setsid()
        run(
            "bash", "-ec", f"kill -KILL -- -{os.getpid()}; sleep 0.1; echo out; echo err >&2; touch done", directory=tmp_path, detached=True
        )

    caller = multiprocessing.get_context("fork").Process(target=call)
    caller.start()
    caller.join()
    deadline = time.monotonic() + 20
    while not (tmp_path / "done").exists() and time.monotonic() < deadline:
        time.sleep(0.05)
    assert (caller.exitcode, (tmp_path / "done").exists()) == (-9, True)
