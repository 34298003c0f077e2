# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Inspect and install the OVN and Open vSwitch packages with apt, without restarting any service."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from ..errors import OvnError
from ..system.files import move_into_place, write_file
from ..system.package_lock import when_unlocked
from .system import run

POLICY = Path("/usr/sbin/policy-rc.d")
DENY_RESTARTS = b"#!/bin/sh\n# Temporary file of the overlay.ovn.upgrade playbook.\nexit 101\n"
KEEP_CONFIGURATION = ("--force-confdef", "--force-confold")
INSTALL = (
    "install",
    "--yes",
    "--quiet",
    "--no-install-recommends",
    "--allow-downgrades",
    "--fix-broken",
    "--allow-change-held-packages",
    # By default, apt would also upgrade the Python binding, because it is built from the same source package.
    "-oAPT::Get::Upgrade-By-Source-Package=false",
)
ENVIRONMENT = {
    "DEBIAN_FRONTEND": "noninteractive",
    "NEEDRESTART_SUSPEND": "1",
    # The preinst script of ovn-host stops ovn-controller with ovn-appctl, regardless of policy-rc.d. This hides the socket from it.
    "OVN_RUNDIR": "/nonexistent",
}


def installed() -> dict[str, str]:
    """Return the versions of the installed packages that an upgrade covers."""
    lines = run("dpkg-query", "--show", "--showformat=${Package}\t${Version}\t${db:Status-Status}\n").splitlines()
    rows = (line.split("\t") for line in lines if line.count("\t") == 2)
    versions = {name: version for name, version, status in rows if status not in ("not-installed", "config-files")}
    # A new Python binding can replace the Python interpreter, so it is included only where a daemon needs the matching version.
    prefixes = ("ovn-", "openvswitch-", *(["python3-openvswitch"] if "openvswitch-ipsec" in versions else []))
    return {name: version for name, version in versions.items() if name.startswith(prefixes)}


def held(names: Collection[str]) -> list[str]:
    """Return those of the packages that are on hold."""
    return sorted(set(names).intersection(run("apt-mark", "showhold").splitlines())) if names else []


def hold(names: Collection[str]) -> None:
    """Put packages on hold."""
    if names:
        when_unlocked(lambda: run("apt-mark", "hold", *names))


def release(names: Collection[str]) -> None:
    """Cancel the holds of packages."""
    if names:
        when_unlocked(lambda: run("apt-mark", "unhold", *names))


def _damaged() -> list[str]:
    """Return the packages that must be reinstalled, because dpkg was killed while it unpacked them."""
    lines = run("dpkg-query", "--show", "--showformat=${db:Status-Eflag}\t${Package}\n").splitlines()
    return [line.partition("\t")[2] for line in lines if line.startswith("reinstreq\t")]


def _pinned(versions: dict[str, str]) -> list[str]:
    return [f"{name}={version}" for name, version in versions.items()]


class Sources:
    """An up-to-date copy of the package index in a temporary directory, which leaves the host's own index unchanged."""

    def __init__(self, directory: Path) -> None:
        self._directory = directory
        shutil.copytree("/var/lib/apt/lists", directory / "lists", symlinks=True)
        self._options = (f"-oDir::State::lists={directory}/lists", f"-oDir::Cache={directory}")
        run("apt-get", *self._options, "update", "--quiet", "--error-on=any")

    def candidates(self, names: list[str]) -> dict[str, str]:
        """Return the version that apt would install for each package."""
        return dict(re.findall(r"^(\S+):\n.*\n +Candidate: (\d\S*)", run("apt-cache", *self._options, "policy", *names), re.MULTILINE))

    def removals(self, versions: dict[str, str]) -> list[str]:
        """Simulate the installation and return the manually installed packages that it would remove. Raise OvnError if it is impossible."""
        simulation = run("apt-get", *self._options, "--simulate", *INSTALL, *_pinned(versions))
        if others := held(set(re.findall(r"^(?:Inst|Remv) (\S+)", simulation, re.MULTILINE)) - set(versions)):
            raise OvnError(
                f"The new packages require changes to other packages that are on hold. To allow them, run: apt-mark unhold {' '.join(others)}"
            )
        removed = re.findall(r"^Remv (\S+)", simulation, re.MULTILINE)
        return sorted(set(removed).intersection(run("apt-mark", *self._options, "showmanual").split())) if removed else []

    def schemas(self, version: str) -> Path:
        """Unpack a version of ovn-central and return the directory that contains its schemas."""
        run("apt-get", *self._options, "download", f"ovn-central={version}", directory=self._directory)
        run("dpkg-deb", "--extract", next(self._directory.glob("ovn-central_*.deb")), self._directory / "unpacked")
        return self._directory / "unpacked/usr/share/ovn"


@contextmanager
def restarts_denied(policy: Path) -> Iterator[None]:
    """Forbid package scripts to start or stop services. The host's own policy is restored, even if an earlier run was killed."""
    original = policy.with_suffix(".d.overlay-ovn-original")
    if policy.is_symlink() or (policy.exists() and policy.read_bytes() != DENY_RESTARTS):
        move_into_place(policy, original)
    try:
        write_file(policy, DENY_RESTARTS, 0o755)
        yield
    finally:
        if os.path.lexists(original):
            move_into_place(original, policy)
        else:
            policy.unlink(missing_ok=True)


def restore_policy(policy: Path) -> None:
    """Restore the host's own service policy after an installation was killed."""
    with restarts_denied(policy):
        pass


def download(versions: dict[str, str], timeout: int) -> None:
    """Refresh the package index, and download these versions and their dependencies to the cache of apt."""
    when_unlocked(lambda: run("apt-get", "update", "--quiet"))
    run("apt-get", f"-oDPkg::Lock::Timeout={timeout}", *INSTALL, "--download-only", *_pinned(versions), environment=ENVIRONMENT)


def install(versions: dict[str, str], timeout: int) -> None:
    """Install exactly these downloaded versions, and complete an interrupted installation."""
    when_unlocked(lambda: _install(versions), seconds=timeout)


def _install(versions: dict[str, str]) -> None:
    # While apt itself waits, the policy would also forbid the service restarts of the process that holds the lock.
    options = ["-oDPkg::Lock::Timeout=0", *(f"-oDPkg::Options::={option}" for option in KEEP_CONFIGURATION)]
    with restarts_denied(POLICY):
        # dpkg cannot configure a package whose dependencies were not unpacked yet. apt repairs that.
        with suppress(OvnError):
            run("dpkg", *KEEP_CONFIGURATION, "--configure", "--pending", environment=ENVIRONMENT)
        # Without --reinstall, apt only tries to configure a damaged package that already has the requested version.
        damaged = _damaged()
        repair = ["--reinstall", *(name for name in damaged if name not in versions)] if damaged else []
        run("apt-get", *options, *INSTALL, *repair, *_pinned(versions), environment=ENVIRONMENT)
