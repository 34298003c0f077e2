# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""That a chassis is one host and a host one chassis: its name and its tunnel addresses against all that are registered. Pure but
for the files that hold a name, too."""

from __future__ import annotations

import os
from collections.abc import Set

from ...errors import Fault, InvalidInput
from ...model.edits import Merge
from ...system.addresses import is_local
from ..links.actions import Step, WriteFile
from .southbound import Known
from .spec import Chassis

# A file whose name ovn-controller prefers to the database's (ovn-controller(8), system-id-override).
OVERRIDE = "/etc/ovn/system-id-override"
# How much of such a file is looked at.
LONGEST = 4096
# As a task says it, and as an operator of the playbooks does.
FORCE = "force to true (-e ovn_chassis_force=true)"


def identity_faults(chassis: Chassis, now: dict, known: list[Known] | None) -> list[Fault]:
    """What would make two hosts one chassis, or leave a chassis behind that is no host. Pure."""
    faults = []
    before = former(chassis, now)
    if before and now.get("ovn-remote") and (known is None or any(each.name == before for each in known)):
        faults.append(Fault("system_id", (
            f"this host is already registered as chassis {before}, and cannot register a second name with the same tunnel address. "
            f"To keep the old name, set ovn_system_id to {before}. To replace it with {chassis.system_id}, set {FORCE}. "
            "You can also remove the old chassis first, with state: absent or the overlay.ovn.decommission playbook."
        )))
    for each in known or []:
        shared = sorted(set(each.ips) & set(chassis.encap_ip))
        host = f"host {each.hostname or 'unknown'}"
        if each.name not in (chassis.system_id, before) and shared:
            faults.append(Fault("encap_ip", (
                f"{', '.join(shared)} is already the tunnel address of the chassis {each.name} ({host}). "
                f"Each host needs a unique tunnel address. If that chassis no longer exists, set {FORCE} to delete its record."
            )))
        if each.name == chassis.system_id and not shared and not _was_here(each, chassis, now):
            faults.append(Fault("system_id", (
                f"{each.name} is the name of another chassis: {host}, tunnel address {', '.join(each.ips) or 'none'}. "
                f"Each host needs a unique system ID. If that chassis no longer exists, set {FORCE} to reuse its name."
            )))
    return faults


def _was_here(known: Known, chassis: Chassis, now: dict) -> bool:
    """Whether a chassis with other addresses is this host all the same: it has its host name, and this host its address, or already the
    wanted one. A clone has name and host name of another, and was no chassis yet."""
    addresses = {*known.ips, *chassis.encap_ip}
    return known.hostname in names(chassis, now) and now.get("system-id") == known.name and bool(addresses & _addresses(now))


def _addresses(now: dict) -> set[str]:
    """The tunnel addresses that the host's row holds."""
    return {part.strip() for part in now.get("ovn-encap-ip", "").split(",") if part.strip()}


def former(chassis: Chassis, now: dict) -> str | None:
    """The other name that this host has now."""
    name = now.get("system-id")
    return name if name != chassis.system_id else None


def was_chassis(chassis: Chassis, now: dict) -> set[str]:
    """The chassis that this host was under its other name: a host that was none may have a name too."""
    before = former(chassis, now)
    return {before} if before and now.get("ovn-remote") else set()


def rivals(chassis: Chassis, now: dict, known: list[Known]) -> set[str]:
    """The chassis that keep this one from being registered: a tunnel address has one chassis only (ovn-sb(5), Encap)."""
    return {
        each.name
        for each in known
        if each.name != chassis.system_id and (set(each.ips) & set(chassis.encap_ip) or each.name == former(chassis, now))
    }


def stale_rows(chassis: Chassis, now: dict, known: list[Known]) -> set[str]:
    """The same under RBAC, where its own row is in the way too when the host has another name: ovn-controller may not change that, and
    all else that it writes is refused with it."""
    after = Merge(chassis.external_ids).apply(now)
    hostname = after.get(f"hostname-{chassis.system_id}") or after.get("hostname") or chassis.hostname
    return rivals(chassis, now, known) | {each.name for each in known if each.name == chassis.system_id and each.hostname != hostname}


def own(names: Set[str], ips: Set[str], name: str, known: list[Known]) -> set[str]:
    """The chassis with that name, unless another host has it by now."""
    return {each.name for each in known if each.name == name and (each.hostname in names or set(each.ips) & ips)}


def names(chassis: Chassis, now: dict) -> set[str]:
    return {chassis.hostname, now.get("hostname", chassis.hostname)}


def host_warnings(chassis: Chassis) -> list[str]:
    """What is written as wished and will hardly work: an address that the host has not, a name that every host has."""
    missing = [ip for ip in chassis.encap_ip if not is_local(ip)]
    warnings = [f"encap_ip: this host does not have the address {', '.join(missing)}, so tunnels to it will fail."] if missing else []
    if chassis.hostname.partition(".")[0] == "localhost":
        warnings.append(f"hostname: {chassis.hostname} does not identify this host. Give the host a unique name, or set the hostname option.")
    return warnings


def override_faults(chassis: Chassis) -> list[Fault]:
    text = _first_line(OVERRIDE)
    if not text or text == chassis.system_id:
        return []
    return [Fault("system_id", f"{OVERRIDE} contains {text!r}, which overrides this system ID. Correct or delete the file.")]


def _first_line(path: str) -> str | None:
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.readline(LONGEST).strip()
    except OSError:
        return None


def file_steps(path: str | None, system_id: str) -> list[Step]:
    """ovs-ctl writes the name in this file over the database's at each start."""
    if not path or not os.path.isdir(os.path.dirname(path)):
        return []
    if os.path.islink(path) or os.path.exists(path) and not os.path.isfile(path):
        raise InvalidInput([Fault("system_id_file", f"{path} is a symbolic link, directory or device. Specify a regular file.")])
    now = _first_line(path)
    if now == system_id:
        return []
    before = {} if now is None else {"text": now}
    return [Step(f"file {path}", before, {"text": system_id}, (WriteFile(path, system_id),))]
