# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which release of ovn-controller a host has, and what that makes of a chassis' keys.

The program itself is asked: no database tells the release of a host's ovn-controller (the southbound one has ovn-northd's).
"""

from __future__ import annotations

import os
import re
import shutil

from ...errors import Fault
from ...system.commands import command_output
from .keys import KEYS

PROGRAM = "ovn-controller"
FOLDERS = ("/usr/bin", "/usr/sbin", "/usr/local/bin", "/usr/local/sbin")
VERSION = re.compile(rf"^{PROGRAM} (\d+\.\d+[\w.-]*)", re.MULTILINE)
# The tunnels that ovn-controller made up to this release.
STT_UNTIL = "25.03"
# The key in external_ids that exists while the upgrade playbook depends on version pinning.
PINNED_BY_UPGRADE = "overlay-ovn-upgrade"


def installed_version() -> str | None:
    """The version that the host's ovn-controller says of itself; None where it has none, or runs it in a container."""
    path = shutil.which(PROGRAM, path=os.pathsep.join([os.environ.get("PATH", ""), *FOLDERS]))
    if path is None:
        return None
    found = VERSION.search(command_output(path, "--version"))
    return found[1] if found else None


def release(version: str | None) -> tuple[int, ...]:
    """The two numbers that say which release a version is of; none where it is not known."""
    found = re.match(r"(\d+)\.(\d+)", version or "")
    return (int(found[1]), int(found[2])) if found else ()


def release_warnings(params: dict, version: str | None) -> list[str]:
    """What the task sets and that ovn-controller does not read. It is written all the same."""
    here = release(version)
    warnings = []
    for key in KEYS if here else ():
        if params[key.option] in (None, [], {}, ""):
            continue
        if key.since and here < release(key.since):
            warnings.append(
                f"{key.option}: {key.key} needs OVN {key.since} or newer, and this host's ovn-controller is {version}. "
                "The setting is stored but has no effect until ovn-controller is upgraded."
            )
        if key.until and here > release(key.until):
            warnings.append(f"{key.option}: {key.key} has no effect. OVN releases after {key.until} ignore this setting, and this host's "
                            f"ovn-controller is {version}: {key.instead}.")
    return warnings


def release_faults(params: dict, version: str | None) -> list[Fault]:
    """What cannot work with the host's ovn-controller."""
    here = release(version)
    faults = []
    if here > release(STT_UNTIL) and "stt" in (params["encap_type"] or []):
        faults.append(Fault("encap_type", f"OVN {STT_UNTIL} was the last release with stt tunnels, and this host's ovn-controller is {version}. "
                                          "Use geneve."))
    if here == release("25.09") and re.search("[,-]", addresses := ",".join(params["evpn_local_ip"] or ())):
        faults.append(Fault("evpn_local_ip", f"{addresses!r} needs OVN 26.03 or newer; this host's ovn-controller {version} would disable EVPN. "
                                             "Set one address without a VNI."))
    return faults


def pinning_faults(current: dict[str, str], desired: dict[str, str]) -> list[Fault]:
    """Return an error if the desired external_ids would disable version pinning in the middle of an upgrade."""
    key = "ovn-match-northd-version"
    if PINNED_BY_UPGRADE not in current or desired.get(key) in ("true", current.get(key)):
        return []
    return [Fault("match_northd_version", "version pinning cannot be disabled during an upgrade. Run the overlay.ovn.upgrade playbook to complete it.")]


def shadow_warnings(params: dict, now: dict, name: str | None) -> list[str]:
    """Keys for one chassis by name, which ovn-controller prefers (OVN 23.03 and newer) to the ones that the task sets."""
    shadows = [(key, f"{key.key}-{name}") for key in KEYS if key.column == "external_ids" and params[key.option] is not None]
    return [
        f"{key.option}: {shadow} ({now[shadow]!r}) overrides {key.key} on this host. "
        f"Change that key in external_ids, or remove it with external_ids: {{{shadow}: null}}."
        for key, shadow in shadows
        if name and shadow in now and params["external_ids"] != {shadow: None} and (params["external_ids"] or {}).get(shadow, 1) is not None
    ]
