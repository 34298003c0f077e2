# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Allow the instance's files in AppArmor's bgpd profile, which covers only FRR's default path space."""

from __future__ import annotations

from pathlib import Path

from ...system.commands import run
from ...system.files import remove_empty_directories

PROFILE = Path("/etc/apparmor.d/bgpd")
# The profile includes this directory, so the administrator's own rules in local/bgpd need no editing.
RULES_FILE = Path("/etc/apparmor.d/abstractions/frr.d/overlay-ovn")
LOADED_PROFILES = Path("/sys/kernel/security/apparmor/profiles")
# All FRR daemons share these rules. The profile name restricts each daemon to its own files.
RULES = """\
# Managed by overlay.ovn. Manual changes are overwritten.
/etc/frr/overlay-ovn/ r,
/etc/frr/overlay-ovn/@{profile_name}.conf r,
/{run,var/lib}/frr/overlay-ovn/ rw,
/{run,var/lib}/frr/overlay-ovn/@{profile_name}.* rwk,
"""


def rule_files() -> dict[Path, str]:
    """Return the content of the rules file, if the host has the profile."""
    return {RULES_FILE: RULES} if PROFILE.exists() else {}


def reload_profile(timeout: int) -> None:
    """Apply changed rules. A profile that is not loaded stays unloaded, and one in complain mode stays in that mode."""
    try:
        loaded = LOADED_PROFILES.read_text(encoding="utf-8").splitlines() if PROFILE.exists() else []
    except OSError:  # AppArmor is disabled, or this container cannot manage it
        return
    if any(line.startswith("bgpd (") for line in loaded):
        run("apparmor_parser", "--replace", *(["--Complain"] if "bgpd (complain)" in loaded else []), PROFILE, timeout=timeout)


def remove_rules(timeout: int) -> None:
    """Delete the rules file and revoke its permissions."""
    if RULES_FILE.exists():
        RULES_FILE.unlink()
        remove_empty_directories(RULES_FILE.parent)
        reload_profile(timeout)
