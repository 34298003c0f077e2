# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""How far the task of this process is. Only one that runs in the controller's process can show it: a module speaks once, when it ends."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import TypeVar

# Seconds until a task first says how far it is, and until it does again.
FIRST, AGAIN = 5, 15
Step = TypeVar("Step")


class Progress:
    """What a task is at."""

    def __init__(self) -> None:
        self._doing, self._total, self._done, self._where = "", 0, 0, ""

    def begin(self, doing: str, total: int = 0) -> None:
        """C(doing) is in an operator's words; C(total) is the number of its steps, where they are counted."""
        self._doing, self._total, self._done = doing, total, 0

    def counted(self, steps: Iterable[Step]) -> Iterator[Step]:
        """Each is done when the next is asked for."""
        for step in steps:
            yield step
            self._done += 1

    @contextmanager
    def elsewhere(self, where: str) -> Iterator[None]:
        """While this lasts, what is done is not done to the databases themselves."""
        self._where = f"{where}: "
        try:
            yield
        finally:
            self._where = ""

    def __str__(self) -> str:
        return self._where + (f"{self._doing} ({self._done} of {self._total})" if self._total else self._doing)

    @contextmanager
    def told(self, tell: Callable[[str], None]) -> Iterator[None]:
        """While this lasts, C(tell) gets a line now and then, in a thread that ends with it."""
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
