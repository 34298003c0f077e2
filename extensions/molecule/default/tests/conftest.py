# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Load the collection's plugin that confines pytest and testinfra to the lab. Without this file, a test can reach your real hosts."""

import hashlib
import importlib
import os
import sys
from pathlib import Path

import pytest

SCENARIO = os.path.realpath(os.environ.get("MOLECULE_SCENARIO_DIRECTORY", Path(__file__).parents[1]))
LAB = Path(f"/run/overlay-ovn-lab/ovn-{hashlib.sha256(os.fsencode(SCENARIO)).hexdigest()[:8]}")


def pytest_configure(config: pytest.Config) -> None:
    if not os.path.exists(LAB / "overlay_ovn_lab.py"):
        raise pytest.UsageError(
            "The lab is not ready. Run molecule converge and the tests as root. converge.yml must end with overlay.ovn.lab.prepare_tests."
        )
    sys.path.append(str(LAB))
    importlib.import_module("overlay_ovn_lab").configure(config, Path(SCENARIO), LAB)
