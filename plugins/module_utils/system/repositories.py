# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ask apt or dnf which packages the repositories offer. Only dnf's metadata cache can change."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from .commands import CommandError, find_program, run
from .files import write_file

TIMEOUT = 600
# Versions, architectures, groups, patterns, files and URLs are left to the installation.
PLAIN_NAME = re.compile(r"(?!.*(-\d|\.[a-z]))\w[\w.+-]*")
APT_UNKNOWN = re.compile(r"^E: (?:Unable to locate package |Package ')([^\s']+)", re.MULTILINE)
# The hooks of an update would record that the host's own lists are current.
APT_CONFIGURATION = """\
Dir::State::lists "{directory}";
Dir::Cache::pkgcache "";
Dir::Cache::srcpkgcache "";
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
#clear APT::Update::Post-Invoke-Stats;
"""


def unavailable(manager: str, names: Sequence[str]) -> list[str]:
    """Return the packages that no repository offers, or raise CommandError. Package managers other than apt and dnf are not asked."""
    names = list(filter(PLAIN_NAME.fullmatch, names))
    if names and manager == "apt" and find_program("apt-get"):
        return _apt_unknown(names) and _apt_unknown_after_update(names)
    if names and manager == "rpm" and find_program("dnf"):
        provided = _repoquery("--provides", f"--whatprovides={','.join(names)}")
        return [name for name in names if name not in provided]
    return []


def rpm_names(patterns: Sequence[str], repositories: Sequence[str] = ()) -> list[str]:
    """Return the available packages that match shell patterns, including those of the disabled `repositories`."""
    return (
        sorted(_repoquery("--queryformat=%{name}\n", *(f"--enablerepo={each}" for each in repositories), *patterns))
        if find_program("dnf")
        else []
    )


def _repoquery(*arguments: str) -> set[str]:
    return set(run("dnf", "--quiet", "--assumeyes", "repoquery", *arguments, timeout=TIMEOUT).split())


def _apt_unknown(names: Sequence[str], *options: str) -> list[str]:
    try:
        run("apt-get", *options, "--simulate", "--no-install-recommends", "--option=Dir::Log::Planner=", "install", *names, timeout=TIMEOUT)
    except CommandError as exc:
        return [name for name in names if name in APT_UNKNOWN.findall(exc.output)]
    return []


def _apt_unknown_after_update(names: Sequence[str]) -> list[str]:
    """Download the package lists to a temporary directory. Those of the host may be outdated or, as in a cloud image, missing."""
    with TemporaryDirectory(dir="/var/tmp") as directory:
        Path(directory).chmod(0o755)  # apt downloads as the user _apt
        Path(directory, "lists/partial").mkdir(parents=True)
        write_file(f"{directory}/apt.conf", APT_CONFIGURATION.format(directory=f"{directory}/lists"))
        option = f"--config-file={directory}/apt.conf"
        try:
            run("apt-get", option, "-qq", "--option=APT::Update::Error-Mode=any", "update", timeout=TIMEOUT)
        except CommandError:
            # A broken repository matters only if it may be the one that has the packages.
            if _apt_unknown(names, option):
                raise
        return _apt_unknown(names, option)
