# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""How often a random test is tried: a little in "make test", much in "make test-long"."""

from __future__ import annotations

import os
import secrets


def rounds(ci: int, long: int) -> int:
    """The number of tries: `long` where OVN_TEST_LONG is set, else `ci`."""
    return long if os.environ.get("OVN_TEST_LONG") else ci


def choose_seed() -> None:
    """Give a long run a new seed, unless it replays one. The xdist workers start later and inherit the variable."""
    if os.environ.get("OVN_TEST_LONG") and not os.environ.get("OVN_TEST_SEED"):
        os.environ["OVN_TEST_SEED"] = str(1 + secrets.randbelow(10**9))


def run_seed() -> int:
    """Return the number that randomized tests add to their own seeds. It is 0 in CI."""
    return int(os.environ.get("OVN_TEST_SEED") or 0)


def seeds(count: int, first: int = 0) -> range:
    """Return the seeds of a test's cases in this run."""
    return range(run_seed() + first, run_seed() + first + count)
