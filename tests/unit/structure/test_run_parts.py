# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The runner of make test-release, make test-long and make test-kernel."""

import re
import subprocess
import sys

import pytest

from ...conftest import CHECKOUT

pytestmark = pytest.mark.once

# Each part runs the shell commands in the file that has its name.
PROGRAM = """#!/bin/sh
part=${1#part-target:}
echo $part >> ../ran
[ ! -e ../$part ] || . ../$part
"""


class Project:
    def __init__(self, path):
        self.path, self.tree = path, path / "tree"
        self.tree.mkdir()
        (path / "program").write_text(PROGRAM)
        (path / "program").chmod(0o755)
        (self.tree / "parts.txt").write_text("other:a never\ntarget:a never\ntarget:b never\ntarget:c never\n")
        self.git("init")
        self.first = self.commit()

    def git(self, *arguments):
        settings = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
        return subprocess.check_output(["git", *settings, *arguments], cwd=self.tree, text=True)

    def commit(self):
        with (self.tree / "source").open("a") as source:
            source.write("change")
        self.git("add", "--all")
        self.git("commit", "--message=change")
        return self.git("rev-parse", "HEAD")[:8]

    def run(self, *options, **scripts):
        """Return the exit status and the parts that ran, and keep the commit and result of each part."""
        for name in ("ran", *"abc"):
            (self.path / name).write_text(scripts.get(name, ""))
        command = [sys.executable, CHECKOUT / "tests/tools/run_parts.py", "parts.txt", "../target.jsonl", "../program", *options]
        done = subprocess.run(command, cwd=self.tree, capture_output=True, text=True, check=False, timeout=60)
        rows = [line.split(maxsplit=3) for line in done.stdout.splitlines()[-3:]]
        self.table = [(commit, result) for _part, commit, _minutes, result in rows]
        return done.returncode, "".join((self.path / "ran").read_text().split())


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
    """A surviving sleep would keep the output open until the timeout."""
    assert project.run(b="timeout 100 sleep 100 & sleep 1; kill $PPID; wait") == (130, "ab")
    assert [result for _commit, result in project.table] == ["passed", "unfinished", "not run"]
    assert project.run() == (0, "bc")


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


def test_a_release_needs_a_clean_pass_after_the_previous_one(project):
    released, later = project.commit(), project.commit()
    passes = {"old": project.first, "same": released, "new": later, "edited": f"{later}+abcdef", "none": "never", "lost": "0" * 8}
    lines = [f"release:{part} {commit} 2027-01-01T00:00+00:00 5 min" for part, commit in passes.items()]
    (project.tree / "parts.txt").write_text("\n".join(["# release: a comment", "", *lines, "long:optional never", ""]))
    printed = subprocess.check_output([CHECKOUT / "tests/tools/untested-parts", "parts.txt", released], cwd=project.tree, text=True)
    assert printed.split() == ["old", "same", "edited", "none", "lost"]


def test_a_release_shows_the_product_commits_after_each_pass(project):
    commits = []
    for directory in ("plugins", "docs", "roles", "tests"):
        (project.tree / directory).mkdir()
        (project.tree / directory / "file").touch()
        commits.append(project.commit())
    passes = {"release:a": project.first, "release:b": commits[0], "long:c": commits[2], "long:d": f"{commits[3]}+abc", "long:e": "never"}
    lines = [f"{part} {commit} 2027-01-01T00:00+00:00 5 min" for part, commit in passes.items()]
    (project.tree / "parts.txt").write_text("\n".join(["# release: a comment", "", *lines, ""]))
    printed = subprocess.check_output([CHECKOUT / "tests/tools/pass-ages", "parts.txt"], cwd=project.tree, text=True)
    assert [line.split()[-1] for line in printed.splitlines()[1:]] == ["2", "1", "0", "unknown", "unknown"]


def test_every_scenario_runs_in_ci_or_in_a_part():
    runner = (CHECKOUT / "tests/tools/run-tests").read_text()
    listed = re.findall(r"\n(?:release|long):(\w+)", (CHECKOUT / "tests/tools/parts.txt").read_text())
    listed += re.search(r"\nscenarios=\((.+?)\)", runner)[1].split()
    assert {path.parent.name for path in CHECKOUT.glob("molecule/*/molecule.yml")} <= set(listed)
