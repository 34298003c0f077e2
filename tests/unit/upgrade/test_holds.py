# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Package holds, with real apt-mark and a dpkg database in a temporary directory."""

import shutil

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import holds, packages

pytestmark = [pytest.mark.once, pytest.mark.skipif(not shutil.which("apt-mark"), reason="needs apt")]
NAMES = ["openvswitch-switch", "other", "ovn-common", "ovn-host"]


def test_only_own_holds_are_released(tmp_path, monkeypatch):
    for name in ("etc/apt/apt.conf.d", "var/lib/apt/lists", "var/cache/apt", "updates", "info"):
        (tmp_path / name).mkdir(parents=True)
    (tmp_path / "status").write_text(
        "".join(
            f"Package: {name}\nStatus: install ok installed\nVersion: 1\nArchitecture: all\nMaintainer: -\nDescription: -\n\n"
            for name in NAMES
        )
    )
    (tmp_path / "apt.conf").write_text(
        f'Dir "{tmp_path}"; Dir::State::status "{tmp_path}/status"; DPkg::Options {{"--admindir={tmp_path}";}};'
    )
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    monkeypatch.setenv("DPKG_ADMINDIR", str(tmp_path))
    monkeypatch.setattr(holds, "RECORD", tmp_path / "record")
    packages.hold(["ovn-common"])
    for state, expected in (("present", ["openvswitch-switch", "ovn-common", "ovn-host"]), ("absent", ["ovn-common"])):
        assert [holds.run_package_holds({"state": state}, check)["changed"] for check in (True, False, False)] == [True, True, False]
        assert packages.held(NAMES) == expected
    assert not holds.RECORD.exists()
