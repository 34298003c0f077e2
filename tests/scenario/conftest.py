# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's repository outside the checkout, with the collection from its tarball, on a controller whose network is only a decoy."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.lab.steps import PACKAGES

ROOT = Path(__file__).resolve().parents[2]
INSTALLED = "ansible_collections/overlay/ovn"


@pytest.fixture(scope="session")
def environment(tmp_path_factory):
    directory = tmp_path_factory.mktemp("installation")
    found = {
        "PATH": os.environ["PATH"],
        "HOME": str(directory),
        "LC_ALL": "C.UTF-8",
        "NO_COLOR": "1",
        "COLUMNS": "200",
        "ANSIBLE_COLLECTIONS_PATH": str(directory / "collections"),
        "LAB_MODULE_CACHE": str(tmp_path_factory.mktemp("modules")),
    }
    subprocess.run(["ansible-galaxy", "collection", "build", ROOT, "--output-path", directory], env=found, check=True)
    subprocess.run(["ansible-galaxy", "collection", "install", "--offline", *directory.glob("*.tar.gz")], env=found, check=True)
    # The decoy's namespace has no route to a package mirror.
    subprocess.run([directory / "collections" / INSTALLED / "extensions/lab/build-image", "trixie", "auto", *PACKAGES], check=True)
    return found


class Project:
    def __init__(self, path, environment, decoy):
        self.path, self.environment, self._decoy, self._markers = path, environment, decoy, []
        self.collection = Path(environment["ANSIBLE_COLLECTIONS_PATH"], INSTALLED)
        shutil.copytree(self.collection / "extensions/molecule/default", path / "molecule/default")

    def run(self, *command, succeeds=True):
        log = self.path / f"{len(list(self.path.glob('*.log')))}.log"
        with log.open("w") as file:
            done = subprocess.run(
                ["nsenter", "--net", f"--target={self._decoy.pid}", *command],
                cwd=self.path,
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=file,
                stderr=file,
                check=False,
            )
        assert (done.returncode == 0) == succeeds, log.read_text()[-8000:]
        return log.read_text()

    def edit(self, file, old, new):
        text = (self.path / file).read_text()
        assert old in text
        (self.path / file).write_text(text.replace(old, new))

    def contacted(self):
        """Return the real addresses that received a packet since the last call. A final packet shows that the decoy still records."""
        self._markers.append(marker := f"198.19.0.{len(self._markers) + 1}")
        self.run("bash", "-c", f"echo > /dev/udp/{marker}/9")
        seen = set()
        while marker not in seen:
            seen.add(next(self._decoy.stdout).strip())
        return seen - set(self._markers)


@pytest.fixture
def project(tmp_path, environment):
    with subprocess.Popen(
        ["unshare", "--net", sys.executable, Path(__file__).with_name("decoy.py")], stdout=subprocess.PIPE, text=True
    ) as decoy:
        try:
            assert decoy.stdout.readline() == "ready\n"
            made = Project(tmp_path, environment, decoy)
            yield made
            made.run("molecule", "destroy")
        finally:
            decoy.kill()
