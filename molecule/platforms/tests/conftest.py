# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Boot the imitations, so that their own network managers and firewalls take over."""

from __future__ import annotations

import pytest
from quick_start import QuickStart


@pytest.fixture(scope="session", autouse=True)
def _booted() -> None:
    for server in map(QuickStart, ("host1", "host2")):
        if not server.sh("ip route show default"):
            server.reboot()
