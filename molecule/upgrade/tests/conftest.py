# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A lab for each pair of OVN releases. With LAB_REUSE=1, the tests use the running lab instead of recreating it."""

from __future__ import annotations

import subprocess
from typing import Any

import loss
import pytest
from lab import CHASSIS, LAB, PROJECT, comes_true
from upgrade_lab import C1, OUTSIDE, PACKAGES, SITES, Site


@pytest.fixture(scope="module", params=SITES, ids=lambda site: site.suite)
def site(request: pytest.FixtureRequest) -> Site:
    """Deploy the older release, and add the packages of the newer one to the apt sources."""
    chosen, tools = request.param, PROJECT / "tests" / "tools"
    chosen.deploy()
    for name in CHASSIS:
        subprocess.run([tools / "lab-packages", f"{LAB}-{name}", chosen.target_suite, *PACKAGES], check=True, stdout=subprocess.DEVNULL)
    assert comes_true(lambda: C1.pings(OUTSIDE), 90)
    return chosen


def pytest_terminal_summary(terminalreporter: Any) -> None:
    loss.tell(terminalreporter, "upgrade")
