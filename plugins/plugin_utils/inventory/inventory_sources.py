# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect an inventory that differs from its sources: files that Ansible could not parse, and variables that AWX may have kept."""

from __future__ import annotations

import os
from collections.abc import Iterator
from typing import Any

from ansible import constants as C
from ansible.inventory import manager
from ansible.utils.path import unfrackpath

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

from ..runtime.awx_output import in_awx
from ..runtime.survey import HostVars
from ..summary import journal

UNVERIFIED = (
    "this version of ansible-core does not show whether it parsed all inventory files "
    "(set any_unparsed_is_failed = true in the section [inventory] of ansible.cfg)"
)


def deletion_obstacle(hostvars: HostVars) -> str:
    """Return why something that the inventory lacks must not be deleted, or an empty string if the inventory is known to be complete."""
    return UNVERIFIED if _is_unverified(hostvars) else inventory_problem(hostvars)


def inventory_problem(hostvars: HostVars) -> str:
    """Describe the inventory sources that Ansible is known to have skipped with a mere warning, or return an empty string."""
    if _is_unverified(hostvars):
        journal.warn(f"Resources that left the inventory are not deleted, because {UNVERIFIED}.")
    parsed = _parsed_sources(hostvars)
    if parsed is None:
        return ""
    paths = [unfrackpath(source, follow=False) for source in _manager(hostvars)._sources if source and "," not in source]
    # Ansible keeps what it read of a file before an error. Without any file, the hosts come from add_host.
    unparsed = [file for path in paths for file in inventory_files(path) if file not in parsed and (parsed or os.path.exists(file))]
    return f"Ansible could not parse the inventory source {first_few(unparsed)}" if unparsed else ""


def awx_warnings(hostvars: HostVars) -> Iterator[str]:
    """Yield a warning if an AWX job takes settings from the group all, whose variables a synchronization only merges."""
    group = getattr(_manager(hostvars), "groups", {}).get("all") if in_awx() else None
    if group and (names := sorted(name for name in group.vars if str(name).startswith("ovn_"))):
        yield (
            f"The group all sets {', '.join(names)}. AWX keeps variables of that group after you delete them from the repository. "
            "Move them to a parent group of the OVN groups, and delete them from the Variables field of the inventory in AWX."
        )


def _is_unverified(hostvars: HostVars) -> bool:
    """Return whether a broken inventory file could go unnoticed by both Ansible and this collection."""
    return _parsed_sources(hostvars) is None and not C.INVENTORY_ANY_UNPARSED_IS_FAILED


def _parsed_sources(hostvars: HostVars) -> list[str] | None:
    """Return the sources that Ansible parsed, or None if it lacks one of the private names that the comparison needs."""
    inventory = _manager(hostvars)
    if not hasattr(inventory, "_sources") or not hasattr(manager, "IGNORED"):
        return None
    return getattr(getattr(inventory, "_inventory", None), "processed_sources", None)


def _manager(hostvars: HostVars) -> Any:
    """Return Ansible's InventoryManager, for which there is no public interface, or None."""
    return getattr(getattr(hostvars, "source", hostvars), "_inventory", None)


def inventory_files(path: str) -> Iterator[str]:
    """Yield the files of an inventory source."""
    ignored = getattr(manager, "IGNORED", None)
    if os.path.isdir(path):
        for name in sorted(os.listdir(path)):
            if ignored and not ignored.search(os.fsencode(name) if isinstance(ignored.pattern, bytes) else name):
                yield from inventory_files(os.path.join(path, name))
    elif path != "/etc/ansible/hosts" or os.path.exists(path):
        yield path
