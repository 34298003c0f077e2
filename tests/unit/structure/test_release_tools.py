# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A version names one product, and a release needs passes of the right parts."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest

from ...conftest import CHECKOUT
from ...support.effects.inputs import includes
from ...support.repository import Repository

pytestmark = pytest.mark.once

TOOLS = ["common.sh", "versions.sh", "check_fragments.py", "check-version", "set-version"]
TOOLS += ["pass-ages", "previous-release", "release", "untested-parts"]
CHANGELOG, PARTS, PLUGIN = "changelogs/changelog.yaml", "tests/tools/parts.txt", "plugins/module_utils/run.py"
# Stand-ins for the steps that write the changelog, and build the manual and the tarball.
STAND_INS = {
    ".venv/bin/antsibull-changelog": f'echo "  $3:" >> {CHANGELOG}; rm -f changelogs/fragments/*',
    "tests/tools/run-tests": "mkdir -p .cache/importer-home; touch .cache/importer-home/overlay-ovn-$(cut -c10- galaxy.yml).tar.gz",
}


class Collection(Repository):
    """A collection at its release 1.9.0, with the real release tools."""

    def __init__(self, tree: Path) -> None:
        super().__init__(tree)
        for name, script in STAND_INS.items():
            self.append(name, f"#!/bin/sh\n{script}\n")
            (tree / name).chmod(0o755)
        for name in TOOLS:
            shutil.copy(CHECKOUT / "tests/tools" / name, tree / "tests/tools")
        self.append(".gitignore", ".cache\n")
        self.append("galaxy.yml", "version: 1.9.0\n")
        self.append(PLUGIN, 'VERSION = "1.9.0"\n')
        self.before = self.commit(CHANGELOG, "releases:\n  1.8.0: {}\n")
        self.released = self.commit(CHANGELOG, "  1.9.0: {}\n")

    def tool(self, name: str, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.tree / "tests/tools" / name, *arguments], cwd=self.tree, capture_output=True, text=True, check=False)

    def record(self, passes: dict[str, str]) -> None:
        lines = [f"{part} {commit} 2027-01-01T00:00+00:00 5 min" for part, commit in passes.items()]
        (self.tree / PARTS).write_text("\n".join(["# release: a comment", "", *lines, ""]))
        self.commit()

    def untested(self, version: str) -> list[str]:
        return self.tool("untested-parts", PARTS, self.tool("previous-release").stdout.strip(), version).stdout.split()


@pytest.fixture
def collection(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Collection:
    for name in ("OVN_CACHE", "UNTESTED"):
        monkeypatch.delenv(name, raising=False)
    return Collection(tmp_path / "tree")


def test_the_checkout_is_a_release_or_has_a_development_version() -> None:
    done = subprocess.run([CHECKOUT / "tests/tools/check-version"], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(("file", "status"), [("roles/file", 1), ("changelogs/fragments/fix.yml", 1), ("docs/file", 0)])
def test_a_product_change_needs_a_development_version(collection: Collection, file: str, status: int) -> None:
    collection.commit(file)
    assert collection.tool("check-version").returncode == status


@pytest.mark.parametrize(("version", "status"), [("1.10.0-dev", 0), ("1.9.1-dev", 0), ("1.9.0-dev", 1), ("1.10.0", 1), ("1.8.0", 1)])
def test_a_development_version_is_higher_than_the_latest_release(collection: Collection, version: str, status: int) -> None:
    collection.tool("set-version", version)
    assert (collection.tree / PLUGIN).read_text() == f'VERSION = "{version}"\n'
    assert collection.tool("check-version").returncode == status


def test_a_development_version_lies_between_two_releases() -> None:
    assert includes("1.10.0-dev", "1.9.0") and not includes("1.10.0-dev", "1.10.0")


@pytest.mark.parametrize(
    ("version", "section", "accepted"),
    [
        ("1.9.0", "bugfixes", False),
        ("1.8.0", "bugfixes", False),
        ("1.8.1", "bugfixes", False),
        ("1.10.0-dev", "bugfixes", False),
        ("1.9.1", "minor_changes", False),
        ("1.9.1", "bugfixes", True),
        ("1.9.1", "removed_features", False),
        ("1.9.1", "security_fixes: [pki - b.]\nbreaking_changes", True),
        ("1.10.0", "minor_changes", True),
        ("2.0.0", "removed_features", True),
        ("2.0.0", "breaking_changes", True),
    ],
)
def test_a_release_needs_a_new_version_that_suits_its_changes(collection: Collection, version: str, section: str, accepted: bool) -> None:
    collection.tool("set-version", "1.10.0-dev")
    collection.record({"release:update": collection.commit("changelogs/fragments/change.yml", f"{section}: [pki - a.]")})
    assert (collection.tool("release", version).returncode == 0) == accepted
    assert bool(collection.git("status", "--porcelain")) == accepted
    assert collection.tool("check-version").returncode == 0
    head = collection.commit()
    assert collection.tool("check-version").returncode == 0
    assert collection.tool("previous-release").stdout.strip() == (head if accepted else collection.released)


def test_a_minor_release_needs_a_clean_pass_of_each_part_on_a_changed_product(collection: Collection) -> None:
    recordings, feature = collection.commit("tests/data"), collection.commit("roles/file")
    collection.commit("roles/file")
    stale = {"old": collection.before, "same": collection.released, "unchanged": recordings}
    stale |= {"edited": f"{feature}+abcdef", "none": "never", "lost": "0" * 8}
    collection.record({f"release:{part}": commit for part, commit in stale.items()} | {"release:new": feature, "long:optional": "never"})
    assert collection.untested("1.10.0") == collection.untested("2.0.0") == list(stale)
    assert collection.tool("release", "1.10.0").returncode == 1


@pytest.mark.parametrize("with_recordings", [False, True])
def test_a_patch_release_needs_two_passes_on_its_final_product(collection: Collection, with_recordings: bool) -> None:
    if with_recordings:
        collection.commit("tests/data")
    first_fix = collection.commit("roles/file")
    collection.record({"release:effects": first_fix, "release:update": collection.before, "release:bgp": collection.before})
    assert collection.untested("1.9.1") == ["update"]
    second_fix = collection.commit("roles/file")
    assert collection.untested("1.9.1") == ["effects", "update"]
    collection.record({"release:effects": second_fix, "release:update": second_fix, "release:bgp": collection.before})
    assert (collection.untested("1.9.1"), collection.untested("1.10.0")) == ([], ["bgp"])


def test_a_shallow_clone_names_no_previous_release(collection: Collection, tmp_path: Path) -> None:
    collection.commit()
    collection.git("clone", "--depth=1", collection.tree.as_uri(), str(tmp_path / "shallow"))
    collection.tree = tmp_path / "shallow"
    assert (collection.tool("previous-release").returncode, collection.tool("check-version").returncode) == (1, 0)


def test_a_release_shows_the_product_commits_after_each_pass(collection: Collection) -> None:
    commits = [collection.commit(f"{directory}/file") for directory in ("plugins", "docs", "roles", "tests")]
    passes = {"release:a": collection.released, "release:b": commits[0], "long:c": commits[2]}
    collection.record(passes | {"long:d": f"{commits[3]}+abc", "long:e": "never"})
    printed = collection.tool("pass-ages", PARTS).stdout
    assert [line.split()[-1] for line in printed.splitlines()[1:]] == ["2", "1", "0", "unknown", "unknown"]
