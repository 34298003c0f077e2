# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Options that limit which unlisted rows a task may delete, and how many."""

from __future__ import annotations

import re
from dataclasses import dataclass

from ..errors import Fault, InvalidInput

PURGE = {
    "max_deletes": {"type": "str"},
    "ignore": {"type": "list", "elements": "str"},
    "allow_empty": {"type": "bool", "default": False},
}


@dataclass(frozen=True)
class PurgeLimits:
    """Limits of a purge. Rows whose name in the diff matches a pattern in C(ignore) are kept. C(most) is the maximum
    number of deletions, or a percentage of the rows in the task's scope ("20%")."""

    ignore: tuple[str, ...] = ()
    most: str | None = None

    def allowed(self, pool: int) -> int | None:
        """Return how many of C(pool) rows may be deleted, or None if there is no limit."""
        if self.most is None:
            return None
        return pool * int(self.most[:-1]) // 100 if self.most.endswith("%") else int(self.most)


def read_purge_limits(params: dict) -> PurgeLimits:
    return PurgeLimits(tuple(params.get("ignore") or ()), _most(params["max_deletes"]))


def _most(text: str | None) -> str | None:
    if text is None or re.fullmatch(r"[0-9]{1,9}%?", text.strip()):
        return text and text.strip()
    raise InvalidInput([Fault("max_deletes", f"{text!r} is neither a number nor a percentage. Use a value such as 10 or 20%.")])
