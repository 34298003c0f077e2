# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the benchmarks that are named on the command line, by default the comparison with ovn-nbctl."""

from __future__ import annotations

import importlib
import sys

SECTIONS = ("nbctl", "sizing", "recomputes", "deletions", "growth", "names", "security", "uplink")


def main(names: list[str]) -> None:
    unknown = [name for name in names if name not in SECTIONS]
    if unknown:
        sys.exit(f"There is no section {', '.join(unknown)}. There are {', '.join(SECTIONS)}.")
    for name in names or SECTIONS[:1]:
        importlib.import_module(f"{__package__}.bench_{name}").run()


if __name__ == "__main__":
    main(sys.argv[1:])
