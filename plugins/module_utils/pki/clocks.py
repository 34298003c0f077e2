# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide whether a certificate is not valid yet, although the clock of any one host may be wrong."""

from __future__ import annotations

from collections.abc import Sequence

# Other CAs do not backdate certificates. Within this many seconds, one is as good as valid.
TOLERANCE = 300


def is_early(start: float, clocks: Sequence[float]) -> bool:
    """Return whether a start date is in the future for most of these clocks."""
    return 2 * sum(start > clock + TOLERANCE for clock in clocks) > len(clocks)
