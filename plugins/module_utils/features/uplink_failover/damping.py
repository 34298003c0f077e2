# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide from the history of an uplink's carrier whether the uplink counts as failed. No I/O."""

from __future__ import annotations

import math
from dataclasses import dataclass

# The valid hold times, in seconds.
HOLD_TIMES = range(1, 3601)


@dataclass
class Damper:
    """An uplink fails after the detection time without carrier, and recovers after `hold_time` seconds of uninterrupted carrier."""

    hold_time: float
    failed: bool = False
    # The time at which `failed` changes if the carrier stays as it is.
    deadline: float = math.inf

    def update(self, carrier: bool | None, now: float, detection_time: float) -> None:
        """Record the current carrier. None means unknown, which is neither a failure nor a recovery."""
        delay = self.hold_time if self.failed else detection_time
        self.deadline = min(self.deadline, now + delay) if carrier is self.failed else math.inf
        if now >= self.deadline:
            self.failed, self.deadline = not self.failed, math.inf
