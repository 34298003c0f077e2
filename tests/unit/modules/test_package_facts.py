# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles install what this module does not name, and take a host for empty by it."""

from __future__ import annotations

import pytest

pytestmark = pytest.mark.once
STATES = {"ovn-central": "installed", "ovn-common": "installed", "ovn-host": "config-files", "ovn-ic": "unpacked", "other": "installed"}


@pytest.fixture(name="status")
def _status(tmp_path, monkeypatch):
    """The file in which dpkg keeps its packages."""
    monkeypatch.setenv("DPKG_ADMINDIR", str(tmp_path))
    return tmp_path / "status"


def test_only_what_was_asked_for_and_can_be_used_is_named(run_module, status):
    status.write_text("".join(f"Package: {name}\nStatus: install ok {state}\nVersion: 1\nArchitecture: all\n\n" for name, state in STATES.items()))
    result = run_module("package_facts", names=["ovn*", "nsd"], check=True)
    assert (result["changed"], result["ansible_facts"]) == (False, {"ovn_installed_packages": ["ovn-central", "ovn-common"]})


def test_a_list_that_cannot_be_read_is_not_an_empty_one(run_module, status):
    status.write_text("no package\n")
    assert "dpkg-query cannot tell which packages this host has: " in run_module("package_facts", names=["ovn*"])["msg"]
