# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Real apt and pip, with repositories in a temporary directory. The platforms scenario covers dnf."""

from __future__ import annotations

import os
import sys
import zipfile
from base64 import urlsafe_b64encode
from hashlib import sha256

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.system import interpreter, pypi, repositories
from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import CommandError

pytestmark = pytest.mark.once


@pytest.fixture(name="apt")
def _apt(tmp_path, monkeypatch):
    """The root directory of an apt that has no package lists."""
    for name in ("etc/apt/apt.conf.d", "var/lib/apt/lists", "var/cache/apt/archives/partial"):
        (tmp_path / name).mkdir(parents=True)
    (tmp_path / "Packages").write_text(
        "Package: ovn-host\nVersion: 1\nArchitecture: all\nProvides: virtual\nSuggests: named\nFilename: ./a.deb\nSize: 1\n"
    )
    (tmp_path / "etc/apt/sources.list").write_text(f"deb [trusted=yes] file:{tmp_path} ./\n")
    (tmp_path / "apt.conf").write_text(
        f'Dir "{tmp_path}"; Dir::State::status "/dev/null"; APT::Update::Post-Invoke-Success {{"touch {tmp_path}/stamp";}};'
    )
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    return tmp_path


def test_apt_reads_current_lists_without_storing_them(apt):
    assert repositories.unavailable("apt", ["ovn-host", "virtual", "ovn26.03-host", "named", "pinned=1", "/srv/own.deb"]) == [
        "ovn26.03-host",
        "named",
    ]
    assert not list((apt / "var/lib/apt/lists").iterdir()) and not (apt / "stamp").exists()


def test_a_broken_repository_is_reported_if_a_package_is_missing(apt):
    with (apt / "etc/apt/sources.list").open("a") as sources:
        sources.write(f"deb [trusted=yes] file:{apt}/broken ./\n")
    assert not repositories.unavailable("apt", ["ovn-host"])
    with pytest.raises(CommandError, match="/broken"):
        repositories.unavailable("apt", ["ovn-central"])


@pytest.mark.integration
def test_private_libraries_are_complete_or_absent(tmp_path, monkeypatch):
    target = tmp_path / "overlay-ovn/python"
    monkeypatch.setattr(interpreter, "PRIVATE_LIBRARIES", target)
    monkeypatch.setattr(interpreter, "SYSTEM_PYTHON", sys.executable)
    for name, value in {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(tmp_path), "PIP_CONFIG_FILE": os.devnull}.items():
        monkeypatch.setenv(name, value)
    with pytest.raises(CommandError, match="No matching distribution"):
        pypi.run_pypi_libraries({"state": "present"}, False)
    assert not target.parent.exists()
    digest = urlsafe_b64encode(sha256(b"pass").digest()).decode().rstrip("=")
    for name, version, module in (
        ("ovsdbapp", "2.0", "backend/ovs_idl/connection"),
        ("pyroute2", "0.8", "netns"),
        ("ovs", "3.0", "poller"),
    ):
        with zipfile.ZipFile(tmp_path / f"{name}-{version}-py3-none-any.whl", "w") as wheel:
            metadata = {
                "METADATA": f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n",
                "WHEEL": "Wheel-Version: 1.0\n",
                "RECORD": f"{name}/{module}.py,sha256={digest},4\n",
            }
            for file, text in metadata.items():
                wheel.writestr(f"{name}-{version}.dist-info/{file}", text)
            for file in ("__init__", module):
                wheel.writestr(f"{name}/{file}.py", "pass")
    (target / "ovsdbapp").mkdir(parents=True)
    (target / "pyroute2").mkdir()
    for state, expected in (("present", list(pypi.PACKAGES)), ("absent", [])):
        assert [pypi.run_pypi_libraries({"state": state}, check)["changed"] for check in (True, False, False)] == [True, True, False]
        assert pypi.installed() == expected
        for file in (target / "ovs/poller.py", target / "ovs-3.0.dist-info/RECORD") if expected else ():
            file.write_bytes(b"")
            assert pypi.installed() == [pypi.DAMAGED] and pypi.run_pypi_libraries({"state": state}, True)["changed"]
    assert not target.parent.exists()
