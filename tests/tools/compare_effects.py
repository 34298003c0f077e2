# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare what two releases do with the frozen inventories and playbooks, and fail on a difference that accepted.yml does not list."""

from __future__ import annotations

import argparse
import re
import subprocess
import sys
from pathlib import Path

from ..support.cloud import PLACE
from ..support.effects import inputs
from ..support.effects.comparison import Baseline
from ..support.effects.site import deploy, run_case


def previous_release(*arguments: str) -> str:
    done = subprocess.run([Path(__file__).with_name("previous-release"), *arguments], stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        sys.exit(done.returncode)
    return done.stdout.strip()


def record(baseline: Baseline, tree: Path) -> None:
    for case in inputs.cases(baseline.version):
        if case.quick:
            print(f"{case.name}: exit status {baseline.record(tree, case).status}")
    baseline.save()


def compare(baseline: Baseline, old: Path, new: Path, cases: list[inputs.Case]) -> int:
    """Print the unaccepted differences, and return their number."""
    count = 0
    for case in cases:
        baseline.record(old, case)
        outcome = run_case(new, baseline.deployments[case.inventory], case)
        lines = baseline.unaccepted(case, outcome)
        print("\n".join(lines) or f"{case.name}: ok")
        if outcome.status != case.status:
            print(outcome.output[-3000:], file=sys.stderr)
        count += len(lines)
    return count


def deploy_additions(baseline: Baseline) -> None:
    """Verify that the checkout accepts the sections of the inventories that are too new to compare."""
    for name, deployment in baseline.deployments.items():
        if (complete := inputs.inventory(name)) != deployment.inventory:
            deploy(PLACE, complete)


def main() -> int:
    parser = argparse.ArgumentParser(prog="compare-effects", description=__doc__)
    parser.add_argument("old", nargs="?", metavar="OLD", help="a commit, by default the previous release")
    parser.add_argument("new", nargs="?", metavar="NEW", help="a commit, by default the checkout")
    parser.add_argument("--cases", default="", type=re.compile, metavar="REGEX", help="run only the cases whose names match")
    parser.add_argument("--record", action="store_true", help="record the quick cases of the previous release for the unit tests")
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
    count = compare(baseline, old, Path(previous_release("--export", options.new)) if options.new else PLACE, cases)
    if not options.new:
        deploy_additions(baseline)
    print(f"{len(cases)} cases, {count} unaccepted differences.")
    if count:
        print(f"Restore the behavior of {baseline.version}, or name the corrected result in {inputs.DIRECTORY / 'accepted.yml'}.")
    return int(bool(count))


if __name__ == "__main__":
    sys.exit(main())
