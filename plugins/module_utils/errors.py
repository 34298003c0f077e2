# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What can go wrong, one type for each thing a caller does about it.

Every message is complete: it names the thing, the value, the rule and the remedy.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import islice
from typing import Any, TypeVar

# How many faults with one message are told each by itself, and how many lines of faults a message has.
MOST_ALIKE = 3
MOST_LINES = 30
UNTOUCHED = "Nothing was changed."
TAKEN_OVER = "A later run of the upgrade playbook has taken over. Let that run finish, and do not start another."
REST = "Fix the cause and run the task again to complete the change."
Value = TypeVar("Value")
# A quoted value or a single word that is too long to repeat in a message.
LONG_VALUE = re.compile(r"""(?<![^\s(\[])(?:'[^'\n]{300,}'|"[^"\n]{300,}")|\S{300,}""")
MAX_LINE = 4000


class OvnError(Exception):
    """The base of all errors that end a task. str() is what the operator reads: the C(reason), then what is C(left) behind."""

    left = ""

    def __init__(self, reason: str, left: str | None = None):
        reason = shorten(reason)
        super().__init__(reason)
        self.reason = reason
        self.left = self.left if left is None else left

    def __str__(self) -> str:
        between = "\n" if "\n" in self.reason else " "
        return f"{self.reason.rstrip()}{between}{self.left}" if self.left else self.reason


class Unreachable(OvnError):
    """No endpoint of a database answered as it must before the deadline."""

    left = UNTOUCHED


class Refused(OvnError):
    """The server refused a request for a reason that trying again does not cure."""

    left = UNTOUCHED


class Conflict(OvnError):
    """The database changed between reading and writing. Nothing was written: read and plan again."""


class BrokenRule(Conflict):
    """The server named a unique name that is taken, or a row that is still referred to: another writer's doing, or ours."""


class OutcomeUnknown(OvnError):
    """The connection was lost after a transaction was sent. It may have landed: read and plan again."""


class NotReached(OvnError):
    """What the task waited for did not come true in time. What was written stays written."""


class HalfDone(OvnError):
    """A task ended between its first write and its last. The message says what is written; the next run does the rest."""


class MissingLibrary(OvnError):
    """A Python library that this task needs is not installed on the host that runs it."""

    left = UNTOUCHED

    @classmethod
    def of(cls, library: str, purpose: str, cause: object) -> MissingLibrary:
        """C(library) is its name for pip, and for distributions after python3-."""
        return cls(f"{purpose} needs the Python library {library}, which {sys.executable} on {os.uname().nodename} cannot import ({cause}). "
                   f"Install python3-{library}, run the site playbook with ovn_pypi_libraries: true, or set ansible_python_interpreter to a "
                   "Python that has the library.")


class Unforeseen(OvnError):
    """An exception that is no OvnError: a fault of this collection. The message says what to report."""


class Lack(str):
    """What a fault says of something that is not there, and that another task may make."""

    __slots__ = ()


@dataclass(frozen=True)
class Fault:
    """One thing that is wrong with the input: where it stands and which rule it breaks.

    C(about) says what an entry of a list is, for those who count no lists, or never saw this one.
    """

    path: str
    message: str
    about: str = ""

    def __str__(self) -> str:
        return f"{self.where}: {self.message}" if self.where else self.message

    @property
    def where(self) -> str:
        return f"{self.path} ({self.about})" if self.about else self.path


class InvalidInput(OvnError):
    """The input breaks rules. All of them are listed, and nothing was written."""

    def __init__(self, faults: list[Fault]):
        self.faults = faults
        text = str(faults[0]) if len(faults) == 1 else f"{len(faults)} validation errors:\n" + "\n".join(f"- {line}" for line in told(faults))
        super().__init__(text, UNTOUCHED)

    def __reduce__(self) -> tuple:
        return type(self), (self.faults,)


def never() -> Any:
    """Where a check that came before lets nobody come. If somebody does, that is a fault of this collection, and reported as one."""
    raise TypeError("unexpected None value")


def sure(value: Value | None) -> Value:
    """What cannot be None here. Of addresses, which are of two types, mypy follows "value or never()" only."""
    return never() if value is None else value


@contextmanager
def having_done(done: str) -> Iterator[None]:
    """An error while this lasts says that C(done), a sentence, is done, and not what it would leave behind by itself. What only waited in
    vain says so itself."""
    try:
        yield
    except (NotReached, HalfDone):
        raise
    except OvnError as exc:
        raise HalfDone(exc.reason, f"{done} {REST}") from exc


def shorten(message: str) -> str:
    """Return a message with the middle of each very long value or line left out."""
    def cut(text: str, keep: int) -> str:
        return f"{text[:keep]}...({len(text) - 2 * keep} more characters)...{text[-keep:]}"

    lines = LONG_VALUE.sub(lambda found: cut(found[0], 50), message).split("\n")
    return "\n".join(cut(line, MAX_LINE // 8) if len(line) > MAX_LINE else line for line in lines)


def path_to(path: str, option: object) -> str:
    """Where an option stands that is in C(path); either may be empty."""
    return f"{path}.{option}" if path and option != "" else path or str(option)


def first_few(names: Iterable[str], most: int = 5) -> str:
    """As many of them as a message names."""
    few = list(islice(names, most + 1))
    return ", ".join(few if len(few) <= most else [*few[:most], "..."])


def told(faults: list[Fault]) -> list[str]:
    """A line for each fault; one for many that say the same of several places, and one for all that are too many to be read."""
    alike: dict[str, list[Fault]] = {}
    for fault in faults:
        alike.setdefault(fault.message, []).append(fault)
    many = {message: group for message, group in alike.items() if len(group) > MOST_ALIKE}
    groups = [many.get(fault.message, [fault]) for fault in faults if fault.message not in many or many[fault.message][0] is fault]
    left = sum(map(len, groups[MOST_LINES:]))
    return [_line(group) for group in groups[:MOST_LINES]] + ([f"and {left} more. Fix the errors above first."] if left else [])


def _line(group: list[Fault]) -> str:
    if len(group) == 1:
        return str(group[0])
    places = ", ".join(fault.where for fault in group[:MOST_ALIKE])
    return f"{places} and {len(group) - MOST_ALIKE} more: {group[0].message}"
