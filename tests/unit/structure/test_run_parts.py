# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The runner of make test-release, make test-long and make test-kernel."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from ...conftest import CHECKOUT
from ...support.repository import Repository

pytestmark = pytest.mark.once

# Each part runs the shell commands in the file that has its name. "started PART" and "recorded PART" wait for another part.
PROGRAM = """#!/bin/sh
started() { until grep -q $1 ../ran; do sleep 0.05; done; }
recorded() { until grep -q "^target:$1 .* min" parts.txt; do sleep 0.05; done; }
part=${1#part-target:}
echo $part >> ../ran
echo $part $OVN_TEST_SEED $LAB_NAME $LAB_STATE $KERNEL_STATE >> ../settings
[ ! -e ../$part ] || . ../$part
"""
FAILS_ONCE = "[ -e ../failed ] || { touch ../failed; echo lost packets; exit 1; }; echo no loss"
TWO = "--jobs=2"


class Project(Repository):
    def __init__(self, path):
        super().__init__(path / "tree")
        self.path = path
        (path / "program").write_text(PROGRAM)
        (path / "program").chmod(0o755)
        (self.tree / "parts.txt").write_text("other:a never\ntarget:a never\ntarget:b never\ntarget:c never\n")
        self.first = self.commit()

    def run(self, *options, **scripts):
        """Return the exit status and the parts that ran, by default one at a time. Keep the commit and result of each part."""
        for name in ("ran", *"abc"):
            (self.path / name).write_text(scripts.get(name, ""))
        command = [
            sys.executable,
            CHECKOUT / "tests/tools/run_parts.py",
            "parts.txt",
            "../target.jsonl",
            "../program",
            "--jobs=1",
            *options,
        ]
        environment = {**os.environ, "LAB_NAME": "lab", "LAB_STATE": "/state", "KERNEL_STATE": "/kernel", "OVN_TEST_SEED": ""}
        done = subprocess.run(command, cwd=self.tree, env=environment, capture_output=True, text=True, check=False, timeout=60)
        self.table = re.findall(r"(?m)^[abc] +(\S+) +\S+  (.+)", done.stdout)
        self.attempts = re.findall(r"(?m)^  (\w .+): (/.+)", done.stdout)
        return done.returncode, "".join((self.path / "ran").read_text().split())

    def settings(self, part):
        """Return the seed, lab name and state directories of each run of a part."""
        runs = map(str.split, (self.path / "settings").read_text().splitlines())
        return [settings for name, *settings in runs if name == part]

    def flag(self, **flags):
        (self.tree / "parts.txt").write_text("".join(f"target:{part} never {flags.get(part, '')}\n" for part in "abc"))


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)


def test_a_failure_stops_nothing_and_stays_visible(project):
    assert project.run(a="exit 1", c="exit 77") == (1, "abc")
    assert project.table == [(project.first, result) for result in ("failed", "passed", "skipped")]
    assert project.run() == (0, "ca")
    assert project.table[0] == (project.first, "passed (earlier failures: 1)")
    assert project.run() == (0, "")


def test_an_interrupted_run_stops_its_processes_and_resumes(project):
    assert project.run(b="timeout 100 flock ../held sleep 100 & sleep 1; kill $PPID; wait") == (130, "ab")
    assert [result for _commit, result in project.table] == ["passed", "unfinished", "not run"]
    assert project.run(b="flock --timeout 20 ../held true") == (0, "bc")


def test_a_new_commit_begins_with_the_parts_that_passed_longest_ago(project):
    assert project.run("--only=b,a") == (0, "ba")
    project.commit()
    assert project.run() == (0, "cba")


def test_a_new_clone_continues_from_the_committed_passes(project):
    project.run("--only=a,b", b="exit 1")
    project.git("commit", "--all", "--message=passes")
    lines = [line.split()[:2] for line in (project.tree / "parts.txt").read_text().splitlines()]
    assert lines == [["other:a", "never"], ["target:a", project.first], ["target:b", "never"], ["target:c", "never"]]
    assert re.search(r"(?m)^target:a .* 1 min$", (project.tree / "parts.txt").read_text())
    (project.path / "target.jsonl").unlink()
    assert project.run(b="exit 1") == (1, "bc")
    project.commit()
    (project.path / "target.jsonl").unlink()
    assert project.run() == (0, "bac")


def test_the_table_shows_which_parts_ran_before_a_late_fix(project):
    project.run()
    second = project.commit()
    assert project.run("--only=b") == (0, "b")
    assert [commit for commit, _result in project.table] == [project.first, second, project.first]


def test_uncommitted_changes_do_not_count_for_the_commit(project):
    project.run(b="touch edited")
    (project.tree / "edited").unlink()
    assert project.run() == (0, "bc")


def test_an_unknown_part_is_rejected_before_any_runs(project):
    assert project.run("--only=a,d") == (2, "")


def test_two_parts_run_at_a_time_in_separate_labs(project):
    """The part b ends only after c, which can therefore start only in the place of a."""
    status, ran = project.run(TWO, a="started b", b="recorded c", c="grep -q '^target:a .* min' parts.txt")
    assert (status, sorted(ran), project.attempts) == (0, list("abc"), [])
    assert len({value for part in "abc" for value in project.settings(part)[0][1:]}) == 9
    assert re.findall(rf"target:(.) +{project.first} ", (project.tree / "parts.txt").read_text()) == list("abc")


def test_a_part_that_failed_beside_another_is_repeated_alone_with_its_seed(project):
    status, ran = project.run(TWO, a=f"started b; {FAILS_ONCE}", b="started c", c="sleep 1")
    assert (status, ran[2:]) == (0, "ca")
    first, second = project.settings("a")
    assert first == second and first[0] != project.settings("b")[0][0]
    assert project.table[0] == (project.first, "passed (earlier failures: 1)")
    attempts = [(outcome, Path(log).read_text()) for outcome, log in project.attempts]
    assert attempts == [("a failed beside b", "lost packets\n"), ("a passed alone", "no loss\n")]
    assert project.run(TWO) == (0, "") and len(project.attempts) == 2


def test_a_second_failure_is_final(project):
    assert project.run(TWO, "--only=a,b", a="exit 1", b="exit 1")[0] == 1
    assert [outcome for outcome, _log in project.attempts] == ["a failed beside b", "a failed alone", "b failed beside a", "b failed alone"]
    assert len({log for _outcome, log in project.attempts}) == 4
    assert " min" not in (project.tree / "parts.txt").read_text()


def test_a_resumed_run_keeps_the_labs_and_makes_the_repetition(project):
    hold = "flock ../held-$part sleep 100 &"
    assert project.run(TWO, a="exit 1", b=f"{hold} wait", c=f"started b; {hold} sleep 1; kill $PPID; wait")[0] == 130
    assert [result for _commit, result in project.table] == ["failed", "unfinished", "unfinished"]
    released = "flock --timeout 20 ../held-$part true"
    status, ran = project.run(TWO, b=released, c=released)
    assert (status, ran[2:]) == (0, "a")
    assert [outcome for outcome, _log in project.attempts] == ["a failed beside b", "a passed alone"]
    assert project.settings("a")[0] == project.settings("a")[1]
    assert project.settings("c")[0][1:] == project.settings("c")[1][1:]


@pytest.mark.parametrize(("flags", "position"), [("alone", 0), ("alone last", 2)])
def test_a_part_that_runs_alone_is_not_repeated(project, flags, position):
    project.flag(b=flags)
    status, ran = project.run(TWO, b="exit 1")
    assert (status, len(ran), ran[position]) == (1, 3, "b")
    assert [outcome for outcome, _log in project.attempts] == ["b failed alone"]


def test_a_pass_keeps_the_flags(project):
    project.flag(a="last", c="alone")
    for _run in range(2):
        assert project.run() == (0, "cba")
        project.commit()


def test_a_second_runner_in_the_checkout_is_rejected(project):
    runner = f"{sys.executable} {CHECKOUT}/tests/tools/run_parts.py parts.txt ../other.jsonl true"
    assert project.run("--only=a", a=f"! {runner}") == (0, "a")
    assert not (project.path / "other.jsonl").exists()
