# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report the measured packet loss after the tests."""

from __future__ import annotations

from typing import Any

from loss import tell


def pytest_terminal_summary(terminalreporter: Any) -> None:
    tell(terminalreporter, "interconnect")
