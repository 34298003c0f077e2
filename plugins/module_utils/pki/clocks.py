# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide whether a certificate is not valid yet, although the clock of any one host may be wrong."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from typing import Any

# Other CAs do not backdate certificates. Within this many seconds, one is as good as valid.
TOLERANCE = 300
# The key of the controller among the hosts' clocks.
CONTROLLER = ""


def is_early(start: float, clocks: Sequence[float]) -> bool:
    """Return whether a start date is in the future for most of these clocks."""
    return 2 * sum(start > clock + TOLERANCE for clock in clocks) > len(clocks)


def reference_clocks(results: Mapping[str, Mapping[str, Any]], central: Sequence[str]) -> dict[str, int]:
    """Return the time of each central host, because these verify the certificates. The controller helps fewer than three to a majority."""
    clocks = {host: results[host]["time"] for host in central if "time" in results.get(host, {})}
    return {**clocks, CONTROLLER: int(time.time())} if 0 < len(clocks) < 3 else clocks
