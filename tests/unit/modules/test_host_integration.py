# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The needrestart exemptions and the cleanup, in a temporary root directory."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features import host_integration

pytestmark = pytest.mark.once


@pytest.fixture
def etc(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(host_integration, "ROOT", tmp_path)
    (tmp_path / "etc/apt").mkdir(parents=True)
    return tmp_path / "etc"


def converge(component: str, state: str = "present") -> None:
    params = {"component": component, "state": state, "timeout": 5}
    assert [host_integration.run_host_integration(params, check)["changed"] for check in (True, False, False)] == [True, True, False]


@pytest.mark.skipif(not shutil.which("perl"), reason="needrestart's configuration is Perl")
def test_exemptions_cover_only_the_ovn_services_and_keep_existing_ones(etc: Path) -> None:
    for component in host_integration.SERVICES:
        converge(component)
    exempt = [
        f"{name}.service"
        for name in (
            "dbus",
            "ovs-vswitchd",
            "ovsdb-server",
            "ovn-controller",
            "ovn-northd",
            "ovn-ovsdb-server-sb",
            "ovn-ic",
            "ovn-ovsdb-server-ic-nb",
            "openvswitch-ipsec",
            "overlay-ovn-bgp",
        )
    ]
    script = "$nrconf{override_rc}{dbus} = 0; do $_ for <./*.conf>; for $unit (@ARGV) { say $unit if grep { $unit =~ $_ } keys %{$nrconf{override_rc}} }"
    output = subprocess.check_output(
        ["perl", "-E", script, *exempt, "ssh.service", "ovn-controller-vtep.service"], cwd=etc / "needrestart/conf.d"
    )
    assert output.decode().split() == exempt


@pytest.mark.parametrize(("roles", "kept"), [("", {"apt"}), ("metrics\n", {"apt", "overlay-ovn", "optional-roles"})])
def test_removal_keeps_what_is_still_used(etc: Path, roles: str, kept: set[str]) -> None:
    (etc / "overlay-ovn/authorities").mkdir(parents=True)
    (etc / "overlay-ovn/optional-roles").write_text(roles)
    converge("central")
    converge("chassis")
    converge("chassis", "absent")
    assert [path.name for path in etc.glob("needrestart/conf.d/*")] == ["overlay-ovn-central.conf"]
    converge("central", "absent")
    assert {path.name for path in etc.rglob("*")} == {*kept, "systemd", "system"}
