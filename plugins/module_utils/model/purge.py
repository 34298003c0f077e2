# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of tasks that remove what is not named, and the limits that they set."""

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
    """What removing leftovers may not do: take rows that C(ignore) names (patterns of what the diff calls a row), or more
    than C(most), a number or a share of what the task's scopes hold ("20%")."""

    ignore: tuple[str, ...] = ()
    most: str | None = None

    def allowed(self, pool: int) -> int | None:
        """How many of a pool may go; None when there is no limit."""
        if self.most is None:
            return None
        return pool * int(self.most[:-1]) // 100 if self.most.endswith("%") else int(self.most)


def read_purge_limits(params: dict) -> PurgeLimits:
    return PurgeLimits(tuple(params.get("ignore") or ()), _most(params["max_deletes"]))


def _most(text: str | None) -> str | None:
    if text is None or re.fullmatch(r"[0-9]{1,9}%?", text.strip()):
        return text and text.strip()
    raise InvalidInput([Fault("max_deletes", f"{text!r} is neither a number nor a share. Write for example 10, or 20%.")])
