# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report the packet loss at the end of the run."""

from __future__ import annotations

from loss import tell


def pytest_terminal_summary(terminalreporter) -> None:
    tell(terminalreporter, "lifecycle")
