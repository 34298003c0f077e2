# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Only a security fix, or the announced end of a platform's support, may break a working site."""

import subprocess
import sys
from pathlib import Path

import pytest

from ...tools import check_fragments

pytestmark = pytest.mark.once


def test_the_next_release_announces_no_break():
    assert not list(check_fragments.breaks(Path(__file__).parents[3] / "changelogs/fragments"))


@pytest.mark.parametrize(
    ("fragment", "rejected"),
    [
        ("bugfixes: [pki - a.]", False),
        ("breaking_changes: [pki - a.]", True),
        ("removed_features: [pki - a.]", True),
        ("{breaking_changes: [pki - a.], security_fixes: [pki - b.]}", False),
        ("{breaking_changes: [pki - a., nic - c.], security_fixes: [pki - b.]}", True),
    ],
)
def test_a_break_needs_its_own_security_fix(tmp_path, fragment, rejected):
    (tmp_path / "change.yaml").write_text(fragment)
    (tmp_path / "other.yml").write_text("security_fixes: [pki - d.]")
    done = subprocess.run([sys.executable, check_fragments.__file__, tmp_path], capture_output=True, text=True, check=False)
    assert (done.returncode, "change.yaml" in done.stderr) == (rejected, rejected)


@pytest.mark.parametrize(
    ("component", "version", "rejected"),
    [
        ("ansible-core 2.16", "1.2.0", False),
        ("Rocky Linux 9", "2.0.0", False),
        ("ansible-core 2.16", "1.1.1", True),
        ("ansible-core 2.17", "1.2.0", True),
        ("pki", "2.0.0", True),
    ],
)
def test_only_a_platform_can_be_dropped_after_an_earlier_release_announced_it(tmp_path, component, version, rejected):
    announced = "[ansible-core 2.16 - a., Rocky Linux 9 - b., pki - c.]"
    (tmp_path / "changelog.yaml").write_text(f"releases: {{1.0.0: {{}}, 1.1.0: {{changes: {{deprecated_features: {announced}}}}}}}")
    fragments = tmp_path / "fragments"
    fragments.mkdir()
    (fragments / "change.yml").write_text(f"{{removed_features: [{component} - d.], deprecated_features: [{component} - e.]}}")
    done = subprocess.run([sys.executable, check_fragments.__file__, fragments, version], capture_output=True, text=True, check=False)
    assert (done.returncode, "change.yml" in done.stderr) == (rejected, rejected)
