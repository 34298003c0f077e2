# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of a health check that did not pass."""

from __future__ import annotations

from typing import NamedTuple

# UNKNOWN means that the check could not be evaluated.
ERROR, UNKNOWN, WARNING = "error", "unknown", "warning"


class Finding(NamedTuple):
    """One problem. An empty remedy or severity selects the default of the check in plugin_utils/reports/health/catalog.py."""

    id: str
    message: str
    remedy: str = ""
    severity: str = ""
    host: str = ""
    # The chassis, "port NAME" and "network NAME" whose failure can cause this finding. Without a host, the first one is its location.
    # For the checks in causes.SCOPED, these are the locations that the finding affects.
    related: tuple[str, ...] = ()
