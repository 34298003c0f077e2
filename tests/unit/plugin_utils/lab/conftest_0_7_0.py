# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Confine pytest to the lab, and give testinfra the lab's inventory. Without this file, a test can reach your real hosts."""

from __future__ import annotations

import ctypes
import hashlib
import json
import os
from pathlib import Path

import pytest

SCENARIO = os.path.realpath(os.environ.get("MOLECULE_SCENARIO_DIRECTORY", Path(__file__).parents[1]))
INVENTORY = Path(f"/run/overlay-ovn-lab/ovn-{hashlib.sha256(os.fsencode(SCENARIO)).hexdigest()[:8]}/inventory.json")
CLONE_NEWNET = 0x40000000


def enter_router_network() -> None:
    """Move this process to the network namespace of the upstream router, which has no link to anything outside the lab."""
    router = json.loads(INVENTORY.read_bytes())["all"]["hosts"]["lab_router"]
    pid = int(Path(router["lab_pidfile"]).read_bytes())
    # After the container has stopped, its ID can belong to a process of the controller.
    if os.path.samefile(f"/proc/{pid}/ns/pid", "/proc/self/ns/pid"):
        raise ProcessLookupError("the router's container has stopped")
    with open(f"/proc/{pid}/ns/net", "rb") as namespace:
        if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET):
            raise OSError(ctypes.get_errno(), "cannot enter the router's network namespace")


def pytest_configure(config: pytest.Config) -> None:
    try:
        enter_router_network()
    except OSError as error:
        raise pytest.UsageError(
            f"The lab is not ready: {error}. Run molecule converge as root. converge.yml must end with overlay.ovn.lab.prepare_tests."
        ) from error
    config.option.connection = "ansible"
    config.option.ansible_inventory = os.environ["ANSIBLE_INVENTORY"] = os.environ["MOLECULE_INVENTORY_FILE"] = str(INVENTORY)
