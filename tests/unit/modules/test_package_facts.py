# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles install the packages that this module does not list, and use it to detect a new host."""

from __future__ import annotations

import os
import subprocess

import pytest

pytestmark = pytest.mark.once
STATES = {"ovn-central": "installed", "ovn-common": "installed", "ovn-host": "config-files", "ovn-ic": "unpacked", "other": "installed"}


@pytest.fixture(name="status")
def _status(tmp_path, monkeypatch):
    """The dpkg status file. The rpm package list is beside it."""
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / ".rpmmacros").write_text(f"%_dbpath {tmp_path}/rpmdb\n")
    monkeypatch.setenv("DPKG_ADMINDIR", str(tmp_path))
    return tmp_path / "status"


def test_only_requested_and_usable_packages_are_listed(run_module, status):
    status.write_text(
        "".join(f"Package: {name}\nStatus: install ok {state}\nVersion: 1\nArchitecture: all\n\n" for name, state in STATES.items())
    )
    result = run_module("package_facts", names=["ovn*", "nsd"], check=True)
    assert (result["changed"], result["ansible_facts"]) == (False, {"ovn_installed_packages": ["ovn-central", "ovn-common"]})
    assert not status.with_name("rpmdb").exists(), "rpm is there too, and would make one"


@pytest.mark.integration
def test_rpm_is_queried_if_dpkg_has_no_packages(run_module, status, tmp_path):
    spec = tmp_path / "ovn.spec"
    spec.write_text(
        "Name: ovn25.03-host\nProvides: ovn-host = 1\nVersion: 1\nRelease: 1\nSummary: s\nLicense: l\nBuildArch: noarch\n%description\n%files\n"
    )
    subprocess.run(["rpmbuild", "--quiet", "-bb", spec], check=True)
    subprocess.run(["rpm", "--install", "--justdb", *tmp_path.glob("rpmbuild/RPMS/*/*.rpm")], check=True)
    status.touch()
    assert run_module("package_facts", names=["ovn*-host", "nsd"])["ansible_facts"] == {"ovn_installed_packages": ["ovn25.03-host"]}
    assert run_module("package_facts", names=["ovn-host", "nsd"])["ansible_facts"] == {"ovn_installed_packages": ["ovn-host"]}


def test_an_unreadable_package_list_is_not_treated_as_empty(run_module, status):
    status.write_text("no package\n")
    assert "dpkg-query could not list" in run_module("package_facts", names=["ovn*"])["msg"]


def test_an_unresponsive_tool_does_not_block_the_play(run_module, status):
    os.mkfifo(status)
    assert "dpkg-query did not finish within 1 s" in run_module("package_facts", names=["ovn*"], timeout=1)["msg"]
