# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""CI or a part runs every test. The real run-tests makes its selections, and stand-ins record them instead of running the tests."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from ...conftest import CHECKOUT

jinja2 = pytest.importorskip("jinja2")
yaml = pytest.importorskip("yaml")

pytestmark = [pytest.mark.once, pytest.mark.integration]

SELECTING_TOOLS = {"common.sh", "run-tests", "unit", "test-kernel", "cores", "controller", "browser"}
# It writes its directory, its arguments and the environment to a new file, separated by null bytes.
RECORDER = """#!/bin/sh
{ printf '%s\\0' "$PWD" "${0##*/}" "$@" --; env -0; } > "$(mktemp -p "$CALLS")"
"""


@dataclass(frozen=True)
class Selection:
    """A run of pytest. `paths` are relative to the checkout, and `markers` is the expression of the option -m."""

    paths: list[Path]
    is_long: bool
    markers: str = ""
    ignored: str = ""

    def has_file(self, file: Path) -> bool:
        return str(file) != self.ignored and any(file.is_relative_to(path) for path in self.paths)

    def has_markers(self, markers: list[str]) -> bool:
        names = {name: name in markers for name in re.findall(r"\w+", self.markers)}
        return not self.markers or eval(self.markers, {}, names)  # pylint: disable=eval-used


def make_tree(tree: Path) -> None:
    """Create a checkout whose tools install and run nothing."""
    scripts = {f"tests/tools/{tool.name}": "#!/bin/sh\n" for tool in (CHECKOUT / "tests/tools").iterdir()}
    scripts |= {f"tests/tools/{name}": (CHECKOUT / "tests/tools" / name).read_text() for name in SELECTING_TOOLS}
    for program in ("ansible-lint", "ansible-playbook", "antsibull-changelog", "antsibull-docs", "chromium", "git", "pip", "shellcheck"):
        scripts[f".venv/bin/{program}"] = "#!/bin/sh\n"
    scripts |= {".venv/bin/python": RECORDER, ".venv/bin/molecule": RECORDER, ".cache/controller/.complete": ""}
    for name, script in scripts.items():
        (tree / name).parent.mkdir(parents=True, exist_ok=True)
        (tree / name).write_text(script)
        (tree / name).chmod(0o755)
    for directory in ("tests/kernel", ".cache/collections/ansible_collections/overlay/ovn", "state-kernel", "calls"):
        (tree / directory).mkdir(parents=True)
    for directory in ("tests/unit", "tests/cores"):
        (tree / directory).symlink_to(CHECKOUT / directory)


def scenario_paths(playbook: Path, environment: dict[str, str]) -> Iterator[Path]:
    """Yield the tests that a playbook of a scenario runs, also through imported playbooks."""

    def lookup(_plugin: str, name: str, default: str = "") -> str:
        return environment.get(name, default)

    for play in yaml.safe_load(playbook.read_text()):
        if "lab_tests" in play.get("vars", ()):
            variables: dict[str, str] = {}
            for name, template in play["vars"].items():
                variables[name] = jinja2.Template(template).render(variables, lookup=lookup)
            yield Path(variables["lab_tests"])
        elif imported := play.get("ansible.builtin.import_playbook"):
            yield from scenario_paths(playbook.parent / imported, environment)


def parse_call(file: Path, tree: Path) -> Selection:
    directory, program, *words = file.read_text().rstrip("\0").split("\0")
    arguments, variables = words[: words.index("--")], words[words.index("--") + 1 :]
    environment = dict(variable.split("=", 1) for variable in variables)
    is_long = bool(environment.get("OVN_TEST_LONG"))
    if program == "molecule":
        scenario = Path("molecule", arguments[-1])
        environment["MOLECULE_SCENARIO_DIRECTORY"] = str(scenario)
        playbooks = [path for name in ("verify.yml", "cleanup.yml") for path in (CHECKOUT / scenario).glob(name)]
        return Selection([path for playbook in playbooks for path in scenario_paths(playbook, environment)], is_long)
    paths = [Path(directory, word).relative_to(tree) for word in arguments if word.startswith("tests/")]
    options = dict(zip(arguments[2:], arguments[3:]))  # after "-m pytest"
    ignored = "".join(word.removeprefix("--ignore=") for word in arguments if word.startswith("--ignore="))
    return Selection(paths, is_long, options.get("-m", ""), ignored)


@pytest.fixture(scope="module")
def selections(tmp_path_factory: pytest.TempPathFactory) -> list[Selection]:
    """Return what CI and the parts pass to pytest. A run with an older OVN release does not count, because it is only a repetition."""
    tree = tmp_path_factory.mktemp("tree")
    make_tree(tree)
    parts = re.findall(r"^\w+:\S+", (CHECKOUT / "tests/tools/parts.txt").read_text(), re.MULTILINE)
    environment = {"PATH": os.defpath, "CALLS": str(tree / "calls"), "OVN_TEST_SUITES": "bookworm trixie sid"}
    environment |= {"LAB_NAME": "none", "LAB_STATE": str(tree / "state")}
    for step in ("quick", "integration", *(f"part-{part}" for part in parts)):
        done = subprocess.run([tree / "tests/tools/run-tests", step], env=environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{step}: {done.stdout}{done.stderr}"
    calls = [file for file in (tree / "calls").iterdir() if not re.search(r"ovn/(bookworm|trixie)/python", file.read_text())]
    return [parse_call(file, tree) for file in calls]


def collect(paths: list[str], listing: Path, is_long: bool) -> list[dict[str, Any]]:
    environment = {**os.environ, "OVN_TEST_LIST": str(listing), "OVN_TEST_LONG": "1" if is_long else "", "OVN_TEST_TURN": ""}
    command = [sys.executable, "-m", "pytest", "--collect-only", "-qq", "-p", "tests.support.list_tests", *paths]
    done = subprocess.run(command, cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-3000:]
    return json.loads(listing.read_text())


def file_of(test: dict[str, Any]) -> str:
    return test["id"].partition("::")[0]


def function_of(test: dict[str, Any]) -> str:
    return test["id"].partition("[")[0]


def files_outside(selections: list[Selection]) -> Iterator[str]:
    """Yield the test files that nothing runs. A file with a long form needs a long run."""
    for file in (*CHECKOUT.glob("molecule/**/test_*.py"), *CHECKOUT.glob("tests/**/test_*.py")):
        name, has_long_form = file.relative_to(CHECKOUT), re.search(r"\b(OVN_TEST_|IS_)?LONG\b", file.read_text())
        candidates = [each for each in selections if each.is_long or not has_long_form]
        if not name.is_relative_to("tests/unit") and not any(each.has_file(name) for each in candidates):
            yield str(name)


def unit_tests_outside(selections: list[Selection], listing: Path) -> Iterator[str]:
    """Yield the unit tests that nothing selects, or that only a long run would not skip, although none selects them."""
    tests = collect(["tests/unit"], listing, is_long=False)
    files_with_skips = sorted({file_of(test) for test in tests if test["skipped"]})
    long_run = collect(files_with_skips, listing, is_long=True) if files_with_skips else []
    always_skipped = {function_of(test) for test in long_run if test["skipped"]}
    for test in tests:
        needs_long_run = test["skipped"] and function_of(test) not in always_skipped
        candidates = [each for each in selections if each.is_long or not needs_long_run]
        if not any(each.has_file(Path(file_of(test))) and each.has_markers(test["markers"]) for each in candidates):
            yield test["id"]


@pytest.mark.long
def test_ci_or_a_part_runs_every_test(selections: list[Selection], tmp_path: Path) -> None:
    outside = [*files_outside(selections), *unit_tests_outside(selections, tmp_path / "tests.json")]
    assert not outside, "Mark these tests as long instead of skipping them, or add them to a part in tests/tools/run-tests."
