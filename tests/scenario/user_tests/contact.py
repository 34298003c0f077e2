# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The usual ways in which a user's tests name real hosts. test_scenario.py copies this file into the scenario."""

import socket
from pathlib import Path

import pytest
import testinfra

PRODUCTION = Path(__file__).parents[3] / "production"


@pytest.mark.parametrize("name", ["ssh://198.18.0.11?timeout=2", f"ansible://host2?ansible_inventory={PRODUCTION}"])
def test_ssh(name):
    with pytest.raises(RuntimeError, match="port 22"):
        testinfra.get_host(name).run("true")


def test_socket():
    with pytest.raises(OSError):
        socket.create_connection(("198.18.7.7", 6641), timeout=2)
