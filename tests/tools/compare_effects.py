# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare what two releases do with the frozen inventories and playbooks, and fail on a difference that accepted.yml does not list."""

from __future__ import annotations

import argparse
import os
import re
import subprocess
import sys
from concurrent.futures import Executor, ProcessPoolExecutor
from functools import partial
from pathlib import Path

from ..support.cloud import PLACE
from ..support.effects import inputs, returned_keys
from ..support.effects.comparison import Baseline
from ..support.effects.site import deploy, run_case
from ..support.servers import schema_roots


def previous_release(*arguments: str) -> str:
    done = subprocess.run([Path(__file__).with_name("previous-release"), *arguments], stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        sys.exit(done.returncode)
    return done.stdout.strip()


def record(baseline: Baseline, tree: Path) -> None:
    returned_keys.record(baseline.commit, tree, schema_roots()[0])
    for case in inputs.cases(baseline.version):
        if case.quick:
            print(f"{case.name}: exit status {baseline.record(tree, case).status}")
    baseline.save()


def compare(baseline: Baseline, old: Path, new: Path, cases: list[inputs.Case], pool: Executor) -> int:
    """Print the unaccepted differences, and return their number."""
    names = sorted({case.inventory for case in cases})
    inventories = [inputs.inventory(name, baseline.version) for name in names]
    baseline.deployments.update(zip(names, pool.map(partial(deploy, old), inventories)))
    runs = [[pool.submit(run_case, tree, baseline.deployments[case.inventory], case) for tree in (old, new)] for case in cases]
    count = 0
    for case, (before, after) in zip(cases, runs):
        baseline.outcomes[case.name], outcome = before.result(), after.result()
        lines = baseline.unaccepted(case, outcome)
        print("\n".join(lines) or f"{case.name}: ok")
        if outcome.status != case.status:
            print(outcome.output[-3000:], file=sys.stderr)
        count += len(lines)
    return count


def deploy_additions(baseline: Baseline, pool: Executor) -> None:
    """Verify that the checkout accepts the sections of the inventories that are too new to compare."""
    extended = [complete for name, each in baseline.deployments.items() if (complete := inputs.inventory(name)) != each.inventory]
    list(pool.map(partial(deploy, PLACE), extended))


def main() -> int:
    parser = argparse.ArgumentParser(prog="compare-effects", description=__doc__)
    parser.add_argument("old", nargs="?", metavar="OLD", help="a commit, by default the previous release")
    parser.add_argument("new", nargs="?", metavar="NEW", help="a commit, by default the checkout")
    parser.add_argument("--cases", default="", type=re.compile, metavar="REGEX", help="run only the cases whose names match")
    parser.add_argument("--record", action="store_true", help="as root, record the previous release for the unit tests")
    options = parser.parse_args()
    if options.record and (options.old or options.cases.pattern):
        parser.error("--record takes no other arguments")
    commit = options.old or previous_release()
    old = Path(previous_release("--export", commit))
    baseline = Baseline.of(commit, old)
    if options.record:
        record(baseline, old)
        return 0
    cases = [case for case in inputs.cases(baseline.version) if options.cases.search(case.name)]
    if not cases:
        parser.error(f"no case matches for release {baseline.version}")
    new = Path(previous_release("--export", options.new)) if options.new else PLACE
    # A run uses little more than one core.
    pool = ProcessPoolExecutor(len(os.sched_getaffinity(0)))
    try:
        count = compare(baseline, old, new, cases, pool)
        if not options.new:
            deploy_additions(baseline, pool)
    finally:
        pool.shutdown(cancel_futures=True)
    print(f"{len(cases)} cases, {count} unaccepted differences.")
    if count:
        print(f"Restore the behavior of {baseline.version}, or name the corrected result in {inputs.DIRECTORY / 'accepted.yml'}.")
    return int(bool(count))


if __name__ == "__main__":
    sys.exit(main())
