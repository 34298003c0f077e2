# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Progress messages. Only tasks that run in the controller's process show them, because a module has no output until it exits."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import TypeVar

# Seconds before the first progress message, and between later ones.
FIRST, AGAIN = 5, 15
Step = TypeVar("Step")


class Progress:
    """The current phase of a task and its step count."""

    def __init__(self) -> None:
        self._doing, self._total, self._done, self._where = "", 0, 0, ""

    def begin(self, doing: str, total: int = 0) -> None:
        """Start a phase. C(doing) is shown to the user, and C(total) is the number of steps, if known."""
        self._doing, self._total, self._done = doing, total, 0

    def counted(self, steps: Iterable[Step]) -> Iterator[Step]:
        """Yield the steps, counting each as done when the next is requested."""
        for step in steps:
            yield step
            self._done += 1

    @contextmanager
    def elsewhere(self, where: str) -> Iterator[None]:
        """Prefix progress messages with C(where) inside this context."""
        self._where = f"{where}: "
        try:
            yield
        finally:
            self._where = ""

    def __str__(self) -> str:
        return self._where + (f"{self._doing} ({self._done} of {self._total})" if self._total else self._doing)

    @contextmanager
    def told(self, tell: Callable[[str], None]) -> Iterator[None]:
        """Call C(tell) periodically with a progress line, from a thread that ends with this context."""
        started, over = time.monotonic(), threading.Event()

        def telling() -> None:
            pause = FIRST
            while not over.wait(pause):
                tell(f"after {time.monotonic() - started:.0f} s: {self}")
                pause = AGAIN

        self.begin("reading the database")
        thread = threading.Thread(target=telling, daemon=True)
        thread.start()
        try:
            yield
        finally:
            over.set()
            thread.join()


PROGRESS = Progress()
