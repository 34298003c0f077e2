# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ignore files of ansible-test cover the releases of ansible-core with which CI does not run the sanity tests."""

from __future__ import annotations

from pathlib import Path

ROOT = Path(__file__).parents[3]


def test_the_oldest_release_ignores_the_name_of_every_internal_module():
    lines = (ROOT / "tests/sanity/ignore-2.16.txt").read_text(encoding="utf-8").splitlines()
    ignored = {ROOT / line.split()[0] for line in lines if "collections-no-underscore-on-deprecation" in line}
    assert ignored == {*ROOT.glob("plugins/modules/_*.py"), *ROOT.glob("plugins/lookup/_*.py")}
