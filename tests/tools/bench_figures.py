# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read task durations from the time stamps in Ansible's logs."""

from __future__ import annotations

import re
from datetime import datetime
from pathlib import Path

LINE = re.compile(r"^(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}) .*?\| (TASK|PLAY RECAP|PLAY) ?\[?([^\]*]*)")


def marks(log: Path) -> list[tuple[float, str, str]]:
    """When each task began, and when the run ended."""
    found = filter(None, map(LINE.match, log.read_text().splitlines()))
    return [(datetime.strptime(each[1], "%Y-%m-%d %H:%M:%S,%f").timestamp(), each[2], each[3].strip()) for each in found]


def durations(log: Path) -> dict[str, list[float]]:
    """The seconds that each task of a name took."""
    result: dict[str, list[float]] = {}
    every = marks(log)
    for (start, kind, name), (end, *_rest) in zip(every, every[1:]):
        if kind == "TASK":
            result.setdefault(name, []).append(end - start)
    return result
