# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

from loss import tell


def pytest_terminal_summary(terminalreporter):
    tell(terminalreporter, "carrier")
