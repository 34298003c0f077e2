# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""pyroute2. It takes as long to load as all else that a task does on a host, so only those load it that look at links."""

from __future__ import annotations

from ...errors import MissingLibrary


def pyroute2():
    """The library. Raises MissingLibrary."""
    try:
        import pyroute2.netlink.exceptions
        import pyroute2.netns
    except ImportError as exc:
        raise MissingLibrary.of("pyroute2", "managing links", exc) from exc
    return pyroute2
