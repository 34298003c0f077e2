# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide from the history of an uplink's carrier whether the uplink counts as failed. No I/O."""

from __future__ import annotations

import math
from dataclasses import dataclass

# The valid hold times, in seconds.
HOLD_TIMES = range(1, 3601)
# A loss of carrier that is shorter than this many seconds costs less than a failover.
DEBOUNCE = 0.5
# In multiples of the hold time: the longest wait, and how long an uplink must work before its earlier failures are forgotten.
LONGEST_HOLD, MEMORY = 16, 20


@dataclass
class Damper:
    """An uplink recovers after `hold_time` seconds of uninterrupted carrier. Each failure soon after a recovery doubles that time."""

    hold_time: float
    failed: bool = False
    _factor: int = 1
    _recovered: float = -math.inf
    # Since when the carrier has contradicted `failed`.
    _since: float = math.inf

    def update(self, carrier: bool | None, now: float) -> None:
        """Record the current carrier. None means unknown, which is neither a failure nor a recovery."""
        self._since = min(self._since, now) if carrier is self.failed else math.inf
        if now < self.deadline:
            return
        if self.failed:
            self._recovered = now
        else:
            self._factor = min(2 * self._factor, LONGEST_HOLD) if now - self._recovered < MEMORY * self.hold_time else 1
        self.failed, self._since = not self.failed, math.inf

    @property
    def deadline(self) -> float:
        """The time at which `failed` changes if the carrier stays as it is."""
        return self._since + (self.hold_time * self._factor if self.failed else DEBOUNCE)
