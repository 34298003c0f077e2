# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe how two releases differ, in the lines that accepted.yml matches."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher


def changed_status(old: int, new: int, expected: int = 0) -> Iterator[str]:
    """Yield a line if the exit statuses differ. Two runs that both fail unexpectedly prove nothing, so that counts too."""
    if old != new:
        yield f"exit status {old} became {new}"
    elif new != expected:
        yield f"exit status {new} with both releases, instead of {expected}"


def changed_lines(old: Mapping[str, Sequence[str]], new: Mapping[str, Sequence[str]]) -> Iterator[str]:
    """Yield each added or removed subject, and each line that another subject lost or gained. A moved line is both."""
    for subject in sorted({*old, *new}):
        before, after = old.get(subject, []), new.get(subject, [])
        if subject not in old:
            yield f"added {subject}: {', '.join(after)}"
        elif subject not in new:
            yield f"removed {subject}: {', '.join(before)}"
        elif before != after:
            edits = [each for each in SequenceMatcher(None, before, after, autojunk=False).get_opcodes() if each[0] != "equal"]
            yield from (f"{subject} lost {line}" for _tag, start, end, _start, _end in edits for line in before[start:end])
            yield from (f"{subject} gained {line}" for _tag, _start, _end, start, end in edits for line in after[start:end])
