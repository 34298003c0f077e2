# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect inventory sources that Ansible could not parse, so that their absence is not taken as a request to remove something."""

from __future__ import annotations

import os
from collections.abc import Iterator

from ansible import constants as C
from ansible.inventory import manager
from ansible.utils.path import unfrackpath

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

from .summary import journal
from .survey import HostVars

UNSUPPORTED = ("This version of ansible-core does not show whether it parsed all inventory files, so a broken file can cause deletions. "
               "Set any_unparsed_is_failed = true in the section [inventory] of ansible.cfg.")


def inventory_problem(hostvars: HostVars) -> str:
    """Describe the inventory sources that Ansible skipped with a mere warning, or return an empty string."""
    # Ansible has no public interface for this.
    inventory = getattr(getattr(hostvars, "source", hostvars), "_inventory", None)
    parsed = getattr(getattr(inventory, "_inventory", None), "processed_sources", None)
    if parsed is None or not hasattr(inventory, "_sources") or not hasattr(manager, "IGNORED"):
        if not C.INVENTORY_ANY_UNPARSED_IS_FAILED:
            journal.warn(UNSUPPORTED)
        return ""
    if not parsed:
        return ""
    paths = [unfrackpath(source, follow=False) for source in getattr(inventory, "_sources", ()) if source and "," not in source]
    unparsed = [file for path in paths for file in _inventory_files(path) if file not in parsed]
    return f"Ansible could not parse the inventory source {first_few(unparsed)}" if unparsed else ""


def _inventory_files(path: str) -> Iterator[str]:
    if os.path.isdir(path):
        for name in sorted(os.listdir(path)):
            if not manager.IGNORED.search(os.fsencode(name) if isinstance(manager.IGNORED.pattern, bytes) else name):
                yield from _inventory_files(os.path.join(path, name))
    elif path != "/etc/ansible/hosts" or os.path.exists(path):
        yield path
